# Generated from the model's configuration by SchemaFileTest: not to be edited.
# virtual-ip: Virtual addresses that lead to a host, and can be moved to another.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/provider.md.

# Topology entry to whose hosts the addresses lead at first, in turn. (a text; required)
# target:
