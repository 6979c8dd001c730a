# Generated from the model's configuration by SchemaFileTest: not to be edited.
# deployer: A deployment engine that needs Consul and Vault for each new instance.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/deployer.md.

# Topology entry of the Consul servers. (a text; required)
# consul:

# Topology entry of the Vault servers. (a text; required)
# vault:

# Service in Consul's catalog whose nodes can run instances. (a text; required)
# backends:

# Clusters to deploy, each as application/cluster. (a list, each a text)
clusters: []

# Arrival rate of deployments at each host, each of a random cluster. With 0/s, only actions start
# deployments. (a rate such as 300/s)
rate: 0/s

# Limit of concurrent deployments; more wait. Each cluster has one at a time, as with Spinnaker's
# limitConcurrent. The default is an assumption: a small installation. (a whole number)
concurrency: 20

# Capacity of the queue of deployments that wait; more fail. The default is an assumption: a limit
# too high to be reached. (a whole number)
waiting: 1000

# Time budget of a deployment, from its first call to a healthy instance. The default is an
# assumption: a stage's timeout in Spinnaker. (a duration such as 500ms)
budget: 30m

# Time between the order to start an instance and its registration. The default is an assumption: a
# container whose image is already pulled. (a duration such as 500ms)
startTime: 5s

# Timeout and tries of calls to Consul, Vault and agents. (a mapping)
calls: {}

#   Timeout of each try. The default is an assumption: an impatient client; Spinnaker's services
#   wait for 60 s. (a duration such as 500ms)
#   timeout: 10s

#   Number of tries of each call, the first one included. The default is an assumption: a client
#   with a few retries. (a whole number)
#   tries: 3

#   Pause after a failed try, and between two health checks of a new instance. The default is an
#   assumption: a fixed back-off. (a duration such as 500ms)
#   pause: 2s
