# Generated from the model's configuration by SchemaFileTest: not to be edited.
# database: A database with connections, row locks, and replicas that lag behind its writes and take
# over.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/database.md.

# Real database whose rules for locks and timeouts apply: postgresql or innodb (MySQL, MariaDB). If
# absent, each lock has one queue, and each query one timeout in it. Or a further stack whose
# defaults the omitted keys get, required ones too; explain presets lists them. (a text)
# preset:

# Number of connections that each host has at once: those with a query, and the idle ones of pools.
# The default is max_connections: PostgreSQL's 100, or MySQL's 151 with the preset innodb. (a whole
# number)
# maxConnections:

# Queue in which queries wait for a connection. The default is PostgreSQL's behaviour: no query
# waits, and excess queries are refused. With a preset, a queue stands for PgBouncer in front, whose
# pool size is then maxConnections; the model pooler says that more exactly. (a mapping)
queue: {capacity: 0, overflow: refuse}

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

# Queries that the database answers. Requests for any other path get a 404. (a list, each a mapping)
queries: []

#   Name of the query in the paths of overlays. The default is the value of path. (a text)
#   name:

#   Path of the requests that run the query. It begins with a slash. (a text; required)
#   path:

#   CPU time of the query; it takes longer while others use the cores. (a duration such as 500ms, or
#   a mapping by its distribution: constant, uniform, exponential, lognormal, mixture, histogram,
#   hdr-log)
#   cpu: 0s

#   Additional time that the query takes for disk access and the round trips of its transaction. A
#   query with a lock holds the lock for this time. (a duration such as 500ms, or a mapping by its
#   distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#   hold: 0s

#   Row that the query locks before its hold time, or table that it locks from its start. If absent,
#   it locks no row. (a mapping)
#   lock:

#     Name of the table that the query locks, or a row of it. Queries that name the same table
#     compete for it. (a text)
#     table: rows

#     Number of rows in the table, 1 to 1000000; each query locks one at random. If absent, the
#     request's key selects the row, and a request without a key gets a 400. (a whole number)
#     keys:

#     Popularity distribution of the rows, uniform or zipf. The law hotspot is only for the keys of
#     requests. (one of uniform, zipf, hotspot)
#     distribution: uniform

#     Exponent of Zipf's law, 0 to 10: the k-th row is locked in proportion to 1 / k^exponent. (a
#     number)
#     exponent: 1

#     Timeout of a wait for the lock. The default is the database's lockTimeout, or for a table with
#     the preset innodb its metadataLockTimeout. (a duration such as 500ms)
#     timeout:

#     Lock mode: exclusive (UPDATE, ALTER TABLE), or shared with other shared locks (SELECT FOR
#     SHARE on a row, any SELECT on a table). (one of shared, exclusive)
#     mode: exclusive

#     Extent of the lock: one row, or the whole table. A query that locks a row also holds a shared
#     lock on its table. (one of row, table)
#     scope: row

#   Whether the query changes data. Only the primary runs such a query, and replicas apply the
#   change later. (true or false)
#   write: false

#   Table that the query reads or writes, and holds a shared lock on. With replication, the
#   request's key selects the row. If absent, the query depends on no row. (a text)
#   table:

#   Whether a read fails with 404 if no write has created its row on that host yet. It requires a
#   table and replication. (true or false)
#   mustExist: false

#   Timeout of the query's CPU time, waits and hold time. The default is the database's
#   statementTimeout. (a duration such as 500ms)
#   statementTimeout:

#   Whether the hold time of a query that locks a row belongs to the statement that took the lock.
#   Otherwise, it is the rest of a transaction, and the statement timeout starts again for it. (true
#   or false)
#   singleStatement: false

# Number of CPU cores of each host. The default is an assumption: a small instance. (a whole number)
cores: 4

# Scheduling discipline by which connections share the cores. (one of processor-sharing,
# first-come-first-served)
cpuDiscipline: processor-sharing

# Time that a replica needs to apply one change; it applies them one after the other. The default is
# an assumption: a commit on an SSD. (a duration such as 500ms, or a mapping by its distribution:
# constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
apply: 1ms

# Replication by a log, which answers and failover depend on. If absent, each change is a datagram
# that affects no answer, and replicas only measure their lag. (a mapping)
# replication:

#   Synchronous replication, which makes writes wait for replicas. If absent, replication is
#   asynchronous. (a mapping)
#   synchronous:

#     Number of replicas that must acknowledge each write. The default is synchronous_node_count of
#     Patroni 4 and rpl_semi_sync_source_wait_for_replica_count of MySQL 8.4. (a whole number)
#     replicas: 1

