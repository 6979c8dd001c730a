# Generated from the model's configuration by SchemaFileTest: not to be edited.
# cache: In-memory cache servers, look-aside or read-through.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/cache.md.

# Memory for items on each server. The default is that of memcached's option -m. (a size such as
# 512Mi)
maxMemory: 64Mi

# Eviction policy for a full server: allkeys-lru, allkeys-random, or noeviction, which stores no new
# items. Redis's documentation advises the default; Redis itself evicts nothing by default. (one of
# allkeys-lru, allkeys-random, noeviction)
eviction: allkeys-lru

# Memory that an item needs besides its value. The default is memcached's: a header of 48 bytes, 8
# for its check-and-set, and a short key. (a size such as 512Mi)
itemOverhead: 60B

# CPU time to read an item (a distribution). The default corresponds to the 100,000 requests per
# second of a Redis thread without pipelining, by Redis's documentation on benchmarks. (a duration
# such as 500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal,
# mixture, histogram, hdr-log)
getCpu: 10us

# CPU time to store an item (a distribution). The default is that of getCpu. (a duration such as
# 500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
# histogram, hdr-log)
setCpu: 10us

# Number of threads of each server. The default is that of memcached's option -t; Redis has one. (a
# whole number)
threads: 4

# Queue of the requests that wait for a thread. The default capacity is that of memcached's backlog
# (option -b). (a mapping)
queue: {capacity: 1024}

#   Number of requests that may wait, not including those in service. If 0, none may wait. (a whole
#   number; required)
#   capacity:

#   Order in which waiting requests are served: fifo starts with the oldest, lifo with the newest.
#   (one of fifo, lifo)
#   discipline: fifo

#   Handling of a request that finds the queue full: a lost SYN (drop), a RST (refuse), or an answer
#   with 503 (reject). (one of drop, refuse, reject)
#   overflow: drop

#   Waiting time after which a request is turned away when its turn comes. If absent, every request
#   is served, however old. (a duration such as 500ms)
#   expireAfter:

# Number of CPU cores of each host. The default is an assumption: a small instance. (a whole number)
cores: 4

# Origin from which the cache fetches items that it misses (read-through); its clients fetch them if
# absent (look-aside). (a mapping)
# origin:

#   Call by which the cache asks the origin. (a mapping; required)
#   call:

#     Real client whose defaults the omitted keys get, required ones too; explain presets lists
#     them. (a text)
#     preset:

#     Name of the call in metrics and in the paths of overlays, unique in its server. The default is
#     the value of target. (a text)
#     name:

#     Name of the topology entry that receives the call. (a text; required)
#     target:

#     HTTP path that the call requests, which may begin with a method: POST /orders. (a text)
#     path: /

#     Share of requests that make this call. (a ratio such as 5%)
#     share: 100%

#     Starts the call together with the previous call, not after it. (true or false)
#     parallel: false

#     Timeout of each attempt, its wait for a connection included; Envoy's per_try_timeout. The
#     default is that of Envoy's routes; none waits for ever, as gRPC and Go's http.Client do. (a
#     duration such as 500ms, or none)
#     timeout: 15s

#     Timeout of the whole call, retries and waits included; timeout of Envoy's routes. If absent,
#     Envoy's 15s, or the time that one attempt may take if that is longer. (a duration such as
#     500ms)
#     totalTimeout:

#     Retry policy for failed attempts; they are never repeated if absent. (a mapping)
#     retries:

#       Maximum number of retries of a request, the first attempt not counted. (a whole number;
#       required)
#       max:

#       Wait before each retry; requests are repeated at once if absent. (a mapping)
#       backoff:

#         Wait before the first retry, without jitter; by default it doubles with each further
#         retry. (a duration such as 500ms; required)
#         base:

#         Upper limit of every wait. (a duration such as 500ms; required)
#         max:

#         Random reduction of each wait: none, by up to half (equal), or by up to all of it (full),
#         as in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#         jitter: full

#         Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#         min: 0s

#         The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in ioredis
#         5, and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential, linear,
#         quartic)
#         growth: exponential

#         Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#         duration such as 500ms)
#         spread: 0s

#       Limit of all retries of a client in proportion to its requests; none if absent. (a mapping)
#       budget:

#         Ratio of retries to requests in the long run. The default is Finagle's. (a ratio such as
#         5%)
#         ratio: 20%

#         Maximum number of retries that can be saved up; the client starts with as many. The
#         default is from gRPC's documentation. (a whole number)
#         burst: 10

#       Failures after which a request is repeated: timeout, connect-failure, reset, 5xx,
#       disconnect, 5xx-answer, circuit-open or 429; all but 429 if absent. A retry after 429 waits
#       at least for the response's Retry-After. (a list, each one of timeout, connect-failure,
#       reset, 5xx, disconnect, 5xx-answer, circuit-open, 429)
#       retryOn: []

#     Limits of the call's connections; only the server's threads limit them if absent. (a mapping)
#     connectionPool:

#       Maximum number of requests open at once. The default is that of Envoy's circuit_breakers. (a
#       whole number)
#       maxConnections: 1024

#       Maximum number of requests that wait for a connection, the oldest served first; further
#       requests fail at once. The default is that of Envoy's circuit_breakers. (a whole number)
#       maxPendingRequests: 1024

#       Maximum time that a request waits for a connection; only the call's timeout limits it if
#       absent. If it is longer than that timeout, the timeout starts after the wait, as a driver's
#       does. (a duration such as 500ms)
#       pendingTimeout:

#       Name of a pool that several calls of a server share, all with the same settings; the call
#       has its own pool if absent. (a text)
#       name:

#       Protocol of the connections: with http1 each carries one request at a time; with http2 or
#       grpc one stays open and carries all requests of a process to the target. (one of http1,
#       http2, grpc)
#       protocol: http1

#       Time after which the client closes an idle connection. With http1 and no maxConnectionAge,
#       each request opens its own connection if this is absent, except for a pool to a pooler or to
#       a database with a preset. Go's http.Transport has 90s, Envoy 1h. (a duration such as 500ms)
#       idleTimeout:

#       Age from which the client starts no request on a connection, and closes it once it is idle;
#       Envoy's max_connection_duration. If absent, nginx's 1h with http1, and no limit with http2
#       or grpc. (a duration such as 500ms)
#       maxConnectionAge:

#       Time without any answer after which a request's timeout also closes an http2 or grpc
#       connection, as gRPC's keepalive pings would. If absent, 925s, after which Linux gives up
#       (tcp_retries2). (a duration such as 500ms)
#       silenceTimeout:

#       Idle connections to a database that the pool keeps open from its start: HikariCP's
#       minimumIdle, whose default is the maximum. Such a pool connects in the background, and
#       requests wait while the database refuses. If absent, a request opens a connection itself,
#       and fails if that is refused. (a whole number)
#       minIdle:

#       Whether the process exits if the pool's first connection fails, as with HikariCP's default
#       initializationFailTimeout. It requires minIdle. (true or false)
#       requiredAtStart: false

#       Whether a timeout also cancels the query at the database, as a driver's query timeout does.
#       If not, it only closes the socket, and the query runs on. (true or false)
#       cancelOnTimeout: false

#       Maximum number of idle connections that the pool keeps open; it closes further ones at once.
#       Go keeps 2, SQLAlchemy 5, Django 0. No limit if absent. (a whole number)
#       maxIdle:

#       Whether the process exits when an idle connection is reset, or closed by a database, as
#       Node.js does if nothing handles the errors of node-postgres' pool. (true or false)
#       exitOnBrokenConnection: false

#       Makes the pool one connection for all requests, which wait while the client reconnects, as
#       in ioredis and Lettuce. If absent, a request fails with its connection. (a mapping)
#       offlineQueue:

#         Wait before each attempt to connect again, whether or not commands wait. (a mapping;
#         required)
#         reconnect:

#           Wait before the first retry, without jitter; by default it doubles with each further
#           retry. (a duration such as 500ms; required)
#           base:

#           Upper limit of every wait. (a duration such as 500ms; required)
#           max:

#           Random reduction of each wait: none, by up to half (equal), or by up to all of it
#           (full), as in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#           jitter: full

#           Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#           min: 0s

#           The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in
#           ioredis 5, and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential,
#           linear, quartic)
#           growth: exponential

#           Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#           duration such as 500ms)
#           spread: 0s

#         Failed reconnects after which all waiting commands fail, and the count starts anew:
#         maxRetriesPerRequest of ioredis, 20. If absent, commands wait until their timeout. (a
#         whole number)
#         maxReconnects:

#         Maximum number of commands that wait; further ones fail at once. They also count toward
#         the pool's maxConnections, the only limit if this is absent. (a whole number)
#         capacity:

#     Circuit breaker that blocks attempts while too many fail; none if absent. (a mapping)
#     circuitBreaker:

#       Failure rate at which the breaker opens; any attempt without success counts, even one that
#       finds no connection. The default is resilience4j's. (a ratio such as 5%)
#       failureRateThreshold: 50%

#       Number of latest attempts from which the failure rate is computed. The default is
#       resilience4j's. (a whole number)
#       slidingWindowSize: 100

#       Minimum number of attempts before the failure rate counts. A half-open breaker needs only
#       the attempts that it permits, if those are fewer. The default is resilience4j's. (a whole
#       number)
#       minimumNumberOfCalls: 100

#       Time that an open breaker blocks all attempts before it becomes half-open. The default is
#       resilience4j's. (a duration such as 500ms)
#       waitDurationInOpenState: 60s

#       Maximum number of attempts that a half-open breaker lets through; their failure rate closes
#       it or opens it again. The default is resilience4j's. (a whole number)
#       permittedNumberOfCallsInHalfOpenState: 10

#       Name of a breaker that calls or routes share in each process; they must give it the same
#       settings. If absent, each has its own. (a text)
#       name:

#       Statuses that count as failures; other answers then count as successes, as in Spring Cloud
#       Gateway. If absent, all from 400. (a list, each a whole number)
#       failureStatuses:

#       Counts a refusal by a named limit as a failure, as resilience4j counts a full bulkhead.
#       (true or false)
#       countsLimited: false

#     Hedging policy, which starts further attempts before the first is answered; none if absent. (a
#     mapping)
#     hedging:

#       Maximum number of attempts of one call, the first included; at most 5, as in gRPC. (a whole
#       number)
#       maxAttempts: 2

#       Delay between the start of one attempt and the start of the next. A failure starts the next
#       at once. (a duration such as 500ms; required)
#       hedgingDelay:

#     Lets the request succeed even if this call fails. (true or false)
#     fallback: false

#     Cost to the server of answering without this call's result, such as reading an old copy; none
#     if absent. (a mapping)
#     fallbackCost:

#       CPU time of the fallback; it takes longer while others use the cores. (a duration such as
#       500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#       histogram, hdr-log)
#       cpu: 0s

#       Additional time of the fallback, without CPU. (a duration such as 500ms, or a mapping by its
#       distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       hold: 0s

#     Look-aside cache that the server asks before the target; none if absent. (a mapping)
#     cache:

#       Name of the topology entry with the cache. (a text; required)
#       target:

#       Time to live of items; they never expire if absent. (a duration such as 500ms)
#       ttl:

#       Maximum share of the ttl by which each item's lifetime is randomly shortened. (a ratio such
#       as 5%)
#       ttlJitter: 0%

#       Time after the ttl for which an item is still served while one request refreshes it in the
#       background; none if absent. (a duration such as 500ms)
#       staleWhileRevalidate:

#       Treatment of further requests that miss an item while one fetches it: each fetches it too
#       (none), those of one process wait (single-flight), or those of all processes wait (lease).
#       (one of none, single-flight, lease)
#       coalescing: none

#       Size of a value. The default is an assumption. (a size such as 512Mi)
#       itemSize: 1kB

#       Time after which another client gets the lease, with coalescing: lease. The default is that
#       of Facebook's memcached (Nishtala et al., NSDI 2013). (a duration such as 500ms)
#       leaseTime: 10s

#       Wait after which clients without the lease ask the cache again. The default is an
#       assumption. (a duration such as 500ms)
#       leaseWait: 10ms

#       Timeout of a request to the cache, which then counts as a miss. The default is that of
#       mcrouter's server_timeout_ms. (a duration such as 500ms)
#       timeout: 1s

#       Method that distributes the keys over several cache servers, as in twemproxy: consistent
#       hashing (ketama), or the hash modulo their number (modula). (one of ketama, modula)
#       distribution: ketama

#       Leaves out cache servers that fail, so that other servers get their keys, but not their
#       items. The default is twemproxy's. (true or false)
#       autoEjectHosts: false

#       Number of consecutive failures after which a cache server is left out, with autoEjectHosts.
#       The default is twemproxy's. (a whole number)
#       serverFailureLimit: 2

