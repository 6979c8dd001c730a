# Generated from the model's configuration by SchemaFileTest: not to be edited.
# producer: Kafka's Java producer: it sends records in batches to their partitions' leaders.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/broker.md.

# Name of the topology entry with the brokers of the topic. (a text; required)
# broker:

# Name of the topic. Requests for /name publish a record to it. (a text; required)
# topic:

# Time that a batch waits for more records. The default is that of Kafka's linger.ms since 4.0; it
# was 0 before. (a duration such as 500ms)
linger: 5ms

# Maximum size of a batch for one partition. The default is that of Kafka's batch.size. (a size such
# as 512Mi)
batchSize: 16Ki

# Memory for batches that are not acknowledged; each takes batchSize. The default is that of Kafka's
# buffer.memory. (a size such as 512Mi)
bufferMemory: 32Mi

# Time that a record may wait for memory or the first metadata. The default is that of Kafka's
# max.block.ms. (a duration such as 500ms)
maxBlock: 1m

# Limit of unanswered requests to each broker. The default is that of Kafka's
# max.in.flight.requests.per.connection. (a whole number)
maxInFlight: 5

# Timeout of a request to a broker. The default is that of Kafka's request.timeout.ms. (a duration
# such as 500ms)
requestTimeout: 30s

# Time after which a batch fails, all retries included. The default is that of Kafka's
# delivery.timeout.ms. (a duration such as 500ms)
deliveryTimeout: 2m

# Makes a leader write a batch only once, however often it is sent. Needs acks all and a maxInFlight
# of at most 5. The default is that of Kafka's enable.idempotence. (true or false)
idempotence: true
