# Generated from the model's configuration by SchemaFileTest: not to be edited.
# monitor: Health checks of hosts, with alarms that people see.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/alarms.md.

# Entries whose hosts are checked, all that exist at the start. (a list, each a text)
targets: []

# Path that a check requests. (a text)
path: /health

# Interval between two checks of a host. The default is an assumption. (a duration such as 500ms)
interval: 10s

# Timeout after which a check fails. The default is an assumption: half the interval. (a duration
# such as 500ms)
timeout: 5s

# Number of consecutive failures after which an alarm fires; the first success ends it. The default
# is an assumption. (a whole number)
failures: 3
