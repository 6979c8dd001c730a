# Generated from the model's configuration by SchemaFileTest: not to be edited.
# work-queue: A queue that delivers a message again if no worker acknowledges it in time.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/queue.md.

# Protocol of acknowledgement, which also gives the defaults of other keys. (one of sqs,
# celery-redis, rabbitmq)
protocol: sqs

# Time limit for an acknowledgement, after which the message is delivered again. If absent, the
# protocol's: 30s in sqs, 1h in celery-redis (visibility_timeout of kombu's Redis transport), 30m in
# rabbitmq (consumer_timeout). (a duration such as 500ms)
# visibilityTimeout:

# Maximum number of deliveries of a message, which is then moved or deleted. If absent, the
# protocol's: 21 in rabbitmq (quorum queues redeliver 20 times since 4.0), else no limit. (a whole
# number)
# maxReceives:

# Name of the work queue for messages that reached maxReceives; they are deleted if absent. (a text)
# deadLetterQueue:

# Age, counted from when they were first sent, at which messages are deleted. If absent, the
# protocol's: 4d in sqs, else never. (a duration such as 500ms)
# retention:

# Maximum number of messages that workers hold at once; more are not delivered. If absent, the
# protocol's: 120000 in sqs (standard queues), else no limit. (a whole number)
# maxInFlight:

# Maximum number of messages in the queue, those in flight included; whenFull decides on further
# messages. The default is an assumption: a bound for the emulator's memory. (a whole number)
maxLength: 1000000

# The disk of a rabbitmq; it never fills up if absent. (a mapping)
# diskSpace:

#   Size of the disk, without blocks that are reserved for root. (a size such as 512Mi; required)
#   size:

#   Space that is in use when the host is launched. Only the action disk-free frees it. (a size such
#   as 512Mi)
#   used: 0B

# Space of messages and the disk alarm, if there is a diskSpace; the defaults if absent. (a mapping)
# diskUse:

#   Space that a message takes until it is deleted. The default is an assumption: a small job with
#   its headers. (a size such as 512Mi)
#   messageSize: 1kB

#   Free space below which the disk alarm blocks publishers. The default is that of RabbitMQ's
#   disk_free_limit. (a size such as 512Mi)
#   freeLimit: 50MB

# Reaction to a publisher while the queue holds maxLength messages: answer with 503 (reject), or
# give no answer until workers have made room (block), as RabbitMQ does above its memory watermark.
# (one of reject, block)
whenFull: reject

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

# CPU time, memory and limits of the RabbitMQ or Redis that holds the queue; it costs nothing if
# absent. (a mapping)
# server:

#   Cores that the server can use, and that its host has. Redis has one thread, and RabbitMQ one
#   process for each queue. (a whole number)
#   threads: 1

#   CPU time of a published message, of a worker's request for messages, and of an acknowledgement.
#   The default is an assumption: some 7,000 messages a second on a thread. (a duration such as
#   500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#   histogram, hdr-log)
#   requestCpu: 50us

#   Memory that the server uses; a level with perItem adds that of its messages. (a mapping)
#   memory:

#     Memory of the idle program, from its start. (a size such as 512Mi)
#     base: 0B

#     Memory of each request or message while it is queued or in progress. (a size such as 512Mi)
#     perRequest: 0B

#     Memory that each request or message leaks until the program ends. (a size such as 512Mi)
#     leakPerRequest: 0B

#     Memory that the program leaks in a minute, whatever its load. (a size such as 512Mi)
#     leakPerMinute: 0B

#     Heap with a garbage collector, whose pauses grow as it fills
#     (docs/reference/scenario/levels.md); none if absent. (a mapping)
#     heap:

#       Size of the heap, as by -Xmx. All of the program's memory is in it, and the program ends if
#       that does not fit. (a size such as 512Mi; required)
#       size:

#       The JVM's collector. It chooses serial with one core, or less than 2 GB. (one of g1, serial)
#       collector: g1

#       Garbage that each request or message leaves, beside the memory that it frees. The default is
#       an assumption: a request of a small web service. (a size such as 512Mi)
#       garbagePerRequest: 256Ki

#       Share of the garbage that dies only in the old generation. The default is an assumption: a
#       server with small caches. (a ratio such as 5%)
#       promoted: 1%

#       CPU time of a full collection for each GiB that is alive. The default was measured with
#       objects of 128 bytes; smaller ones take longer. (a duration such as 500ms)
#       cpuPerGib: 1s

#   Used memory at which a rabbitmq blocks all publishers (vm_memory_high_watermark), and a
#   celery-redis rejects them (maxmemory); no limit if absent. (a size such as 512Mi)
#   maxMemory:

#   Requests and limits of each replica, as if it ran in a container; only its host limits it if
#   absent. (a mapping)
#   resources:

#     Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for
#     cores share them in proportion to their CPU requests. (a mapping)
#     requests:

#       CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#       cpu:

#       Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#       memory:

#     Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for
#     the next; one above its memory limit is killed. (a mapping)
#     limits:

#       CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#       cpu:

#       Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#       memory:

#   Time for which the server refuses connections after a restart. (a duration such as 500ms)
#   startTime: 0s

#   Slowness after a restart, on the requestCpu; none if absent. (a mapping)
#   warmUp:

#     Time from when the server listens until it has its usual speed. (a duration such as 500ms)
#     duration:

#     Served requests after which it has its usual speed, as when they fill a cache. With a
#     duration, both warm it. (a whole number)
#     requests:

#     Factor, 1 to 1000, on the cpu and hold time of the first requests; it falls linearly to 1. (a
#     number; required)
#     slowdown:

#   Amounts that work adds to, and from which a slowdown, memory, a pause or rejections follow
#   (docs/reference/scenario/levels.md). (a list, each a mapping)
#   levels: []

#     Name of the level in metrics and events, such as dead-rows. (a text; required)
#     name:

#     Amount at which the level is full; it stays between 0 and this. No limit if absent. (a number)
#     capacity:

#     Amount when the program starts. (a number)
#     initial: 0

#     Amount that a served request adds, by its path, or by "*" for all others. A negative one
#     drains. (a mapping by name, each a number)
#     perRequest: {}

#     Amount that each kept connection or stream adds while it is open; at a broker, each client. (a
#     number)
#     perConnection: 0

#     Amount that each message of a work queue, or item of a cache, adds while it is stored. (a
#     number)
#     perItem: 0

#     Amount that each second adds. A negative one drains. (a number)
#     perSecond: 0

#     Whether the amount is on the disk, and outlasts a restart. (true or false)
#     durable: false

#     Factor, 1 to 1000, on the cpu and hold time of requests when the level is full; it falls
#     linearly to 1. (a number)
#     slowdown: 1

#     Paths that the slowdown concerns; all if empty. (a list, each a text)
#     slows: []

#     Memory that each unit of the amount takes. (a size such as 512Mi)
#     memory: 0B

#     Time for which the whole program is stopped when the level is full, which empties it. (a
#     duration such as 500ms)
#     pause:

#     Paths, or "*" for all that do not drain it, whose requests fail while the level is full or has
#     no room for their amount. (a list, each a text)
#     rejects: []

# Path whose requests are answered and leave no message, like the reads of a Redis that is also a
# cache; none if absent. (a text)
# reads:
