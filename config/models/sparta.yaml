# Generated from the model's configuration by SchemaFileTest: not to be edited.
# sparta: Allocators that assign shares of the work to services.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/sparta.md.

# Entries to whose replicas the cluster allocates work. It knows all of them from the start. (a
# list, each a text)
services: []

# Base time unit, of which the allocation's delays are multiples. The default is an assumption:
# gives the post-mortem's two dozen alarms in minutes. (a duration such as 500ms)
unit: 10s

# CPU time, in units and lognormal, that a worker needs to compute a share of the work. The default
# is an assumption: calibrated with the other delays, so that about half of all moves lose a
# version. (a mapping)
work: {mean: 0.45, sigma: 0.6}

#   Mean, in units. (a number; required)
#   mean:

#   Standard deviation of the logarithm, 0 to 3. (a number; required)
#   sigma:

# Delay, in units, between the commit of one stage of a move and the work on the next stage. The
# default is an assumption: calibrated with the other delays, so that about half of all moves lose a
# version. (a number)
settleGap: 0.25

# Number of stages, 1 to 100, in which load moves when a service that has load changes its session.
# The default is an assumption: two workers settle the load after a move. (a whole number)
stages: 3

# Delay, in units, before a commit is sent to a peer; commits are sent in order. The default is an
# assumption: calibrated with the other delays, so that about half of all moves lose a version. (a
# mapping)
replicationDelay: {min: 0.02, max: 0.2}

#   Minimum, in units. (a number; required)
#   min:

#   Maximum, in units. (a number; required)
#   max:

# Time after which the session of a silent client ends. The default is an assumption: ZooKeeper's:
# 15 ticks of 2 s. (a duration such as 500ms)
sessionTtl: 30s

# Interval between two checks for expired sessions. The default is ZooKeeper's tick. (a duration
# such as 500ms)
tick: 2s

# Number of threads that serve clients. The default is an assumption: Tomcat's default. (a whole
# number)
handlers: 200

# Queue in which clients' requests wait for a thread. The default is an assumption: Tomcat's default
# accept queue. (a mapping)
queue: {capacity: 100}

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
handlerCpu: 500us

# CPU time that a request takes in addition if its answer holds the whole allocation. The default is
# an assumption: 4 MB at 200 MB/s. (a duration such as 500ms)
snapshotCpu: 20ms

# CPU time for a commit, and for applying a peer's commit. The default is an assumption: twenty
# kilobytes to a dozen clients. (a duration such as 500ms)
commitCpu: 2ms

# Policy by which workers commit their results: last-writer-wins, compare-and-set or single-writer.
# (one of last-writer-wins, compare-and-set, single-writer)
commit: last-writer-wins

# Reaction of handlers to a client that knows of a newer version than their instance: none,
# tight-loop or retry. (one of none, tight-loop, retry)
recovery: none

# Whether a cluster that exists from the start of the run begins with every service allocated and in
# session, spread over the instances in turn. (true or false)
settled: true

# Logging configuration of the cluster. If absent, log lines go nowhere. (a mapping)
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

# Number of CPU cores of each host. The default is an assumption: few enough that many workers slow
# each other down. (a whole number)
cores: 16
