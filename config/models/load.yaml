# Generated from the model's configuration by SchemaFileTest: not to be edited.
# load: Load generators that send requests at a rate or from virtual users, and retry failures.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/load.md.

# Executor that starts the requests: at a rate, by virtual users, by timers, or by real clients of a
# port (--expose). (one of constant-arrival-rate, ramping-arrival-rate, constant-vus, ramping-vus,
# timers, real-clients; required)
# executor:

# Entry of the topology that receives the requests, or a service of a cluster, such as cluster/web.
# (a text; required)
# target:

# Path of all requests, which may begin with a method: POST /orders. Omit it for a mix of paths. (a
# text)
# path:

# Mix of paths, in place of a single path. (a list, each a mapping)
paths: []

#   Path that the requests ask for, which may begin with a method: POST /orders. (a text; required)
#   path:

#   Share of all requests, relative to the weights of the other paths. (a number)
#   weight: 1

# Number of requests per second of all hosts together, without retries; for constant-arrival-rate.
# (a rate such as 300/s)
# rate:

# Rate before the first stage; for ramping-arrival-rate. (a rate such as 300/s)
# startRate:

# Linear changes of the rate or of the number of users; for ramping-arrival-rate and ramping-vus.
# The last level stays, where k6 would end. (a list, each a mapping)
stages: []

#   Rate, or number of users, at the end of the stage. (a text; required)
#   target:

#   Time that the change takes; 0s is a step. (a duration such as 500ms; required)
#   duration:

# Pattern in which requests at a rate follow each other: independently, as those of many users
# (poisson), or evenly, as in k6 (constant). With constant, each host has its own phase. (one of
# poisson, constant)
arrivals: poisson

# Number of virtual users on all hosts together, each with one request at a time; for constant-vus.
# (a whole number)
# vus:

# Time that a virtual user waits before each request, the first included; for constant-vus and
# ramping-vus. (a duration such as 500ms, or a mapping by its distribution: constant, uniform,
# exponential, lognormal, mixture, histogram, hdr-log)
thinkTime: 0s

# Maximum number of open requests on a host. Further requests at a rate or by timers are counted,
# but not sent. The default is an assumption: a limit too high to be reached. (a whole number)
maxVUs: 100000

# Timeout after which an attempt is given up. The default is k6's. (a duration such as 500ms)
timeout: 60s

# Rules by which failed attempts are repeated; omit them for no retries. (a mapping)
# retries:

#   Maximum number of retries of a request, the first attempt not counted. (a whole number;
#   required)
#   max:

#   Wait before each retry; requests are repeated at once if absent. (a mapping)
#   backoff:

#     Wait before the first retry, without jitter; by default it doubles with each further retry. (a
#     duration such as 500ms; required)
#     base:

#     Upper limit of every wait. (a duration such as 500ms; required)
#     max:

#     Random reduction of each wait: none, by up to half (equal), or by up to all of it (full), as
#     in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#     jitter: full

#     Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#     min: 0s

#     The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in ioredis 5,
#     and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential, linear, quartic)
#     growth: exponential

#     Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#     duration such as 500ms)
#     spread: 0s

#   Limit of all retries of a client in proportion to its requests; none if absent. (a mapping)
#   budget:

#     Ratio of retries to requests in the long run. The default is Finagle's. (a ratio such as 5%)
#     ratio: 20%

#     Maximum number of retries that can be saved up; the client starts with as many. The default is
#     from gRPC's documentation. (a whole number)
#     burst: 10

#   Failures after which a request is repeated: timeout, connect-failure, reset, 5xx, disconnect,
#   5xx-answer, circuit-open or 429; all but 429 if absent. A retry after 429 waits at least for the
#   response's Retry-After. (a list, each one of timeout, connect-failure, reset, 5xx, disconnect,
#   5xx-answer, circuit-open, 429)
#   retryOn: []

# Rule that chooses one of the target's addresses for each attempt: random or round-robin. (one of
# random, round-robin)
pick: random

# Number of virtual users before the first stage; for ramping-vus. (a whole number)
# startVUs:

# Distribution from which each request draws its key; omit it for requests without keys. (a mapping)
# keys:

#   Number of keys, 1 to 10000000. The most popular one is 0. (a whole number; required)
#   count:

#   Distribution of the requests over the keys, as in YCSB: equal for all (uniform), by Zipf's law
#   (zipf), or with some hot keys (hotspot). (one of uniform, zipf, hotspot)
#   distribution: uniform

#   Exponent of Zipf's law: the k-th key gets requests in proportion to 1 / k^exponent. (a number)
#   exponent: 1

#   Share of the keys that are hot in a hotspot distribution; at least one key is, even with 0%. The
#   default is that of YCSB's documentation. (a ratio such as 5%)
#   hotspotDataFraction: 20%

#   Share of the requests that go to hot keys in a hotspot distribution. The default is that of
#   YCSB's documentation. (a ratio such as 5%)
#   hotspotOpnFraction: 80%

# Settings by which each host looks up the name of a target whose addresses change. Without them,
# each change reaches the host at once. (a mapping)
# dns:

#   Time to live of the target's record, for which a caching resolver keeps it; 0s if none does. The
#   default is Route 53's for alias records of load balancers (Route 53 FAQs); CoreDNS has 5s, or
#   30s as kubeadm configures it. (a duration such as 500ms)
#   ttl: 60s

#   Lifetime of an answer in the client's cache: until its ttl has passed (respect-ttl, as Envoy
#   with respect_dns_ttl and nginx with resolve), a fixed time (fixed), or until the client restarts
#   (forever, as nginx with a plain name in proxy_pass). (one of respect-ttl, fixed, forever)
#   clientCache: respect-ttl

#   Time for which the client keeps an answer, only with clientCache: fixed. If absent, it is 30s,
#   as in a JVM without a security manager (networkaddress.cache.ttl, OpenJDK 17). (a duration such
#   as 500ms)
#   clientCacheTime:

#   Makes each lookup of a call a request to a name server; a failed one fails the attempt. If
#   absent, lookups take no time and never fail. (a mapping)
#   lookup:

#     Name server: an entry, or a service of the caller's cluster. (a text; required)
#     server:

#     Path of the server's endpoint that answers a query. (a text)
#     path: /

#     Timeout of a query. The default is that of resolv.conf. (a duration such as 500ms)
#     timeout: 5s

#     Attempts of a query before the lookup fails. The default is that of resolv.conf. (a whole
#     number)
#     attempts: 2

#     Queries of one lookup, made in turn: 2 for A and AAAA, and 10 for an external name with
#     ndots:5 and four search domains. (a whole number)
#     queries: 1

#     Time for which an expired answer is still used while it is looked up again, as with
#     serve_stale in CoreDNS. (a duration such as 500ms)
#     serveStale: 0s

#     Time for which a failed lookup is not repeated; a JVM has 10s
#     (networkaddress.cache.negative.ttl). (a duration such as 500ms)
#     negativeTtl: 0s

# Cron jobs or polling agents that send the requests; for the executor timers. (a mapping)
# timers:

#   Number of timers on all hosts together. (a whole number; required)
#   count:

#   Interval between two requests of a timer, answered or not. (a duration such as 500ms; required)
#   interval:

#   Time over which the timers spread at random within each interval. With 0s, all send at once, as
#   cron jobs do. (a duration such as 500ms)
#   spread: 0s

# Settings by which each host keeps its connections open; omit them for a connection per attempt. (a
# mapping)
# connections:

#   Protocol of the connections: with http1 each carries one request at a time; with http2 or grpc
#   one stays open and carries all requests of a process to the target. (one of http1, http2, grpc)
#   protocol: http1

#   Time after which the client closes an idle connection. With http1 and no maxConnectionAge, each
#   request opens its own connection if this is absent, except for a pool to a pooler or to a
#   database with a preset. Go's http.Transport has 90s, Envoy 1h. (a duration such as 500ms)
#   idleTimeout:

#   Age from which the client starts no request on a connection, and closes it once it is idle;
#   Envoy's max_connection_duration. If absent, nginx's 1h with http1, and no limit with http2 or
#   grpc. (a duration such as 500ms)
#   maxConnectionAge:

#   Time without any answer after which a request's timeout also closes an http2 or grpc connection,
#   as gRPC's keepalive pings would. If absent, 925s, after which Linux gives up (tcp_retries2). (a
#   duration such as 500ms)
#   silenceTimeout:

# Headers of each request, for the routes of a service. Servers pass them on in their calls, except
# Host. (a mapping by name, each a text)
headers: {}

# Makes each virtual user keep a long-lived connection, such as a WebSocket or a gRPC stream; its
# request is the handshake. For constant-vus and ramping-vus. (a mapping)
# stream:

#   Wait before a client connects again. It grows with each failed handshake, and starts anew after
#   a successful one. Clients never give up. (a mapping; required)
#   reconnect:

#     Wait before the first retry, without jitter; by default it doubles with each further retry. (a
#     duration such as 500ms; required)
#     base:

#     Upper limit of every wait. (a duration such as 500ms; required)
#     max:

#     Random reduction of each wait: none, by up to half (equal), or by up to all of it (full), as
#     in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#     jitter: full

#     Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#     min: 0s

#     The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in ioredis 5,
#     and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential, linear, quartic)
#     growth: exponential

#     Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#     duration such as 500ms)
#     spread: 0s

#   Interval of the server's heartbeats. Either side closes a stream on which the other is late by
#   the load's timeout; with none, neither notices a dead machine. The default is an assumption: a
#   usual interval of WebSocket pings. (a duration such as 500ms, or none)
#   heartbeat: 25s

#   Time after which a client closes its stream; it opens another after its thinkTime. It stays
#   connected if absent. (a duration such as 500ms, or a mapping by its distribution: constant,
#   uniform, exponential, lognormal, mixture, histogram, hdr-log)
#   lifetime:

# Text of each POST, PUT and PATCH request, in UTF-8, which only a JVM program reads. {request}
# stands for the request's number, which its retries keep. (a text)
# body:

# Timeout of a whole request, retries and waits included; none if absent. (a duration such as 500ms)
# totalTimeout:

# Time after which a connection that is not yet made is given up; only the timeout limits it if
# absent. (a duration such as 500ms)
# connectTimeout:

# Limits and reuse of each host's connections, in place of connections; no limit if absent. (a
# mapping)
# connectionPool:

#   Maximum number of requests open at once. The default is that of Envoy's circuit_breakers. (a
#   whole number)
#   maxConnections: 1024

#   Maximum number of requests that wait for a connection, the oldest served first; further requests
#   fail at once. The default is that of Envoy's circuit_breakers. (a whole number)
#   maxPendingRequests: 1024

#   Maximum time that a request waits for a connection; only the call's timeout limits it if absent.
#   If it is longer than that timeout, the timeout starts after the wait, as a driver's does. (a
#   duration such as 500ms)
#   pendingTimeout:

#   Name of a pool that several calls of a server share, all with the same settings; the call has
#   its own pool if absent. (a text)
#   name:

#   Protocol of the connections: with http1 each carries one request at a time; with http2 or grpc
#   one stays open and carries all requests of a process to the target. (one of http1, http2, grpc)
#   protocol: http1

#   Time after which the client closes an idle connection. With http1 and no maxConnectionAge, each
#   request opens its own connection if this is absent, except for a pool to a pooler or to a
#   database with a preset. Go's http.Transport has 90s, Envoy 1h. (a duration such as 500ms)
#   idleTimeout:

#   Age from which the client starts no request on a connection, and closes it once it is idle;
#   Envoy's max_connection_duration. If absent, nginx's 1h with http1, and no limit with http2 or
#   grpc. (a duration such as 500ms)
#   maxConnectionAge:

#   Time without any answer after which a request's timeout also closes an http2 or grpc connection,
#   as gRPC's keepalive pings would. If absent, 925s, after which Linux gives up (tcp_retries2). (a
#   duration such as 500ms)
#   silenceTimeout:

#   Idle connections to a database that the pool keeps open from its start: HikariCP's minimumIdle,
#   whose default is the maximum. Such a pool connects in the background, and requests wait while
#   the database refuses. If absent, a request opens a connection itself, and fails if that is
#   refused. (a whole number)
#   minIdle:

#   Whether the process exits if the pool's first connection fails, as with HikariCP's default
#   initializationFailTimeout. It requires minIdle. (true or false)
#   requiredAtStart: false

#   Whether a timeout also cancels the query at the database, as a driver's query timeout does. If
#   not, it only closes the socket, and the query runs on. (true or false)
#   cancelOnTimeout: false

#   Maximum number of idle connections that the pool keeps open; it closes further ones at once. Go
#   keeps 2, SQLAlchemy 5, Django 0. No limit if absent. (a whole number)
#   maxIdle:

#   Whether the process exits when an idle connection is reset, or closed by a database, as Node.js
#   does if nothing handles the errors of node-postgres' pool. (true or false)
#   exitOnBrokenConnection: false

#   Makes the pool one connection for all requests, which wait while the client reconnects, as in
#   ioredis and Lettuce. If absent, a request fails with its connection. (a mapping)
#   offlineQueue:

#     Wait before each attempt to connect again, whether or not commands wait. (a mapping; required)
#     reconnect:

#       Wait before the first retry, without jitter; by default it doubles with each further retry.
#       (a duration such as 500ms; required)
#       base:

#       Upper limit of every wait. (a duration such as 500ms; required)
#       max:

#       Random reduction of each wait: none, by up to half (equal), or by up to all of it (full), as
#       in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#       jitter: full

#       Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#       min: 0s

#       The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in ioredis 5,
#       and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential, linear, quartic)
#       growth: exponential

#       Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#       duration such as 500ms)
#       spread: 0s

#     Failed reconnects after which all waiting commands fail, and the count starts anew:
#     maxRetriesPerRequest of ioredis, 20. If absent, commands wait until their timeout. (a whole
#     number)
#     maxReconnects:

#     Maximum number of commands that wait; further ones fail at once. They also count toward the
#     pool's maxConnections, the only limit if this is absent. (a whole number)
#     capacity:

# Circuit breaker of each host, for all paths together; none if absent. (a mapping)
# circuitBreaker:

#   Failure rate at which the breaker opens; any attempt without success counts, even one that finds
#   no connection. The default is resilience4j's. (a ratio such as 5%)
#   failureRateThreshold: 50%

#   Number of latest attempts from which the failure rate is computed. The default is
#   resilience4j's. (a whole number)
#   slidingWindowSize: 100

#   Minimum number of attempts before the failure rate counts. A half-open breaker needs only the
#   attempts that it permits, if those are fewer. The default is resilience4j's. (a whole number)
#   minimumNumberOfCalls: 100

#   Time that an open breaker blocks all attempts before it becomes half-open. The default is
#   resilience4j's. (a duration such as 500ms)
#   waitDurationInOpenState: 60s

#   Maximum number of attempts that a half-open breaker lets through; their failure rate closes it
#   or opens it again. The default is resilience4j's. (a whole number)
#   permittedNumberOfCallsInHalfOpenState: 10

#   Name of a breaker that calls or routes share in each process; they must give it the same
#   settings. If absent, each has its own. (a text)
#   name:

#   Statuses that count as failures; other answers then count as successes, as in Spring Cloud
#   Gateway. If absent, all from 400. (a list, each a whole number)
#   failureStatuses:

#   Counts a refusal by a named limit as a failure, as resilience4j counts a full bulkhead. (true or
#   false)
#   countsLimited: false

