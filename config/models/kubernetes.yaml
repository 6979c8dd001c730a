# Generated from the model's configuration by SchemaFileTest: not to be edited.
# kubernetes: A Kubernetes cluster: deployments, scheduler, autoscaler, kubelets and kube-proxies.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/models/kubernetes.md.

# Deployments that run on the cluster. (a list, each a mapping)
deployments: []

#   Name of the deployment and of its service. It may contain a-z, 0-9 and, inside, '-'. (a text;
#   required)
#   name:

#   Number of pods at the start. (a whole number; required)
#   replicas:

#   Number of cores that the scheduler reserves for the program of each pod: short for a CPU request
#   in its resources. 0 for none. (a number)
#   cores: 0

#   Ports at which every node accepts connections for the service. (a list, each a whole number)
#   nodePorts: []

#   Pods to which a node sends connections from its nodePorts: all of the service, or only its own.
#   The default is Kubernetes'. (one of cluster, local)
#   externalTrafficPolicy: cluster

#   Server that runs in each pod; omit it for an ingress or a model. (a mapping)
#   server:

#     Real server whose defaults the omitted keys get, required ones too; explain presets lists
#     them. (a text)
#     preset:

#     Number of threads of one server, or of each of its workers. Each serves one request at a time,
#     or is an event loop with style: async. (a whole number; required)
#     threads:

#     Queue of the requests that wait for a thread. (a mapping; required)
#     queue:

#       Number of requests that may wait, not including those in service. If 0, none may wait. (a
#       whole number; required)
#       capacity:

#       Order in which waiting requests are served: fifo starts with the oldest, lifo with the
#       newest. (one of fifo, lifo)
#       discipline: fifo

#       Handling of a request that finds the queue full: a lost SYN (drop), a RST (refuse), or an
#       answer with 503 (reject). (one of drop, refuse, reject)
#       overflow: drop

#       Waiting time after which a request is turned away when its turn comes. If absent, every
#       request is served, however old. (a duration such as 500ms)
#       expireAfter:

#     Endpoints of each server, one for each path; requests for other paths are answered with 404 at
#     no cost. (a list, each a mapping)
#     endpoints: []

#       Name of the endpoint in the paths of overlays, such as health. The default is the value of
#       path. (a text)
#       name:

#       HTTP path of the requests that the endpoint answers, such as /health. In a pattern, {id}
#       stands for one segment and a last ** for the rest; an exact path comes before patterns, and
#       these are tried in order. (a text; required)
#       path:

#       CPU time of a request; it takes longer while others use the cores. (a duration such as
#       500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#       histogram, hdr-log)
#       cpu: 0s

#       Additional time of a request without CPU, for I/O and remote calls. It keeps its thread
#       meanwhile, except with style: async. (a duration such as 500ms, or a mapping by its
#       distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       hold: 0s

#       Maximum number of requests that the endpoint serves at once (a bulkhead); further ones wait,
#       and requests for other endpoints pass them. Only the server limits them if absent. (a whole
#       number)
#       maxConcurrency:

#       Calls that a request makes in turn after its cpu and hold time. It keeps its thread
#       meanwhile, except with style: async. (a list, each a mapping)
#       calls: []

#         Real client whose defaults the omitted keys get, required ones too; explain presets lists
#         them. (a text)
#         preset:

#         Name of the call in metrics and in the paths of overlays, unique in its server. The
#         default is the value of target. (a text)
#         name:

#         Name of the topology entry that receives the call. (a text; required)
#         target:

#         HTTP path that the call requests, which may begin with a method: POST /orders. (a text)
#         path: /

#         Share of requests that make this call. (a ratio such as 5%)
#         share: 100%

#         Starts the call together with the previous call, not after it. (true or false)
#         parallel: false

#         Timeout of each attempt, its wait for a connection included; Envoy's per_try_timeout. The
#         default is that of Envoy's routes; none waits for ever, as gRPC and Go's http.Client do.
#         (a duration such as 500ms, or none)
#         timeout: 15s

#         Timeout of the whole call, retries and waits included; timeout of Envoy's routes. If
#         absent, Envoy's 15s, or the time that one attempt may take if that is longer. (a duration
#         such as 500ms)
#         totalTimeout:

#         Retry policy for failed attempts; they are never repeated if absent. (a mapping)
#         retries:

#           Maximum number of retries of a request, the first attempt not counted. (a whole number;
#           required)
#           max:

#           Wait before each retry; requests are repeated at once if absent. (a mapping)
#           backoff:

#             Wait before the first retry, without jitter; by default it doubles with each further
#             retry. (a duration such as 500ms; required)
#             base:

#             Upper limit of every wait. (a duration such as 500ms; required)
#             max:

#             Random reduction of each wait: none, by up to half (equal), or by up to all of it
#             (full), as in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#             jitter: full

#             Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#             min: 0s

#             The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in
#             ioredis 5, and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential,
#             linear, quartic)
#             growth: exponential

#             Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#             duration such as 500ms)
#             spread: 0s

#           Limit of all retries of a client in proportion to its requests; none if absent. (a
#           mapping)
#           budget:

#             Ratio of retries to requests in the long run. The default is Finagle's. (a ratio such
#             as 5%)
#             ratio: 20%

#             Maximum number of retries that can be saved up; the client starts with as many. The
#             default is from gRPC's documentation. (a whole number)
#             burst: 10

#           Failures after which a request is repeated: timeout, connect-failure, reset, 5xx,
#           disconnect, 5xx-answer, circuit-open or 429; all but 429 if absent. A retry after 429
#           waits at least for the response's Retry-After. (a list, each one of timeout,
#           connect-failure, reset, 5xx, disconnect, 5xx-answer, circuit-open, 429)
#           retryOn: []

#         Limits of the call's connections; only the server's threads limit them if absent. (a
#         mapping)
#         connectionPool:

#           Maximum number of requests open at once. The default is that of Envoy's
#           circuit_breakers. (a whole number)
#           maxConnections: 1024

#           Maximum number of requests that wait for a connection, the oldest served first; further
#           requests fail at once. The default is that of Envoy's circuit_breakers. (a whole number)
#           maxPendingRequests: 1024

#           Maximum time that a request waits for a connection; only the call's timeout limits it if
#           absent. If it is longer than that timeout, the timeout starts after the wait, as a
#           driver's does. (a duration such as 500ms)
#           pendingTimeout:

#           Name of a pool that several calls of a server share, all with the same settings; the
#           call has its own pool if absent. (a text)
#           name:

#           Protocol of the connections: with http1 each carries one request at a time; with http2
#           or grpc one stays open and carries all requests of a process to the target. (one of
#           http1, http2, grpc)
#           protocol: http1

#           Time after which the client closes an idle connection. With http1 and no
#           maxConnectionAge, each request opens its own connection if this is absent, except for a
#           pool to a pooler or to a database with a preset. Go's http.Transport has 90s, Envoy 1h.
#           (a duration such as 500ms)
#           idleTimeout:

#           Age from which the client starts no request on a connection, and closes it once it is
#           idle; Envoy's max_connection_duration. If absent, nginx's 1h with http1, and no limit
#           with http2 or grpc. (a duration such as 500ms)
#           maxConnectionAge:

#           Time without any answer after which a request's timeout also closes an http2 or grpc
#           connection, as gRPC's keepalive pings would. If absent, 925s, after which Linux gives up
#           (tcp_retries2). (a duration such as 500ms)
#           silenceTimeout:

#           Idle connections to a database that the pool keeps open from its start: HikariCP's
#           minimumIdle, whose default is the maximum. Such a pool connects in the background, and
#           requests wait while the database refuses. If absent, a request opens a connection
#           itself, and fails if that is refused. (a whole number)
#           minIdle:

#           Whether the process exits if the pool's first connection fails, as with HikariCP's
#           default initializationFailTimeout. It requires minIdle. (true or false)
#           requiredAtStart: false

#           Whether a timeout also cancels the query at the database, as a driver's query timeout
#           does. If not, it only closes the socket, and the query runs on. (true or false)
#           cancelOnTimeout: false

#           Maximum number of idle connections that the pool keeps open; it closes further ones at
#           once. Go keeps 2, SQLAlchemy 5, Django 0. No limit if absent. (a whole number)
#           maxIdle:

#           Whether the process exits when an idle connection is reset, or closed by a database, as
#           Node.js does if nothing handles the errors of node-postgres' pool. (true or false)
#           exitOnBrokenConnection: false

#           Makes the pool one connection for all requests, which wait while the client reconnects,
#           as in ioredis and Lettuce. If absent, a request fails with its connection. (a mapping)
#           offlineQueue:

#             Wait before each attempt to connect again, whether or not commands wait. (a mapping;
#             required)
#             reconnect:

#               Wait before the first retry, without jitter; by default it doubles with each further
#               retry. (a duration such as 500ms; required)
#               base:

#               Upper limit of every wait. (a duration such as 500ms; required)
#               max:

#               Random reduction of each wait: none, by up to half (equal), or by up to all of it
#               (full), as in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#               jitter: full

#               Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#               min: 0s

#               The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in
#               ioredis 5, and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of
#               exponential, linear, quartic)
#               growth: exponential

#               Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s.
#               (a duration such as 500ms)
#               spread: 0s

#             Failed reconnects after which all waiting commands fail, and the count starts anew:
#             maxRetriesPerRequest of ioredis, 20. If absent, commands wait until their timeout. (a
#             whole number)
#             maxReconnects:

#             Maximum number of commands that wait; further ones fail at once. They also count
#             toward the pool's maxConnections, the only limit if this is absent. (a whole number)
#             capacity:

#         Circuit breaker that blocks attempts while too many fail; none if absent. (a mapping)
#         circuitBreaker:

#           Failure rate at which the breaker opens; any attempt without success counts, even one
#           that finds no connection. The default is resilience4j's. (a ratio such as 5%)
#           failureRateThreshold: 50%

#           Number of latest attempts from which the failure rate is computed. The default is
#           resilience4j's. (a whole number)
#           slidingWindowSize: 100

#           Minimum number of attempts before the failure rate counts. A half-open breaker needs
#           only the attempts that it permits, if those are fewer. The default is resilience4j's. (a
#           whole number)
#           minimumNumberOfCalls: 100

#           Time that an open breaker blocks all attempts before it becomes half-open. The default
#           is resilience4j's. (a duration such as 500ms)
#           waitDurationInOpenState: 60s

#           Maximum number of attempts that a half-open breaker lets through; their failure rate
#           closes it or opens it again. The default is resilience4j's. (a whole number)
#           permittedNumberOfCallsInHalfOpenState: 10

#           Name of a breaker that calls or routes share in each process; they must give it the same
#           settings. If absent, each has its own. (a text)
#           name:

#           Statuses that count as failures; other answers then count as successes, as in Spring
#           Cloud Gateway. If absent, all from 400. (a list, each a whole number)
#           failureStatuses:

#           Counts a refusal by a named limit as a failure, as resilience4j counts a full bulkhead.
#           (true or false)
#           countsLimited: false

#         Hedging policy, which starts further attempts before the first is answered; none if
#         absent. (a mapping)
#         hedging:

#           Maximum number of attempts of one call, the first included; at most 5, as in gRPC. (a
#           whole number)
#           maxAttempts: 2

#           Delay between the start of one attempt and the start of the next. A failure starts the
#           next at once. (a duration such as 500ms; required)
#           hedgingDelay:

#         Lets the request succeed even if this call fails. (true or false)
#         fallback: false

#         Cost to the server of answering without this call's result, such as reading an old copy;
#         none if absent. (a mapping)
#         fallbackCost:

#           CPU time of the fallback; it takes longer while others use the cores. (a duration such
#           as 500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal,
#           mixture, histogram, hdr-log)
#           cpu: 0s

#           Additional time of the fallback, without CPU. (a duration such as 500ms, or a mapping by
#           its distribution: constant, uniform, exponential, lognormal, mixture, histogram,
#           hdr-log)
#           hold: 0s

#         Look-aside cache that the server asks before the target; none if absent. (a mapping)
#         cache:

#           Name of the topology entry with the cache. (a text; required)
#           target:

#           Time to live of items; they never expire if absent. (a duration such as 500ms)
#           ttl:

#           Maximum share of the ttl by which each item's lifetime is randomly shortened. (a ratio
#           such as 5%)
#           ttlJitter: 0%

#           Time after the ttl for which an item is still served while one request refreshes it in
#           the background; none if absent. (a duration such as 500ms)
#           staleWhileRevalidate:

#           Treatment of further requests that miss an item while one fetches it: each fetches it
#           too (none), those of one process wait (single-flight), or those of all processes wait
#           (lease). (one of none, single-flight, lease)
#           coalescing: none

#           Size of a value. The default is an assumption. (a size such as 512Mi)
#           itemSize: 1kB

#           Time after which another client gets the lease, with coalescing: lease. The default is
#           that of Facebook's memcached (Nishtala et al., NSDI 2013). (a duration such as 500ms)
#           leaseTime: 10s

#           Wait after which clients without the lease ask the cache again. The default is an
#           assumption. (a duration such as 500ms)
#           leaseWait: 10ms

#           Timeout of a request to the cache, which then counts as a miss. The default is that of
#           mcrouter's server_timeout_ms. (a duration such as 500ms)
#           timeout: 1s

#           Method that distributes the keys over several cache servers, as in twemproxy: consistent
#           hashing (ketama), or the hash modulo their number (modula). (one of ketama, modula)
#           distribution: ketama

#           Leaves out cache servers that fail, so that other servers get their keys, but not their
#           items. The default is twemproxy's. (true or false)
#           autoEjectHosts: false

#           Number of consecutive failures after which a cache server is left out, with
#           autoEjectHosts. The default is twemproxy's. (a whole number)
#           serverFailureLimit: 2

#           Time after which a cache server that was left out is tried again. The default is
#           twemproxy's. (a duration such as 500ms)
#           serverRetryTimeout: 30s

#         DNS lookups of a target whose addresses change; the client learns of each change at once
#         if absent. (a mapping)
#         dns:

#           Time to live of the target's record, for which a caching resolver keeps it; 0s if none
#           does. The default is Route 53's for alias records of load balancers (Route 53 FAQs);
#           CoreDNS has 5s, or 30s as kubeadm configures it. (a duration such as 500ms)
#           ttl: 60s

#           Lifetime of an answer in the client's cache: until its ttl has passed (respect-ttl, as
#           Envoy with respect_dns_ttl and nginx with resolve), a fixed time (fixed), or until the
#           client restarts (forever, as nginx with a plain name in proxy_pass). (one of
#           respect-ttl, fixed, forever)
#           clientCache: respect-ttl

#           Time for which the client keeps an answer, only with clientCache: fixed. If absent, it
#           is 30s, as in a JVM without a security manager (networkaddress.cache.ttl, OpenJDK 17).
#           (a duration such as 500ms)
#           clientCacheTime:

#           Makes each lookup of a call a request to a name server; a failed one fails the attempt.
#           If absent, lookups take no time and never fail. (a mapping)
#           lookup:

#             Name server: an entry, or a service of the caller's cluster. (a text; required)
#             server:

#             Path of the server's endpoint that answers a query. (a text)
#             path: /

#             Timeout of a query. The default is that of resolv.conf. (a duration such as 500ms)
#             timeout: 5s

#             Attempts of a query before the lookup fails. The default is that of resolv.conf. (a
#             whole number)
#             attempts: 2

#             Queries of one lookup, made in turn: 2 for A and AAAA, and 10 for an external name
#             with ndots:5 and four search domains. (a whole number)
#             queries: 1

