# Generated from the model's configuration by SchemaFileTest: not to be edited.
# postgres: The installed PostgreSQL, unchanged, for JVM programs.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/postgres.md.

# Scripts for psql, such as the output of pg_dump, that run before the first start. (a list, each a
# mapping)
schema: []

#   File of the script. With sql, only its name in errors. (a text)
#   file:

#   Text of the script. If absent, that of the file. (a text)
#   sql:

# Name of the database. If absent, that of the entry, deployment or sidecar. (a text)
# database:

# Superuser that owns the database and runs the scripts. (a text)
owner: postgres

# Superusers beside postgres. They exist before the scripts run. (a list, each a text)
roles: []

# Installed extensions that the database has before the scripts run. (a list, each a text)
extensions: []

# Settings of PostgreSQL, which the server gets as arguments. (a mapping by name, each a text)
settings: {}

# Whether a commit waits for the standby that a failover would promote. It needs two replicas or
# more. (true or false)
synchronous: false

# Folder that has bin/postgres. If absent, the one in the variable CASCADE_POSTGRES, on the PATH, or
# the newest of the system. (a text)
# installedIn:

# Absolute folder from which relative paths start. If absent, that of the scenario's file. (a text)
# relativeTo:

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
