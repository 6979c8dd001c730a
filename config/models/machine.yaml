# Generated from the model's configuration by SchemaFileTest: not to be edited.
# machine: Machines with systemd, journald and docker, and the units that run on them.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/coreos.md.

# Number of CPU cores of each machine. The default is an assumption: a medium-sized instance. (a
# whole number)
cores: 4

# Journal of each machine. (a mapping)
journald: {}

#   CPU time of a line that journald receives. The default is an assumption: a system call and an
#   append. (a duration such as 500ms)
#   line: 25us

#   Whether the machine starts with old journals, which make journald waste CPU time. (true or
#   false)
#   oldJournals: false

#   Share of one core that journald uses while it has old journals open. It opens those that exist
#   when it starts. The default is an assumption: a post-mortem's "a lot of CPU". (a ratio such as
#   5%)
#   burn: 80%

#   Exits of journald that other programs' standard outputs survive: none (lost-on-restart, systemd
#   before 219 and RHEL 7), a restart (kept-on-restart, 219 to 232, CoreOS in 2016), or also a crash
#   (kept-on-crash, later). A stop and a start always break them. (one of lost-on-restart,
#   kept-on-restart, kept-on-crash)
#   streams: kept-on-restart

# Docker daemon of each machine. (a mapping)
docker: {}

#   Process that removes a container of docker run --rm: the client up to 1.12, the daemon since
#   1.13. (one of client, daemon)
#   removeBy: client

#   Whether the daemon ignores SIGPIPE, as it does since 1.12. The client never does. (true or
#   false)
#   ignoresSigpipe: false

#   Whether containers outlive their daemon, and the next one takes them over. Docker has this
#   option since 1.12. (true or false)
#   liveRestore: false

#   Time from the daemon's start until it serves, without containers. The default is an assumption:
#   a daemon that reads its graph. (a duration such as 500ms)
#   load: 2s

#   Time that each container adds to the daemon's start. The default is an assumption: a container's
#   file system that is mounted. (a duration such as 500ms)
#   loadContainer: 100ms

#   Time that the daemon takes to create a container. The default is an assumption: half of 0.5 s
#   for a start. (a duration such as 500ms)
#   create: 250ms

#   Time that the daemon takes to start a container. The default is an assumption: half of 0.5 s for
#   a start. (a duration such as 500ms)
#   run: 250ms

#   Time that the daemon takes to remove a container. The default is an assumption: a file system
#   that is unmounted. (a duration such as 500ms)
#   remove: 200ms

#   CPU time of a call to the daemon that neither creates, starts nor removes a container. The
#   default is an assumption: a call that changes nothing. (a duration such as 500ms)
#   call: 2ms

#   CPU time of a line that a container writes. The default is an assumption: JSON that is written
#   to a file. (a duration such as 500ms)
#   line: 25us

#   CPU time of sending a container's line to one attached client. The default is an assumption:
#   JSON that is read again and sent on. (a duration such as 500ms)
#   stream: 50us

#   Limit of clients attached to one container. The daemon refuses more. The default is an
#   assumption: above the usual number of attached clients; twenty already slow a daemon. (a whole
#   number)
#   streams: 100

#   Mean time between two lines that the daemon logs when nothing happens. The default is an
#   assumption: 0.02 lines a second. (a duration such as 500ms)
#   idleLine: 50s

#   Number of an image's layers that the daemon pulls at once. The default is docker's. (a whole
#   number)
#   layersAtOnce: 3

#   Limit of attempts to pull a layer. The default is docker's. (a whole number)
#   layerTries: 5

#   Delay before the second attempt to pull a layer. It grows by the same time with each further
#   attempt, as in docker's xfer/download.go. (a duration such as 500ms)
#   layerPause: 5s

#   Timeout of a request to a registry. The default is an assumption: docker's registry client has
#   no apparent timeout. (a duration such as 500ms)
#   pullTimeout: 5m

#   Write to a broken standard output that kills the client, and a daemon that does not ignore
#   SIGPIPE: the tenth up to 1.11, which is built with Go before 1.6, the first since 1.12. (one of
#   tenth, first)
#   fatalWrite: tenth

