# Generated from the model's configuration by SchemaFileTest: not to be edited.
# jvm: An unchanged JVM program, with its own threads, sockets and files.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/jvm.md.

# Class with the method main. (a text; required)
# main:

# Arguments of main. Here, in setUp and in the three maps, {host} and {number} stand for the host's
# name and number. (a list, each a text)
arguments: []

# Class path: jars, folders of classes, and lib/* for all jars of a folder. If absent, those of
# --models. (a list, each a text)
jars: []

# Class path to which a rolling restart moves each host, for good. If absent, it keeps its jars. (a
# list, each a text)
upgradeTo: []

# Absolute folder from which relative paths of jars start. If absent, that of the scenario's file.
# (a text)
# relativeTo:

# Main class and arguments of a program that prepares a new host. It runs to its end before the
# first start, and its files are synced. (a list, each a text)
setUp: []

# System properties, as after -D. (a mapping by name, each a text)
properties: {}

# Environment variables. (a mapping by name, each a text)
environment: {}

# Texts of the files that a new host has, by their paths. (a mapping by name, each a text)
files: {}

# Packages of the JDK that are open to reflection, as java.base/java.nio. (a list, each a text)
opens: []

# Cores of each host, by which the program sizes its pools. (a whole number)
cores: 2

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

# Time from a start until the host counts as recovered, for atOnce and for the next step of a
# rolling restart. The default is an assumption: an election and a short catch-up. (a duration such
# as 500ms)
readyAfter: 5s

# Time that shutdown hooks have after SIGTERM; the default is that of Kubernetes. (a duration such
# as 500ms)
grace: 30s

# How each start gets its own static fields. If absent, a run has fresh classes, and a search has
# shared ones that it checks. (one of fresh, shared)
# classes:
