# Generated from the model's configuration by SchemaFileTest: not to be edited.
# automation: Keeps virtual addresses on healthy nodes that a classifier marks as eligible.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/failover.md.

# Classifier, and the foreground jobs that change it. (a mapping; required)
# classifier:

#   Path of the classifier's file on its host. (a text)
#   path: /etc/enc.yaml

#   Profile of nodes and services that name no other. (a text; required)
#   defaultProfile:

#   Nodes that the classifier lists, in groups. (a list, each a mapping)
#   nodes: []

#     Prefix of the nodes' names. Without a count, it is the topology entry whose hosts are the
#     nodes. (a text; required)
#     name:

#     Number of nodes. If absent, they are the hosts of the topology entry. (a whole number)
#     count:

#     Configuration profile of the nodes. (a text; required)
#     profile:

#     Whether the nodes receive traffic from outside. (true or false)
#     balancer: false

#   Services, each with the profile that it needs. (a list, each a mapping)
#   services: []

#     Name by which others look up the service. (a text; required)
#     name:

#     Profile that the service's nodes must have. (a text; required)
#     profile:

#   Number of classes of each node, besides its role. With 10, a file of 40 nodes has some 13 KiB.
#   The default is an assumption: a mature Puppet code base. (a whole number)
#   classes: 10

#   Number of jobs that change an entry now and then. The default is an assumption: 5 to 10 jobs of
#   a busy automation. (a whole number)
#   writers: 7

#   Time that each job waits between two changes. The default is an assumption: 5 to 10 jobs of a
#   busy automation. (a duration such as 500ms, or a mapping by its distribution: constant, uniform,
#   exponential, lognormal, mixture, histogram, hdr-log)
#   writeEvery: {distribution: exponential, mean: 20s}

#   Whether a job that changes the file locks it while it reads and writes. (true or false)
#   lockWrites: true

#   Whether a job that only reads the file locks it. (true or false)
#   lockReads: true

#   Method by which jobs write the file. in-place: readers without a lock may see a part of it;
#   rename: they see the old file or the new one. (one of in-place, rename)
#   writeBy: in-place

# Disk that holds the classifier. (a mapping)
disk: {}

#   Number of bytes that a process reads or writes at once. The default is a page, and the block
#   size of ext4. (a whole number)
#   blockSize: 4096

#   Time that the disk takes to read a block. The default is an assumption: a busy virtual disk. (a
#   duration such as 500ms, or a mapping by its distribution: constant, uniform, exponential,
#   lognormal, mixture, histogram, hdr-log)
#   read: {distribution: uniform, min: 1ms, max: 3ms}

#   Time that the disk takes to write a block, or to truncate or rename a file. The default is an
#   assumption: a busy virtual disk. (a duration such as 500ms, or a mapping by its distribution:
#   constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#   write: {distribution: uniform, min: 1ms, max: 5ms}

#   CPU time of a system call, including the copy of a block. The default is an assumption: some
#   microseconds. (a duration such as 500ms)
#   call: 5us

#   Timeout of a call, including one for a lock, as disks may hang. The default is an assumption: a
#   program with a generous timeout. (a duration such as 500ms)
#   giveUpAfter: 1m

# Service whose addresses the automation looks after, by its name in the classifier. (a text;
# required)
# service:

# Topology entry of the service's virtual addresses. (a text; required)
# vips:

# Topology entry of the provider that moves the addresses. (a text; required)
# provider:

# Process of a node that answers health checks and gets the traffic of its addresses. (a text)
nodeProcess: gateway

# Topology entry that notifies people. If absent, nobody is notified. (a text)
# pager:

# Background job that checks the nodes and moves addresses. (a mapping)
check: {}

#   Interval between the starts of two checks. After a batch that moved addresses, the next one
#   starts at once. The default is an assumption: a program that checks constantly. (a duration such
#   as 500ms)
#   every: 60s

#   Path that a health check requests from a node. (a text)
#   healthPath: /health

#   Timeout of a health check, after which the node counts as unhealthy. The default is an
#   assumption: a health check's usual second. (a duration such as 500ms)
#   healthTimeout: 1s

#   Delay before a second read of the classifier. If the two reads differ, nothing is moved. If
#   absent, there is only one. (a duration such as 500ms)
#   confirmAfter:

#   Share of the addresses that a batch may move. A larger batch does not begin, and people are
#   notified. 100% means no limit. (a ratio such as 5%)
#   maxMoved: 100%

#   Number of moves that the automation requests at once. (a whole number)
#   parallel: 1

#   Whether people are notified of each move, not only at the end of the batch. (true or false)
#   notifyEach: false

#   Whether the automation keeps an unfinished batch on its disk and continues it after a restart.
#   (true or false)
#   persistProgress: false

#   Test of the first moved address before the others are moved. If it fails, the address moves back
#   and people are notified. If absent, there is none. (a mapping)
#   probe:

#     Path that the probe requests. (a text; required)
#     path:

#     Number of attempts, of which one must succeed. A route that has just changed loses traffic for
#     seconds. The default is an assumption: a route that has just changed. (a whole number)
#     attempts: 3

#     Timeout of an attempt. The default is an assumption: a client's usual connect timeout. (a
#     duration such as 500ms)
#     timeout: 5s

# Timeouts and retries of requests to the provider. (a mapping)
calls: {}

#   Timeout of a request for a move, which is then repeated. The default is that of Hetzner's
#   clients. (a duration such as 500ms)
#   moveTimeout: 3m

#   Timeout of a request for the list of routes. The default is an assumption: a web page that is
#   slow. (a duration such as 500ms)
#   listTimeout: 30s

#   Limit of attempts at a move that fails through the provider's fault. The default is an
#   assumption: a script that retries persistently. (a whole number)
#   attempts: 5

#   Delay before the automation repeats a request, also for an address that is already being moved.
#   The default is an assumption: a script that avoids overloading the API. (a duration such as
#   500ms)
#   retryAfter: 5s

# Time from the end of the automation's process to the start of the next one. The default is an
# assumption: a post-mortem's two minutes from the restart to the next check. (a duration such as
# 500ms)
boot: 2m

# Whether the automation refuses a restart during a batch of moves, too. It always does while a
# foreground job works. (true or false)
backgroundBlocksRestart: false

# Time that the automation has to refuse a restart. If it does not answer, its process is killed.
# The default is an assumption: a program that hangs. (a duration such as 500ms)
answerTimeout: 5s
