# Generated from the model's configuration by SchemaFileTest: not to be edited.
# gateway: Load-balancer nodes whose firewall lets some protocols in and swallows the rest.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/ingestion.md.

# Topology entry of the servers behind the load balancer. (a text; required)
# target:

# Paths, one for each protocol, that the firewall lets in from outside. It silently drops everything
# else. (a list, each a text)
open: []

# Path of the internal health check. The firewall always lets it in, as it comes from inside. (a
# text)
healthPath: /health

# CPU time of a batch. The default is an assumption: a TCP proxy. (a duration such as 500ms, or a
# mapping by its distribution: constant, uniform, exponential, lognormal, mixture, histogram,
# hdr-log)
cpu: 20us

# Time after which a datagram that no server has taken counts as lost. The default is an assumption:
# as long as a client would wait. (a duration such as 500ms)
relayTimeout: 5s
