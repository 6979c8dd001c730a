# Generated from the model's configuration by SchemaFileTest: not to be edited.
# jvm: An unchanged JVM program, with its own threads, sockets and files.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/jvm.md.

# Class with the method main. Required, but Pekko nodes have it in their application. (a text)
main: ''

# Arguments of main. Here, in setUp and in the three maps, {host} and {number} stand for the name
# and number of the host or pod, and {ip} for a pod's address. (a list, each a text)
arguments: []

# Class path: jars, folders of classes, and lib/* for all jars of a folder. If absent, those of
# --models. (a list, each a text)
jars: []

# Class path to which a rolling restart moves each host, for good, or a rollout the pods. If absent,
# it keeps its jars. (a list, each a text)
upgradeTo: []

# Absolute folder from which relative paths of jars start. If absent, that of the scenario's file.
# (a text)
# relativeTo:

# Main class and arguments of a program that prepares a new host. It runs to its end before the
# first start, and its files are synced. (a list, each a text)
setUp: []

# System properties, as after -D. (a mapping by name, each a text)
properties: {}

# Environment variables, beside HOME and PATH. JAVA_TOOL_OPTIONS may hold -D and --add-opens. (a
# mapping by name, each a text)
environment: {}

# Texts of the files that a new host has, by their paths. (a mapping by name, each a text)
files: {}

# Packages of the JDK that are open to reflection, as java.base/java.nio. (a list, each a text)
opens: []

# Port at which the program takes HTTP/1.1 from loads, balancers and calls. If absent, they cannot
# target it. (a whole number)
# httpPort:

# Classes in --models that implement Decoder. They name the messages of further protocols, for
# diagrams and the fault search. (a list, each a text)
decoders: []

# Cores of each host, which size the pools and serve the costs. (a whole number)
cores: 2

# Costs of methods and threads. Other code takes no time. (a list, each a mapping)
costs: []

#   Method that pays for each call, as com.example.Shop.price, or as com.example.Shop.price(String,
#   int) for one overload. (a text)
#   method:

#   Name of the workers of a ThreadPoolExecutor or ForkJoinPool that pay once for each task. A *
#   stands for any text. (a text)
#   thread:

#   CPU time of each payment, on the host's cores. (a duration such as 500ms)
#   cpu: 0s

#   Time for which the thread then blocks, as in a read from a socket. (a duration such as 500ms)
#   blocks: 0s

# The disk of each host; it never fills up if absent. (a mapping)
# diskSpace:

#   Size of the disk, without blocks that are reserved for root. (a size such as 512Mi; required)
#   size:

#   Space that is in use when the host is launched. Only the action disk-free frees it. (a size such
#   as 512Mi)
#   used: 0B

# Time from an exit with an error, or in a rolling restart, until the next start. The default is an
# assumption: the start of a container and a JVM. (a duration such as 500ms)
restartAfter: 5s

# Sign that the program serves. Drawn faults, loads, and programs without such a sign wait for the
# first one. If absent, the httpPort is the sign. (a mapping)
# readyWhen:

#   TCP port on which it listens. (a whole number)
#   port:

#   Text within a line that it prints. (a text)
#   line:

#   Whether it stands for a server that was set up long ago: all other programs wait for it, and its
#   files are synced when it is first ready. (true or false)
#   infrastructure: false

# Time from that sign, or else from a start, until the host counts as ready, also for atOnce and a
# rolling restart. If absent, none after a sign, and 5 s after a start; a program without a sign
# that is named in a dependsOn must exit first. (a duration such as 500ms)
# readyAfter:

# Whether the program starts only near the end of the run, when all is quiet, to examine the system.
# (true or false)
lastCheck: false

# Time that shutdown hooks have after SIGTERM; the default is that of Kubernetes. (a duration such
# as 500ms)
grace: 30s

# How each start gets its own static fields. If absent, a run has fresh classes, and a search has
# shared ones that it checks. (one of fresh, shared)
# classes:

# Entries of programs whose hosts must all be ready before this program's first start. (a list, each
# a text)
dependsOn: []

# File names of jars or folders that are left out of the class path; * stands for any text. (a list,
# each a text)
withoutJars: []

# Folder of a distribution, of which each new host has a copy at the same path. {app} stands for
# that path wherever {host} is allowed. (a text)
# app:

# Further names that stand for the entry's hosts. (a list, each a text)
aliases: []