#       Time after which a cache server that was left out is tried again. The default is
#       twemproxy's. (a duration such as 500ms)
#       serverRetryTimeout: 30s

#     DNS lookups of a target whose addresses change; the client learns of each change at once if
#     absent. (a mapping)
#     dns:

#       Time to live of the target's record, for which a caching resolver keeps it; 0s if none does.
#       The default is Route 53's for alias records of load balancers (Route 53 FAQs); CoreDNS has
#       5s, or 30s as kubeadm configures it. (a duration such as 500ms)
#       ttl: 60s

#       Lifetime of an answer in the client's cache: until its ttl has passed (respect-ttl, as Envoy
#       with respect_dns_ttl and nginx with resolve), a fixed time (fixed), or until the client
#       restarts (forever, as nginx with a plain name in proxy_pass). (one of respect-ttl, fixed,
#       forever)
#       clientCache: respect-ttl

#       Time for which the client keeps an answer, only with clientCache: fixed. If absent, it is
#       30s, as in a JVM without a security manager (networkaddress.cache.ttl, OpenJDK 17). (a
#       duration such as 500ms)
#       clientCacheTime:

#       Makes each lookup of a call a request to a name server; a failed one fails the attempt. If
#       absent, lookups take no time and never fail. (a mapping)
#       lookup:

#         Name server: an entry, or a service of the caller's cluster. (a text; required)
#         server:

#         Path of the server's endpoint that answers a query. (a text)
#         path: /

#         Timeout of a query. The default is that of resolv.conf. (a duration such as 500ms)
#         timeout: 5s

#         Attempts of a query before the lookup fails. The default is that of resolv.conf. (a whole
#         number)
#         attempts: 2

#         Queries of one lookup, made in turn: 2 for A and AAAA, and 10 for an external name with
#         ndots:5 and four search domains. (a whole number)
#         queries: 1

#         Time for which an expired answer is still used while it is looked up again, as with
#         serve_stale in CoreDNS. (a duration such as 500ms)
#         serveStale: 0s

#         Time for which a failed lookup is not repeated; a JVM has 10s
#         (networkaddress.cache.negative.ttl). (a duration such as 500ms)
#         negativeTtl: 0s

#     Rule by which the caller itself chooses a replica or pod for each attempt, as a mesh's sidecar
#     or the client of a headless service does. If absent, kube-proxy chooses the pod for each
#     connection, and a replica is drawn at random. (one of round-robin, least-request, random)
#     lbPolicy:

#     Ejection of the replicas or pods whose requests fail, by each calling process for itself; it
#     implies lbPolicy: round-robin unless another is set. None if absent. (a mapping)
#     outlierDetection:

#       Number of consecutive failures that eject a host: responses 500 to 599, timeouts and broken
#       connections. The default is Envoy's. (a whole number)
#       consecutive5xx: 5

#       Interval at which the proxy readmits hosts whose ejection is over, and compares success
#       rates. The default is Envoy's. (a duration such as 500ms)
#       interval: 10s

#       Duration of a host's first ejection. Each further ejection lasts this much longer, and each
#       interval without one makes the next this much shorter. The default is Envoy's. (a duration
#       such as 500ms)
#       baseEjectionTime: 30s

#       Maximum duration of an ejection. The default is Envoy's. (a duration such as 500ms)
#       maxEjectionTime: 300s

#       Maximum share of hosts ejected at once, the next one included: 10% ejects none of fewer than
#       10 hosts (since Envoy 1.28). The default is Envoy's. (a ratio such as 5%)
#       maxEjectionPercent: 10%

#       Allows the ejection of one host even where maxEjectionPercent forbids it. The default is
#       Envoy's. (true or false)
#       alwaysEjectOneHost: false

#       Ends a host's ejection when a health check succeeds. The default is Envoy's, since 1.26.
#       (true or false)
#       successfulActiveHealthCheckUnejectHost: true

#       Number of hosts with enough requests in an interval before success rates are compared; a
#       number above that of all hosts disables this. The default is Envoy's. (a whole number)
#       successRateMinimumHosts: 5

#       Number of requests that a host needs in an interval before its success rate counts. The
#       default is Envoy's. (a whole number)
#       successRateRequestVolume: 100

