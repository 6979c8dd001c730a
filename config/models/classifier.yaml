# Generated from the model's configuration by SchemaFileTest: not to be edited.
# classifier: A node classifier in a file, which jobs read and write at the same time.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/classifier.md.

# Classifier, and the jobs that change it. (a mapping; required)
# file:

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

# Service whose nodes the readers look up. (a text; required)
# service:

# Number of jobs that read the classifier. (a whole number)
readers: 1

# Time that each reader waits between two reads. The default is an assumption: a job a minute. (a
# duration such as 500ms, or a mapping by its distribution: constant, uniform, exponential,
# lognormal, mixture, histogram, hdr-log)
readEvery: {distribution: exponential, mean: 60s}
