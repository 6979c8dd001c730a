# Generated from the model's configuration by SchemaFileTest: not to be edited.
# broker: Brokers that keep topics in partitions, and coordinate the groups that read them.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/broker.md.

# Topics that producers publish to and consumers read. (a list, each a mapping)
topics: []

#   Name of the topic. Requests for /name publish to it. (a text; required)
#   name:

#   Number of partitions, 1 to 1000, which the brokers lead in turn. The default is that of Kafka's
#   num.partitions. (a whole number)
#   partitions: 1

#   Size of a record. The default is an assumption. (a size such as 512Mi)
#   recordSize: 1kB

#   Age at which records are deleted. The default is that of Kafka's retention.ms. (a duration such
#   as 500ms)
#   retention: 7d

#   Maximum size of each partition, above which its oldest records are deleted. No limit if absent,
#   as with Kafka's retention.bytes. (a size such as 512Mi)
#   retentionBytes:

#   Number of brokers that keep a copy of each partition. The default is that of Kafka's
#   default.replication.factor. (a whole number)
#   replicationFactor: 1

#   Acknowledgements that the topic's producers wait for: 0, 1 or all; without effect if no topic
#   has replicas. The default is that of Kafka's producers since 3.0; it was 1 before. (a text)
#   acks: all

#   Minimum number of in-sync replicas with which a leader accepts records from producers with
#   acks=all. The default is that of Kafka's min.insync.replicas. (a whole number)
#   minInsyncReplicas: 1

#   Allows a replica that is not in sync to lead if no in-sync replica is alive. The default is that
#   of Kafka's unclean.leader.election.enable since 0.11. (true or false)
#   uncleanLeaderElection: false

# Number of threads that serve requests. The default is that of Kafka's num.io.threads. (a whole
# number)
ioThreads: 8

# Queue of the requests that wait for a thread. The default capacity is that of Kafka's
# queued.max.requests. (a mapping)
queue: {capacity: 500}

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

# CPU time of a request. The default is an assumption. (a duration such as 500ms, or a mapping by
# its distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
requestCpu: 50us

# Write bandwidth of each broker's disk. The default is an assumption: network storage. (a bandwidth
# such as 1Gbit/s)
diskBandwidth: 250MB/s

# Time that an empty group waits for more members. The default is that of Kafka's
# group.initial.rebalance.delay.ms. (a duration such as 500ms)
groupInitialRebalanceDelay: 3s

# Number of CPU cores of each host. The default is an assumption: a small instance. (a whole number)
cores: 4

# Settings of broker sessions and of followers' fetches; without effect if no topic has replicas. (a
# mapping)
replication: {}

#   Time without heartbeats after which the controller fences a broker. The default is that of
#   Kafka's broker.session.timeout.ms (zookeeper.session.timeout.ms: 18s since 2.5, 6s before). (a
#   duration such as 500ms)
#   brokerSessionTimeout: 9s

#   Interval between a broker's heartbeats to the controller. The default is that of Kafka's
#   broker.heartbeat.interval.ms; ZooKeeper's client takes a third of the session timeout. (a
#   duration such as 500ms)
#   brokerHeartbeatInterval: 2s

#   Time after which a follower that has not caught up leaves the in-sync replicas. The default is
#   that of Kafka's replica.lag.time.max.ms since 2.5; it was 10s before. (a duration such as 500ms)
#   replicaLagTimeMax: 30s

#   Maximum time that a leader without new records delays its response to a follower's fetch. The
#   default is that of Kafka's replica.fetch.wait.max.ms. (a duration such as 500ms)
#   replicaFetchWaitMax: 500ms

#   Maximum size of the records of each partition in a follower's fetch. The default is that of
#   Kafka's replica.fetch.max.bytes. (a size such as 512Mi)
#   replicaFetchMaxBytes: 1Mi

#   Time that a follower waits after a failed fetch. The default is that of Kafka's
#   replica.fetch.backoff.ms. (a duration such as 500ms)
#   replicaFetchBackoff: 1s

#   Interval at which leadership returns to the first replica of each partition. The default is that
#   of Kafka's leader.imbalance.check.interval.seconds. (a duration such as 500ms)
#   leaderImbalanceCheckInterval: 5m

#   Number of replicas of the groups' members and offsets, at most one on each broker. The default
#   is that of Kafka's offsets.topic.replication.factor. (a whole number)
#   offsetsReplicationFactor: 3

#   Zone that holds all controllers. If absent, they are a quorum over the entry's zones, which
#   survives the loss of one of three; with fewer zones they are in the first. (a text)
#   zone:

#   Makes leaders read from their disks for replicas that are out of sync, so that writes wait
#   (docs/reference/scenario/recovery.md). If absent, all reads come from the page cache. (a
#   mapping)
#   catchUp:

#     Limit on what each leader sends to replicas that are out of sync, as Kafka's
#     leader.replication.throttled.rate; none if absent. (a bandwidth such as 1Gbit/s)
#     throttle:

# The disk of each host; it never fills up if absent. (a mapping)
# diskSpace:

#   Size of the disk, without blocks that are reserved for root. (a size such as 512Mi; required)
#   size:

#   Space that is in use when the host is launched. Only the action disk-free frees it. (a size such
#   as 512Mi)
#   used: 0B

# Segments and page cache, which matter on a disk that is full or slow. (a mapping)
diskUse: {}

#   Size of a partition's files. Retention frees diskSpace only by whole files. The default is that
#   of Kafka's log.segment.bytes. (a size such as 512Mi)
#   segmentBytes: 1Gi

#   Records that the page cache holds for a slow disk before writes have to wait. The default is an
#   assumption: Linux throttles writers at 15 % of the available memory; of a machine with 16 GB. (a
#   size such as 512Mi)
#   dirtyBytes: 2Gi

#   Makes every write wait for a slow disk, as Kafka's flush.messages=1 and Redpanda do. By default
#   Kafka does not. (true or false)
#   flushEachWrite: false

# Logging of failures and rejections, through an agent on each host or node; omit it for no logs. (a
# mapping)
# logs:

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

# Requests and limits of each replica, as if it ran in a container; only its host limits it if
# absent. (a mapping)
# resources:

#   Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for cores
#   share them in proportion to their CPU requests. (a mapping)
#   requests:

#     CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#     cpu:

#     Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#     memory:

#   Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for the
#   next; one above its memory limit is killed. (a mapping)
#   limits:

#     CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#     cpu:

#     Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#     memory:

# Memory that a broker uses; not emulated if absent. Fetches count as requests, also those of
# followers. (a mapping)
# memory:

#   Memory of the idle program, from its start. (a size such as 512Mi)
#   base: 0B

#   Memory of each request or message while it is queued or in progress. (a size such as 512Mi)
#   perRequest: 0B

#   Memory that each request or message leaks until the program ends. (a size such as 512Mi)
#   leakPerRequest: 0B

#   Memory that the program leaks in a minute, whatever its load. (a size such as 512Mi)
#   leakPerMinute: 0B

#   Heap with a garbage collector, whose pauses grow as it fills
#   (docs/reference/scenario/levels.md); none if absent. (a mapping)
#   heap:

#     Size of the heap, as by -Xmx. All of the program's memory is in it, and the program ends if
#     that does not fit. (a size such as 512Mi; required)
#     size:

#     The JVM's collector. It chooses serial with one core, or less than 2 GB. (one of g1, serial)
#     collector: g1

#     Garbage that each request or message leaves, beside the memory that it frees. The default is
#     an assumption: a request of a small web service. (a size such as 512Mi)
#     garbagePerRequest: 256Ki

#     Share of the garbage that dies only in the old generation. The default is an assumption: a
#     server with small caches. (a ratio such as 5%)
#     promoted: 1%

#     CPU time of a full collection for each GiB that is alive. The default was measured with
#     objects of 128 bytes; smaller ones take longer. (a duration such as 500ms)
#     cpuPerGib: 1s

# Time for which a broker refuses connections after its start, as while it recovers its logs.
# Brokers that the run begins with have started already. (a duration such as 500ms)
startTime: 0s

# Slowness of a broker after its start, on its requestCpu; none if absent. Each record counts as a
# request. (a mapping)
# warmUp:

#   Time from when the server listens until it has its usual speed. (a duration such as 500ms)
#   duration:

#   Served requests after which it has its usual speed, as when they fill a cache. With a duration,
#   both warm it. (a whole number)
#   requests:

#   Factor, 1 to 1000, on the cpu and hold time of the first requests; it falls linearly to 1. (a
#   number; required)
#   slowdown:

# Amounts that work adds to, and from which a slowdown, memory, a pause or rejections follow
# (docs/reference/scenario/levels.md). (a list, each a mapping)
levels: []

#   Name of the level in metrics and events, such as dead-rows. (a text; required)
#   name:

#   Amount at which the level is full; it stays between 0 and this. No limit if absent. (a number)
#   capacity:

#   Amount when the program starts. (a number)
#   initial: 0

#   Amount that a served request adds, by its path, or by "*" for all others. A negative one drains.
#   (a mapping by name, each a number)
#   perRequest: {}

#   Amount that each kept connection or stream adds while it is open; at a broker, each client. (a
#   number)
#   perConnection: 0

#   Amount that each message of a work queue, or item of a cache, adds while it is stored. (a
#   number)
#   perItem: 0

#   Amount that each second adds. A negative one drains. (a number)
#   perSecond: 0

#   Whether the amount is on the disk, and outlasts a restart. (true or false)
#   durable: false

#   Factor, 1 to 1000, on the cpu and hold time of requests when the level is full; it falls
#   linearly to 1. (a number)
#   slowdown: 1

#   Paths that the slowdown concerns; all if empty. (a list, each a text)
#   slows: []

#   Memory that each unit of the amount takes. (a size such as 512Mi)
#   memory: 0B

#   Time for which the whole program is stopped when the level is full, which empties it. (a
#   duration such as 500ms)
#   pause:

#   Paths, or "*" for all that do not drain it, whose requests fail while the level is full or has
#   no room for their amount. (a list, each a text)
#   rejects: []
