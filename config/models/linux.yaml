# Generated from the model's configuration by SchemaFileTest: not to be edited.
# linux: A container image, an installed Linux program or a script, unchanged; experimental.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/linux.md.

# Container image that is the program's root: a name such as postgres:17, oci:FOLDER:NAME or
# docker-archive:FILE. If absent, it runs on this machine's software. (a text)
# image:

# Further settings of a program from an image. (a mapping)
# container:

#   Replaces the image's entrypoint, and drops its command. (a list, each a text)
#   entrypoint:

#   Name or number, and any group after a colon. If absent, that of the image. (a text)
#   user:

#   Further groups, by name or number. (a list, each a text)
#   groups: []

#   Absolute working folder. If absent, that of the image. (a text)
#   folder:

#   Name that the program is told as its own. If absent, that of its host. (a text)
#   hostname:

#   Further names that stand for the entry's hosts. (a list, each a text)
#   aliases: []

#   Volumes, real folders and folders in memory. (a list, each a mapping)
#   mounts: []

#     Absolute path in the container. (a text; required)
#     path:

#     Name of a volume. An empty one gets the image's files at this path. (a text)
#     volume:

#     Real file or folder. Writes go to a copy on the emulated disk. (a text)
#     source:

#     File or folder within the volume or source. (a text)
#     subPath:

#     Whether it is a tmpfs, which is empty at each start. (true or false)
#     inMemory: false

#     Whether all hosts with this volume or source see one copy, on a disk of its own. (true or
#     false)
#     shared: false

#     Whether an empty volume stays empty. (true or false)
#     noCopy: false

#     Whether each change fails with EROFS. (true or false)
#     readOnly: false

#   Whether each change outside the mounts fails with EROFS. (true or false)
#   readOnly: false

#   Whether an init stands above the program. Otherwise that is PID 1, and a signal without a
#   handler does nothing. (true or false)
#   init: false

#   Replaces parts of the image's health check, which is the sign of readiness. (a mapping)
#   healthCheck:

#     Program and arguments. If absent, those of the image; if empty, it has no check. (a list, each
#     a text)
#     command:

#     Time before each check. If absent, that of the image, or 30 s. (a duration such as 500ms)
#     interval:

#     Time after which a check fails. If absent, that of the image, or 30 s. (a duration such as
#     500ms)
#     timeout:

#     Time from a start in which startInterval counts. If absent, that of the image. (a duration
#     such as 500ms)
#     startPeriod:

#     Time before each check in that period. If absent, that of the image, or 5 s. (a duration such
#     as 500ms)
#     startInterval:

#     Whether a missing command is an error, as when another program waits for the check. (true or
#     false)
#     required: false

#   Docker's policy after an exit. If absent, an exit with an error is followed by a start after
#   restartAfter. (one of never, on-failure, always)
#   restart:

#   Whether it is ready only when it has exited with status 0, as a migration. (true or false)
#   job: false

#   Entries of programs that must have started before its first start. (a list, each a text)
#   startsAfter: []

#   Whether a run begins with the disk of an earlier start and stop, which is kept between commands.
#   (true or false)
#   keepsFirstStart: false

#   Whether {host}, {number} and {ip} stay as they are. (true or false)
#   literal: false

#   Command that builds the image, for a message. With it, the image is never pulled. (a text)
#   builtBy:

# Program and its arguments. Here, in the scripts and in the two maps, {host} and {number} stand for
# the name and number of the host or pod, and {ip} for a pod's address. (a list, each a text)
command: []

# Text for /bin/sh, in place of a command. (a text)
# script:

# Folder with your own code, which the program sees as /app and can only read. (a text)
# app:

# Installations outside /usr, such as an environment of conda. They keep their paths, and their bin
# is on the PATH. (a list, each a text)
software: []

# Absolute folder from which relative paths of app and software start. If absent, that of the
# scenario's file. (a text)
# relativeTo:

# Text for /bin/sh that prepares a new host. It runs before the emulation, without a network, and
# its files are synced. (a text)
# setUp:

# Environment variables, beside HOME, HOSTNAME, LANG, PATH and TZ. (a mapping by name, each a text)
environment: {}

# Texts of the files that a new host has, by their paths. Relative ones start at /data. (a mapping
# by name, each a text)
files: {}

# Port at which the program takes HTTP/1.1 from loads, balancers and calls. If absent, they cannot
# target it. (a whole number)
# httpPort:

# Cores that the program is told of, which size its pools. (a whole number)
cores: 2

# The disk of each host; it never fills up if absent. (a mapping)
# diskSpace:

#   Size of the disk, without blocks that are reserved for root. (a size such as 512Mi; required)
#   size:

#   Space that is in use when the host is launched. Only the action disk-free frees it. (a size such
#   as 512Mi)
#   used: 0B

# Time from an exit with an error, or in a rolling restart, until the next start. The default is an
# assumption: the start of a container. (a duration such as 500ms)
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

# Time from that sign, or else from a start, until the host counts as ready. If absent, as for a JVM
# program. (a duration such as 500ms)
# readyAfter:

# Signal that asks the program to end. If absent, that of its image, or sigterm. (one of sighup,
# sigint, sigquit, sigusr1, sigusr2, sigterm, sigwinch)
# stopSignal:

# Time from that signal until SIGKILL; the default is that of Kubernetes. (a duration such as 500ms)
grace: 30s

# Entries of programs whose hosts must all be ready before this program's first start. (a list, each
# a text)
dependsOn: []

# Makes it a client, which runs again and again until the run is ending. Each round is an operation:
# the status 0 confirms it, 75 leaves its outcome unknown, and others fail the run. (a mapping)
# client:

#   Time from the end of a round until the next. (a duration such as 500ms)
#   pause: 1s

# Whether the program starts only near the end of the run, when all is quiet, to examine the system.
# It fails the run by its status. (true or false)
lastCheck: false

# Whether the log shows each system call, as strace does. (true or false)
logCalls: false
