# Generated from the model's configuration by SchemaFileTest: not to be edited.
# vault: Vault servers: tokens and secrets that they keep in Consul, and a seal.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/vault.md.

# Topology entry of the Consul servers that store Vault's keys and its lock. (a text; required)
# consul:

# Number of shares into which the master key is split. The default is Vault's (vault operator init).
# (a whole number)
keyShares: 5

# Number of shares that unseal a server, 1 to keyShares. The default is Vault's (vault operator
# init). (a whole number)
keyThreshold: 3

# Starts the run with sealed servers. After a restart a server is always sealed. (true or false)
sealed: false

# Reaction of a server that has acquired the lock but cannot read its keys or leases: seal itself,
# or retry. The default is Vault's (vault/core.go, later vault/ha.go). (one of seal, retry)
onReloadError: seal

# Number of leases in storage, which a server reads when it has become active. Tokens created during
# the run do not add to it. (a whole number)
leases: 0

# Lock that makes one of the servers active. (a mapping)
lock: {}

#   Time to live of the lock's session, 10s to 24h, renewed after half of it. The default is Consul
#   1.2.3's (DefaultLockSessionTTL, api/lock.go). (a duration such as 500ms)
#   sessionTtl: 15s

#   Time after the loss of a session in which nobody can acquire the lock, 0s to 60s. The default is
#   Consul's (documentation, "Sessions and distributed locks"). (a duration such as 500ms)
#   lockDelay: 15s

#   Number of consecutive failed reads of the lock that its holder tolerates; after one more the
#   lock counts as lost. The default is Vault 0.11's (physical/consul/consul.go). (a whole number)
#   monitorRetries: 5

# Timeout and limits of requests to Consul. (a mapping)
storage: {}

#   Timeout of each request to Consul. Vault 0.11 has none (physical/consul/consul.go). The default
#   is an assumption: the keep-alive of an agent's connection to its server. (a duration such as
#   500ms)
#   timeout: 30s

#   Limit of parallel requests for keys; more wait. The default is Vault's
#   (DefaultParallelOperations, physical/physical.go; option max_parallel). (a whole number)
#   parallel: 128

#   Capacity of the queue of requests that wait; more fail at once. The default is an assumption: a
#   limit too high to be reached. (a whole number)
#   waiting: 10000

# Limit of open client requests of a server; more are refused. The default is an assumption: a limit
# too high to be reached. (a whole number)
openRequests: 10000

# CPU time of a request. The default is an assumption: a token lookup, a policy check and some
# encryption. (a duration such as 500ms)
requestCpu: 1ms

# Gossip settings of the Consul agent beside each server, and the cores of its host. (a mapping)
gossip: {}

#   Preset of memberlist that provides the defaults of omitted settings: lan, wan or local
#   (config.go, v0.1.0 to v0.5). (one of lan, wan, local)
#   preset: lan

#   Interval between two probes. The default is the preset's, 1s with lan. (a duration such as
#   500ms)
#   probeInterval:

#   Time without an ack after which a member asks others for indirect probes. The default is the
#   preset's, 500ms with lan. (a duration such as 500ms)
#   probeTimeout:

#   Number of members that are asked for indirect probes. The default is the preset's, 3 with lan.
#   (a whole number)
#   indirectChecks:

#   Multiplier of the shortest suspicion timeout, after which a suspected member counts as dead. The
#   default is the preset's, 4 with lan. (a whole number)
#   suspicionMult:

#   Longest suspicion timeout as a multiple of the shortest. The default is 6 with each preset. (a
#   whole number)
#   suspicionMaxTimeoutMult:

#   Multiplier of the number of times that each member sends the same news. The default is the
#   preset's, 4 with lan. (a whole number)
#   retransmitMult:

#   Interval between two rounds of gossip. The default is the preset's, 200ms with lan. (a duration
#   such as 500ms)
#   gossipInterval:

#   Number of members that receive each round of gossip; with 0, news only travel with probes. The
#   default is the preset's, 3 with lan. (a whole number)
#   gossipNodes:

#   Interval between two exchanges of whole member tables; 0s disables them. The default is the
#   preset's, 30s with lan. (a duration such as 500ms)
#   pushPullInterval:

#   Timeout of an exchange of member tables. The default is the preset's, 10s with lan. (a duration
#   such as 500ms)
#   tcpTimeout:

#   Forgets dead members after a full round of probes, as memberlist does. With false, old news
#   cannot bring them back. (true or false)
#   forgetsDead: true

#   Interval between attempts to reach a failed member; 0s disables them. The default is Serf's
#   (config.go). (a duration such as 500ms)
#   reconnectInterval: 30s

#   Failure detector: swim alone, or with one (lha-probe, lha-suspicion, buddy) or all (lifeguard)
#   of Lifeguard's extensions. (one of swim, lha-probe, lha-suspicion, buddy, lifeguard)
#   detector: lifeguard

#   Phases of the members' timers: random for each member, or the same for all (lockstep). (one of
#   random, lockstep)
#   phases: random

#   Other topology entries whose members belong to the same pool and are known from the start. For
#   the reverse, the other entry needs joins, too. (a list, each a text)
#   joins: []

