# Generated from the model's configuration by SchemaFileTest: not to be edited.
# registry: An externally operated Docker registry.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/docker.md.

# Number of layers of an image. The default is an assumption: a base image and what is built upon
# it. (a whole number)
layers: 6

# Size of a layer. The default is an assumption: 300 MB an image, as of an application with its
# runtime. (a size such as 512Mi)
layer: 50MB

# Bandwidth at which the registry sends layers, one after the other. The default is an assumption:
# the network interface of a medium-sized instance. (a bandwidth such as 1Gbit/s)
bandwidth: 1Gbit/s

# Time that the registry waits for its configuration before it gives up and exits. The default is an
# assumption: a typical HTTP client timeout. (a duration such as 500ms)
configTimeout: 10s
