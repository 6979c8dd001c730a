# Generated from the model's configuration by SchemaFileTest: not to be edited.
# metric-sender: Programs that send batches of measurements, try again, and drop what gets too old.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/ingestion.md.

# Topology entry that receives the measurements. (a text; required)
# target:

# Protocol of the measurements, written as a path such as /statsd. (a text; required)
# path:

# Rate of measurements of all hosts together. (a rate such as 300/s; required)
# rate:

# Interval at which a program sends the measurements it has collected; 10s with statsd. The default
# is an assumption: a collector's usual interval. (a duration such as 500ms)
flushEvery: 1s

# Lets the programs learn whether their measurements have arrived: true over TCP, false over UDP.
# (true or false)
acknowledged: true

# Timeout, retries and buffer for measurements that are not acknowledged. (a mapping)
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

# Size of a measurement in a datagram. The default is an assumption: a line of Graphite's protocol.
# (a size such as 512Mi)
pointSize: 60B