#             Time for which an expired answer is still used while it is looked up again, as with
#             serve_stale in CoreDNS. (a duration such as 500ms)
#             serveStale: 0s

#             Time for which a failed lookup is not repeated; a JVM has 10s
#             (networkaddress.cache.negative.ttl). (a duration such as 500ms)
#             negativeTtl: 0s

#         Rule by which the caller itself chooses a replica or pod for each attempt, as a mesh's
#         sidecar or the client of a headless service does. If absent, kube-proxy chooses the pod
#         for each connection, and a replica is drawn at random. (one of round-robin, least-request,
#         random)
#         lbPolicy:

#         Ejection of the replicas or pods whose requests fail, by each calling process for itself;
#         it implies lbPolicy: round-robin unless another is set. None if absent. (a mapping)
#         outlierDetection:

#           Number of consecutive failures that eject a host: responses 500 to 599, timeouts and
#           broken connections. The default is Envoy's. (a whole number)
#           consecutive5xx: 5

#           Interval at which the proxy readmits hosts whose ejection is over, and compares success
#           rates. The default is Envoy's. (a duration such as 500ms)
#           interval: 10s

#           Duration of a host's first ejection. Each further ejection lasts this much longer, and
#           each interval without one makes the next this much shorter. The default is Envoy's. (a
#           duration such as 500ms)
#           baseEjectionTime: 30s

#           Maximum duration of an ejection. The default is Envoy's. (a duration such as 500ms)
#           maxEjectionTime: 300s

#           Maximum share of hosts ejected at once, the next one included: 10% ejects none of fewer
#           than 10 hosts (since Envoy 1.28). The default is Envoy's. (a ratio such as 5%)
#           maxEjectionPercent: 10%

#           Allows the ejection of one host even where maxEjectionPercent forbids it. The default is
#           Envoy's. (true or false)
#           alwaysEjectOneHost: false

#           Ends a host's ejection when a health check succeeds. The default is Envoy's, since 1.26.
#           (true or false)
#           successfulActiveHealthCheckUnejectHost: true

#           Number of hosts with enough requests in an interval before success rates are compared; a
#           number above that of all hosts disables this. The default is Envoy's. (a whole number)
#           successRateMinimumHosts: 5

#           Number of requests that a host needs in an interval before its success rate counts. The
#           default is Envoy's. (a whole number)
#           successRateRequestVolume: 100

#           Number of standard deviations below the mean success rate at which a host is ejected.
#           The default is Envoy's, which writes 1900 for 1.9. (a number)
#           successRateStdevFactor: 1.9

#         Headers that the call sets, for the routes of a service. It also passes on those of the
#         request that it serves, except Host. (a mapping by name, each a text)
#         headers: {}

#         Number of times that a request makes the call, or the mean: 2.3 is 3 times for 30% of the
#         requests and 2 for the others. A failure without a fallback ends the repetitions. (a
#         number)
#         repeat: 1

#         Number of a request's repetitions that run at once; 1 makes them in sequence. (a whole
#         number)
#         concurrency: 1

#         Makes the request wait for the call. If false, the request goes on at once, and neither
#         its deadline nor the call's failure affects the other. (true or false)
#         await: true

#         Maximum number of requests whose call is in progress in one process, with await: false;
#         further calls are dropped. If absent 1000, an assumption. (a whole number)
#         maxUnawaited:

#         Work of the caller after each successful answer; none if absent. (a mapping)
#         work:

#           CPU time; it takes longer while others use the cores. (a duration such as 500ms, or a
#           mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#           histogram, hdr-log)
#           cpu: 0s

#           Additional time, without CPU. (a duration such as 500ms, or a mapping by its
#           distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#           hold: 0s

#         Calls that follow this one as part of it: its share, parallel, repeat and await apply to
#         the whole sequence. (a list, each a mapping)
#         then: []

#         Time after which the client gives up a connection that is not yet made, as to a dead
#         machine or a full listen queue; retryOn counts it as a connect-failure. Only the timeout
#         limits it if absent. Linux itself gives up after 131s. (a duration such as 500ms)
#         connectTimeout:

#         Reactions by the outcome of an attempt, as in {read-only: close-connection, timeout:
#         leak-connection, 429: wait}. Outcomes: success, failure, timeout, refused, reset,
#         read-only, 4xx, 5xx or a status; the most specific one counts. (a mapping by name, each
#         one of close-connection, leak-connection, spoil-connection, wait, none)
#         reactions: {}

#         Number of different replicas or pods of the target that get the call at once, or all if it
#         has fewer; the request's key selects them. One if absent. (a whole number)
#         replicas:

#         Number of the replicas whose success suffices, as in a quorum. The calls to the others go
#         on, and keep the memory of a request. If absent, the value of replicas, so the call fails
#         while the target has fewer. (a whole number)
#         need:

#         Named limits from which each attempt takes, in this order, before it gets a connection:
#         locks, semaphores or token buckets. (a list, each a mapping)
#         takes: []

#           Name of the limit. Handlers and calls that name it share it, and must give it the same
#           scope, size, refill, perKey and maxWaiting. (a text; required)
#           name:

#           Extent of the limit: process; callee, for one in each process for each replica that it
#           calls; or shared, for the topology entry of this name, with model: limit, which all
#           replicas and services ask. (one of process, callee, shared)
#           scope: process

#           Number of permits; with a refill, the burst. If absent 1, which makes a lock. (a whole
#           number)
#           size:

#           Rate of new permits, which makes a token bucket. If absent, holders give their permits
#           back. (a rate such as 300/s)
#           refill:

#           Gives each request key, such as a tenant or a row, permits of its own. (true or false)
#           perKey: false

#           Maximum number of waiters; further ones fail at once. If absent 100000. (a whole number)
#           maxWaiting:

#           Number of permits taken. The writer of a read-write lock takes all. (a whole number)
#           permits: 1

#           Behavior if too few permits are free: wait, in the order of arrival, or fail at once.
#           (one of wait, fail)
#           whenEmpty: wait

#           Longest wait for the permits. If absent, a call waits until its totalTimeout, and a
#           handler until its deadline, if it has one. (a duration such as 500ms)
#           maxWait:

#           Goes on without permits if the server of a shared limit does not answer. (true or false)
#           failOpen: false

#         Name of an earlier call in the same list; this call is made only if that one failed. The
#         request still fails afterwards, unless that one has a fallback. No such condition if
#         absent. (a text)
#         ifFailed:

#         Name of an earlier call in the same list; this call is made only if that one was made and
#         succeeded. No such condition if absent. (a text)
#         ifSucceeded:

#       Size of a response's body, which takes time on narrow links. The default is an assumption:
#       no source. (a size such as 512Mi)
#       responseBody: 2kB

#       Name of the connectionPool of which a request holds one connection from its first call to
#       its last, like a database transaction; each call has its own connection if absent. (a text)
#       transaction:

#       Share of the requests that are answered with 500 although all their work and calls
#       succeeded. (a ratio such as 5%)
#       errorRate: 0%

#       Rate limit of this endpoint, beside the server's; none if absent. (a mapping)
#       rateLimit:

#         Rate at which a bucket refills, in each replica. (a rate such as 300/s; required)
#         rate:

#         Size of a bucket: requests admitted at once after a pause. If absent, those of one second,
#         and at least 1. (a whole number)
#         burst:

#         Requests that share a bucket: all, those of one client (a load or a calling service, also
#         behind proxies), from one address (a replica or pod, or the last proxy), or with one key.
#         (one of all, client, address, key)
#         by: all

#         Maximum number of buckets; the least recently used is forgotten, and starts full again. If
#         absent 8000, as in an nginx zone of 1 MB. (a whole number)
#         maxBuckets:

#         Wait that a 429 asks for in its Retry-After header; none if absent, as with nginx and
#         Envoy. (a duration such as 500ms)
#         retryAfter:

#       Memory that a request uses while it is served, on top of the server's memory.perRequest. (a
#       size such as 512Mi)
#       extraMemory: 0B

#       Keeps the request's event loop during its hold time and calls, as synchronous code does; for
#       style: async. (true or false)
#       blocking: false

#       Job of which each served request leaves one more copy running until the program ends, like a
#       timer or a watch that is never stopped; none if absent. (a mapping)
#       leakedJob:

#         Name of the job in metrics and in the paths of overlays. (a text; required)
#         name:

#         Interval between the starts of two runs. (a duration such as 500ms; required)
#         every:

#         CPU time of a run; it takes longer while others use the cores. (a duration such as 500ms,
#         or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#         histogram, hdr-log)
#         cpu: 0s

#         Additional time of a run, without CPU. (a duration such as 500ms, or a mapping by its
#         distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#         hold: 0s

#         Maximum number of runs at once; further runs are skipped. (a whole number)
#         maxConcurrency: 1

#         Starts runs at whole multiples of the interval on the host's clock, like cron, and not at
#         a random phase. (true or false)
#         inStep: false

#         Memory that a run uses while it lasts. (a size such as 512Mi)
#         extraMemory: 0B

#         Path that each run then asks of its own server, so that it has the costs and calls of that
#         endpoint; none if absent. (a text)
#         path:

#         Calls that a run makes in turn after its cpu and hold time. They share named connection
#         pools with the endpoints. (a list, each a mapping)
#         calls: []
#           Items have the keys of the first `calls` above.

#         Named limits from which the work takes, in this order, before its cpu and hold time:
#         locks, semaphores or token buckets. It holds them until its calls have ended. (a list,
#         each a mapping)
#         takes: []
#           Items have the keys of the first `takes` above.

#         Name of the connectionPool of which a run holds one connection from its first call to its
#         last; each call has its own connection if absent. (a text)
#         transaction:

#         Time from the server's start to the first run; if absent, inStep decides. (a duration such
#         as 500ms)
#         initialDelay:

#       Status, headers and body of its answers; 200 without content if absent. (a mapping)
#       response:

#         Status, from 200 to 599; callers count 400 and above as failed. (a whole number)
#         status: 200

#         Headers that real clients get; {id} stands for that variable of the path. Emulated callers
#         read only Retry-After, in seconds. (a mapping by name, each a text)
#         headers: {}

#         Text that real clients get, in UTF-8; {id} stands for that variable of the path. Its size
#         as written replaces the responseBody. They get an empty body if absent. (a text)
#         body:

#       Named limits from which the work takes, in this order, before its cpu and hold time: locks,
#       semaphores or token buckets. It holds them until its calls have ended. (a list, each a
#       mapping)
#       takes: []
#         Items have the keys of the first `takes` above.

#       HTTP method that the endpoint answers, such as POST; any if absent. GET also takes HEAD, and
#       callers that name no method. (a text)
#       method:

#     Rejects requests whose clients have stopped waiting, and limits the server's own calls to the
#     time that the request has left. (true or false)
#     deadlines: false

#     Threading model: a request keeps its thread until it is answered (threads), or only while it
#     uses CPU, as in event loops (async). (one of threads, async)
#     style: threads

#     Maximum number of requests in progress in one server, or in each of its workers, with style:
#     async. If absent 1024, an assumption far beyond most uses, or the number of threads if larger.
#     (a whole number)
#     maxInFlight:

#     Limit of the requests that a server admits at once; only the queue limits them if absent. (a
#     mapping)
#     concurrencyLimit:

#       Algorithm that adjusts the limit, from Netflix's concurrency-limits: aimd adds one or
#       removes a share, gradient2 follows the ratio of the usual duration to the latest one, and
#       fixed never changes it. (one of fixed, aimd, gradient2)
#       algorithm: gradient2

#       Initial limit, which the algorithm fixed keeps. The default is Netflix's. (a whole number)
#       initialLimit: 20

#       Lower bound of the limit. The default is Netflix's. (a whole number)
#       minLimit: 20

#       Upper bound of the limit. The default is Netflix's. (a whole number)
#       maxLimit: 200

#       Share of the limit that aimd keeps after a slow request or one answered with 503 or 504. The
#       default is Netflix's. (a ratio such as 5%)
#       backoffRatio: 90%

#       Duration above which aimd treats a request as slow. The default is Netflix's. (a duration
#       such as 500ms)
#       timeout: 5s

#       Multiple of the usual duration up to which gradient2 does not lower the limit. The default
#       is Netflix's. (a number)
#       rttTolerance: 1.5

#       Share of the difference to a new limit that gradient2 applies at once. The default is
#       Netflix's. (a ratio such as 5%)
#       smoothing: 20%

#       Number of requests that gradient2 admits beyond its estimate, so that the limit can rise.
#       The default is Netflix's. (a whole number)
#       queueSize: 4

#       Number of requests over which gradient2 averages the usual duration. The default is
#       Netflix's. (a whole number)
#       longWindow: 600

#       CPU time to reject a request. The default is an assumption: less than parsing a request and
#       its headers takes. (a duration such as 500ms, or a mapping by its distribution: constant,
#       uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       rejectCpu: 50us

#     Jobs that each server starts by itself, at intervals. (a list, each a mapping)
#     jobs: []

#       Name of the job in metrics and in the paths of overlays. (a text; required)
#       name:

#       Interval between the starts of two runs. (a duration such as 500ms; required)
#       every:

#       CPU time of a run; it takes longer while others use the cores. (a duration such as 500ms, or
#       a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#       histogram, hdr-log)
#       cpu: 0s

#       Additional time of a run, without CPU. (a duration such as 500ms, or a mapping by its
#       distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       hold: 0s

#       Maximum number of runs at once; further runs are skipped. (a whole number)
#       maxConcurrency: 1

#       Starts runs at whole multiples of the interval on the host's clock, like cron, and not at a
#       random phase. (true or false)
#       inStep: false

#       Memory that a run uses while it lasts. (a size such as 512Mi)
#       extraMemory: 0B

#       Path that each run then asks of its own server, so that it has the costs and calls of that
#       endpoint; none if absent. (a text)
#       path:

#       Calls that a run makes in turn after its cpu and hold time. They share named connection
#       pools with the endpoints. (a list, each a mapping)
#       calls: []
#         Items have the keys of the first `calls` above.

#       Named limits from which the work takes, in this order, before its cpu and hold time: locks,
#       semaphores or token buckets. It holds them until its calls have ended. (a list, each a
#       mapping)
#       takes: []
#         Items have the keys of the first `takes` above.

#       Name of the connectionPool of which a run holds one connection from its first call to its
#       last; each call has its own connection if absent. (a text)
#       transaction:

#       Time from the server's start to the first run; if absent, inStep decides. (a duration such
#       as 500ms)
#       initialDelay:

#     Time after which a server closes an idle connection; each request has its own connection if
#     absent. Node.js has 5s (65s since 26), gunicorn 2s, Apache 5s, nginx 75s. (a duration such as
#     500ms)
#     keepAliveTimeout:

#     Age, give or take 10% as in gRPC, at which a server tells the client to open a new connection;
#     requests under way are still served. No limit if absent. (a duration such as 500ms)
#     maxConnectionAge:

#     Rate limit of all paths together, probes included; none if absent. (a mapping)
#     rateLimit:

#       Rate at which a bucket refills, in each replica. (a rate such as 300/s; required)
#       rate:

#       Size of a bucket: requests admitted at once after a pause. If absent, those of one second,
#       and at least 1. (a whole number)
#       burst:

#       Requests that share a bucket: all, those of one client (a load or a calling service, also
#       behind proxies), from one address (a replica or pod, or the last proxy), or with one key.
#       (one of all, client, address, key)
#       by: all

#       Maximum number of buckets; the least recently used is forgotten, and starts full again. If
#       absent 8000, as in an nginx zone of 1 MB. (a whole number)
#       maxBuckets:

#       Wait that a 429 asks for in its Retry-After header; none if absent, as with nginx and Envoy.
#       (a duration such as 500ms)
#       retryAfter:

#     Memory that the server uses; none if absent. (a mapping)
#     memory:

#       Memory of the idle program, from its start. (a size such as 512Mi)
#       base: 0B

#       Memory of each request or message while it is queued or in progress. (a size such as 512Mi)
#       perRequest: 0B

#       Memory that each request or message leaks until the program ends. (a size such as 512Mi)
#       leakPerRequest: 0B

#       Memory that the program leaks in a minute, whatever its load. (a size such as 512Mi)
#       leakPerMinute: 0B

#       Heap with a garbage collector, whose pauses grow as it fills
#       (docs/reference/scenario/levels.md); none if absent. (a mapping)
#       heap:

#         Size of the heap, as by -Xmx. All of the program's memory is in it, and the program ends
#         if that does not fit. (a size such as 512Mi; required)
#         size:

#         The JVM's collector. It chooses serial with one core, or less than 2 GB. (one of g1,
#         serial)
#         collector: g1

#         Garbage that each request or message leaves, beside the memory that it frees. The default
#         is an assumption: a request of a small web service. (a size such as 512Mi)
#         garbagePerRequest: 256Ki

#         Share of the garbage that dies only in the old generation. The default is an assumption: a
#         server with small caches. (a ratio such as 5%)
#         promoted: 1%

#         CPU time of a full collection for each GiB that is alive. The default was measured with
#         objects of 128 bytes; smaller ones take longer. (a duration such as 500ms)
#         cpuPerGib: 1s

#     Ephemeral ports for the connections of its calls; unlimited if absent. (a mapping)
#     ports:

#       Number of ports for each destination; without a free one, a connection is refused at once.
#       The default is Linux's ip_local_port_range, 32768 to 60999. (a whole number)
#       count: 28232

#       Time for which a closed connection keeps its port. The default is Linux's TCP_TIMEWAIT_LEN;
#       tcp_tw_reuse shortens it to 1s. (a duration such as 500ms)
#       timeWait: 60s

#     Number of worker processes behind the one queue. Each has its own threads, maxInFlight and
#     clients of calls, with their pools, connections and breakers. (a whole number)
#     workers: 1

#     Cores that the threads of one worker can use together: 1 under the global lock of Python and
#     Ruby. Only the host limits them if absent. (a whole number)
#     coresPerWorker:

#     Time for which a request may occupy a thread before its worker process is killed and replaced,
#     as by gunicorn's --timeout for sync workers or uWSGI's harakiri. No limit if absent. (a
#     duration such as 500ms)
#     workerTimeout:

#     Keeps a thread with its connection after the answer: until the next request or the close if
#     the connection is kept, and otherwise until the client has closed too, for up to 2s, as the
#     sync workers of gunicorn 26 do. (true or false)
#     idleConnectionHoldsThread: false

#     Does not serve a request whose client has closed the connection before a thread takes it, as
#     Puma does. (true or false)
#     skipAbandoned: false

#     Time for which a server refuses connections after its start, and that a killed worker's
#     replacement needs. Servers that the run begins with have started already. (a duration such as
#     500ms)
#     startTime: 0s

#     Slowness of a server after its start; none if absent. Servers that the run begins with are
#     warm. (a mapping)
#     warmUp:

#       Time from when the server listens until it has its usual speed. (a duration such as 500ms)
#       duration:

#       Served requests after which it has its usual speed, as when they fill a cache. With a
#       duration, both warm it. (a whole number)
#       requests:

#       Factor, 1 to 1000, on the cpu and hold time of the first requests; it falls linearly to 1.
#       (a number; required)
#       slowdown:

#     Backlog of listen(2): the new connections that the kernel makes while the server is frozen.
#     Further SYNs are lost, and come again. If absent, a frozen server takes as many requests as
#     its threads and queue hold. (a whole number)
#     listenBacklog:

#     Memory and limit of the long-lived connections that a load with stream opens; they are free
#     and unlimited if absent. (a mapping)
#     streams:

#       Memory of each open stream. (a size such as 512Mi)
#       memory: 0B

#       Maximum number of open streams of a server; further handshakes are served, and answered with
#       503. No limit if absent. (a whole number)
#       max:

#     Amounts that work adds to, and from which a slowdown, memory, a pause or rejections follow
#     (docs/reference/scenario/levels.md). (a list, each a mapping)
#     levels: []

#       Name of the level in metrics and events, such as dead-rows. (a text; required)
#       name:

#       Amount at which the level is full; it stays between 0 and this. No limit if absent. (a
#       number)
#       capacity:

#       Amount when the program starts. (a number)
#       initial: 0

#       Amount that a served request adds, by its path, or by "*" for all others. A negative one
#       drains. (a mapping by name, each a number)
#       perRequest: {}

#       Amount that each kept connection or stream adds while it is open; at a broker, each client.
#       (a number)
#       perConnection: 0

#       Amount that each message of a work queue, or item of a cache, adds while it is stored. (a
#       number)
#       perItem: 0

#       Amount that each second adds. A negative one drains. (a number)
#       perSecond: 0

#       Whether the amount is on the disk, and outlasts a restart. (true or false)
#       durable: false

#       Factor, 1 to 1000, on the cpu and hold time of requests when the level is full; it falls
#       linearly to 1. (a number)
#       slowdown: 1

#       Paths that the slowdown concerns; all if empty. (a list, each a text)
#       slows: []

#       Memory that each unit of the amount takes. (a size such as 512Mi)
#       memory: 0B

#       Time for which the whole program is stopped when the level is full, which empties it. (a
#       duration such as 500ms)
#       pause:

#       Paths, or "*" for all that do not drain it, whose requests fail while the level is full or
#       has no room for their amount. (a list, each a text)
#       rejects: []

#   Reverse proxy that runs in each pod; omit it for a server or a model. (a mapping)
#   ingress:

#     Path that the proxy answers itself. (a text)
#     healthPath: /health

#     Service that receives the requests for each prefix of a path: /api takes /api and /api/cart,
#     but not /apis. The longest prefix applies, as with an Ingress of pathType Prefix. (a mapping
#     by name, each a text)
#     routes: {}

#     CPU time of a request. The default is an assumption: 10,000 requests a second and core of
#     nginx. (a duration such as 500ms, or a mapping by its distribution: constant, uniform,
#     exponential, lognormal, mixture, histogram, hdr-log)
#     cpu: 100us

#     Rate limit of each pod, above which it answers 429; none if absent. It does not apply to the
#     healthPath. (a mapping)
#     rateLimit:

#       Rate at which a bucket refills, in each replica. (a rate such as 300/s; required)
#       rate:

#       Size of a bucket: requests admitted at once after a pause. If absent, those of one second,
#       and at least 1. (a whole number)
#       burst:

#       Requests that share a bucket: all, those of one client (a load or a calling service, also
#       behind proxies), from one address (a replica or pod, or the last proxy), or with one key.
#       (one of all, client, address, key)
#       by: all

#       Maximum number of buckets; the least recently used is forgotten, and starts full again. If
#       absent 8000, as in an nginx zone of 1 MB. (a whole number)
#       maxBuckets:

#       Wait that a 429 asks for in its Retry-After header; none if absent, as with nginx and Envoy.
#       (a duration such as 500ms)
#       retryAfter:

#   Probe that decides whether a pod receives requests. Without it, a pod receives them as soon as
#   its containers run and its startupProbe has passed, even if the program does not listen yet. (a
#   mapping)
#   readiness:

#     Path that the probe requests; required for the type http. A grpc or exec probe with a path
#     asks that endpoint. (a text)
#     path:

#     Minimum time from the container's start to the first probe, also after a startupProbe. The
#     default is Kubernetes' (V1Probe). (a duration such as 500ms)
#     initialDelay: 0s

#     Interval between probes. The default is Kubernetes' (V1Probe). (a duration such as 500ms)
#     period: 10s

#     Timeout after which a probe fails. The default is Kubernetes' (V1Probe). (a duration such as
#     500ms)
#     timeout: 1s

#     Number of consecutive successes after which the pod passes. The default is Kubernetes'
#     (V1Probe). (a whole number)
#     successThreshold: 1

#     Number of consecutive failures after which the pod no longer passes. The default is
#     Kubernetes' (V1Probe). (a whole number)
#     failureThreshold: 3

#     Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command
#     in the container. (one of http, tcp, grpc, exec)
#     type: http

#     CPU time of an exec probe's command, which counts against the container's CPU limit. If
#     absent, 20ms, an assumption. (a duration such as 500ms, or a mapping by its distribution:
#     constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#     cpu:

#     Port of a real program that the probe asks. If absent, the pod's httpPort. (a whole number)
#     port:

#     Headers of an HTTP probe's request. (a mapping by name, each a text)
#     headers: {}

#     Program and arguments that an exec probe runs in the container of a Linux program. (a list,
#     each a text)
#     command: []

#   Probe whose failure restarts the container; omit it for none. (a mapping)
#   liveness:

#     Path that the probe requests; required for the type http. A grpc or exec probe with a path
#     asks that endpoint. (a text)
#     path:

#     Minimum time from the container's start to the first probe, also after a startupProbe. The
#     default is Kubernetes' (V1Probe). (a duration such as 500ms)
#     initialDelay: 0s

#     Interval between probes. The default is Kubernetes' (V1Probe). (a duration such as 500ms)
#     period: 10s

#     Timeout after which a probe fails. The default is Kubernetes' (V1Probe). (a duration such as
#     500ms)
#     timeout: 1s

#     Number of consecutive successes after which the pod passes. The default is Kubernetes'
#     (V1Probe). (a whole number)
#     successThreshold: 1

#     Number of consecutive failures after which the pod no longer passes. The default is
#     Kubernetes' (V1Probe). (a whole number)
#     failureThreshold: 3

#     Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command
#     in the container. (one of http, tcp, grpc, exec)
#     type: http

#     CPU time of an exec probe's command, which counts against the container's CPU limit. If
#     absent, 20ms, an assumption. (a duration such as 500ms, or a mapping by its distribution:
#     constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#     cpu:

#     Port of a real program that the probe asks. If absent, the pod's httpPort. (a whole number)
#     port:

#     Headers of an HTTP probe's request. (a mapping by name, each a text)
#     headers: {}

#     Program and arguments that an exec probe runs in the container of a Linux program. (a list,
#     each a text)
#     command: []

#   Reaction of the program to the SIGTERM after its pod's deletion or a failed probe. The default
#   is the signal's default action. (one of exit, finish, ignore)
#   onSigterm: exit

#   Time from a pod's deletion or a failed probe to the SIGTERM, as with a preStop hook that sleeps.
#   The grace period limits it. (a duration such as 500ms)
#   preStop: 0s

#   Containers that each pod starts in this order, before its program unless they wait for it. (a
#   list, each a mapping)
#   sidecars: []

#     Entry of the Consul servers whose pool the agent joins; omit it for other sidecars. (a text)
#     consul:

#     Services that the agent registers. (a list, each a text)
#     services: []

#     Gossip settings of the agent. (a mapping)
#     gossip: {}

#       Preset of memberlist that provides the defaults of omitted settings: lan, wan or local
#       (config.go, v0.1.0 to v0.5). (one of lan, wan, local)
#       preset: lan

#       Interval between two probes. The default is the preset's, 1s with lan. (a duration such as
#       500ms)
#       probeInterval:

#       Time without an ack after which a member asks others for indirect probes. The default is the
#       preset's, 500ms with lan. (a duration such as 500ms)
#       probeTimeout:

#       Number of members that are asked for indirect probes. The default is the preset's, 3 with
#       lan. (a whole number)
#       indirectChecks:

#       Multiplier of the shortest suspicion timeout, after which a suspected member counts as dead.
#       The default is the preset's, 4 with lan. (a whole number)
#       suspicionMult:

#       Longest suspicion timeout as a multiple of the shortest. The default is 6 with each preset.
#       (a whole number)
#       suspicionMaxTimeoutMult:

#       Multiplier of the number of times that each member sends the same news. The default is the
#       preset's, 4 with lan. (a whole number)
#       retransmitMult:

#       Interval between two rounds of gossip. The default is the preset's, 200ms with lan. (a
#       duration such as 500ms)
#       gossipInterval:

#       Number of members that receive each round of gossip; with 0, news only travel with probes.
#       The default is the preset's, 3 with lan. (a whole number)
#       gossipNodes:

#       Interval between two exchanges of whole member tables; 0s disables them. The default is the
#       preset's, 30s with lan. (a duration such as 500ms)
#       pushPullInterval:

#       Timeout of an exchange of member tables. The default is the preset's, 10s with lan. (a
#       duration such as 500ms)
#       tcpTimeout:

#       Forgets dead members after a full round of probes, as memberlist does. With false, old news
#       cannot bring them back. (true or false)
#       forgetsDead: true

#       Interval between attempts to reach a failed member; 0s disables them. The default is Serf's
#       (config.go). (a duration such as 500ms)
#       reconnectInterval: 30s

#       Failure detector: swim alone, or with one (lha-probe, lha-suspicion, buddy) or all
#       (lifeguard) of Lifeguard's extensions. (one of swim, lha-probe, lha-suspicion, buddy,
#       lifeguard)
#       detector: lifeguard

#       Phases of the members' timers: random for each member, or the same for all (lockstep). (one
#       of random, lockstep)
#       phases: random

#       Other topology entries whose members belong to the same pool and are known from the start.
#       For the reverse, the other entry needs joins, too. (a list, each a text)
#       joins: []

#       Starts the run with members that all know each other. (true or false)
#       formed: true

#       Topology entry that reads the members' logs; omit for none. (a text)
#       log:

#       Queues in which received news wait to be applied. (a mapping)
#       handoff: {}

#         Capacity of each queue. The default is memberlist's (HandoffQueueDepth). (a whole number)
#         capacity: 1024

#         Applies alive messages first, from a queue of their own, as Consul does since 1.2.3. (true
#         or false)
#         priority: true

#         Applies the newest messages of each queue first, as Consul does since 1.2.3. (true or
#         false)
#         newestFirst: true

#       Sends Serf's intent messages, which announce joins and deliberate leaves; memberlist alone
#       has none. (true or false)
#       intents: true

#       Serf's snapshot file, in which a member keeps the names of the others. (a mapping)
#       snapshot: {}

#         Makes member events wait until they are written, as before Consul 1.2.3. Later versions
#         write the file in the background, which delays nothing. (true or false)
#         inline: false

#         Capacity of the queue of member events; a full queue blocks the member. (a whole number)
#         capacity: 1024

#         Size limit of the file in bytes, beyond which it is rewritten. A live member takes 27
#         bytes and its name; if they exceed the limit, every event rewrites the file. (a whole
#         number)
#         limitBytes: 131072

#         Time to rewrite the file and sync it to disk, besides that for its lines and bytes. The
#         default is an assumption: an fsync on a solid-state disk in the network. (a duration such
#         as 500ms)
#         rewrite: 2ms

#         CPU time of a rewrite for each live member, and 600 times for the file. Measured with
#         Consul 1.2.2's libraries. (a duration such as 500ms)
#         lineCpu: 1370ns

#         Speed at which the host's disk writes. All agents of a host share it. The default is an
#         assumption: a general-purpose cloud volume of 2018. (a bandwidth such as 1Gbit/s)
#         throughput: 160MB/s

#       Capacity of the kernel's receive buffer in datagrams. By default Linux's rmem_max of 208
#       KiB, which the kernel doubles: it holds about 550 small datagrams or 185 full ones. (a whole
#       number)
#       socketPackets: 500

#       Limit of concurrent table exchanges of a member; it refuses more. The default is Consul's
#       since 1.2.3. (a whole number)
#       maxExchanges: 128

#       Encryption of packets and tables; omit for plain text. (a mapping)
#       encryption:

#         Name of the encryption key. Members with another key, or none, cannot read each other's
#         messages. (a text; required)
#         key:

#         Rejects plain text from other members. (true or false)
#         verifyIncoming: true

#         Encrypts outgoing packets and tables. (true or false)
#         verifyOutgoing: true

#       Size of each member's metadata in bytes, 0 to 512. The default is the size of a Consul
#       client's tags. (a whole number)
#       metadataBytes: 117

#       CPU time to decode a packet. Measured with Consul 1.2.2's libraries. (a duration such as
#       500ms)
#       packetCpu: 89us

#       CPU time to apply one piece of news; costs.change is added if it is new. Measured with
#       Consul 1.2.2's libraries. (a duration such as 500ms)
#       newsCpu: 33us

#       CPU time to read or write one member of an exchanged table. Measured with Consul 1.2.2's
#       libraries: 8us and 11us. (a duration such as 500ms)
#       entryCpu: 10us

#       Number of cores of each host. (a whole number)
#       cores: 4

#       Scheduling discipline by which threads share the cores of each host. (one of
#       processor-sharing, first-come-first-served)
#       cpuDiscipline: processor-sharing

#       CPU time after which a table exchange yields to other threads; only first-come-first-served
#       makes them wait that long. A Consul server's lists yield as often, under any discipline. The
#       default is forcePreemptNS of Go's scheduler (runtime/proc.go). (a duration such as 500ms)
#       timeSlice: 10ms

#       Further CPU times, and the broadcast queue of 2018. (a mapping)
#       costs: {}

#         Further CPU time of news or a table entry that a member accepts and passes on. Measured
#         with Consul 1.2.2's libraries. (a duration such as 500ms)
#         change: 38us

#         CPU time to compare one member of a received table with the own. Measured with Consul
#         1.2.2's libraries. (a duration such as 500ms)
#         merge: 16us

#         CPU time to write or merge one of Serf's statuses, which a table also has for members that
#         failed or left. Measured with Consul 1.2.2's libraries. (a duration such as 500ms)
#         status: 2us

#         Keeps broadcasts in a list, as Consul does before 1.4.1; {} has the measured costs. Omit
#         for today's tree, whose length costs nothing. (a mapping)
#         listQueue:

#           CPU time for each queued broadcast when another is added; beyond the first 2,000, which
#           fit the CPU's cache, 2.9 times as much. Measured with Consul 1.2.2's libraries. (a
#           duration such as 500ms)
#           scan: 36ns

#           CPU time for each queued broadcast when a packet is filled. Measured with Consul 1.2.2's
#           libraries. (a duration such as 500ms)
#           sort: 350ns

#       Length of each member's name in packets, tables and the snapshot, 1 to 253; pods have 30 to
#       60 characters. Omit for the emulated names, and 22 in the snapshot. (a whole number)
#       nameBytes:

#     Settings of a shipper of logs or metrics; omit them for other sidecars. (a mapping)
#     shipper:

#       Topology entry of the broker that the shippers write to. (a text; required)
#       broker:

#       Topic of the broker that the shippers write to. (a text; required)
#       topic:

#       Topology entries on whose hosts the shippers run; empty where another model starts them. (a
#       list, each a text)
#       beside: []

#       Number of shippers on each host, 1 to 1000. (a whole number)
#       perHost: 1

#       Known shipper that provides the defaults of omitted settings: java-producer, filebeat or
#       telegraf. (one of java-producer, filebeat, telegraf)
#       preset: filebeat

#       Rate of lines or metrics that each shipper sends. The default is an assumption: a small
#       service. (a rate such as 300/s)
#       lines: 5/s

#       Limit of lines that wait in memory; beyond it the oldest are dropped. The default is the
#       preset's. (a whole number)
#       buffer:

#       Interval between two batches of a shipper without a backlog. The default is the preset's. (a
#       duration such as 500ms)
#       flushInterval:

#       Wait after the first round of failed connection attempts, before jitter; it doubles with
#       each further round. The default is the preset's. (a duration such as 500ms)
#       reconnectBackoff:

#       Upper limit of the doubling wait between attempts to connect, before jitter. The default is
#       the preset's. (a duration such as 500ms)
#       reconnectBackoffMax:

#       Share by which the waits between attempts to connect vary at random, up and down. The
#       default is the preset's. (a ratio such as 5%)
#       reconnectJitter:

#       Maximum number of lines in a request, 1 to 100000. The default is Filebeat's
#       (bulk_max_size). (a whole number)
#       batchLines: 2048

#       Limit of unanswered requests of each shipper, 1 to 1000. The default is that of Kafka's
#       producer (max.in.flight.requests.per.connection) and of sarama (MaxOpenRequests). (a whole
#       number)
#       maxInFlight: 5

#       Timeout of connection attempts and requests. The default is that of Kafka's producer
#       (request.timeout.ms) and of Filebeat (timeout). (a duration such as 500ms)
#       requestTimeout: 30s

#       Size of a line on the wire. The default is an assumption: a short log line. (a size such as
#       512Mi)
#       lineSize: 200B

#       CPU time of a line that is sent as it comes. The default is an assumption: a shipper that
#       does not compress. (a duration such as 500ms)
#       lineCpu: 25us

#       CPU time of a line that waited during an outage. The default is an assumption: reading, JSON
#       and gzip at full speed. (a duration such as 500ms)
#       backlogLineCpu: 100us

#       CPU time of a new connection, for TLS and metadata. The default is an assumption: a TLS
#       handshake and a metadata request. (a duration such as 500ms)
#       connectCpu: 3ms

#       Number of cores that each shipper may use; omit for no limit. (a number)
#       cpuLimit:

#     Whether the sidecar waits until the program of its pod listens, as with a start script that
#     asks for it. (true or false)
#     waits: false

#     Whether the agent leaves its pool when its pod ends, instead of falling silent. The pod ends
#     10 s later for it. (true or false)
#     leaves: false

#     Share of the deployment's pods that have this sidecar: with 10%, every tenth one created. (a
#     ratio such as 5%)
#     share: 100%

#     Name of the container in its pod; required unless it is an agent (consul) or a shipper
#     (TOPIC-shipper). (a text)
#     name:

#     CPU and memory requests and limits of the container; omit them for none. (a mapping)
#     resources:

#       Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for
#       cores share them in proportion to their CPU requests. (a mapping)
#       requests:

#         CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#         cpu:

#         Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#         memory:

#       Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for
#       the next; one above its memory limit is killed. (a mapping)
#       limits:

#         CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#         cpu:

#         Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#         memory:

#     Memory that the sidecar uses: a base and a leakPerMinute, and for a proxy also by request;
#     omit it for none. (a mapping)
#     memory:

#       Memory of the idle program, from its start. (a size such as 512Mi)
#       base: 0B

#       Memory of each request or message while it is queued or in progress. (a size such as 512Mi)
#       perRequest: 0B

#       Memory that each request or message leaks until the program ends. (a size such as 512Mi)
#       leakPerRequest: 0B

#       Memory that the program leaks in a minute, whatever its load. (a size such as 512Mi)
#       leakPerMinute: 0B

#       Heap with a garbage collector, whose pauses grow as it fills
#       (docs/reference/scenario/levels.md); none if absent. (a mapping)
#       heap:

#         Size of the heap, as by -Xmx. All of the program's memory is in it, and the program ends
#         if that does not fit. (a size such as 512Mi; required)
#         size:

#         The JVM's collector. It chooses serial with one core, or less than 2 GB. (one of g1,
#         serial)
#         collector: g1

#         Garbage that each request or message leaves, beside the memory that it frees. The default
#         is an assumption: a request of a small web service. (a size such as 512Mi)
#         garbagePerRequest: 256Ki

#         Share of the garbage that dies only in the old generation. The default is an assumption: a
#         server with small caches. (a ratio such as 5%)
#         promoted: 1%

#         CPU time of a full collection for each GiB that is alive. The default was measured with
#         objects of 128 bytes; smaller ones take longer. (a duration such as 500ms)
#         cpuPerGib: 1s

#     Makes it the proxy of a service mesh, through which the pod's inbound and outbound requests
#     pass. (a mapping)
#     proxy:

#       Source of the proxy's endpoints. If absent, it learns of each change at no cost. (a mapping)
#       controlPlane:

#         Deployment or entry that runs the model service. (a text; required)
#         target:

#         Its endpoint that opens a stream and builds a whole configuration. (a text)
#         path: /

#         Its endpoint that builds one push for one proxy; the path if absent. (a text)
#         pushPath:

#         Services whose endpoints the proxy gets: all of the cluster, or those that its pod calls
#         (called), as with Istio's resource Sidecar. (one of cluster, called)
#         scope: cluster

#         Time for which changes are collected into one push (PILOT_DEBOUNCE_AFTER). (a duration
#         such as 500ms)
#         debounce: 100ms

#         Wait after a broken stream or a failed request. If absent, Envoy's base of 500ms and max
#         of 30s. (a mapping)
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

#         Time after which the proxy gives up a configuration or a push, and connects again; or
#         none. The default is an assumption: Istio waits as long as the connection lives. (a
#         duration such as 500ms, or none)
#         timeout: 1m

#         Time after which a new proxy becomes ready without a configuration: it serves inbound
#         requests, and answers calls to services with 503. Istio has none, plain Envoy 15s; for
#         Linkerd take 3s. (a duration such as 500ms, or none)
#         initialFetchTimeout: none

#         CPU time of the proxy for each endpoint that it gets. A push has all endpoints of the
#         changed services. The default is an assumption: no source. (a duration such as 500ms)
#         cpuPerEndpoint: 50us

#         Memory of the proxy for each endpoint that it knows. (a size such as 512Mi)
#         memoryPerEndpoint: 0B

#       CPU time of each inbound and each outbound request (a distribution). The default is an
#       assumption: a small request with mutual TLS and telemetry. (a duration such as 500ms, or a
#       mapping by its distribution: constant, uniform, exponential, lognormal, mixture, histogram,
#       hdr-log)
#       cpu: 200us

#       Memory of each connection, on either side of the proxy. (a size such as 512Mi)
#       memoryPerConnection: 0B

#       Time from the container's start until it asks for its configuration. The default is an
#       assumption: the start of an agent and of Envoy. (a duration such as 500ms)
#       startTime: 1s

#       Starts the pod's later containers only when the proxy is ready
#       (holdApplicationUntilProxyStarts). (true or false)
#       holdsProgram: false

#       Time from the pod's deletion until the proxy exits (terminationDrainDuration). With none it
#       ends after the program, as a native sidecar does. (a duration such as 500ms, or none)
#       drainTime: 5s

#       Choice of the pod for an outbound request: round-robin, least-request or random. (one of
#       round-robin, least-request, random)
#       lbPolicy: least-request

#       Ejection of pods that fail outbound requests; none if absent. (a mapping)
#       outlierDetection:

#         Number of consecutive failures that eject a host: responses 500 to 599, timeouts and
#         broken connections. The default is Envoy's. (a whole number)
#         consecutive5xx: 5

#         Interval at which the proxy readmits hosts whose ejection is over, and compares success
#         rates. The default is Envoy's. (a duration such as 500ms)
#         interval: 10s

#         Duration of a host's first ejection. Each further ejection lasts this much longer, and
#         each interval without one makes the next this much shorter. The default is Envoy's. (a
#         duration such as 500ms)
#         baseEjectionTime: 30s

#         Maximum duration of an ejection. The default is Envoy's. (a duration such as 500ms)
#         maxEjectionTime: 300s

#         Maximum share of hosts ejected at once, the next one included: 10% ejects none of fewer
#         than 10 hosts (since Envoy 1.28). The default is Envoy's. (a ratio such as 5%)
#         maxEjectionPercent: 10%

#         Allows the ejection of one host even where maxEjectionPercent forbids it. The default is
#         Envoy's. (true or false)
#         alwaysEjectOneHost: false

#         Ends a host's ejection when a health check succeeds. The default is Envoy's, since 1.26.
#         (true or false)
#         successfulActiveHealthCheckUnejectHost: true

#         Number of hosts with enough requests in an interval before success rates are compared; a
#         number above that of all hosts disables this. The default is Envoy's. (a whole number)
#         successRateMinimumHosts: 5

#         Number of requests that a host needs in an interval before its success rate counts. The
#         default is Envoy's. (a whole number)
#         successRateRequestVolume: 100

#         Number of standard deviations below the mean success rate at which a host is ejected. The
#         default is Envoy's, which writes 1900 for 1.9. (a number)
#         successRateStdevFactor: 1.9

#       Retries of outbound requests, as a balancer's with the preset envoy. If absent, two after a
#       failed connection, at other pods. (a mapping)
#       retries:

#         Maximum number of retries of a request, the first try not counted; 0 for none. If absent,
#         one for each other host with nginx, 3 with haproxy, otherwise 1. (a whole number)
#         max:

#         Failures after which a request is repeated: connect-failure, disconnect, timeout, reset
#         (these three), 5xx-answer, 5xx (all four) or 429. If absent, reset with nginx,
#         connect-failure with haproxy, otherwise 5xx. (a list, each one of timeout,
#         connect-failure, reset, 5xx, disconnect, 5xx-answer, circuit-open, 429)
#         retryOn:

#         Statuses after which a request is repeated, in addition to retryOn. (a list, each a whole
#         number)
#         statuses: []

#         Makes a retry avoid the host that failed, as nginx always does. Otherwise haproxy retries
#         at the same host, and envoy picks any. (true or false)
#         redispatch:

#         Paths whose requests are repeated only if they were never sent, as nginx treats POST and
#         PATCH. (a list, each a text)
#         nonIdempotentPaths: []

#         Time from a request's arrival after which no retry starts; unlimited if absent. (a
#         duration such as 500ms)
#         within:

#         Timeout of one try, where the timeout covers all tries: not with nginx and haproxy. (a
#         duration such as 500ms)
#         perTryTimeout:

#         Wait before each retry. If absent, none with nginx, up to 1s after a refused connection
#         with haproxy, otherwise Envoy's base of 25ms and max of 250ms. (a mapping)
#         backoff:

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

#         Maximum number of requests that one proxy retries at once. If absent, unlimited with nginx
#         and haproxy, otherwise 3, as Envoy's max_retries. (a whole number)
#         maxConcurrent:

#         Share of the open and queued requests that may be retries even above maxConcurrent, as in
#         Envoy's retry_budget; none if absent. (a ratio such as 5%)
#         budgetPercent:

#       Time after which an outbound request is answered with 504, or none. (a duration such as
#       500ms, or none)
#       timeout: none

#       Maximum number of outbound requests that are open at one service; no limit if absent. (a
#       whole number)
#       maxConnections:

#       Queue of the outbound requests above maxConnections; Envoy's 1024 places if absent. (a
#       mapping)
#       queue:

#         Number of requests that may wait in one proxy; further ones are answered with 503. If
#         absent 1024, as Envoy's max_pending_requests; with haproxy only maxConnections limits it.
#         (a whole number)
#         capacity:

#         Waiting time after which a request is answered with 503, or none. If absent, the
#         connectTimeout with haproxy, and otherwise the timeout. (a duration such as 500ms, or
#         none)
#         timeout:

#       Rate limit of inbound requests, above which the proxy answers 429; none if absent. (a
#       mapping)
#       rateLimit:

#         Rate at which a bucket refills, in each replica. (a rate such as 300/s; required)
#         rate:

#         Size of a bucket: requests admitted at once after a pause. If absent, those of one second,
#         and at least 1. (a whole number)
#         burst:

#         Requests that share a bucket: all, those of one client (a load or a calling service, also
#         behind proxies), from one address (a replica or pod, or the last proxy), or with one key.
#         (one of all, client, address, key)
#         by: all

#         Maximum number of buckets; the least recently used is forgotten, and starts full again. If
#         absent 8000, as in an nginx zone of 1 MB. (a whole number)
#         maxBuckets:

#         Wait that a 429 asks for in its Retry-After header; none if absent, as with nginx and
#         Envoy. (a duration such as 500ms)
#         retryAfter:

#     Model of a real program that the sidecar runs: jvm, linux or postgres. It shares the address
#     and ports of the pod's real program. (a text)
#     model:

#     Settings of that model, as for the pod's program. (a mapping with the keys of the model)
#     config:

#     Time from the container's start until that program begins, as for the pod's program. (a
#     duration such as 500ms)
#     startTime:

#     Probe of that program, which must pass for the pod to be ready. (a mapping)
#     readiness:

#       Path that the probe requests; required for the type http. A grpc or exec probe with a path
#       asks that endpoint. (a text)
#       path:

#       Minimum time from the container's start to the first probe, also after a startupProbe. The
#       default is Kubernetes' (V1Probe). (a duration such as 500ms)
#       initialDelay: 0s

#       Interval between probes. The default is Kubernetes' (V1Probe). (a duration such as 500ms)
#       period: 10s

#       Timeout after which a probe fails. The default is Kubernetes' (V1Probe). (a duration such as
#       500ms)
#       timeout: 1s

#       Number of consecutive successes after which the pod passes. The default is Kubernetes'
#       (V1Probe). (a whole number)
#       successThreshold: 1

#       Number of consecutive failures after which the pod no longer passes. The default is
#       Kubernetes' (V1Probe). (a whole number)
#       failureThreshold: 3

#       Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command
#       in the container. (one of http, tcp, grpc, exec)
#       type: http

#       CPU time of an exec probe's command, which counts against the container's CPU limit. If
#       absent, 20ms, an assumption. (a duration such as 500ms, or a mapping by its distribution:
#       constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       cpu:

#       Port of a real program that the probe asks. If absent, the pod's httpPort. (a whole number)
#       port:

#       Headers of an HTTP probe's request. (a mapping by name, each a text)
#       headers: {}

#       Program and arguments that an exec probe runs in the container of a Linux program. (a list,
#       each a text)
#       command: []

#     Probe of that program, whose failure restarts the sidecar. (a mapping)
#     liveness:

#       Path that the probe requests; required for the type http. A grpc or exec probe with a path
#       asks that endpoint. (a text)
#       path:

#       Minimum time from the container's start to the first probe, also after a startupProbe. The
#       default is Kubernetes' (V1Probe). (a duration such as 500ms)
#       initialDelay: 0s

#       Interval between probes. The default is Kubernetes' (V1Probe). (a duration such as 500ms)
#       period: 10s

#       Timeout after which a probe fails. The default is Kubernetes' (V1Probe). (a duration such as
#       500ms)
#       timeout: 1s

#       Number of consecutive successes after which the pod passes. The default is Kubernetes'
#       (V1Probe). (a whole number)
#       successThreshold: 1

#       Number of consecutive failures after which the pod no longer passes. The default is
#       Kubernetes' (V1Probe). (a whole number)
#       failureThreshold: 3

#       Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command
#       in the container. (one of http, tcp, grpc, exec)
#       type: http

#       CPU time of an exec probe's command, which counts against the container's CPU limit. If
#       absent, 20ms, an assumption. (a duration such as 500ms, or a mapping by its distribution:
#       constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       cpu:

#       Port of a real program that the probe asks. If absent, the pod's httpPort. (a whole number)
#       port:

#       Headers of an HTTP probe's request. (a mapping by name, each a text)
#       headers: {}

#       Program and arguments that an exec probe runs in the container of a Linux program. (a list,
#       each a text)
#       command: []

#     Probe that decides whether that program has started. (a mapping)
#     startupProbe:

#       Path that the probe requests; required for the type http. A grpc or exec probe with a path
#       asks that endpoint. (a text)
#       path:

#       Minimum time from the container's start to the first probe, also after a startupProbe. The
#       default is Kubernetes' (V1Probe). (a duration such as 500ms)
#       initialDelay: 0s

#       Interval between probes. The default is Kubernetes' (V1Probe). (a duration such as 500ms)
#       period: 10s

#       Timeout after which a probe fails. The default is Kubernetes' (V1Probe). (a duration such as
#       500ms)
#       timeout: 1s

#       Number of consecutive successes after which the pod passes. The default is Kubernetes'
#       (V1Probe). (a whole number)
#       successThreshold: 1

#       Number of consecutive failures after which the pod no longer passes. The default is
#       Kubernetes' (V1Probe). (a whole number)
#       failureThreshold: 3

#       Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command
#       in the container. (one of http, tcp, grpc, exec)
#       type: http

#       CPU time of an exec probe's command, which counts against the container's CPU limit. If
#       absent, 20ms, an assumption. (a duration such as 500ms, or a mapping by its distribution:
#       constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       cpu:

#       Port of a real program that the probe asks. If absent, the pod's httpPort. (a whole number)
#       port:

#       Headers of an HTTP probe's request. (a mapping by name, each a text)
#       headers: {}

#       Program and arguments that an exec probe runs in the container of a Linux program. (a list,
#       each a text)
#       command: []

#     Time from the pod's deletion or a failed probe to that program's SIGTERM. (a duration such as
#     500ms)
#     preStop: 0s

#     A preStop hook of that program that requests a path or runs a command. (a mapping)
#     preStopRequest:

#       Path that the hook requests. (a text)
#       path:

#       Port of a real program that the hook asks. If absent, the pod's httpPort. (a whole number)
#       port:

#       Headers of the request. (a mapping by name, each a text)
#       headers: {}

#       Program and arguments that it runs in the container of a Linux program, in place of a
#       request. (a list, each a text)
#       command: []

#     Whether it is a native sidecar, an init container with restartPolicy: Always. Later containers
#     wait for its startupProbe, and it gets its SIGTERM after they have ended. (true or false)
#     endsLast: false

#     Volumes in the container of that program. (a list, each a mapping)
#     mounts: []

#       Absolute path of the folder or file in the container. (a text; required)
#       path:

#       Name of an emptyDir, and any subPath after a slash. The pod's containers share it, and it
#       outlasts their restarts. If absent, the mount has the program's files at this path. (a text)
#       emptyDir:

#       Whether that emptyDir is a tmpfs, as with medium: Memory. It does not use the disk, and a
#       reboot of the node empties it. (true or false)
#       inMemory: false

#       Size of that emptyDir; none if absent. Beyond it, a write to a tmpfs fails with ENOSPC, and
#       one to the disk refuses the run. (a size such as 512Mi)
#       sizeLimit:

#       Group of the volume, of new files in it, and a further one of the program; none if absent.
#       (a whole number)
#       fsGroup:

#       Whether each change fails with EROFS, as in a ConfigMap. (true or false)
#       readOnly: false

#       Rights of the program's files in octal, by their absolute paths, as {/bin/start: "755"}.
#       Others have 644. (a mapping by name, each a text)
#       modes: {}

#       Part of those modes, or of the emptyDir's, that applies to the program. With group or
#       others, those files or the emptyDir belong to root. (one of root, owner, group, others)
#       rights: owner

#     Program and arguments of a hook in the container of a Linux program. Probes and later
#     containers wait for it, and its failure restarts the container. (a list, each a text)
#     postStart: []

#     Whether it is an init container: later containers wait until it has exited with status 0.
#     (true or false)
#     runsOnce: false

#   Work of the program before it listens. Without it, the program listens at once. (a mapping)
#   startup:

#     CPU time that the program needs before it listens, summed over all threads. (a duration such
#     as 500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal,
#     mixture, histogram, hdr-log; required)
#     cpu:

#     Number of threads that share the work equally, 1 to 1000. (a whole number)
#     threads: 1

#   Logging of the program, through an agent on each node; omit it for no logs. (a mapping)
#   logs:

#     Topology entry of the model kinesis to which the host's agent sends the lines. (a text;
#     required)
#     stream:

#     Bandwidth of the INFO lines that a process writes regardless of what happens; omit for none.
#     20kB/s fits a busy service; the rateLimit does not apply. (a bandwidth such as 1Gbit/s)
#     normal:

#     Size of a line, 1B to 1MB, unless its writer sets another. The default is an assumption: a
#     line of a hundred to a few hundred characters. (a size such as 512Mi)
#     lineSize: 200B

#     Number of lines of an error, its stack trace included, unless its writer sets another. The
#     default is an assumption: no stack traces. (a whole number)
#     errorLines: 1

#     CPU time to format and write a line, on the appender's own thread. The default is an
#     assumption: a pattern layout and a write. (a duration such as 500ms)
#     lineCpu: 20us

#     Capacity of the appender's queue in lines. The default is that of Logback's AsyncAppender. (a
#     whole number)
#     queueSize: 256

#     Free share of the appender's queue below which TRACE, DEBUG and INFO lines are dropped. The
#     default is Logback's. (a ratio such as 5%)
#     discardingThreshold: 20%

#     Drops WARN and ERROR lines, too, when the appender's queue is full, instead of blocking their
#     writers. The default is Logback's. (true or false)
#     neverBlock: false

#     Limit of lines per second for each kind of line in a process, at least 1/s; omit for no limit.
#     (a rate such as 300/s)
#     rateLimit:

#     Capacity of the pipe or file between a process and the agent. The default is that of a Linux
#     pipe, see pipe(7). (a size such as 512Mi)
#     fileSize: 64Ki

#     Reaction to a full pipe or file: the process waits (block, as with a pipe), or the oldest
#     lines are lost (rotate). (one of block, rotate)
#     whenFull: block

#     Settings of the agent on each host, which sends the lines to the stream. (a mapping)
#     agent: {}

#       Age at which an incomplete batch is sent; a minute in the Kinesis agent. The default is an
#       assumption: seconds of delay are usual. (a duration such as 500ms)
#       batchAge: 1s

#       Maximum number of records in a batch and in a request, 1 to 500. The default is the limit of
#       PutRecords. (a whole number)
#       batchRecords: 500

#       Maximum size of a batch and of a request, 1B to 5MB. The default is the limit of PutRecords.
#       (a size such as 512Mi)
#       batchSize: 5MB

#       Capacity of the queue of batches to send; while it is full, the agent reads nothing. The
#       default is the Kinesis agent's. (a whole number)
#       queue: 100

#       Maximum size of a record that holds several lines of one kind; 50Ki in the Kinesis Producer
#       Library. Omit to make each line a record, as the Kinesis agent does. (a size such as 512Mi)
#       aggregationMaxSize:

#       Partition key by which records are distributed to shards: one for each record (random) or
#       for each host (host). The default is the Kinesis agent's. (one of random, host)
#       partitionKey: random

#       CPU time to read, parse and send a line. The default is an assumption: a shipper that does
#       not compress. (a duration such as 500ms)
#       lineCpu: 25us

#       Wait before throttled records are sent again, shortened at random by up to half. It doubles
#       while less than half are taken, and halves while more are. The default is an assumption: the
#       SDKs' initial back-off. (a duration such as 500ms)
#       retryBackoff: 100ms

#       Upper limit of the wait before throttled records are sent again. The default is an
#       assumption: the SDKs' maximum back-off. (a duration such as 500ms)
#       retryBackoffMax: 10s

#       Timeout of a request to the stream. The default is an assumption: a minute is a usual
#       default. (a duration such as 500ms)
#       requestTimeout: 60s

#   Probe that decides whether the program has started. The other probes wait for its success, and
#   its failure restarts the container; omit it for none. (a mapping)
#   startupProbe:

#     Path that the probe requests; required for the type http. A grpc or exec probe with a path
#     asks that endpoint. (a text)
#     path:

#     Minimum time from the container's start to the first probe, also after a startupProbe. The
#     default is Kubernetes' (V1Probe). (a duration such as 500ms)
#     initialDelay: 0s

#     Interval between probes. The default is Kubernetes' (V1Probe). (a duration such as 500ms)
#     period: 10s

#     Timeout after which a probe fails. The default is Kubernetes' (V1Probe). (a duration such as
#     500ms)
#     timeout: 1s

#     Number of consecutive successes after which the pod passes. The default is Kubernetes'
#     (V1Probe). (a whole number)
#     successThreshold: 1

#     Number of consecutive failures after which the pod no longer passes. The default is
#     Kubernetes' (V1Probe). (a whole number)
#     failureThreshold: 3

#     Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command
#     in the container. (one of http, tcp, grpc, exec)
#     type: http

#     CPU time of an exec probe's command, which counts against the container's CPU limit. If
#     absent, 20ms, an assumption. (a duration such as 500ms, or a mapping by its distribution:
#     constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#     cpu:

#     Port of a real program that the probe asks. If absent, the pod's httpPort. (a whole number)
#     port:

#     Headers of an HTTP probe's request. (a mapping by name, each a text)
#     headers: {}

#     Program and arguments that an exec probe runs in the container of a Linux program. (a list,
#     each a text)
#     command: []

#   Time from a pod's deletion or a failed probe to the kill, preStop included, but at least 2 s
#   after the SIGTERM. Without it, the node's podStop applies. (a duration such as 500ms)
#   terminationGracePeriod:

#   Limits on the number of pods that are replaced at once. (a mapping)
#   rollingUpdate: {}

#     Pods that may exist beyond those wanted: a number, or a share of these, rounded up. The
#     default is Kubernetes'. (a number or a percentage such as 25%)
#     maxSurge: 25%

#     Pods that may be missing: a number, or a share of those wanted, rounded down. The default is
#     Kubernetes'. (a number or a percentage such as 25%)
#     maxUnavailable: 25%

#   HorizontalPodAutoscaler of the deployment. Without it, only operators scale the deployment. (a
#   mapping)
#   hpa:

#     Minimum number of pods, at least 1. The default is Kubernetes'. (a whole number)
#     minReplicas: 1

#     Maximum number of pods. (a whole number; required)
#     maxReplicas:

#     Target for the average CPU use of the pods, relative to the cores that they request: 70, 70%
#     or 0.7. It may exceed 100%. (a number or a percentage such as 25%; required)
#     averageUtilization:

#     Interval between scaling decisions. The default is Kubernetes'
#     (--horizontal-pod-autoscaler-sync-period). (a duration such as 500ms)
#     syncPeriod: 15s

#     Relative deviation from the target up to which the number of pods stays the same. The default
#     is Kubernetes' (--horizontal-pod-autoscaler-tolerance). (a ratio such as 5%)
#     tolerance: 10%

#     Time window whose highest recommended number of pods applies, which delays removals. The
#     default is Kubernetes' (--horizontal-pod-autoscaler-downscale-stabilization). (a duration such
#     as 500ms)
#     downscaleStabilization: 300s

#   Controller of the pods. Those of a StatefulSet have stable names from 0, and start and are
#   updated one at a time. (one of Deployment, StatefulSet)
#   kind: Deployment

#   Seconds for which a new pod must stay ready before a rolling update goes on. The default is
#   Kubernetes'. (a whole number)
#   minReadySeconds: 0

#   PodDisruptionBudget that drains and the cluster autoscaler respect; omit it for none. (a
#   mapping)
#   disruptionBudget:

#     Pods that must stay ready: a number, or a share of those wanted, rounded up. Set this or
#     maxUnavailable. (a number or a percentage such as 25%)
#     minAvailable:

#     Pods that may be missing: a number, or a share of those wanted, rounded up. Set this or
#     minAvailable. (a number or a percentage such as 25%)
#     maxUnavailable:

#   CPU and memory requests and limits of the program's container; omit them for none. (a mapping)
#   resources:

#     Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for
#     cores share them in proportion to their CPU requests. (a mapping)
#     requests:

#       CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#       cpu:

#       Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#       memory:

#     Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for
#     the next; one above its memory limit is killed. (a mapping)
#     limits:

#       CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#       cpu:

#       Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#       memory:

#   Model of the program in each pod, as in a topology entry: service, worker, consumer, cache,
#   database, pooler, balancer, broker, work-queue, a workload of your own, or jvm and linux for a
#   real program. (a text)
#   model:

#   Settings of that model, as in a topology entry, without those that describe a host. (a mapping
#   with the keys of the model)
#   config:

#   Containers that each new pod runs to their end, in this order, before its sidecars and its
#   program. (a list, each a mapping)
#   initContainers: []

#     Name of the container, unique in its pod. (a text; required)
#     name:

#     CPU time that it needs, on one thread. (a duration such as 500ms, or a mapping by its
#     distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#     cpu: 0s

#     Time that it then waits without CPU, as for a download or a sleep. (a duration such as 500ms,
#     or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#     histogram, hdr-log)
#     hold: 0s

#     Call that it then repeats until it succeeds, as a script does that waits for a dependency;
#     omit it for none. (a mapping)
#     until:

#       Real client whose defaults the omitted keys get, required ones too; explain presets lists
#       them. (a text)
#       preset:

#       Name of the call in metrics and in the paths of overlays, unique in its server. The default
#       is the value of target. (a text)
#       name:

#       Name of the topology entry that receives the call. (a text; required)
#       target:

#       HTTP path that the call requests, which may begin with a method: POST /orders. (a text)
#       path: /

#       Share of requests that make this call. (a ratio such as 5%)
#       share: 100%

#       Starts the call together with the previous call, not after it. (true or false)
#       parallel: false

#       Timeout of each attempt, its wait for a connection included; Envoy's per_try_timeout. The
#       default is that of Envoy's routes; none waits for ever, as gRPC and Go's http.Client do. (a
#       duration such as 500ms, or none)
#       timeout: 15s

#       Timeout of the whole call, retries and waits included; timeout of Envoy's routes. If absent,
#       Envoy's 15s, or the time that one attempt may take if that is longer. (a duration such as
#       500ms)
#       totalTimeout:

#       Retry policy for failed attempts; they are never repeated if absent. (a mapping)
#       retries:

#         Maximum number of retries of a request, the first attempt not counted. (a whole number;
#         required)
#         max:

#         Wait before each retry; requests are repeated at once if absent. (a mapping)
#         backoff:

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

#         Limit of all retries of a client in proportion to its requests; none if absent. (a
#         mapping)
#         budget:

#           Ratio of retries to requests in the long run. The default is Finagle's. (a ratio such as
#           5%)
#           ratio: 20%

#           Maximum number of retries that can be saved up; the client starts with as many. The
#           default is from gRPC's documentation. (a whole number)
#           burst: 10

#         Failures after which a request is repeated: timeout, connect-failure, reset, 5xx,
#         disconnect, 5xx-answer, circuit-open or 429; all but 429 if absent. A retry after 429
#         waits at least for the response's Retry-After. (a list, each one of timeout,
#         connect-failure, reset, 5xx, disconnect, 5xx-answer, circuit-open, 429)
#         retryOn: []

#       Limits of the call's connections; only the server's threads limit them if absent. (a
#       mapping)
#       connectionPool:

#         Maximum number of requests open at once. The default is that of Envoy's circuit_breakers.
#         (a whole number)
#         maxConnections: 1024

#         Maximum number of requests that wait for a connection, the oldest served first; further
#         requests fail at once. The default is that of Envoy's circuit_breakers. (a whole number)
#         maxPendingRequests: 1024

#         Maximum time that a request waits for a connection; only the call's timeout limits it if
#         absent. If it is longer than that timeout, the timeout starts after the wait, as a
#         driver's does. (a duration such as 500ms)
#         pendingTimeout:

#         Name of a pool that several calls of a server share, all with the same settings; the call
#         has its own pool if absent. (a text)
#         name:

#         Protocol of the connections: with http1 each carries one request at a time; with http2 or
#         grpc one stays open and carries all requests of a process to the target. (one of http1,
#         http2, grpc)
#         protocol: http1

#         Time after which the client closes an idle connection. With http1 and no maxConnectionAge,
#         each request opens its own connection if this is absent, except for a pool to a pooler or
#         to a database with a preset. Go's http.Transport has 90s, Envoy 1h. (a duration such as
#         500ms)
#         idleTimeout:

#         Age from which the client starts no request on a connection, and closes it once it is
#         idle; Envoy's max_connection_duration. If absent, nginx's 1h with http1, and no limit with
#         http2 or grpc. (a duration such as 500ms)
#         maxConnectionAge:

#         Time without any answer after which a request's timeout also closes an http2 or grpc
#         connection, as gRPC's keepalive pings would. If absent, 925s, after which Linux gives up
#         (tcp_retries2). (a duration such as 500ms)
#         silenceTimeout:

#         Idle connections to a database that the pool keeps open from its start: HikariCP's
#         minimumIdle, whose default is the maximum. Such a pool connects in the background, and
#         requests wait while the database refuses. If absent, a request opens a connection itself,
#         and fails if that is refused. (a whole number)
#         minIdle:

#         Whether the process exits if the pool's first connection fails, as with HikariCP's default
#         initializationFailTimeout. It requires minIdle. (true or false)
#         requiredAtStart: false

#         Whether a timeout also cancels the query at the database, as a driver's query timeout
#         does. If not, it only closes the socket, and the query runs on. (true or false)
#         cancelOnTimeout: false

#         Maximum number of idle connections that the pool keeps open; it closes further ones at
#         once. Go keeps 2, SQLAlchemy 5, Django 0. No limit if absent. (a whole number)
#         maxIdle:

#         Whether the process exits when an idle connection is reset, or closed by a database, as
#         Node.js does if nothing handles the errors of node-postgres' pool. (true or false)
#         exitOnBrokenConnection: false

#         Makes the pool one connection for all requests, which wait while the client reconnects, as
#         in ioredis and Lettuce. If absent, a request fails with its connection. (a mapping)
#         offlineQueue:

#           Wait before each attempt to connect again, whether or not commands wait. (a mapping;
#           required)
#           reconnect:

#             Wait before the first retry, without jitter; by default it doubles with each further
#             retry. (a duration such as 500ms; required)
#             base:

#             Upper limit of every wait. (a duration such as 500ms; required)
#             max:

#             Random reduction of each wait: none, by up to half (equal), or by up to all of it
#             (full), as in Brooker, AWS Architecture Blog, 2015. (one of none, equal, full)
#             jitter: full

#             Lower limit of every wait, whatever the jitter. (a duration such as 500ms)
#             min: 0s

#             The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in
#             ioredis 5, and quartic is base + (n-1)^4 seconds, as in Sidekiq. (one of exponential,
#             linear, quartic)
#             growth: exponential

#             Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s. (a
#             duration such as 500ms)
#             spread: 0s

#           Failed reconnects after which all waiting commands fail, and the count starts anew:
#           maxRetriesPerRequest of ioredis, 20. If absent, commands wait until their timeout. (a
#           whole number)
#           maxReconnects:

#           Maximum number of commands that wait; further ones fail at once. They also count toward
#           the pool's maxConnections, the only limit if this is absent. (a whole number)
#           capacity:

#       Circuit breaker that blocks attempts while too many fail; none if absent. (a mapping)
#       circuitBreaker:

#         Failure rate at which the breaker opens; any attempt without success counts, even one that
#         finds no connection. The default is resilience4j's. (a ratio such as 5%)
#         failureRateThreshold: 50%

#         Number of latest attempts from which the failure rate is computed. The default is
#         resilience4j's. (a whole number)
#         slidingWindowSize: 100

#         Minimum number of attempts before the failure rate counts. A half-open breaker needs only
#         the attempts that it permits, if those are fewer. The default is resilience4j's. (a whole
#         number)
#         minimumNumberOfCalls: 100

#         Time that an open breaker blocks all attempts before it becomes half-open. The default is
#         resilience4j's. (a duration such as 500ms)
#         waitDurationInOpenState: 60s

#         Maximum number of attempts that a half-open breaker lets through; their failure rate
#         closes it or opens it again. The default is resilience4j's. (a whole number)
#         permittedNumberOfCallsInHalfOpenState: 10

#         Name of a breaker that calls or routes share in each process; they must give it the same
#         settings. If absent, each has its own. (a text)
#         name:

#         Statuses that count as failures; other answers then count as successes, as in Spring Cloud
#         Gateway. If absent, all from 400. (a list, each a whole number)
#         failureStatuses:

#         Counts a refusal by a named limit as a failure, as resilience4j counts a full bulkhead.
#         (true or false)
#         countsLimited: false

#       Hedging policy, which starts further attempts before the first is answered; none if absent.
#       (a mapping)
#       hedging:

#         Maximum number of attempts of one call, the first included; at most 5, as in gRPC. (a
#         whole number)
#         maxAttempts: 2

#         Delay between the start of one attempt and the start of the next. A failure starts the
#         next at once. (a duration such as 500ms; required)
#         hedgingDelay:

#       Lets the request succeed even if this call fails. (true or false)
#       fallback: false

#       Cost to the server of answering without this call's result, such as reading an old copy;
#       none if absent. (a mapping)
#       fallbackCost:

#         CPU time of the fallback; it takes longer while others use the cores. (a duration such as
#         500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal,
#         mixture, histogram, hdr-log)
#         cpu: 0s

#         Additional time of the fallback, without CPU. (a duration such as 500ms, or a mapping by
#         its distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#         hold: 0s

#       Look-aside cache that the server asks before the target; none if absent. (a mapping)
#       cache:

#         Name of the topology entry with the cache. (a text; required)
#         target:

#         Time to live of items; they never expire if absent. (a duration such as 500ms)
#         ttl:

#         Maximum share of the ttl by which each item's lifetime is randomly shortened. (a ratio
#         such as 5%)
#         ttlJitter: 0%

#         Time after the ttl for which an item is still served while one request refreshes it in the
#         background; none if absent. (a duration such as 500ms)
#         staleWhileRevalidate:

#         Treatment of further requests that miss an item while one fetches it: each fetches it too
#         (none), those of one process wait (single-flight), or those of all processes wait (lease).
#         (one of none, single-flight, lease)
#         coalescing: none

#         Size of a value. The default is an assumption. (a size such as 512Mi)
#         itemSize: 1kB

#         Time after which another client gets the lease, with coalescing: lease. The default is
#         that of Facebook's memcached (Nishtala et al., NSDI 2013). (a duration such as 500ms)
#         leaseTime: 10s

#         Wait after which clients without the lease ask the cache again. The default is an
#         assumption. (a duration such as 500ms)
#         leaseWait: 10ms

#         Timeout of a request to the cache, which then counts as a miss. The default is that of
#         mcrouter's server_timeout_ms. (a duration such as 500ms)
#         timeout: 1s

#         Method that distributes the keys over several cache servers, as in twemproxy: consistent
#         hashing (ketama), or the hash modulo their number (modula). (one of ketama, modula)
#         distribution: ketama

#         Leaves out cache servers that fail, so that other servers get their keys, but not their
#         items. The default is twemproxy's. (true or false)
#         autoEjectHosts: false

#         Number of consecutive failures after which a cache server is left out, with
#         autoEjectHosts. The default is twemproxy's. (a whole number)
#         serverFailureLimit: 2

#         Time after which a cache server that was left out is tried again. The default is
#         twemproxy's. (a duration such as 500ms)
#         serverRetryTimeout: 30s

#       DNS lookups of a target whose addresses change; the client learns of each change at once if
#       absent. (a mapping)
#       dns:

#         Time to live of the target's record, for which a caching resolver keeps it; 0s if none
#         does. The default is Route 53's for alias records of load balancers (Route 53 FAQs);
#         CoreDNS has 5s, or 30s as kubeadm configures it. (a duration such as 500ms)
#         ttl: 60s

#         Lifetime of an answer in the client's cache: until its ttl has passed (respect-ttl, as
#         Envoy with respect_dns_ttl and nginx with resolve), a fixed time (fixed), or until the
#         client restarts (forever, as nginx with a plain name in proxy_pass). (one of respect-ttl,
#         fixed, forever)
#         clientCache: respect-ttl

#         Time for which the client keeps an answer, only with clientCache: fixed. If absent, it is
#         30s, as in a JVM without a security manager (networkaddress.cache.ttl, OpenJDK 17). (a
#         duration such as 500ms)
#         clientCacheTime:

#         Makes each lookup of a call a request to a name server; a failed one fails the attempt. If
#         absent, lookups take no time and never fail. (a mapping)
#         lookup:

#           Name server: an entry, or a service of the caller's cluster. (a text; required)
#           server:

#           Path of the server's endpoint that answers a query. (a text)
#           path: /

#           Timeout of a query. The default is that of resolv.conf. (a duration such as 500ms)
#           timeout: 5s

#           Attempts of a query before the lookup fails. The default is that of resolv.conf. (a
#           whole number)
#           attempts: 2

#           Queries of one lookup, made in turn: 2 for A and AAAA, and 10 for an external name with
#           ndots:5 and four search domains. (a whole number)
#           queries: 1

#           Time for which an expired answer is still used while it is looked up again, as with
#           serve_stale in CoreDNS. (a duration such as 500ms)
#           serveStale: 0s

#           Time for which a failed lookup is not repeated; a JVM has 10s
#           (networkaddress.cache.negative.ttl). (a duration such as 500ms)
#           negativeTtl: 0s

#       Rule by which the caller itself chooses a replica or pod for each attempt, as a mesh's
#       sidecar or the client of a headless service does. If absent, kube-proxy chooses the pod for
#       each connection, and a replica is drawn at random. (one of round-robin, least-request,
#       random)
#       lbPolicy:

#       Ejection of the replicas or pods whose requests fail, by each calling process for itself; it
#       implies lbPolicy: round-robin unless another is set. None if absent. (a mapping)
#       outlierDetection:

#         Number of consecutive failures that eject a host: responses 500 to 599, timeouts and
#         broken connections. The default is Envoy's. (a whole number)
#         consecutive5xx: 5

#         Interval at which the proxy readmits hosts whose ejection is over, and compares success
#         rates. The default is Envoy's. (a duration such as 500ms)
#         interval: 10s

#         Duration of a host's first ejection. Each further ejection lasts this much longer, and
#         each interval without one makes the next this much shorter. The default is Envoy's. (a
#         duration such as 500ms)
#         baseEjectionTime: 30s

#         Maximum duration of an ejection. The default is Envoy's. (a duration such as 500ms)
#         maxEjectionTime: 300s

#         Maximum share of hosts ejected at once, the next one included: 10% ejects none of fewer
#         than 10 hosts (since Envoy 1.28). The default is Envoy's. (a ratio such as 5%)
#         maxEjectionPercent: 10%

#         Allows the ejection of one host even where maxEjectionPercent forbids it. The default is
#         Envoy's. (true or false)
#         alwaysEjectOneHost: false

#         Ends a host's ejection when a health check succeeds. The default is Envoy's, since 1.26.
#         (true or false)
#         successfulActiveHealthCheckUnejectHost: true

#         Number of hosts with enough requests in an interval before success rates are compared; a
#         number above that of all hosts disables this. The default is Envoy's. (a whole number)
#         successRateMinimumHosts: 5

#         Number of requests that a host needs in an interval before its success rate counts. The
#         default is Envoy's. (a whole number)
#         successRateRequestVolume: 100

#         Number of standard deviations below the mean success rate at which a host is ejected. The
#         default is Envoy's, which writes 1900 for 1.9. (a number)
#         successRateStdevFactor: 1.9

#       Headers that the call sets, for the routes of a service. It also passes on those of the
#       request that it serves, except Host. (a mapping by name, each a text)
#       headers: {}

#       Number of times that a request makes the call, or the mean: 2.3 is 3 times for 30% of the
#       requests and 2 for the others. A failure without a fallback ends the repetitions. (a number)
#       repeat: 1

#       Number of a request's repetitions that run at once; 1 makes them in sequence. (a whole
#       number)
#       concurrency: 1

#       Makes the request wait for the call. If false, the request goes on at once, and neither its
#       deadline nor the call's failure affects the other. (true or false)
#       await: true

#       Maximum number of requests whose call is in progress in one process, with await: false;
#       further calls are dropped. If absent 1000, an assumption. (a whole number)
#       maxUnawaited:

#       Work of the caller after each successful answer; none if absent. (a mapping)
#       work:

#         CPU time; it takes longer while others use the cores. (a duration such as 500ms, or a
#         mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#         histogram, hdr-log)
#         cpu: 0s

#         Additional time, without CPU. (a duration such as 500ms, or a mapping by its distribution:
#         constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
#         hold: 0s

#       Calls that follow this one as part of it: its share, parallel, repeat and await apply to the
#       whole sequence. (a list, each a mapping)
#       then: []

#       Time after which the client gives up a connection that is not yet made, as to a dead machine
#       or a full listen queue; retryOn counts it as a connect-failure. Only the timeout limits it
#       if absent. Linux itself gives up after 131s. (a duration such as 500ms)
#       connectTimeout:

#       Reactions by the outcome of an attempt, as in {read-only: close-connection, timeout:
#       leak-connection, 429: wait}. Outcomes: success, failure, timeout, refused, reset, read-only,
#       4xx, 5xx or a status; the most specific one counts. (a mapping by name, each one of
#       close-connection, leak-connection, spoil-connection, wait, none)
#       reactions: {}

#       Number of different replicas or pods of the target that get the call at once, or all if it
#       has fewer; the request's key selects them. One if absent. (a whole number)
#       replicas:

#       Number of the replicas whose success suffices, as in a quorum. The calls to the others go
#       on, and keep the memory of a request. If absent, the value of replicas, so the call fails
#       while the target has fewer. (a whole number)
#       need:

#       Named limits from which each attempt takes, in this order, before it gets a connection:
#       locks, semaphores or token buckets. (a list, each a mapping)
#       takes: []
#         Items have the keys of the first `takes` above.

#       Name of an earlier call in the same list; this call is made only if that one failed. The
#       request still fails afterwards, unless that one has a fallback. No such condition if absent.
#       (a text)
#       ifFailed:

#       Name of an earlier call in the same list; this call is made only if that one was made and
#       succeeded. No such condition if absent. (a text)
#       ifSucceeded:

#     Wait after each failure of that call. The default is an assumption: the usual sleep in such
#     scripts. (a duration such as 500ms)
#     period: 2s

#     CPU and memory requests and limits of the container; omit them for none. (a mapping)
#     resources:

#       Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for
#       cores share them in proportion to their CPU requests. (a mapping)
#       requests:

#         CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#         cpu:

#         Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#         memory:

#       Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for
#       the next; one above its memory limit is killed. (a mapping)
#       limits:

#         CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#         cpu:

#         Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#         memory:

#   Number of volumes that each pod attaches to its node; they count against the node's maxVolumes.
#   (a whole number)
#   volumes: 0

#   Space that each pod takes on a node that has a diskSpace; omit it for none. (a mapping)
#   diskUse:

#     Size of the image, which a node pulls once for each version. The images of the pods that run
#     at the start are part of the node's diskSpace.used. (a size such as 512Mi)
#     image: 0B

#     Files that the pod writes in a minute and keeps until it ends, such as logs without rotation.
#     (a size such as 512Mi)
#     perMinute: 0B

#     Size of these files above which the pod is evicted (limits.ephemeral-storage); no limit if
#     absent. (a size such as 512Mi)
#     limit:

#   Path that the program lists at the cluster's apiServer before it starts, such as /list. It then
#   watches, and lists again after a restart of the API server. None if absent. (a text)
#   informer:

#   Time from the first start of a new pod's program in which the pod is not ready, as with the
#   initial delay of a sidecar's readiness probe. None if absent. (a duration such as 500ms)
#   readyAfter:

#   Time from a container's start until its real program begins, whose own code takes no time. If
#   absent, 10s for a JVM and 1s for a Linux program, which are guesses, or none after startup work.
#   (a duration such as 500ms)
#   startTime:

#   A preStop hook that requests a path or runs a command, in place of one that sleeps. The SIGTERM
#   follows its answer. (a mapping)
#   preStopRequest:

#     Path that the hook requests. (a text)
#     path:

#     Port of a real program that the hook asks. If absent, the pod's httpPort. (a whole number)
#     port:

#     Headers of the request. (a mapping by name, each a text)
#     headers: {}

#     Program and arguments that it runs in the container of a Linux program, in place of a request.
#     (a list, each a text)
#     command: []

#   The real program's port for each port of its services, as {80: 8080}; 0 refuses. If absent, a
#   service passes each port on as it is. (a mapping by name, each a whole number)
#   ports: {}

#   The real program's port to which its services lead the requests of models, and each node port
#   that ports does not name; 0 refuses them. If absent, the httpPort. (a whole number)
#   targetPort:

#   Whether the service of its name selects its pods. Otherwise that refuses all connections, as
#   with a wrong selector. (true or false)
#   selected: true

#   Whether real programs that look up its service get the addresses of the ready pods, as with
#   clusterIP: None. (true or false)
#   headless: false

#   Volumes in the container of its real program. (a list, each a mapping)
#   mounts: []
#     Items have the keys of the first `mounts` above.

#   Program and arguments of a hook in the container of a Linux program. Probes and later containers
#   wait for it, and its failure restarts the container. (a list, each a text)
#   postStart: []

# Intervals and limits of the control plane. (a mapping)
control: {}

#   Interval of the deployment controller's loop, which stands for a watch that takes about as long.
#   The default is an assumption: a polling loop in place of a watch. (a duration such as 500ms)
#   controllerInterval: 1s

#   Interval of the scheduler's loop. Kubernetes' scheduler first waits as long for a pod that fits
#   nowhere. The default is an assumption: a polling loop in place of a watch. (a duration such as
#   500ms)
#   schedulerInterval: 1s

#   Number of pods that the scheduler binds per second. The default is an assumption: 2018; the
#   project's own test had a cap of 100. (a whole number)
#   podsPerSecond: 40

#   Interval at which the node controller checks the nodes' reports. The default is
#   kube-controller-manager's. (a duration such as 500ms)
#   nodeMonitorPeriod: 5s

#   Time without a report after which a node is not ready. The default is kube-controller-manager's;
#   it was 40 s until Kubernetes 1.31. (a duration such as 500ms)
#   nodeMonitorGracePeriod: 50s

#   Time after which a node that registered but never reported is not ready. The default is
#   kube-controller-manager's. (a duration such as 500ms)
#   nodeStartupGracePeriod: 60s

#   Time for which pods tolerate the taint of a lost node. With eviction.by: pods, time from the
#   node's last report to its place in the eviction queue. The default is Kubernetes'
#   (DefaultTolerationSeconds). (a duration such as 500ms)
#   podEvictionTimeout: 5m

#   Mechanism and rate limits of the eviction of pods from lost nodes. (a mapping)
#   eviction: {}

#     Mechanism that evicts the pods of a lost node. The default is kube-controller-manager's since
#     Kubernetes 1.13. (one of taints, pods)
#     by: taints

#     Rate at which lost nodes are evicted in each zone. The default is kube-controller-manager's
#     (--node-eviction-rate). (a rate such as 300/s)
#     rate: 0.1/s

#     Eviction rate in a large zone that is partly disrupted; a smaller zone then evicts none. The
#     default is kube-controller-manager's (--secondary-node-eviction-rate). (a rate such as 300/s)
#     secondaryRate: 0.01/s

#     Share of unready nodes from which a zone is partly disrupted, if there are more than two. The
#     default is kube-controller-manager's (--unhealthy-zone-threshold). (a ratio such as 5%)
#     unhealthyZoneThreshold: 55%

#     Number of nodes above which a zone is large. The default is kube-controller-manager's
#     (--large-cluster-size-threshold). (a whole number)
#     largeClusterSizeThreshold: 50

#   Zone to which the control plane is pinned. Without it, the control plane is a quorum over the
#   entry's zones, and survives the loss of any one of three. (a text)
#   zone:

# Rule by which the scheduler chooses among nodes that have room: the emptiest (least-requested) or
# the fullest (most-requested). The default is Kubernetes'. (one of least-requested, most-requested)
scoring: least-requested

# Whether the scheduler also prefers nodes and zones with few pods of the same deployment, which
# counts twice as much as the scoring. The default is that of Kubernetes 1.24 (default_plugins.go).
# (true or false)
topologySpread: true

# Cluster autoscaler that resizes a scaling group; omit it for none. (a mapping)
# autoscaler:

#   Scaling group that the autoscaler resizes, an entry of the topology. (a text; required)
#   group:

#   Interval at which the autoscaler checks the cluster. The default is that of cluster-autoscaler
#   0.5. (a duration such as 500ms)
#   interval: 10s

#   Minimum number of nodes in the cluster, all groups together; 0 sets no minimum. It holds a
#   cluster at a size for an experiment; cluster-autoscaler has no such setting. (a whole number)
#   nodesMin: 0

#   Number of nodes beyond which the autoscaler never grows the cluster (--max-nodes-total). The
#   default is an assumption: a limit too high to be reached. (a whole number)
#   nodesMax: 1000

#   Whether the autoscaler gives back nodes that are not needed. The default is that of
#   cluster-autoscaler 0.5. (true or false)
#   scaleDown: true

#   Share of a node's allocatable cores and memory. A node with less requested of both is not needed
#   if its pods fit elsewhere. The default is that of cluster-autoscaler 0.5. (a number)
#   scaleDownThreshold: 0.5

#   Time for which a ready node must be unneeded before it is given back. The default is that of
#   cluster-autoscaler 0.5. (a duration such as 500ms)
#   scaleDownUnneeded: 10m

#   Time for which an unready node must be unneeded before it is given back. The default is that of
#   cluster-autoscaler 0.5 (--scale-down-unready-time). (a duration such as 500ms)
#   scaleDownUnready: 20m

#   Time after the cluster grows during which no node is given back. The default is that of
#   cluster-autoscaler 0.5. (a duration such as 500ms)
#   scaleDownAfterAdd: 10m

#   Time limit for a new machine to join the cluster before it is given back. The default is that of
#   cluster-autoscaler 0.5 (--max-node-provision-time). (a duration such as 500ms)
#   provisionMax: 15m

# Machines that belong to the cluster from the start, one for each replica of the entry. Scaling
# groups add their own. (a mapping)
node: {}

#   Number of cores of the machine. (a whole number)
#   cores: 2

#   Number of cores that pods may request; the system needs the rest. (a number)
#   allocatableCores: 2

#   Time from a new machine's boot to its registration with the API server. The default is an
#   assumption: with 150 s of boot, the total is within the 2 to 4 minutes that AWS takes. (a
#   duration such as 500ms)
#   registerAfter: 30s

#   Interval between the kubelet's reports to the API server. The default is the kubelet's
#   (nodeStatusUpdateFrequency). (a duration such as 500ms)
#   statusInterval: 10s

#   Time that the node needs to start a container. The default is the median of Kubernetes' node
#   tests, one pod at a time beside 50 others (test/e2e_node/density_test.go). (a duration such as
#   500ms, or a mapping by its distribution: constant, uniform, exponential, lognormal, mixture,
#   histogram, hdr-log)
#   podStart: 5s

#   Grace period that a container gets to end before it is killed. The default is Kubernetes'
#   (terminationGracePeriodSeconds). (a duration such as 500ms)
#   podStop: 30s

#   Wait before the second restart of a container, doubled each time; the first restart does not
#   wait. Twice the restartBackoffMax without a restart resets it. The default is the kubelet's
#   (kubelet.go). (a duration such as 500ms)
#   restartBackoff: 10s

#   Maximum wait before a restart. The default is the kubelet's (kubelet.go). (a duration such as
#   500ms)
#   restartBackoffMax: 300s

#   Interval at which the kubelet checks which containers run. The default is the kubelet's (PLEG).
#   (a duration such as 500ms)
#   relistInterval: 1s

#   Interval at which kube-proxy and ingresses fetch the full list of services. The default is
#   kube-proxy's (iptables sync period). (a duration such as 500ms)
#   proxyResync: 30s

#   Minimum time between two rewrites of kube-proxy's rules; an idle proxy begins at once. The
#   default is kube-proxy's (iptables minSyncPeriod). (a duration such as 500ms)
#   proxySyncMin: 1s

#   Container daemon that all containers of the node share. Without it, each pod starts in podStart,
#   whatever else the machine does. (a mapping)
#   runtime:

#     Number of threads that serve calls of the kubelet and of log shippers. The default is an
#     assumption: no source. (a whole number)
#     threads: 4

#     CPU time to create and start a container. Creation takes a median of 0.35 s on an idle node
#     (Kubernetes issue 22585). The default is an assumption: half of it is measured. (a duration
#     such as 500ms)
#     start: 650ms

#     CPU time to fetch and unpack the image of a pod's program, once for each pod. Nodes already
#     have the images of sidecars. The default is an assumption: no source. (a duration such as
#     500ms)
#     pull: 0s

#     CPU time to stop and remove a container. The default is an assumption: no source. (a duration
#     such as 500ms)
#     stop: 200ms

#     CPU time to list the containers, to which each container adds listContainer. The default is an
#     assumption: no source. (a duration such as 500ms)
#     list: 5ms

#     CPU time that each container adds to a list. The default is an assumption: no source. (a
#     duration such as 500ms)
#     listContainer: 200us

#     CPU time to inspect a container. The default is the median in Kubernetes issue 22585. (a
#     duration such as 500ms)
#     inspect: 1500us

#     CPU time to read a line of a container's log for a shipper. The default is an assumption: no
#     source. (a duration such as 500ms)
#     readLine: 50us

#     Timeout of the kubelet's calls to the daemon. The default is the kubelet's
#     (runtime-request-timeout). (a duration such as 500ms)
#     callTimeout: 2m

#   Memory that pods may request and use (allocatable); the kubelet evicts pods when they use more.
#   Without it, memory is unlimited. (a size such as 512Mi)
#   memory:

#   Ephemeral ports that the pods of a node share for connections that leave the cluster, as behind
#   source NAT; unlimited if absent. (a mapping)
#   ports:

#     Number of ports for each destination; without a free one, a connection is refused at once. The
#     default is Linux's ip_local_port_range, 32768 to 60999. (a whole number)
#     count: 28232

#     Time for which a closed connection keeps its port. The default is Linux's TCP_TIMEWAIT_LEN;
#     tcp_tw_reuse shortens it to 1s. (a duration such as 500ms)
#     timeWait: 60s

#   Maximum number of pods on the node; unlimited if absent. The kubelet's default is 110, and on
#   EKS the addresses of the machine set it. (a whole number)
#   maxPods:

#   Maximum number of volumes that can be attached to the node; unlimited if absent. (a whole
#   number)
#   maxVolumes:

#   Requests per second that the kubelet may make to write the status of pods (kubeAPIQPS: 50, and 5
#   up to Kubernetes 1.26); unlimited if absent. (a whole number)
#   kubeApiQps:

#   Time for which the whole machine stalls when its memory is used up, before the kernel kills a
#   container, as without memory reserved for the system. It kills at once if absent. (a duration
#   such as 500ms)
#   thrashing:

#   The disk for images and the files of pods; the kubelet evicts pods when less than 15 % is free.
#   It never fills up if absent. (a mapping)
#   diskSpace:

#     Size of the disk, without blocks that are reserved for root. (a size such as 512Mi; required)
#     size:

#     Space that is in use when the host is launched. Only the action disk-free frees it. (a size
#     such as 512Mi)
#     used: 0B

#   Time that kube-proxy needs to rewrite its rules, which grows with the cluster
#   (kubeproxy_sync_proxy_rules_duration_seconds). Until then connections follow the old rules. (a
#   duration such as 500ms)
#   proxySyncTime: 0s

# Whether the initial pods are ready on the entry's own nodes when the run begins. Without it, they
# are scheduled and started in the first seconds. (true or false)
warmStart: false

# Services that select the pods of several deployments. Each deployment also has a service of its
# own name. (a list, each a mapping)
services: []

#   Name by which calls, ingress routes and loads address the service. It must differ from those of
#   the deployments. (a text; required)
#   name:

#   Deployments whose ready pods the service selects. (a list, each a text)
#   deployments: []

#   Ports at which every node accepts connections for the service. (a list, each a whole number)
#   nodePorts: []

#   Named groups of the deployments, for weights and routes. Each deployment is also a subset under
#   its own name. (a mapping by name, each a list, each a text)
#   subsets: {}

#   Relative number of requests that each subset receives, whatever its number of pods. Without
#   weights, all pods receive the same share. (a mapping by name, each a whole number)
#   weights: {}

#   Routes by headers, which come before the weights; the first that matches applies. (a list, each
#   a mapping)
#   routes: []

#     Headers that a request must all have, with exactly these values. (a mapping by name, each a
#     text)
#     headers: {}

#     Subset or deployment that receives these requests. (a text; required)
#     to:

#   Whether real programs that look it up get the addresses of the ready pods, as with clusterIP:
#   None. (true or false)
#   headless: false

# Descheduler that evicts pods from nodes with more than their share of a deployment; omit it for
# none. (a mapping)
# descheduler:

#   Interval between its runs. The default is that of its Helm chart (deschedulingInterval). (a
#   duration such as 500ms)
#   interval: 5m

# Admission webhook that must approve each new pod; omit it for none. (a mapping)
# webhook:

#   Deployment whose ready pods answer the reviews. (a text; required)
#   deployment:

#   HTTP path that a review requests. (a text)
#   path: /

#   Timeout of a review. The default is Kubernetes' (timeoutSeconds); it was 30s in v1beta1. (a
#   duration such as 500ms)
#   timeout: 10s

#   Result of a write whose review fails or times out. The default is Kubernetes'. (one of fail,
#   ignore)
#   failurePolicy: fail

#   Deployments whose pods are created without a review, as with a namespaceSelector. (a list, each
#   a text)
#   except: []

#   Also reviews the ConfigMap in kube-system that an API server must write before it is healthy, as
#   in Kubernetes of 2019 (ca-registration). (true or false)
#   kubeSystem: false

# Makes the API server a server with costs and limits, which others can call as ENTRY/apiserver. If
# absent, it has no costs and cannot be called. (a mapping)
# apiServer:

#   Its threads, queue, endpoints, memory and limits. The cluster itself asks for /kubelet,
#   /controller, /endpoints, /lease, /kubectl and /list; each takes 2ms of CPU unless an endpoint
#   matches it. A new pod asks for /create/<deployment> if one matches that. Endpoints may call
#   entries, such as the storage, and deployments, such as a webhook. (a mapping; required)
#   server:

#     Real server whose defaults the omitted keys get, required ones too; explain presets lists
#     them. (a text)
#     preset:

#     Number of threads of one server, or of each of its workers. Each serves one request at a time,
#     or is an event loop with style: async. (a whole number; required)
#     threads:

#     Queue of the requests that wait for a thread. (a mapping; required)
#     queue:

#       Number of requests that may wait, not including those in service. If 0, none may wait. (a
#       whole number; required)
#       capacity:

#       Order in which waiting requests are served: fifo starts with the oldest, lifo with the
#       newest. (one of fifo, lifo)
#       discipline: fifo

#       Handling of a request that finds the queue full: a lost SYN (drop), a RST (refuse), or an
#       answer with 503 (reject). (one of drop, refuse, reject)
#       overflow: drop

#       Waiting time after which a request is turned away when its turn comes. If absent, every
#       request is served, however old. (a duration such as 500ms)
#       expireAfter:

#     Endpoints of each server, one for each path; requests for other paths are answered with 404 at
#     no cost. (a list, each a mapping)
#     endpoints: []
#       Items have the keys of the first `endpoints` above.

#     Rejects requests whose clients have stopped waiting, and limits the server's own calls to the
#     time that the request has left. (true or false)
#     deadlines: false

#     Threading model: a request keeps its thread until it is answered (threads), or only while it
#     uses CPU, as in event loops (async). (one of threads, async)
#     style: threads

#     Maximum number of requests in progress in one server, or in each of its workers, with style:
#     async. If absent 1024, an assumption far beyond most uses, or the number of threads if larger.
#     (a whole number)
#     maxInFlight:

#     Limit of the requests that a server admits at once; only the queue limits them if absent. (a
#     mapping)
#     concurrencyLimit:

#       Algorithm that adjusts the limit, from Netflix's concurrency-limits: aimd adds one or
#       removes a share, gradient2 follows the ratio of the usual duration to the latest one, and
#       fixed never changes it. (one of fixed, aimd, gradient2)
#       algorithm: gradient2

#       Initial limit, which the algorithm fixed keeps. The default is Netflix's. (a whole number)
#       initialLimit: 20

#       Lower bound of the limit. The default is Netflix's. (a whole number)
#       minLimit: 20

#       Upper bound of the limit. The default is Netflix's. (a whole number)
#       maxLimit: 200

#       Share of the limit that aimd keeps after a slow request or one answered with 503 or 504. The
#       default is Netflix's. (a ratio such as 5%)
#       backoffRatio: 90%

#       Duration above which aimd treats a request as slow. The default is Netflix's. (a duration
#       such as 500ms)
#       timeout: 5s

#       Multiple of the usual duration up to which gradient2 does not lower the limit. The default
#       is Netflix's. (a number)
#       rttTolerance: 1.5

#       Share of the difference to a new limit that gradient2 applies at once. The default is
#       Netflix's. (a ratio such as 5%)
#       smoothing: 20%

#       Number of requests that gradient2 admits beyond its estimate, so that the limit can rise.
#       The default is Netflix's. (a whole number)
#       queueSize: 4

#       Number of requests over which gradient2 averages the usual duration. The default is
#       Netflix's. (a whole number)
#       longWindow: 600

#       CPU time to reject a request. The default is an assumption: less than parsing a request and
#       its headers takes. (a duration such as 500ms, or a mapping by its distribution: constant,
#       uniform, exponential, lognormal, mixture, histogram, hdr-log)
#       rejectCpu: 50us

#     Jobs that each server starts by itself, at intervals. (a list, each a mapping)
#     jobs: []
#       Items have the keys of the first `jobs` above.

#     Time after which a server closes an idle connection; each request has its own connection if
#     absent. Node.js has 5s (65s since 26), gunicorn 2s, Apache 5s, nginx 75s. (a duration such as
#     500ms)
#     keepAliveTimeout:

#     Age, give or take 10% as in gRPC, at which a server tells the client to open a new connection;
#     requests under way are still served. No limit if absent. (a duration such as 500ms)
#     maxConnectionAge:

#     Rate limit of all paths together, probes included; none if absent. (a mapping)
#     rateLimit:

#       Rate at which a bucket refills, in each replica. (a rate such as 300/s; required)
#       rate:

#       Size of a bucket: requests admitted at once after a pause. If absent, those of one second,
#       and at least 1. (a whole number)
#       burst:

#       Requests that share a bucket: all, those of one client (a load or a calling service, also
#       behind proxies), from one address (a replica or pod, or the last proxy), or with one key.
#       (one of all, client, address, key)
#       by: all

#       Maximum number of buckets; the least recently used is forgotten, and starts full again. If
#       absent 8000, as in an nginx zone of 1 MB. (a whole number)
#       maxBuckets:

#       Wait that a 429 asks for in its Retry-After header; none if absent, as with nginx and Envoy.
#       (a duration such as 500ms)
#       retryAfter:

#     Memory that the server uses; none if absent. (a mapping)
#     memory:

#       Memory of the idle program, from its start. (a size such as 512Mi)
#       base: 0B

#       Memory of each request or message while it is queued or in progress. (a size such as 512Mi)
#       perRequest: 0B

#       Memory that each request or message leaks until the program ends. (a size such as 512Mi)
#       leakPerRequest: 0B

#       Memory that the program leaks in a minute, whatever its load. (a size such as 512Mi)
#       leakPerMinute: 0B

#       Heap with a garbage collector, whose pauses grow as it fills
#       (docs/reference/scenario/levels.md); none if absent. (a mapping)
#       heap:

#         Size of the heap, as by -Xmx. All of the program's memory is in it, and the program ends
#         if that does not fit. (a size such as 512Mi; required)
#         size:

#         The JVM's collector. It chooses serial with one core, or less than 2 GB. (one of g1,
#         serial)
#         collector: g1

#         Garbage that each request or message leaves, beside the memory that it frees. The default
#         is an assumption: a request of a small web service. (a size such as 512Mi)
#         garbagePerRequest: 256Ki

#         Share of the garbage that dies only in the old generation. The default is an assumption: a
#         server with small caches. (a ratio such as 5%)
#         promoted: 1%

#         CPU time of a full collection for each GiB that is alive. The default was measured with
#         objects of 128 bytes; smaller ones take longer. (a duration such as 500ms)
#         cpuPerGib: 1s

#     Ephemeral ports for the connections of its calls; unlimited if absent. (a mapping)
#     ports:

#       Number of ports for each destination; without a free one, a connection is refused at once.
#       The default is Linux's ip_local_port_range, 32768 to 60999. (a whole number)
#       count: 28232

#       Time for which a closed connection keeps its port. The default is Linux's TCP_TIMEWAIT_LEN;
#       tcp_tw_reuse shortens it to 1s. (a duration such as 500ms)
#       timeWait: 60s

#     Number of worker processes behind the one queue. Each has its own threads, maxInFlight and
#     clients of calls, with their pools, connections and breakers. (a whole number)
#     workers: 1

#     Cores that the threads of one worker can use together: 1 under the global lock of Python and
#     Ruby. Only the host limits them if absent. (a whole number)
#     coresPerWorker:

#     Time for which a request may occupy a thread before its worker process is killed and replaced,
#     as by gunicorn's --timeout for sync workers or uWSGI's harakiri. No limit if absent. (a
#     duration such as 500ms)
#     workerTimeout:

#     Keeps a thread with its connection after the answer: until the next request or the close if
#     the connection is kept, and otherwise until the client has closed too, for up to 2s, as the
#     sync workers of gunicorn 26 do. (true or false)
#     idleConnectionHoldsThread: false

#     Does not serve a request whose client has closed the connection before a thread takes it, as
#     Puma does. (true or false)
#     skipAbandoned: false

#     Time for which a server refuses connections after its start, and that a killed worker's
#     replacement needs. Servers that the run begins with have started already. (a duration such as
#     500ms)
#     startTime: 0s

#     Slowness of a server after its start; none if absent. Servers that the run begins with are
#     warm. (a mapping)
#     warmUp:

#       Time from when the server listens until it has its usual speed. (a duration such as 500ms)
#       duration:

#       Served requests after which it has its usual speed, as when they fill a cache. With a
#       duration, both warm it. (a whole number)
#       requests:

#       Factor, 1 to 1000, on the cpu and hold time of the first requests; it falls linearly to 1.
#       (a number; required)
#       slowdown:

#     Backlog of listen(2): the new connections that the kernel makes while the server is frozen.
#     Further SYNs are lost, and come again. If absent, a frozen server takes as many requests as
#     its threads and queue hold. (a whole number)
#     listenBacklog:

#     Memory and limit of the long-lived connections that a load with stream opens; they are free
#     and unlimited if absent. (a mapping)
#     streams:

#       Memory of each open stream. (a size such as 512Mi)
#       memory: 0B

#       Maximum number of open streams of a server; further handshakes are served, and answered with
#       503. No limit if absent. (a whole number)
#       max:

#     Amounts that work adds to, and from which a slowdown, memory, a pause or rejections follow
#     (docs/reference/scenario/levels.md). (a list, each a mapping)
#     levels: []
#       Items have the keys of the first `levels` above.

#   Number of CPU cores of the control plane's host. The default is an assumption: a small control
#   plane. (a whole number)
#   cores: 4

#   Requests and limits of its container; only its host limits it if absent. (a mapping)
#   resources:

#     Guaranteed CPU and memory; an absent request equals its limit. Containers that compete for
#     cores share them in proportion to their CPU requests. (a mapping)
#     requests:

#       CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#       cpu:

#       Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#       memory:

#     Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period waits for
#     the next; one above its memory limit is killed. (a mapping)
#     limits:

#       CPU in cores or millicores, such as 2, 0.5 or 500m. (a quantity such as 500m or 256Mi)
#       cpu:

#       Memory, such as 256Mi or 1G. (a quantity such as 500m or 256Mi)
#       memory:

#   Paths of the endpoints beside /list whose cost grows with the cluster. (a list, each a text)
#   lists: []

#   CPU time of a list for each node and pod. The default is an assumption: encoding a pod as JSON.
#   (a duration such as 500ms)
#   cpuPerObject: 100us

#   Memory of a list for each node and pod, while it is served. The default is an assumption: five
#   copies of a pod of 10kB. (a size such as 512Mi)
#   memoryPerObject: 50kB

#   CPU time of a change of endpoints for each kube-proxy, ingress and informer. The default is an
#   assumption: one write to a connection. (a duration such as 500ms)
#   cpuPerWatch: 20us

#   Memory for each kubelet, kube-proxy, ingress and informer that watches. The default is an
#   assumption: buffers and goroutines. (a size such as 512Mi)
#   memoryPerWatch: 100kB
