# Generated from the model's configuration by SchemaFileTest: not to be edited.
# gossip-log: Reads the logs of gossip agents, and measures failure detection time.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/gossip.md.

# Topology entries whose gossip agents write the logs. (a list, each a text)
pool: []