#   Starts the run with members that all know each other. (true or false)
#   formed: true

#   Topology entry that reads the members' logs; omit for none. (a text)
#   log:

#   Queues in which received news wait to be applied. (a mapping)
#   handoff: {}

#     Capacity of each queue. The default is memberlist's (HandoffQueueDepth). (a whole number)
#     capacity: 1024

#     Applies alive messages first, from a queue of their own, as Consul does since 1.2.3. (true or
#     false)
#     priority: true

#     Applies the newest messages of each queue first, as Consul does since 1.2.3. (true or false)
#     newestFirst: true

#   Sends Serf's intent messages, which announce joins and deliberate leaves; memberlist alone has
#   none. (true or false)
#   intents: true

#   Serf's snapshot file, in which a member keeps the names of the others. (a mapping)
#   snapshot: {}

#     Makes member events wait until they are written, as before Consul 1.2.3. Later versions write
#     the file in the background, which delays nothing. (true or false)
#     inline: false

#     Capacity of the queue of member events; a full queue blocks the member. (a whole number)
#     capacity: 1024

#     Size limit of the file in bytes, beyond which it is rewritten. A live member takes 27 bytes
#     and its name; if they exceed the limit, every event rewrites the file. (a whole number)
#     limitBytes: 131072

#     Time to rewrite the file and sync it to disk, besides that for its lines and bytes. The
#     default is an assumption: an fsync on a solid-state disk in the network. (a duration such as
#     500ms)
#     rewrite: 2ms

#     CPU time of a rewrite for each live member, and 600 times for the file. Measured with Consul
#     1.2.2's libraries. (a duration such as 500ms)
#     lineCpu: 1370ns

#     Speed at which the host's disk writes. All agents of a host share it. The default is an
#     assumption: a general-purpose cloud volume of 2018. (a bandwidth such as 1Gbit/s)
#     throughput: 160MB/s

#   Capacity of the kernel's receive buffer in datagrams. By default Linux's rmem_max of 208 KiB,
#   which the kernel doubles: it holds about 550 small datagrams or 185 full ones. (a whole number)
#   socketPackets: 500

#   Limit of concurrent table exchanges of a member; it refuses more. The default is Consul's since
#   1.2.3. (a whole number)
#   maxExchanges: 128

#   Encryption of packets and tables; omit for plain text. (a mapping)
#   encryption:

#     Name of the encryption key. Members with another key, or none, cannot read each other's
#     messages. (a text; required)
#     key:

#     Rejects plain text from other members. (true or false)
#     verifyIncoming: true

#     Encrypts outgoing packets and tables. (true or false)
#     verifyOutgoing: true

#   Size of each member's metadata in bytes, 0 to 512. The default is the size of a Consul client's
#   tags. (a whole number)
#   metadataBytes: 117

#   CPU time to decode a packet. Measured with Consul 1.2.2's libraries. (a duration such as 500ms)
#   packetCpu: 89us

#   CPU time to apply one piece of news; costs.change is added if it is new. Measured with Consul
#   1.2.2's libraries. (a duration such as 500ms)
#   newsCpu: 33us

#   CPU time to read or write one member of an exchanged table. Measured with Consul 1.2.2's
#   libraries: 8us and 11us. (a duration such as 500ms)
#   entryCpu: 10us

#   Number of cores of each host. (a whole number)
#   cores: 4

#   Scheduling discipline by which threads share the cores of each host. (one of processor-sharing,
#   first-come-first-served)
#   cpuDiscipline: processor-sharing

#   CPU time after which a table exchange yields to other threads; only first-come-first-served
#   makes them wait that long. A Consul server's lists yield as often, under any discipline. The
#   default is forcePreemptNS of Go's scheduler (runtime/proc.go). (a duration such as 500ms)
#   timeSlice: 10ms

#   Further CPU times, and the broadcast queue of 2018. (a mapping)
#   costs: {}

#     Further CPU time of news or a table entry that a member accepts and passes on. Measured with
#     Consul 1.2.2's libraries. (a duration such as 500ms)
#     change: 38us

#     CPU time to compare one member of a received table with the own. Measured with Consul 1.2.2's
#     libraries. (a duration such as 500ms)
#     merge: 16us

#     CPU time to write or merge one of Serf's statuses, which a table also has for members that
#     failed or left. Measured with Consul 1.2.2's libraries. (a duration such as 500ms)
#     status: 2us

#     Keeps broadcasts in a list, as Consul does before 1.4.1; {} has the measured costs. Omit for
#     today's tree, whose length costs nothing. (a mapping)
#     listQueue:

#       CPU time for each queued broadcast when another is added; beyond the first 2,000, which fit
#       the CPU's cache, 2.9 times as much. Measured with Consul 1.2.2's libraries. (a duration such
#       as 500ms)
#       scan: 36ns

#       CPU time for each queued broadcast when a packet is filled. Measured with Consul 1.2.2's
#       libraries. (a duration such as 500ms)
#       sort: 350ns

#   Length of each member's name in packets, tables and the snapshot, 1 to 253; pods have 30 to 60
#   characters. Omit for the emulated names, and 22 in the snapshot. (a whole number)
#   nameBytes:
