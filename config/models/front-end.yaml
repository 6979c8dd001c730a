# Generated from the model's configuration by SchemaFileTest: not to be edited.
# front-end: Reverse proxies that find their backends in etcd, and answer 503 if there are none.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/frontend.md.

# Topology entry whose machines run etcd. (a text; required)
# etcd:

# Interval at which the front end reads the keys of its backends. The default is an assumption: a
# confd that polls often. (a duration such as 500ms)
refresh: 2s

# Timeout of a request to a backend, which has then failed. The default is an assumption: a typical
# proxy timeout for a small request. (a duration such as 500ms)
timeout: 2s

# Limit of backends that the front end asks for one request. The default matches HAProxy's 3
# retries. (a whole number)
tries: 4

# Limit of unanswered requests. The front end refuses more. The default is HAProxy's maxconn. (a
# whole number)
connections: 2000

# CPU time of a request. The default is an assumption: a proxy's share of a request. (a duration
# such as 500ms)
cpu: 100us
