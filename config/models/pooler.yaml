# Generated from the model's configuration by SchemaFileTest: not to be edited.
# pooler: A connection pooler that lends the queries of many clients a few connections to a
# database.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/pooler.md.

# Real pooler whose defaults the omitted keys get, required ones too; explain presets lists them. (a
# text)
# preset:

# Name of the database, or of its writer or reader. (a text; required)
# target:

# Connections that each replica may open to the database: default_pool_size. (a whole number)
poolSize: 20

# Connections that each replica takes from clients, idle ones included: max_client_conn. (a whole
# number)
maxClientConn: 100

# Time after which a query that waits for a connection fails, or none: query_wait_timeout. (a
# duration such as 500ms, or none)
queryWaitTimeout: 120s

# Time after a failed login at the database in which no other is tried: server_login_retry. (a
# duration such as 500ms)
serverLoginRetry: 15s

# Time after which an idle connection to the database is closed: server_idle_timeout. (a duration
# such as 500ms)
serverIdleTimeout: 10m
