# Generated from the model's configuration by SchemaFileTest: not to be edited.
# provider: A hosting provider's interface that moves virtual addresses, about one a minute.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/provider.md.

# Topology entry whose virtual addresses the provider moves. (a text; required)
# vips:

# Time that a move takes once it has begun. Hetzner says 40 to 60 s, Hosted Graphite's post-mortem
# "around one per minute"; VRRP needs 3 to 3.6 s (three adverts and a skew). (a duration such as
# 500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
# histogram, hdr-log)
moveTime: {distribution: uniform, min: 45s, max: 65s}

# Time after the change of a route during which its traffic is lost. The default is an assumption:
# the time that routes take to converge. (a duration such as 500ms, or a mapping by its
# distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
swallow: {distribution: uniform, min: 1s, max: 5s}

# Number of an account's moves that run at once; others wait. The default is usual for such
# interfaces. (a whole number)
parallel: 1

# Limit of waiting moves. The provider answers more with 429. The default is an assumption: more
# than an account has addresses. (a whole number)
queue: 100

# Limit of moves that the provider accepts in an hour. The default is about Hetzner's. (a whole
# number)
quotaPerHour: 50

# Share of moves that the provider rejects with 503. The default is an assumption: a web API on a
# usual day. (a ratio such as 5%)
errors: 1%

# Timeout of a router's answer to a change of its route. After it the move fails with 503. The
# default is an assumption: the routers are nearby, in the provider's own network. (a duration such
# as 500ms)
routerTimeout: 5s
