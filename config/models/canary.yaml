# Generated from the model's configuration by SchemaFileTest: not to be edited.
# canary: Probes all addresses of a service and stores each result through that address.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/ingestion.md.

# Topology entry whose addresses the canary probes. (a text; required)
# target:

# Path that the canary requests from each address. (a text)
probePath: /probe

# Path under which the canary stores that an address answered. (a text)
okPath: /canary-ok

# Path under which the canary stores that an address did not answer. (a text)
failedPath: /canary-failed

# Interval between two rounds of probes. The default is an assumption: a typical time series
# resolution. (a duration such as 500ms)
every: 10s

# Timeout of each probe, shorter than the interval between two rounds. The default is an assumption:
# a client's usual connect timeout. (a duration such as 500ms)
timeout: 5s

# Timeout, retries and buffer for results that are not stored yet, as for any other sender. (a
# mapping)
patience: {}

#   Timeout of each attempt. The default is an assumption: a client's usual connect timeout. (a
#   duration such as 500ms)
#   timeout: 5s

#   Wait before the first retry; it doubles with each further one. The default is an assumption: a
#   small agent that backs off. (a duration such as 500ms)
#   firstWait: 1s

#   Upper limit of the wait between two attempts. The default is an assumption: a small agent that
#   backs off. (a duration such as 500ms)
#   longestWait: 30s

#   Age at which unacknowledged data are dropped. The default is an assumption: a small agent's
#   memory buffer. (a duration such as 500ms)
#   buffer: 60s
