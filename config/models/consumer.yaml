# Generated from the model's configuration by SchemaFileTest: not to be edited.
# consumer: A group of consumers that share a topic's partitions and read them in batches.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/broker.md.

# Name of the topology entry with the brokers of the topic. (a text; required)
# broker:

# Name of the topic that the consumers read. (a text; required)
# topic:

# Name of the consumer group; that of the entry if absent. Entries with the same name share a group.
# (a text)
# group:

# Position, latest or earliest, where the group begins if it has no offset, or if retention deleted
# the record. The default is that of Kafka's auto.offset.reset. (one of latest, earliest)
autoOffsetReset: latest

# CPU time of a record. Each consumer processes one record after the other. (a duration such as
# 500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
# histogram, hdr-log)
cpu: 0s

# Additional time of a record, without CPU. (a duration such as 500ms, or a mapping by its
# distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
hold: 0s

# Maximum number of records in one batch. The default is that of Kafka's max.poll.records. (a whole
# number)
maxPollRecords: 500

# Time limit for processing a batch, after which the member leaves the group. The default is that of
# Kafka's max.poll.interval.ms. (a duration such as 500ms)
maxPollInterval: 5m

# Time without heartbeats after which a member is removed from the group. The default is that of
# session.timeout.ms in Kafka 3. (a duration such as 500ms)
sessionTimeout: 45s

# Interval between a member's heartbeats to the broker. The default is that of Kafka's
# heartbeat.interval.ms. (a duration such as 500ms)
heartbeatInterval: 3s

# Minimum time between two commits of processed records. A member commits when it asks for the next
# batch. The default is that of Kafka's auto.commit.interval.ms. (a duration such as 500ms)
autoCommitInterval: 5s

# Strategy that assigns partitions to members: range (neighbouring partitions) or sticky (each
# member keeps its partitions as far as the shares stay even). The default is Kafka's. (one of
# range, sticky)
partitionAssignmentStrategy: range

# Maximum time that a broker without new records delays its response. The default is that of Kafka's
# fetch.max.wait.ms. (a duration such as 500ms)
fetchMaxWait: 500ms

# Maximum size of the records of each partition in one response. The default is that of Kafka's
# max.partition.fetch.bytes. (a size such as 512Mi)
maxPartitionFetchBytes: 1Mi

# Timeout of a request to a broker. The default is that of Kafka's request.timeout.ms. (a duration
# such as 500ms)
requestTimeout: 30s

# Number of CPU cores of each host. The default is a guess at a small instance. (a whole number)
cores: 4

# Lets members keep their partitions over a restart, like a group.instance.id for each in Kafka
# since 2.3. Kafka sets none by default. (true or false)
staticMembership: false
