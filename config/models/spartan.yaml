# Generated from the model's configuration by SchemaFileTest: not to be edited.
# spartan: Services with a Sparta client that serve requests or forward them to the key's owner.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/spartan.md.

# Entry of the cluster that allocates work to these services. (a text; required)
# sparta:

# All entries whose services have a Sparta client, in the order in which the cluster lists them. (a
# list, each a text)
services: []

# Base time unit, of which the client's delays are multiples. The default is an assumption: the same
# as the cluster's. (a duration such as 500ms)
unit: 10s

# Number of other services in its entry that each service calls, and whose allocation it follows.
# The hash of both names selects them. The default is an assumption: two moved services then reach
# two dozen callers, as in the post-mortem. (a whole number)
calls: 12

# Entry to which requests are passed on; the service that owns the request's key gets it. If absent,
# requests are answered here. (a text)
# routesTo:

# Number of buckets of each instance on the hash ring, 1 to 100000. The default is from Sparta's
# post-mortem. (a whole number)
buckets: 1000

# Delay, in units, between the loss of a connection and the next attempt. The default is an
# assumption: calibrated with the other delays, so that about half of all moves lose a version. (a
# mapping)
reconnect: {min: 0.05, max: 1}

#   Minimum, in units. (a number; required)
#   min:

#   Maximum, in units. (a number; required)
#   max:

# Delay, in units, between leaving the ring and the attempt to join it again. The default is an
# assumption: fast and without back-off, consistent with a cluster that stays down. (a mapping)
rejoin: {min: 0.2, max: 2}

#   Minimum, in units. (a number; required)
#   min:

#   Maximum, in units. (a number; required)
#   max:

# Limit, in units, up to which the rejoin delay doubles while a client leaves the ring again and
# again. If absent, the delay does not double. (a number)
# rejoinMax:

# Reaction of the client when its instance holds an older version than the client. The default is
# from Sparta's post-mortem. (one of evict, keep)
onOlder: evict

# Delay before the client asks its instance again, with onOlder: keep. The default is an assumption:
# a few replication delays. (a duration such as 500ms)
keepRetry: 1s

# Interval between two pings. The default is ZooKeeper's maximum. (a duration such as 500ms)
pingInterval: 10s

# Timeout after which the client gives up a silent instance. The default is 2/3 of the session
# timeout, as in ZooKeeper. (a duration such as 500ms)
readTimeout: 20s

# Time without contact after which a client without a session leaves the ring. The default equals
# that of the cluster's sessionTtl. (a duration such as 500ms)
sessionTimeout: 30s

# Timeout of an attempt to open a session. The default is 1/3 of the session timeout, as in
# ZooKeeper with three servers. (a duration such as 500ms)
connectTimeout: 10s

# Number of threads that serve requests. The default is an assumption: a small service. (a whole
# number)
threads: 16

# Queue in which requests wait for a thread. The default is an assumption. (a mapping)
queue: {capacity: 1000}

#   Number of requests that may wait, not including those in service. If 0, none may wait. (a whole
#   number; required)
#   capacity:

#   Order in which waiting requests are served: fifo starts with the oldest, lifo with the newest.
#   (one of fifo, lifo)
#   discipline: fifo

#   Handling of a request that finds the queue full: a lost SYN (drop), a RST (refuse), or an answer
#   with 503 (reject). (one of drop, refuse, reject)
#   overflow: drop

#   Waiting time after which a request is turned away when its turn comes. If absent, every request
#   is served, however old. (a duration such as 500ms)
#   expireAfter:

# CPU time that a request takes. The default is an assumption: a small request. (a duration such as
# 500ms)
cpu: 1ms

# Rate at which each service calls other services, independent of user requests. The default is an
# assumption: timers, caches and queues call others all the time. (a rate such as 300/s)
backgroundCalls: 2/s

# Number of log lines for each error, 1 to 10000. The default is an assumption: a short stack trace.
# (a whole number)
traceLines: 10

# Number of log lines, at INFO, for each request that is answered or passed on, 0 to 10000. (a whole
# number)
requestLines: 0

# Number of log lines for each dropped request, 1 to 10000; use more if one request stands for
# several. The default is an assumption: a warning with its cause. (a whole number)
dropLines: 5

# Logging configuration of the services. If absent, log lines go nowhere. (a mapping)
# log:

#   Topology entry of the model kinesis to which the host's agent sends the lines. (a text;
#   required)
#   stream:

#   Bandwidth of the INFO lines that a process writes regardless of what happens; omit for none.
#   20kB/s fits a busy service; the rateLimit does not apply. (a bandwidth such as 1Gbit/s)
#   normal:

#   Size of a line, 1B to 1MB, unless its writer sets another. The default is an assumption: a line
#   of a hundred to a few hundred characters. (a size such as 512Mi)
#   lineSize: 200B

#   Number of lines of an error, its stack trace included, unless its writer sets another. The
#   default is an assumption: no stack traces. (a whole number)
#   errorLines: 1

#   CPU time to format and write a line, on the appender's own thread. The default is an assumption:
#   a pattern layout and a write. (a duration such as 500ms)
#   lineCpu: 20us

#   Capacity of the appender's queue in lines. The default is that of Logback's AsyncAppender. (a
#   whole number)
#   queueSize: 256

#   Free share of the appender's queue below which TRACE, DEBUG and INFO lines are dropped. The
#   default is Logback's. (a ratio such as 5%)
#   discardingThreshold: 20%

#   Drops WARN and ERROR lines, too, when the appender's queue is full, instead of blocking their
#   writers. The default is Logback's. (true or false)
#   neverBlock: false

#   Limit of lines per second for each kind of line in a process, at least 1/s; omit for no limit.
#   (a rate such as 300/s)
#   rateLimit:

#   Capacity of the pipe or file between a process and the agent. The default is that of a Linux
#   pipe, see pipe(7). (a size such as 512Mi)
#   fileSize: 64Ki

#   Reaction to a full pipe or file: the process waits (block, as with a pipe), or the oldest lines
#   are lost (rotate). (one of block, rotate)
#   whenFull: block

#   Settings of the agent on each host, which sends the lines to the stream. (a mapping)
#   agent: {}

#     Age at which an incomplete batch is sent; a minute in the Kinesis agent. The default is an
#     assumption: seconds of delay are usual. (a duration such as 500ms)
#     batchAge: 1s

#     Maximum number of records in a batch and in a request, 1 to 500. The default is the limit of
#     PutRecords. (a whole number)
#     batchRecords: 500

#     Maximum size of a batch and of a request, 1B to 5MB. The default is the limit of PutRecords.
#     (a size such as 512Mi)
#     batchSize: 5MB

#     Capacity of the queue of batches to send; while it is full, the agent reads nothing. The
#     default is the Kinesis agent's. (a whole number)
#     queue: 100

#     Maximum size of a record that holds several lines of one kind; 50Ki in the Kinesis Producer
#     Library. Omit to make each line a record, as the Kinesis agent does. (a size such as 512Mi)
#     aggregationMaxSize:

#     Partition key by which records are distributed to shards: one for each record (random) or for
#     each host (host). The default is the Kinesis agent's. (one of random, host)
#     partitionKey: random

#     CPU time to read, parse and send a line. The default is an assumption: a shipper that does not
#     compress. (a duration such as 500ms)
#     lineCpu: 25us

#     Wait before throttled records are sent again, shortened at random by up to half. It doubles
#     while less than half are taken, and halves while more are. The default is an assumption: the
#     SDKs' initial back-off. (a duration such as 500ms)
#     retryBackoff: 100ms

#     Upper limit of the wait before throttled records are sent again. The default is an assumption:
#     the SDKs' maximum back-off. (a duration such as 500ms)
#     retryBackoffMax: 10s

#     Timeout of a request to the stream. The default is an assumption: a minute is a usual default.
#     (a duration such as 500ms)
#     requestTimeout: 60s

# Number of CPU cores of each host. The default is an assumption: a small instance. (a whole number)
cores: 2