# Hedging policy, in place of retries; none if absent. (a mapping)
# hedging:

#   Maximum number of attempts of one call, the first included; at most 5, as in gRPC. (a whole
#   number)
#   maxAttempts: 2

#   Delay between the start of one attempt and the start of the next. A failure starts the next at
#   once. (a duration such as 500ms; required)
#   hedgingDelay:

# Rule by which each host chooses a replica for an attempt, in place of pick. (one of round-robin,
# least-request, random)
# lbPolicy:

# Ejection of failing replicas, by each host for itself; none if absent. (a mapping)
# outlierDetection:

#   Number of consecutive failures that eject a host: responses 500 to 599, timeouts and broken
#   connections. The default is Envoy's. (a whole number)
#   consecutive5xx: 5

#   Interval at which the proxy readmits hosts whose ejection is over, and compares success rates.
#   The default is Envoy's. (a duration such as 500ms)
#   interval: 10s

#   Duration of a host's first ejection. Each further ejection lasts this much longer, and each
#   interval without one makes the next this much shorter. The default is Envoy's. (a duration such
#   as 500ms)
#   baseEjectionTime: 30s

#   Maximum duration of an ejection. The default is Envoy's. (a duration such as 500ms)
#   maxEjectionTime: 300s

#   Maximum share of hosts ejected at once, the next one included: 10% ejects none of fewer than 10
#   hosts (since Envoy 1.28). The default is Envoy's. (a ratio such as 5%)
#   maxEjectionPercent: 10%

#   Allows the ejection of one host even where maxEjectionPercent forbids it. The default is
#   Envoy's. (true or false)
#   alwaysEjectOneHost: false

#   Ends a host's ejection when a health check succeeds. The default is Envoy's, since 1.26. (true
#   or false)
#   successfulActiveHealthCheckUnejectHost: true

#   Number of hosts with enough requests in an interval before success rates are compared; a number
#   above that of all hosts disables this. The default is Envoy's. (a whole number)
#   successRateMinimumHosts: 5

#   Number of requests that a host needs in an interval before its success rate counts. The default
#   is Envoy's. (a whole number)
#   successRateRequestVolume: 100

#   Number of standard deviations below the mean success rate at which a host is ejected. The
#   default is Envoy's, which writes 1900 for 1.9. (a number)
#   successRateStdevFactor: 1.9

# Reactions by the outcome of an attempt, as in a call: {429: wait}. (a mapping by name, each one of
# close-connection, leak-connection, spoil-connection, wait, none)
reactions: {}

# Named limits from which each attempt takes, as in a call. (a list, each a mapping)
takes: []

#   Name of the limit. Handlers and calls that name it share it, and must give it the same scope,
#   size, refill, perKey and maxWaiting. (a text; required)
#   name:

#   Extent of the limit: process; callee, for one in each process for each replica that it calls; or
#   shared, for the topology entry of this name, with model: limit, which all replicas and services
#   ask. (one of process, callee, shared)
#   scope: process

#   Number of permits; with a refill, the burst. If absent 1, which makes a lock. (a whole number)
#   size:

#   Rate of new permits, which makes a token bucket. If absent, holders give their permits back. (a
#   rate such as 300/s)
#   refill:

#   Gives each request key, such as a tenant or a row, permits of its own. (true or false)
#   perKey: false

#   Maximum number of waiters; further ones fail at once. If absent 100000. (a whole number)
#   maxWaiting:

#   Number of permits taken. The writer of a read-write lock takes all. (a whole number)
#   permits: 1

#   Behavior if too few permits are free: wait, in the order of arrival, or fail at once. (one of
#   wait, fail)
#   whenEmpty: wait

#   Longest wait for the permits. If absent, a call waits until its totalTimeout, and a handler
#   until its deadline, if it has one. (a duration such as 500ms)
#   maxWait:

#   Goes on without permits if the server of a shared limit does not answer. (true or false)
#   failOpen: false