#   Restart= of the daemon's unit. Without a restart, the next connection to its socket starts it.
#   CoreOS has on-failure since May 2017 (coreos-overlay,
#   app-emulation/docker/files/docker.service). (one of no, on-failure, always)
#   restart: no

# Cluster of etcd and fleet. If absent, the machines run neither. (a mapping)
# cluster:

#   Number of machines that run etcd. They are the first ones. (a whole number)
#   members: 3

#   Settings of etcd. (a mapping)
#   etcd: {}

#     Heartbeat interval of the leader. The default is etcd's. (a duration such as 500ms)
#     heartbeatInterval: 100ms

#     Minimum silence of the leader after which a follower stands for election. With checkQuorum,
#     its lease is as long. The default is etcd's. (a duration such as 500ms)
#     electionTimeout: 1s

#     Number of entries after which a member cuts its log. The default is etcd's. (a whole number)
#     snapshotCount: 10000

#     Time that a write waits while there is no leader. The default is etcd's: 5 s and two election
#     timeouts. (a duration such as 500ms)
#     requestTimeout: 7s

#     Interval at which the leader looks for expired keys (SYNC). The default is etcd's. (a duration
#     such as 500ms)
#     expiryInterval: 500ms

#     Number of changes that a member remembers for watches. The default is etcd's. (a whole number)
#     history: 1000

#     Limit of open watches at a member, which refuses more. The default is an assumption: more than
#     clients of a small cluster have. (a whole number)
#     watches: 1000

#     Limit of open writes at a member, which refuses more. The default is an assumption: more than
#     clients of a small cluster have. (a whole number)
#     openCalls: 1000

#     CPU time of a message. The default is an assumption: an RPC of a Go server. (a duration such
#     as 500ms)
#     messageCpu: 100us

#     Time that the disk takes to make a write safe. The default is an assumption: a virtual disk.
#     (a duration such as 500ms)
#     sync: 2ms

#     Whether a leader without a majority steps down, and members that hear a leader refuse their
#     votes to others. etcd 3 does that, 2.2 and 2.3 do not. (true or false)
#     checkQuorum: false

#     Number of entries before a snapshot that stay in the log. Members further behind get the
#     snapshot. The default is etcd's (numberOfCatchUpEntries in etcdserver/raft.go). (a whole
#     number)
#     catchUpEntries: 5000

#   systemd unit of etcd. (a mapping)
#   etcdUnit: {}

#     Restart= of the unit: the exits after which systemd starts the daemon again. The default is
#     that of CoreOS's units of etcd and fleet. (one of no, on-failure, always)
#     restart: always

#     RestartSec= of the unit: the delay from the daemon's end to its next start. The default is
#     that of CoreOS's units of etcd and fleet. (a duration such as 500ms)
#     restartSec: 10s

#     Start limit of the daemon. Beyond it systemd gives up. (a mapping)
#     startLimit: {}

#       Number of starts that systemd allows within the interval; 0 means no limit. The default is
#       systemd's DefaultStartLimitBurst. (a whole number)
#       burst: 5

#       Interval in which systemd counts the starts. The default is systemd's
#       DefaultStartLimitInterval. (a duration such as 500ms)
#       interval: 10s

#     Mean time between two lines that the daemon logs when nothing happens. The default is an
#     assumption: one line in two minutes. (a duration such as 500ms)
#     idleLine: 2m

#     Whether the daemon handles or ignores SIGPIPE. Neither etcd nor fleet did in 2016. (true or
#     false)
#     ignoresSigpipe: false

#     Write to a broken standard output that kills the daemon unless it ignores SIGPIPE: the tenth
#     if it is built with Go before 1.6, the first since. (one of tenth, first)
#     fatalWrite: tenth

#   Settings of fleet, which runs on every machine. (a mapping)
#   fleet: {}

#     Lifetime of a machine's key in etcd. A heartbeat renews it after half of that, with four
#     attempts within a third of it. The default is fleet's. (a duration such as 500ms)
#     agentTtl: 30s

#     Interval at which the engine reconciles the schedule. Its lease lasts five intervals. The
#     default is fleet's. (a duration such as 500ms)
#     engineInterval: 2s