#       Number of standard deviations below the mean success rate at which a host is ejected. The
#       default is Envoy's, which writes 1900 for 1.9. (a number)
#       successRateStdevFactor: 1.9

#     Headers that the call sets, for the routes of a service. It also passes on those of the
#     request that it serves, except Host. (a mapping by name, each a text)
#     headers: {}

#     Number of times that a request makes the call, or the mean: 2.3 is 3 times for 30% of the
#     requests and 2 for the others. A failure without a fallback ends the repetitions. (a number)
#     repeat: 1

#     Number of a request's repetitions that run at once; 1 makes them in sequence. (a whole number)
#     concurrency: 1

#     Makes the request wait for the call. If false, the request goes on at once, and neither its
#     deadline nor the call's failure affects the other. (true or false)
#     await: true

#     Maximum number of requests whose call is in progress in one process, with await: false;
#     further calls are dropped. If absent 1000, an assumption. (a whole number)
#     maxUnawaited:

#     Work of the caller after each successful answer; none if absent. (a mapping)
#     work:

#       CPU time; it takes longer while others use the cores. (a duration such as 500ms, or a
#       mapping by its distribution: constant, uniform, exponential, lognormal, mixture, histogram,
#       hdr-log)
#       cpu: 0s

#       Additional time, without CPU. (a duration such as 500ms, or a mapping by its distribution:
#       constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       hold: 0s

#     Calls that follow this one as part of it: its share, parallel, repeat and await apply to the
#     whole sequence. (a list, each a mapping)
#     then: []

#     Time after which the client gives up a connection that is not yet made, as to a dead machine
#     or a full listen queue; retryOn counts it as a connect-failure. Only the timeout limits it if
#     absent. Linux itself gives up after 131s. (a duration such as 500ms)
#     connectTimeout:

#     Reactions by the outcome of an attempt, as in {read-only: close-connection, timeout:
#     leak-connection, 429: wait}. Outcomes: success, failure, timeout, refused, reset, read-only,
#     4xx, 5xx or a status; the most specific one counts. (a mapping by name, each one of
#     close-connection, leak-connection, spoil-connection, wait, none)
#     reactions: {}

#     Number of different replicas or pods of the target that get the call at once, or all if it has
#     fewer; the request's key selects them. One if absent. (a whole number)
#     replicas:

#     Number of the replicas whose success suffices, as in a quorum. The calls to the others go on,
#     and keep the memory of a request. If absent, the value of replicas, so the call fails while
#     the target has fewer. (a whole number)
#     need:

#     Named limits from which each attempt takes, in this order, before it gets a connection: locks,
#     semaphores or token buckets. (a list, each a mapping)
#     takes: []

#       Name of the limit. Handlers and calls that name it share it, and must give it the same
#       scope, size, refill, perKey and maxWaiting. (a text; required)
#       name:

#       Extent of the limit: process; callee, for one in each process for each replica that it
#       calls; or shared, for the topology entry of this name, with model: limit, which all replicas
#       and services ask. (one of process, callee, shared)
#       scope: process

#       Number of permits; with a refill, the burst. If absent 1, which makes a lock. (a whole
#       number)
#       size:

#       Rate of new permits, which makes a token bucket. If absent, holders give their permits back.
#       (a rate such as 300/s)
#       refill:

#       Gives each request key, such as a tenant or a row, permits of its own. (true or false)
#       perKey: false

#       Maximum number of waiters; further ones fail at once. If absent 100000. (a whole number)
#       maxWaiting:

#       Number of permits taken. The writer of a read-write lock takes all. (a whole number)
#       permits: 1

#       Behavior if too few permits are free: wait, in the order of arrival, or fail at once. (one
#       of wait, fail)
#       whenEmpty: wait

#       Longest wait for the permits. If absent, a call waits until its totalTimeout, and a handler
#       until its deadline, if it has one. (a duration such as 500ms)
#       maxWait:

#       Goes on without permits if the server of a shared limit does not answer. (true or false)
#       failOpen: false

#     Name of an earlier call in the same list; this call is made only if that one failed. The
#     request still fails afterwards, unless that one has a fallback. No such condition if absent.
#     (a text)
#     ifFailed:

#     Name of an earlier call in the same list; this call is made only if that one was made and
#     succeeded. No such condition if absent. (a text)
#     ifSucceeded:

#   Time to live of items; they never expire if absent. (a duration such as 500ms)
#   ttl:

#   Maximum share of the ttl by which each item's lifetime is randomly shortened. (a ratio such as
#   5%)
#   ttlJitter: 0%

#   Time after the ttl for which an item is still served while one request refreshes it in the
#   background (RFC 5861); none if absent. (a duration such as 500ms)
#   staleWhileRevalidate:

#   Makes requests that miss an item wait for the one that already fetches it. nginx's
#   proxy_cache_lock is off by default; Varnish does this. (true or false)
#   cacheLock: false

#   Time after which waiting requests ask the origin themselves; their responses are not cached. The
#   default is that of nginx's proxy_cache_lock_timeout; Varnish has no limit: to emulate it, make
#   this and cacheLockAge long. (a duration such as 500ms)
#   cacheLockTimeout: 5s

#   Age of a fetch at which the next request that misses the item replaces it with its own. The
#   default is that of nginx's proxy_cache_lock_age. (a duration such as 500ms)
#   cacheLockAge: 5s

#   Size of a value. The default is an assumption. (a size such as 512Mi)
#   itemSize: 1kB

#   Maximum number of requests that wait for the origin at once; further requests are answered with
#   503. The default is that of nginx's worker_connections. (a whole number)
#   maxFetching: 512

# Memory that a server uses besides its items; none if absent. (a mapping)
# memory:

#   Memory of the idle program, from its start. (a size such as 512Mi)
#   base: 0B

#   Memory of each request or message while it is queued or in progress. (a size such as 512Mi)
#   perRequest: 0B

#   Memory that each request or message leaks until the program ends. (a size such as 512Mi)
#   leakPerRequest: 0B

#   Memory that the program leaks in a minute, whatever its load. (a size such as 512Mi)
#   leakPerMinute: 0B

#   Heap with a garbage collector, whose pauses grow as it fills
#   (docs/reference/scenario/levels.md); none if absent. (a mapping)
#   heap:

#     Size of the heap, as by -Xmx. All of the program's memory is in it, and the program ends if
#     that does not fit. (a size such as 512Mi; required)
#     size:

#     The JVM's collector. It chooses serial with one core, or less than 2 GB. (one of g1, serial)
#     collector: g1

#     Garbage that each request or message leaves, beside the memory that it frees. The default is
#     an assumption: a request of a small web service. (a size such as 512Mi)
#     garbagePerRequest: 256Ki

#     Share of the garbage that dies only in the old generation. The default is an assumption: a
#     server with small caches. (a ratio such as 5%)
#     promoted: 1%

#     CPU time of a full collection for each GiB that is alive. The default was measured with
#     objects of 128 bytes; smaller ones take longer. (a duration such as 500ms)
#     cpuPerGib: 1s

# Requests and limits of each replica, as if it ran in a container; only its host limits it if
# absent. (a mapping)
# resources:

#   Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for cores
#   share them in proportion to their CPU requests. (a mapping)
#   requests:

#     CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#     cpu:

#     Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#     memory:

#   Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for the
#   next; one above its memory limit is killed. (a mapping)
#   limits:

#     CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#     cpu:

#     Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#     memory:

# Clock by which items expire: monotonic, as in memcached, or wall, as in Redis, where setting the
# host's time forward expires them. (one of monotonic, wall)
expiryClock: monotonic

# Logging of failures and rejections, through an agent on each host or node; omit it for no logs. (a
# mapping)
# logs:

#   Topology entry of the model kinesis to which the host's agent sends the lines. (a text;
#   required)
#   stream:

#   Bandwidth of the INFO lines that a process writes regardless of what happens; omit for none.
#   20kB/s fits a busy service; the rateLimit does not apply. (a bandwidth such as 1Gbit/s)
#   normal:

#   Size of a line, 1B to 1MB, unless its writer sets another. The default is an assumption: a line
#   of a hundred to a few hundred characters. (a size such as 512Mi)
#   lineSize: 200B

#   Number of lines of an error, its stack trace included, unless its writer sets another. The
#   default is an assumption: no stack traces. (a whole number)
#   errorLines: 1

#   CPU time to format and write a line, on the appender's own thread. The default is an assumption:
#   a pattern layout and a write. (a duration such as 500ms)
#   lineCpu: 20us

#   Capacity of the appender's queue in lines. The default is that of Logback's AsyncAppender. (a
#   whole number)
#   queueSize: 256

#   Free share of the appender's queue below which TRACE, DEBUG and INFO lines are dropped. The
#   default is Logback's. (a ratio such as 5%)
#   discardingThreshold: 20%

#   Drops WARN and ERROR lines, too, when the appender's queue is full, instead of blocking their
#   writers. The default is Logback's. (true or false)
#   neverBlock: false

#   Limit of lines per second for each kind of line in a process, at least 1/s; omit for no limit.
#   (a rate such as 300/s)
#   rateLimit:

#   Capacity of the pipe or file between a process and the agent. The default is that of a Linux
#   pipe, see pipe(7). (a size such as 512Mi)
#   fileSize: 64Ki

#   Reaction to a full pipe or file: the process waits (block, as with a pipe), or the oldest lines
#   are lost (rotate). (one of block, rotate)
#   whenFull: block

#   Settings of the agent on each host, which sends the lines to the stream. (a mapping)
#   agent: {}

#     Age at which an incomplete batch is sent; a minute in the Kinesis agent. The default is an
#     assumption: seconds of delay are usual. (a duration such as 500ms)
#     batchAge: 1s

#     Maximum number of records in a batch and in a request, 1 to 500. The default is the limit of
#     PutRecords. (a whole number)
#     batchRecords: 500

#     Maximum size of a batch and of a request, 1B to 5MB. The default is the limit of PutRecords.
#     (a size such as 512Mi)
#     batchSize: 5MB

#     Capacity of the queue of batches to send; while it is full, the agent reads nothing. The
#     default is the Kinesis agent's. (a whole number)
#     queue: 100

#     Maximum size of a record that holds several lines of one kind; 50Ki in the Kinesis Producer
#     Library. Omit to make each line a record, as the Kinesis agent does. (a size such as 512Mi)
#     aggregationMaxSize:

#     Partition key by which records are distributed to shards: one for each record (random) or for
#     each host (host). The default is the Kinesis agent's. (one of random, host)
#     partitionKey: random

#     CPU time to read, parse and send a line. The default is an assumption: a shipper that does not
#     compress. (a duration such as 500ms)
#     lineCpu: 25us

#     Wait before throttled records are sent again, shortened at random by up to half. It doubles
#     while less than half are taken, and halves while more are. The default is an assumption: the
#     SDKs' initial back-off. (a duration such as 500ms)
#     retryBackoff: 100ms

#     Upper limit of the wait before throttled records are sent again. The default is an assumption:
#     the SDKs' maximum back-off. (a duration such as 500ms)
#     retryBackoffMax: 10s

#     Timeout of a request to the stream. The default is an assumption: a minute is a usual default.
#     (a duration such as 500ms)
#     requestTimeout: 60s

# Amounts that work adds to, and from which a slowdown, memory, a pause or rejections follow
# (docs/reference/scenario/levels.md). (a list, each a mapping)
levels: []

#   Name of the level in metrics and events, such as dead-rows. (a text; required)
#   name:

#   Amount at which the level is full; it stays between 0 and this. No limit if absent. (a number)
#   capacity:

#   Amount when the program starts. (a number)
#   initial: 0

#   Amount that a served request adds, by its path, or by "*" for all others. A negative one drains.
#   (a mapping by name, each a number)
#   perRequest: {}

#   Amount that each kept connection or stream adds while it is open; at a broker, each client. (a
#   number)
#   perConnection: 0

#   Amount that each message of a work queue, or item of a cache, adds while it is stored. (a
#   number)
#   perItem: 0

#   Amount that each second adds. A negative one drains. (a number)
#   perSecond: 0

#   Whether the amount is on the disk, and outlasts a restart. (true or false)
#   durable: false

#   Factor, 1 to 1000, on the cpu and hold time of requests when the level is full; it falls
#   linearly to 1. (a number)
#   slowdown: 1

#   Paths that the slowdown concerns; all if empty. (a list, each a text)
#   slows: []

#   Memory that each unit of the amount takes. (a size such as 512Mi)
#   memory: 0B

#   Time for which the whole program is stopped when the level is full, which empties it. (a
#   duration such as 500ms)
#   pause:

#   Paths, or "*" for all that do not drain it, whose requests fail while the level is full or has
#   no room for their amount. (a list, each a text)
#   rejects: []