#     Step after which a replica acknowledges a write: received (it is in the replica's log) or
#     applied (its queries see it). These are synchronous_commit = on, the default of PostgreSQL 17,
#     and remote_apply. (one of received, applied)
#     waitFor: received

#     Timeout after which replication is asynchronous until enough replicas catch up;
#     rpl_semi_sync_source_timeout of MySQL 8.4 is 10 s. If absent, writes wait forever, as in
#     PostgreSQL; with failover, until the primary has chosen other standbys. (a duration such as
#     500ms)
#     timeout:

#     Whether a primary without any standby lets writes wait, instead of answering them alone:
#     synchronous_mode_strict of Patroni 4. It requires failover. (true or false)
#     strict: false

#     Whether all replicas are standbys, and the first to acknowledge count: synchronous_mode:
#     quorum of Patroni 4. It requires failover, without which that is always so. (true or false)
#     quorum: false

#   Failover, which lets a replica take over from a dead primary. If absent, the first host stays
#   primary. (a mapping)
#   failover:

#     Interval at which each host reports to the monitor. The default is loop_wait of Patroni 4. (a
#     duration such as 500ms)
#     heartbeat: 10s

#     Time without a heartbeat after which a primary's lock expires, and a replica counts as dead.
#     The default is ttl of Patroni 4. (a duration such as 500ms)
#     detection: 30s

#     Time that a replica needs to become primary after it has applied its log. The default is an
#     assumption: a PostgreSQL server that ends its recovery. (a duration such as 500ms, or a
#     mapping by its distribution: constant, uniform, exponential, lognormal, mixture, histogram,
#     hdr-log)
#     promotion: 1s

#     Time to live of the writer's and the readers' addresses in the caches of clients. The default
#     is that of Aurora's DNS zone; JVMs may keep an address forever. (a duration such as 500ms)
#     dnsTtl: 5s

#     Whether a primary that cannot reach the monitor for the retryTimeout stops taking writes, as
#     in Patroni. (true or false)
#     fencing: true

#     Whether a former primary that returns becomes a replica. Otherwise, it stays out of service.
#     (true or false)
#     rejoin: true

#     Zone that holds the whole monitor. If absent, it is a quorum over the entry's zones, which
#     survives the loss of one of three; with fewer zones it is in the last. (a text)
#     zone:

#     Time for which a host repeats a heartbeat before it gives up, and a primary is fenced. If
#     absent, it is 10 s, retry_timeout of Patroni 4, or half of what the detection exceeds the
#     heartbeat by, if that is less. (a duration such as 500ms)
#     retryTimeout:

#     Amount of log that a replica may lack, of what the primary had at its last heartbeat, and
#     still be promoted. The default is maximum_lag_on_failover of Patroni 4. (a size such as 512Mi)
#     maxLag: 1Mi

#     Time that a server needs to start after a crash or a reboot. The default is an assumption: a
#     PostgreSQL server that replays a small log after a crash. (a duration such as 500ms)
#     recovery: 1s

#     Time for which a recovering primary keeps its lock; with 0s each crash causes a failover. The
#     default is primary_start_timeout of Patroni 4. (a duration such as 500ms)
#     startTimeout: 5m

#     Whether a primary that cannot reach the monitor goes on while it reaches all its replicas. The
#     default is failsafe_mode of Patroni 4. (true or false)
#     failsafe: false

#     Whether a host discards the changes that the new primary never had. Otherwise, it cannot
#     follow it, and answers reads from its old data. This is use_pg_rewind, which is off unless
#     Patroni's configuration sets it. (true or false)
#     rewind: true

#     Query that the monitor sends to the primary once in each heartbeat, so that overload can cause
#     a failover. If absent, only the hosts' reports count, as in Patroni. (a mapping)
#     probe:

#       Path of one of the database's queries. It takes a new connection, and waits for CPU and
#       locks like any other. (a text; required)
#       path:

#       Timeout after which a probe fails. An error or a refused connection fails it too. The
#       default is an assumption: the ping_interval of MHA, which is also its timeout. (a duration
#       such as 500ms)
#       timeout: 3s

#       Number of consecutive failures after which the monitor orders a switchover. The default is
#       an assumption: usual for health checks. (a whole number)
#       failureThreshold: 3

#     Coordination store, as Patroni's etcd, in which a host must commit a write for each heartbeat.
#     If absent, the monitor stands for it. (a mapping)
#     store:

#       Name of an entry of the model quorum. (a text; required)
#       target:

#       Path of one of its writes. (a text; required)
#       path:

#   Size of one write in the log: the growth of pg_current_wal_lsn() for each commit. The default is
#   an assumption: the log of one small row with an index and its commit. (a size such as 512Mi)
#   changeSize: 300B

#   Size of the data, by which restarts and full copies for followers take time and work
#   (docs/reference/scenario/recovery.md). If absent, both are free. (a mapping)
#   state:

#     Size of a full copy of the data: a snapshot, a dump or a base backup. (a size such as 512Mi;
#     required)
#     size:

#     Writes that the log keeps for a follower; one that lacks more needs a full copy. If absent,
#     Raft keeps its usual trailing entries, and a database all, or its maxKeptLog. (a whole number)
#     keptWrites:

#     Writes that are kept instead for a follower that stays connected, also during its full copy,
#     as in Redis' output buffer. If absent, only the keptWrites count. (a whole number)
#     bufferedWrites:

#     Speed at which one free core of the source makes a copy. Each copy has a thread of its own.
#     The default is an assumption: a thread that serializes small records. (a bandwidth such as
#     1Gbit/s)
#     copySpeed: 100MB/s

#     Speed at which one free core loads the state, after a copy and after each restart. The server
#     answers nothing meanwhile. The default is an assumption: a thread that rebuilds indexes in
#     memory. (a bandwidth such as 1Gbit/s)
#     loadSpeed: 50MB/s

#     Memory that the source holds for each copy under way, such as the pages of a fork. (a size
#     such as 512Mi)
#     copyMemory: 0B

#     Limit on all copies that one source sends; none if absent. (a bandwidth such as 1Gbit/s)
#     throttle:

# Memory that each server uses; none if absent. (a mapping)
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

# Timeout of a wait for a lock, for queries without a lock.timeout. With postgresql it is
# lock_timeout, none by default, and starts again whenever a row changes hands. With innodb it is
# innodb_lock_wait_timeout, 50 s by default, for rows only. Without a preset the default is 50 s. (a
# duration such as 500ms)
# lockTimeout:

# Timeout of a wait for a table's lock with the preset innodb: lock_wait_timeout. If absent, there
# is none; MySQL's default is a year. (a duration such as 500ms)
# metadataLockTimeout:

# Timeout of a whole query, for queries without one of their own: statement_timeout, or with innodb
# max_execution_time, which spares writes. If absent, there is none. (a duration such as 500ms)
# statementTimeout:

# The disk of each host; it never fills up if absent. (a mapping)
# diskSpace:

#   Size of the disk, without blocks that are reserved for root. (a size such as 512Mi; required)
#   size:

#   Space that is in use when the host is launched. Only the action disk-free frees it. (a size such
#   as 512Mi)
#   used: 0B

# Disk space that writes take, if there is a diskSpace; the defaults if absent. (a mapping)
# diskUse:

#   Space by which each write enlarges the tables of every host. Without room for it, the write
#   fails; reads go on. The default is an assumption: a small row with its index entry. (a size such
#   as 512Mi)
#   dataPerWrite: 200B

#   Most log that a primary with replication keeps for a replica that lacks it, as PostgreSQL's
#   max_slot_wal_keep_size; no limit if absent, as there. Without room for the log, the server
#   crashes. (a size such as 512Mi)
#   maxKeptLog:

# Connections of maxConnections that clients cannot have: superuser_reserved_connections. If absent,
# 3 with the preset postgresql, and else 0. (a whole number)
# reservedConnections:

# Time after which the server closes an idle connection: idle_session_timeout, or MySQL's
# wait_timeout. If absent, it never does. (a duration such as 500ms)
# idleSessionTimeout:

# Interval at which a running or waiting query checks that its client has not timed out, and else
# ends: client_connection_check_interval. If absent, the query runs on, as in PostgreSQL. (a
# duration such as 500ms)
# clientConnectionCheckInterval:

# Probes that end the sessions of a client whose machine is gone. If absent, Linux's, which take
# 2h11m15s. (a mapping)
# tcpKeepalive:

#   Silence after which the server probes a connection: tcp_keepalives_idle. (a duration such as
#   500ms)
#   idle: 2h

#   Time between probes: tcp_keepalives_interval. (a duration such as 500ms)
#   interval: 75s

#   Unanswered probes after which the connection ends: tcp_keepalives_count. (a whole number)
#   count: 9

# Connections that the kernel accepts while the server is frozen; further SYNs are lost, and come
# again. If absent, the preset postgresql has 2 x (maxConnections + 22), and any other frozen server
# refuses what its maxConnections and queue cannot hold. (a whole number)
# listenBacklog:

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

# Slowness of a cold buffer pool, after a start and after a promotion to primary; none if absent.
# Servers that the run begins with are warm. (a mapping)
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