#     Interval at which the agent reconciles the units of its machine. The default is fleet's. (a
#     duration such as 500ms)
#     agentInterval: 5s

#     Timeout of a request to etcd. The default is fleet's. (a duration such as 500ms)
#     etcdTimeout: 1s

#     Delay before the second attempt to register the machine. It doubles with each further attempt.
#     The default is fleet's. (a duration such as 500ms)
#     registerBackoff: 1s

#     Longest delay between two attempts to register the machine. The default is fleet's. (a
#     duration such as 500ms)
#     registerBackoffMax: 60s

#     CPU time of a message. The default is an assumption: an RPC of a Go program. (a duration such
#     as 500ms)
#     messageCpu: 100us

#     CPU time that each unit adds when fleetd reads all of them. The default is an assumption:
#     parsing a unit file; above 500 units fleet needs much CPU. (a duration such as 500ms)
#     unitCpu: 50us

#   systemd unit of fleet. (a mapping)
#   fleetUnit: {}

#     Restart= of the unit: the exits after which systemd starts the daemon again. The default is
#     that of CoreOS's units of etcd and fleet. (one of no, on-failure, always)
#     restart: always

#     RestartSec= of the unit: the delay from the daemon's end to its next start. The default is
#     that of CoreOS's units of etcd and fleet. (a duration such as 500ms)
#     restartSec: 10s

#     Start limit of the daemon. Beyond it systemd gives up. (a mapping)
#     startLimit: {}

#       Number of starts that systemd allows within the interval; 0 means no limit. The default is
#       systemd's DefaultStartLimitBurst. (a whole number)
#       burst: 5

#       Interval in which systemd counts the starts. The default is systemd's
#       DefaultStartLimitInterval. (a duration such as 500ms)
#       interval: 10s

#     Mean time between two lines that the daemon logs when nothing happens. The default is an
#     assumption: one line in two minutes. (a duration such as 500ms)
#     idleLine: 2m

#     Whether the daemon handles or ignores SIGPIPE. Neither etcd nor fleet did in 2016. (true or
#     false)
#     ignoresSigpipe: false

#     Write to a broken standard output that kills the daemon unless it ignores SIGPIPE: the tenth
#     if it is built with Go before 1.6, the first since. (one of tenth, first)
#     fatalWrite: tenth

#   Whether a new fleetd takes over the machine's key from one that died, as fleet does up to 0.12
#   (server/server.go). In 0.13 it waits until the key expires, so that the machine's units move.
#   (true or false)
#   takesOverKey: true

# Units that run on the machines. (a list, each a mapping)
units: []

#   Name of the unit. If there are several, each name ends with a number, such as app-1. (a text;
#   required)
#   name:

#   Number of units. (a whole number)
#   count: 1

#   Numbers of the machines to which the units are pinned, one for each unit. If absent, the units
#   run anywhere. (a list, each a whole number)
#   machines: []

#   Role of the machines to which fleet may give the units: central for those that run etcd, worker
#   for the others. If absent, either. (one of central, worker)
#   role:

#   Whether systemd starts the unit when its machine boots, which needs machines. Otherwise an
#   operator starts it, for example with fleetctl. (true or false)
#   enabled: false

#   Consul server that the unit runs. (a mapping)
#   consul:

#     Multiplier of Raft's timeouts of 1s, 1s and 500ms, 1 to 10. The default is Consul's, which
#     recommends 1 for production. (a whole number)
#     raftMultiplier: 5

#     Time that a call waits for a leader while there is none. The default is an assumption:
#     Consul's rpcHoldTimeout, from memory. (a duration such as 500ms)
#     leaderlessHold: 7s

#     Limit of open calls of a server; more are refused. Lists that the leader builds do not count,
#     and it holds as many blocking queries again. Consul 1.2.3 has no such limit: its rate limit is
#     in client agents, and off by default. The default is an assumption: a bound for the emulator's
#     memory. (a whole number)
#     openCalls: 1000

#     Number of log entries after which the server writes a snapshot of its state and cuts the log.
#     The default is Consul's. (a whole number)
#     snapshotEntries: 16384

#     CPU time to handle a message. The default is of the order measured with Consul 1.7.3: 60 to
#     130 us for small reads. (a duration such as 500ms)
#     messageCpu: 100us

#     Time that the disk takes to make a write durable. The default is an assumption: a virtual
#     disk. (a duration such as 500ms)
#     sync: 2ms

#   Image registry that the unit runs. (a mapping)
#   registry:

#     Number of layers of an image. The default is an assumption: a base image and what is built
#     upon it. (a whole number)
#     layers: 6

#     Size of a layer. The default is an assumption: 300 MB an image, as of an application with its
#     runtime. (a size such as 512Mi)
#     layer: 50MB

#     Bandwidth at which the registry sends layers, one after the other. The default is an
#     assumption: the network interface of a medium-sized instance. (a bandwidth such as 1Gbit/s)
#     bandwidth: 1Gbit/s

#     Time that the registry waits for its configuration before it gives up and exits. The default
#     is an assumption: a typical HTTP client timeout. (a duration such as 500ms)
#     configTimeout: 10s

#   Store from which a registry reads its settings when it starts. If absent, it needs none. Other
#   programs do not use it. (a mapping)
#   settings:

#     Name of the units whose Consul servers the program asks. (a text; required)
#     consul:

#     Consul key that the program needs to start. (a text; required)
#     key:

#     Whether the program reads its settings from Consul. If not, they are in its image. (true or
#     false)
#     enabled: true

#   Application that the unit runs. It serves the requests of front ends. (a mapping)
#   application:

#     CPU time of a request. The default is an assumption: a small request. (a duration such as
#     500ms)
#     cpu: 2ms

#     Lifetime of the application's key in etcd. The default is that of CoreOS's examples of
#     sidekicks. (a duration such as 500ms)
#     ttl: 60s

#     Interval at which the application writes its key. The default is that of CoreOS's examples of
#     sidekicks. (a duration such as 500ms)
#     announceEvery: 45s

#   Whether the program runs in a container. Otherwise systemd starts it directly. (true or false)
#   docker: true

#   Name of the container, or of the program's process if there is none. If absent, it is the unit's
#   name. (a text)
#   container:

#   Number of different images, which the units use in turn. (a whole number)
#   images: 1

#   Unit or topology entry that is the registry of the images. If absent, they are on all machines.
#   (a text)
#   from:

#   Whether the unit pulls its image before each start. Without the registry the start then fails,
#   even if the machine has the image. (true or false)
#   pull: false

#   Whether the unit removes a leftover container of the same name by force before each start. (true
#   or false)
#   clean: false

#   Whether the program's files are in a volume, which outlives the container. (true or false)
#   volume: false

#   Restart= of the unit: the exits after which systemd starts it again. (one of no, on-failure,
#   always)
#   restart: always

#   RestartSec= of the unit: the delay from its end to its next start. The default is systemd's. (a
#   duration such as 500ms)
#   restartSec: 100ms

#   Start limit of the unit. Beyond it systemd gives up. (a mapping)
#   startLimit: {}

#     Number of starts that systemd allows within the interval; 0 means no limit. The default is
#     systemd's DefaultStartLimitBurst. (a whole number)
#     burst: 5

#     Interval in which systemd counts the starts. The default is systemd's
#     DefaultStartLimitInterval. (a duration such as 500ms)
#     interval: 10s

#   Requires=docker.service: the unit starts the daemon, and stops and restarts with it. A daemon
#   that ends by itself leaves the unit alone. (true or false)
#   requiresDocker: false

#   Mean time between two lines that the program logs when nothing happens. If absent, it logs none.
#   (a duration such as 500ms)
#   idleLine:

#   BindsTo=docker.service: the unit also stops when the daemon ends by itself, and systemd does not
#   start it again for that. (true or false)
#   bindsToDocker: false

# Commands that set up the cluster in its first minutes. (a list, each a mapping)
provision: []

#   Number of the machine whose console runs the commands. (a whole number)
#   machine: 1

#   Delay from the first boot of the machine to the commands. (a duration such as 500ms; required)
#   after:

#   Command lines that the console runs, one after the other. (a list, each a text)
#   commands: []
