# The table of stacks: docs/reference/scenario/stacks.md describes its keys. 100000 stands for "no limit", and 3650d for "for ever".

# ---- servers

- name: tomcat
  role: server
  title: Tomcat, as Spring Boot embeds it
  version: "10.1"
  source: apache/tomcat, AbstractEndpoint.java and http11/Constants.java; spring-projects/spring-boot, TomcatServerProperties.java
  settings:
    threads: 200
    queue: {capacity: 8092} # maxConnections, less the threads, and acceptCount
    listenBacklog: 100 # acceptCount
    keepAliveTimeout: 60s
    startTime: 15s
    warmUp: {duration: 30s, slowdown: 3}
  guesses: {startTime: a small Spring application on one core, warmUp: the JIT compiler's first minute}
  alternatives: {threads: [20], queue.capacity: [100], startTime: [3s, 60s]}
  switches: {spring.threads.virtual.enabled: tomcat-virtual}
  clients: {http: java-http-client, grpc: grpc-client, sql: hikaricp, redis: lettuce}
  recognise:
    images: ["tomcat:*", tomcat]
    scopes: ["io.opentelemetry.tomcat-*", "io.opentelemetry.spring-webmvc-*"]
    variables: ["SERVER_TOMCAT_*", "SPRING_*"]
    probes: ["/actuator/*"]
    runtimes: [java, "OpenJDK*"]
  overrides:
    - {key: threads, variables: [SERVER_TOMCAT_THREADS_MAX], properties: [server.tomcat.threads.max, server.tomcat.max-threads], add: SERVER_TOMCAT_THREADS_MAX}
    - {key: queue.capacity, properties: [server.tomcat.threads.max-queue-capacity]}
    - {key: queue.capacity, properties: [server.tomcat.max-connections], plus: -100, zero: "100000"} # at 200 threads and an acceptCount of 100
    - {key: keepAliveTimeout, properties: [server.tomcat.keep-alive-timeout], unit: ms, zero: 3650d, add: SERVER_TOMCAT_KEEPALIVETIMEOUT}
  advice:
    onSigterm: "set server.shutdown=graceful"

- name: tomcat-virtual
  role: server
  title: Tomcat with virtual threads
  version: "10.1"
  source: apache/tomcat, AbstractEndpoint.java; spring-projects/spring-boot, TomcatServerProperties.java
  settings:
    style: async
    threads: 64 # so that only the cores limit its CPU
    maxInFlight: 8192 # maxConnections; threads.max has no effect
    queue: {capacity: 100} # acceptCount
    listenBacklog: 100
    keepAliveTimeout: 60s
    startTime: 15s
    warmUp: {duration: 30s, slowdown: 3}
  guesses: {startTime: a small Spring application on one core, warmUp: the JIT compiler's first minute}
  alternatives: {maxInFlight: [200], startTime: [3s, 60s]} # before Java 21, the pool stays
  clients: {http: java-http-client, grpc: grpc-client, sql: hikaricp, redis: lettuce}
  overrides:
    - {key: maxInFlight, properties: [server.tomcat.max-connections], zero: "100000", add: SERVER_TOMCAT_MAXCONNECTIONS}
    - {key: keepAliveTimeout, properties: [server.tomcat.keep-alive-timeout], unit: ms, zero: 3650d, add: SERVER_TOMCAT_KEEPALIVETIMEOUT}
  advice:
    onSigterm: "set server.shutdown=graceful"

- name: netty
  role: server
  title: Reactor Netty, as Spring WebFlux uses it
  version: "1.4"
  source: reactor/reactor-netty, LoopResources.java and HttpServer.java
  settings:
    style: async
    threads: 4
    maxInFlight: 100000
    queue: {capacity: 4096}
    listenBacklog: 4096
    keepAliveTimeout: 3650d
    startTime: 15s
    warmUp: {duration: 30s, slowdown: 3}
  guesses:
    threads: one event loop for each core, and at least 4
    startTime: a small Spring application on one core
    warmUp: the JIT compiler's first minute
  alternatives: {maxInFlight: [200], startTime: [3s, 60s]}
  clients: {http: reactor-netty, grpc: grpc-client, sql: hikaricp, redis: lettuce}
  recognise:
    scopes: ["io.opentelemetry.netty-4*", "io.opentelemetry.spring-webflux-*"]
    variables: ["SPRING_WEBFLUX_*", "SPRING_R2DBC_*", "SPRING_CLOUD_GATEWAY_*"]
  overrides:
    - {key: threads, properties: [reactor.netty.ioWorkerCount]}

- name: node
  role: server
  title: Node.js
  version: "20"
  source: nodejs/node, lib/net.js and lib/_http_server.js
  settings:
    style: async
    threads: 1
    maxInFlight: 100000
    queue: {capacity: 511}
    listenBacklog: 511
    keepAliveTimeout: 5s
    startTime: 2s
  guesses: {startTime: loading a small application's modules}
  alternatives: {maxInFlight: [200]}
  clients: {http: undici, grpc: grpc-client, sql: node-postgres, redis: ioredis}
  recognise:
    commands: [node, nodemon, npm, yarn, pnpm, next start]
    images: ["node:*", node]
    scopes: ["@opentelemetry/instrumentation-*"]
    variables: [NODE_ENV, NODE_OPTIONS]
    runtimes: [nodejs]
  advice:
    keepAliveTimeout: "set server.keepAliveTimeout = {millis}"
    onSigterm: "call server.close() in process.on('SIGTERM')"

- name: gunicorn
  role: server
  title: gunicorn with sync workers
  version: "26.1"
  source: benoitc/gunicorn, config.py, arbiter.py and workers/sync.py
  settings:
    workers: 1
    threads: 1
    queue: {capacity: 2048}
    workerTimeout: 30s
    idleConnectionHoldsThread: true
    startTime: 2s
  guesses: {startTime: importing a small application}
  alternatives: {workers: [9]} # the manual's 2 x cores + 1
  switches: {threads: gunicorn-gthread}
  clients: {http: requests, grpc: grpc-client, sql: django, redis: redis-py}
  recognise:
    commands: [gunicorn]
    arguments: [GUNICORN_CMD_ARGS]
    files: ["gunicorn*"]
    scopes: [opentelemetry.instrumentation.django, opentelemetry.instrumentation.flask, opentelemetry.instrumentation.wsgi]
    variables: ["GUNICORN_*", DJANGO_SETTINGS_MODULE]
    runtimes: [python, cpython]
  overrides:
    - {key: workers, flags: [--workers, -w], variables: [GUNICORN_WORKERS, WEB_CONCURRENCY], properties: [workers], add: WEB_CONCURRENCY}
    - {key: threads, flags: [--threads], variables: [GUNICORN_THREADS], properties: [threads]}
    - {key: queue.capacity, flags: [--backlog], properties: [backlog]}
    - {key: workerTimeout, flags: [--timeout, -t], variables: [GUNICORN_TIMEOUT], properties: [timeout], unit: s, zero: 3650d}

- name: gunicorn-gthread
  role: server
  title: gunicorn with threads
  version: "26.1"
  source: benoitc/gunicorn, config.py and workers/gthread.py
  settings:
    workers: 1
    threads: 1
    coresPerWorker: 1
    queue: {capacity: 3048} # worker_connections of one worker, and the backlog
    listenBacklog: 2048
    keepAliveTimeout: 2s
    startTime: 2s
  guesses: {startTime: importing a small application}
  alternatives: {workers: [9]}
  clients: {http: requests, grpc: grpc-client, sql: django, redis: redis-py}
  recognise:
    commands: ["gunicorn *gthread"]
    arguments: [GUNICORN_CMD_ARGS]
    files: ["gunicorn*"]
  overrides:
    - {key: workers, flags: [--workers, -w], variables: [GUNICORN_WORKERS, WEB_CONCURRENCY], properties: [workers], add: WEB_CONCURRENCY}
    - {key: threads, flags: [--threads], variables: [GUNICORN_THREADS], properties: [threads]}
    - {key: keepAliveTimeout, flags: [--keep-alive], properties: [keepalive], unit: s}

- name: gunicorn-gevent
  like: gunicorn-gthread
  title: gunicorn with green threads
  source: benoitc/gunicorn, config.py and workers/ggevent.py
  settings: {style: async, maxInFlight: 1000, queue: {capacity: 2048}}
  recognise:
    commands: ["gunicorn *gevent", "gunicorn *eventlet"]
    arguments: [GUNICORN_CMD_ARGS]
    files: ["gunicorn*"]
  overrides:
    - {key: workers, flags: [--workers, -w], variables: [GUNICORN_WORKERS, WEB_CONCURRENCY], properties: [workers], add: WEB_CONCURRENCY}
    - {key: maxInFlight, flags: [--worker-connections], properties: [worker_connections]}
    - {key: keepAliveTimeout, flags: [--keep-alive], properties: [keepalive], unit: s}

- name: uvicorn
  role: server
  title: uvicorn with async handlers
  version: "0.35"
  source: encode/uvicorn, config.py and protocols/http/h11_impl.py
  settings:
    workers: 1
    style: async
    threads: 1
    maxInFlight: 100000
    queue: {capacity: 2048}
    listenBacklog: {sameAs: queue.capacity}
    keepAliveTimeout: 5s
    startTime: 2s
  guesses: {startTime: importing a small application}
  alternatives: {maxInFlight: [40]} # handlers that are plain functions share 40 threads
  clients: {http: httpx, grpc: grpc-client, sql: sqlalchemy, redis: redis-py}
  recognise:
    commands: [uvicorn, "gunicorn *Uvicorn*Worker", fastapi run]
    arguments: [GUNICORN_CMD_ARGS]
    scopes: [opentelemetry.instrumentation.fastapi, opentelemetry.instrumentation.starlette, opentelemetry.instrumentation.asgi]
    files: ["gunicorn*"]
    variables: ["UVICORN_*"]
  overrides:
    - {key: workers, flags: [--workers, -w], variables: [UVICORN_WORKERS, GUNICORN_WORKERS, WEB_CONCURRENCY], properties: [workers], add: WEB_CONCURRENCY}
    - {key: maxInFlight, flags: [--limit-concurrency], variables: [UVICORN_LIMIT_CONCURRENCY]} # further requests wait here, but really get 503
    - {key: queue.capacity, flags: [--backlog], variables: [UVICORN_BACKLOG]}
    - {key: keepAliveTimeout, flags: [--timeout-keep-alive], variables: [UVICORN_TIMEOUT_KEEP_ALIVE], unit: s}

- name: uvicorn-threads
  role: server
  title: uvicorn with FastAPI's plain def handlers
  version: "0.35"
  source: encode/uvicorn, config.py; agronholm/anyio 4.14, _backends/_asyncio.py
  settings:
    workers: 1
    threads: 40
    coresPerWorker: 1
    queue: {capacity: 100000}
    listenBacklog: 2048
    keepAliveTimeout: 5s
    startTime: 2s
  guesses: {startTime: importing a small application}
  alternatives: {threads: [1000]}
  clients: {http: requests, grpc: grpc-client, sql: sqlalchemy, redis: redis-py}
  advice:
    threads: "set anyio.to_thread.current_default_thread_limiter().total_tokens = {value}"

- name: uwsgi
  role: server
  title: uWSGI
  version: "2.0.30"
  source: unbit/uwsgi, core/init.c and core/uwsgi.c
  settings:
    workers: 1
    threads: 1
    coresPerWorker: 1
    queue: {capacity: 100}
    startTime: 2s
  guesses: {startTime: importing a small application}
  alternatives: {workers: [8]}
  clients: {http: requests, grpc: grpc-client, sql: django, redis: redis-py}
  recognise:
    commands: [uwsgi]
    files: ["*uwsgi*"]
    variables: ["UWSGI_*"]
  overrides:
    - {key: workers, flags: [--processes, --workers, -p], variables: [UWSGI_PROCESSES, UWSGI_WORKERS], properties: [uwsgi.processes, uwsgi.workers]}
    - {key: threads, flags: [--threads], variables: [UWSGI_THREADS], properties: [uwsgi.threads]}
    - {key: queue.capacity, flags: [--listen, -l], variables: [UWSGI_LISTEN], properties: [uwsgi.listen]}
    - {key: workerTimeout, flags: [--harakiri, -t], variables: [UWSGI_HARAKIRI], properties: [uwsgi.harakiri], unit: s, zero: 3650d}
  advice:
    onSigterm: "set hook-master-start = unix_signal:15 gracefully_kill_them_all"

- name: puma
  role: server
  title: Puma on MRI
  version: "8.0"
  source: puma/puma, configuration.rb and binder.rb
  settings:
    workers: 1
    threads: 5
    coresPerWorker: 1
    queue: {capacity: 1024}
    skipAbandoned: true
    keepAliveTimeout: 65s
    startTime: 5s
  guesses: {startTime: booting a small Rails application}
  alternatives: {threads: [3, 32]} # Rails' template sets 3
  clients: {http: net-http, grpc: grpc-client, sql: activerecord, redis: redis-rb}
  recognise:
    commands: [puma, rails server, rails s]
    files: ["puma*.rb"]
    scopes: ["OpenTelemetry::Instrumentation::Rack"]
    variables: [RAILS_ENV, RACK_ENV, RAILS_MAX_THREADS, "PUMA_*"]
    runtimes: [ruby]
  overrides:
    - {key: workers, flags: [--workers, -w], variables: [WEB_CONCURRENCY], properties: [workers], zero: "1"}
    - {key: threads, flags: [--threads, -t], variables: [RAILS_MAX_THREADS, PUMA_MAX_THREADS, MAX_THREADS], readBy: {RAILS_MAX_THREADS: puma.rb}, properties: [threads]}
    - {key: keepAliveTimeout, variables: [PUMA_PERSISTENT_TIMEOUT], unit: s}

- name: php-fpm
  role: server
  title: PHP-FPM of the official image
  version: "8.4"
  source: php/php-src, sapi/fpm/www.conf.in; docker-library/php, fpm/Dockerfile
  settings:
    workers: 5
    threads: 1
    queue: {capacity: 4096} # the kernel's somaxconn
  alternatives: {workers: [50]}
  clients: {http: guzzle, sql: pdo, redis: phpredis}
  recognise:
    commands: ["php-fpm*"]
    images: ["*:*fpm*"]
    scopes: ["io.opentelemetry.contrib.php.*"]
    runtimes: [php, fpm-fcgi]
  overrides:
    - {key: workers, variables: [PHP_FPM_MAX_CHILDREN, PHP_FPM_PM_MAX_CHILDREN], properties: ["*pm.max_children"]}
    - {key: queue.capacity, properties: ["*listen.backlog"], zero: "4096"}
    - {key: workerTimeout, properties: ["*.request_terminate_timeout"], unit: s, zero: 3650d}

- name: go
  role: server
  title: Go's net/http
  version: "1.19"
  source: golang/go, net/http/server.go and net/sock_linux.go
  settings:
    style: async
    threads: 64 # so that only the cores limit its CPU
    maxInFlight: 100000
    queue: {capacity: 4096}
    listenBacklog: 4096
    keepAliveTimeout: 3650d
  alternatives: {maxInFlight: [200]}
  clients: {http: go-http, grpc: grpc-client, sql: database-sql, redis: go-redis}
  recognise:
    commands: [go run]
    images: ["golang:*"]
    builders: ["golang:*"]
    scopes: ["*/otelhttp", "*/otelgin", "*/otelmux", "*/otelecho", "*/otelchi"]
    variables: [GOMAXPROCS, GOMEMLIMIT, GIN_MODE]
    runtimes: [go]
  advice:
    keepAliveTimeout: "set http.Server.IdleTimeout to {millis} * time.Millisecond"
    onSigterm: "call Server.Shutdown after SIGTERM, and wait for it"

- name: kestrel
  like: go
  title: Kestrel of ASP.NET Core
  version: "8"
  source: dotnet/aspnetcore, KestrelServerLimits.cs and SocketTransportOptions.cs
  settings: {queue: {capacity: 512}, listenBacklog: 512, keepAliveTimeout: 130s, startTime: 3s}
  guesses: {startTime: a small application on one core}
  clients: {http: dotnet-http, sql: npgsql, redis: stackexchange-redis}
  recognise:
    commands: [dotnet]
    images: ["dotnet/aspnet*"]
    scopes: ["Microsoft.AspNetCore*", OpenTelemetry.Instrumentation.AspNetCore]
    variables: ["ASPNETCORE_*", "ConnectionStrings__*"]
    runtimes: [dotnet, .NET]
  advice:
    keepAliveTimeout: "set Limits.KeepAliveTimeout = TimeSpan.FromMilliseconds({millis})"
    onSigterm: "let HostOptions.ShutdownTimeout outlast the open requests"

- name: grpc
  role: server
  speaks: grpc
  title: gRPC server of Go or Java
  version: "1.85"
  source: grpc/grpc-go, server.go; grpc/grpc-java, NettyServerBuilder.java
  settings:
    style: async
    threads: 64 # so that only the cores limit its CPU
    maxInFlight: 100000
    queue: {capacity: 4096}
    listenBacklog: 4096
    keepAliveTimeout: 3650d
    deadlines: true
  alternatives: {maxInFlight: [100]} # Python's server has a thread pool
  clients: {grpc: grpc-client} # its other clients depend on the language
  recognise:
    scopes: ["io.opentelemetry.grpc-*", "*/otelgrpc"]
    probes: [/grpc.health.v1.Health/Check]
  advice:
    onSigterm: "call GracefulStop() in Go, or shutdown() and awaitTermination() in Java, after SIGTERM"

# ---- HTTP and gRPC clients

- name: java-http-client
  role: client
  speaks: http
  title: The JDK's HttpClient
  version: "25"
  source: openjdk/jdk, java.net.http/module-info.java and HttpRequest.java
  settings:
    timeout: none
    connectionPool: {name: {sameAs: target}, maxConnections: 100000, idleTimeout: 30s}
    retries: {max: 1, retryOn: {value: [connect-failure, disconnect], unless: retries.max}}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: [io.opentelemetry.java-http-client]
  overrides:
    - {key: timeout, properties: [spring.http.clients.read-timeout, spring.http.client.read-timeout], unit: ms, zero: none}
    - {key: connectTimeout, properties: [spring.http.clients.connect-timeout, spring.http.client.connect-timeout], unit: ms, zero: 3650d}
  advice:
    timeout: "call timeout(Duration.ofMillis({millis})) on each HttpRequest.Builder"

- name: http-url-connection
  like: java-http-client
  title: The JDK's HttpURLConnection
  source: openjdk/jdk, URLConnection.java and sun/net/www/http/KeepAliveCache.java
  settings: {connectionPool: {idleTimeout: 5s, maxIdle: {value: 5, atMost: connectionPool.maxConnections}}}
  recognise:
    scopes: [io.opentelemetry.http-url-connection]
  advice:
    timeout: "call setReadTimeout({millis})"

- name: apache-httpclient
  like: java-http-client
  title: Apache HttpClient
  version: "5"
  source: apache/httpcomponents-client, PoolingHttpClientConnectionManager.java, RequestConfig.java and DefaultHttpRequestRetryStrategy.java
  settings:
    timeout: 3m
    connectionPool: {maxConnections: 5, maxPendingRequests: 100000, idleTimeout: 3m}
    retries: {max: 1, retryOn: {value: [disconnect], unless: retries.max}}
  alternatives: {timeout: [2s], connectionPool.maxConnections: [200]}
  recognise:
    scopes: ["io.opentelemetry.apache-httpclient-*"]
  advice:
    timeout: "call RequestConfig.custom().setResponseTimeout(Timeout.ofMilliseconds({millis}))"
    connectionPool.maxConnections: "call setDefaultMaxPerRoute({value}) on the connection manager, and keep setMaxTotal above it"

- name: okhttp
  like: java-http-client
  title: OkHttp, with blocking calls
  version: "5.4"
  source: square/okhttp, OkHttpClient.kt and ConnectionPool.kt
  settings:
    timeout: 10s
    connectionPool: {idleTimeout: 5m, maxIdle: {value: 5, atMost: connectionPool.maxConnections}}
  alternatives: {timeout: [2s, none]}
  recognise:
    scopes: ["io.opentelemetry.okhttp-*"]
  advice:
    timeout: "call readTimeout(Duration.ofMillis({millis})) on the OkHttpClient.Builder"

- name: feign
  like: apache-httpclient
  title: Spring Cloud OpenFeign on Apache HttpClient
  version: "5.0"
  source: spring-cloud/spring-cloud-openfeign, FeignHttpClientProperties.java; OpenFeign/feign, Request.java
  settings: {timeout: 60s, connectTimeout: {value: 10s, atMost: timeout}, connectionPool: {maxConnections: 50}}
  alternatives: {timeout: [2s], connectionPool.maxConnections: [5]}
  recognise:
    variables: ["SPRING_CLOUD_OPENFEIGN_*"]
  overrides:
    - {key: timeout, properties: [spring.cloud.openfeign.client.config.default.read-timeout], unit: ms}
    - {key: connectionPool.maxConnections, properties: [spring.cloud.openfeign.httpclient.max-connections-per-route]}
  advice:
    timeout: "set spring.cloud.openfeign.client.config.default.read-timeout to {millis}"
    connectionPool.maxConnections: "set spring.cloud.openfeign.httpclient.max-connections-per-route to {value}"

- name: reactor-netty
  like: java-http-client
  title: Reactor Netty, as Spring's WebClient uses it
  version: "1.4"
  source: reactor/reactor-netty, ConnectionProvider.java and TcpResources.java
  settings:
    connectTimeout: {value: 30s, atMost: timeout}
    connectionPool: {maxConnections: 500, maxPendingRequests: 1000, pendingTimeout: 45s, idleTimeout: 3650d}
    retries: {max: 1, retryOn: {value: [disconnect], unless: retries.max}}
  alternatives: {timeout: [2s], connectionPool.maxConnections: [16]}
  recognise:
    scopes: ["io.opentelemetry.reactor-netty-*", "io.opentelemetry.netty-4*"]
  overrides:
    - {key: connectionPool.maxConnections, properties: [reactor.netty.pool.maxConnections]}
    - {key: connectionPool.pendingTimeout, properties: [reactor.netty.pool.acquireTimeout], unit: ms}
  advice:
    timeout: "call HttpClient.responseTimeout(Duration.ofMillis({millis}))"
    connectionPool.maxConnections: "call maxConnections({value}) on the ConnectionProvider.Builder"

- name: undici
  role: client
  speaks: http
  title: undici, which is fetch in Node.js
  version: "8.10"
  source: nodejs/undici, lib/dispatcher/client.js and lib/core/connect.js
  settings:
    timeout: 300s
    connectTimeout: {value: 10s, atMost: timeout}
    connectionPool: {name: {sameAs: target}, maxConnections: 100000, idleTimeout: 4s}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["@opentelemetry/instrumentation-undici"]
  advice:
    timeout: "pass signal: AbortSignal.timeout({millis}) to fetch"
    connectionPool.maxConnections: "use the dispatcher new Agent({connections: {value}})"

- name: axios
  role: client
  speaks: http
  title: axios on the agent of Node.js
  version: "1.7"
  source: axios/axios, lib/defaults/index.js; nodejs/node 20, lib/_http_agent.js
  settings:
    timeout: none
    connectionPool: {name: {sameAs: target}, maxConnections: 100000, idleTimeout: 5s}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["@opentelemetry/instrumentation-http"]
  advice:
    timeout: "pass timeout: {millis}"
    connectionPool.maxConnections: "pass httpAgent: new http.Agent({keepAlive: true, maxSockets: {value}})"

- name: requests
  role: client
  speaks: http
  title: Python's requests, without a session
  version: "2.34"
  source: psf/requests, api.py and adapters.py
  settings: {timeout: none}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: [opentelemetry.instrumentation.requests, "opentelemetry.instrumentation.urllib*"]
  advice:
    timeout: "pass timeout={seconds} to each request"

- name: httpx
  role: client
  speaks: http
  title: httpx
  version: "0.28"
  source: encode/httpx, _config.py
  settings:
    timeout: 5s
    connectionPool:
      name: {sameAs: target}
      maxConnections: 100
      maxPendingRequests: 100000
      maxIdle: {value: 20, atMost: connectionPool.maxConnections}
      idleTimeout: 5s
  alternatives: {timeout: [none]}
  recognise:
    scopes: [opentelemetry.instrumentation.httpx]
  advice:
    timeout: "pass timeout={seconds} to the client"
    connectionPool.maxConnections: "pass limits=httpx.Limits(max_connections={value})"

- name: net-http
  role: client
  speaks: http
  title: Ruby's Net::HTTP
  version: "3.1"
  source: ruby/net-http, lib/net/http.rb
  settings:
    timeout: 60s
    totalTimeout: 120s
    retries: {max: 1, retryOn: {value: [timeout, disconnect], unless: retries.max}} # max_retries, for idempotent requests
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["OpenTelemetry::Instrumentation::Net::HTTP", "OpenTelemetry::Instrumentation::Faraday"]
  advice:
    timeout: "set read_timeout = {seconds}"
    retries.max: "set max_retries = {value}"

- name: guzzle
  like: requests
  title: PHP's Guzzle
  version: "7"
  source: guzzle/guzzle, src/RequestOptions.php and src/Handler/CurlFactory.php
  settings: {timeout: none, connectTimeout: {value: 300s, atMost: timeout}}
  recognise:
    scopes: [io.opentelemetry.contrib.php.guzzle]
  advice:
    timeout: "pass 'timeout' => {seconds}"

- name: go-http
  role: client
  speaks: http
  title: Go's http.Client
  version: "1.19"
  source: golang/go, net/http/client.go and transport.go
  settings:
    timeout: none
    connectTimeout: {value: 30s, atMost: timeout}
    connectionPool:
      name: {sameAs: target}
      maxConnections: 100000
      maxIdle: {value: 2, atMost: connectionPool.maxConnections}
      idleTimeout: 90s
    retries: {max: 1, retryOn: {value: [disconnect], unless: retries.max}} # on a connection that the server had closed
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["*/otelhttp"]
  advice:
    timeout: "set http.Client.Timeout to {millis} * time.Millisecond"
    connectionPool.maxConnections: "set Transport.MaxConnsPerHost to {value}"

- name: dotnet-http
  role: client
  speaks: http
  title: .NET's HttpClient
  version: "8"
  source: dotnet/runtime, HttpClient.cs and HttpHandlerDefaults.cs
  settings:
    timeout: 100s
    connectionPool: {name: {sameAs: target}, maxConnections: 100000, idleTimeout: 60s}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: [System.Net.Http, "OpenTelemetry.Instrumentation.Http*"]
  advice:
    timeout: "set HttpClient.Timeout = TimeSpan.FromMilliseconds({millis})"
    connectionPool.maxConnections: "set SocketsHttpHandler.MaxConnectionsPerServer = {value}"

- name: grpc-client
  role: client
  speaks: grpc
  title: gRPC client of Go or Java
  version: "1.85"
  source: grpc/grpc-go, dialoptions.go; grpc/grpc-java, ManagedChannelImplBuilder.java
  settings:
    timeout: none
    connectionPool: {name: {sameAs: target}, protocol: grpc, maxConnections: 100000}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["io.opentelemetry.grpc-*", opentelemetry.instrumentation.grpc, "@opentelemetry/instrumentation-grpc", "*/otelgrpc"]
  advice:
    timeout: "give each call a deadline of {value}: context.WithTimeout in Go, withDeadlineAfter in Java"

- name: aws-sdk-java
  role: client
  speaks: http
  title: AWS SDK for Java
  version: "2"
  source: aws/aws-sdk-java-v2, SdkHttpConfigurationOption.java and SdkDefaultRetrySetting.java
  settings:
    timeout: 30s
    totalTimeout: 3650d
    connectTimeout: {value: 2s, atMost: timeout}
    connectionPool: {name: {sameAs: target}, maxConnections: 50, maxPendingRequests: 100000, pendingTimeout: 10s}
    retries: {max: 3, backoff: {base: 100ms, max: 20s}}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["io.opentelemetry.aws-sdk-*"]
  advice:
    timeout: "call apiCallAttemptTimeout(Duration.ofMillis({millis})) in the override configuration"
    connectionPool.maxConnections: "call maxConnections({value}) on the HTTP client's builder"

- name: botocore
  role: client
  speaks: http
  title: botocore, in its legacy mode of retries
  version: "1.43"
  source: boto/botocore, endpoint.py and data/_retry.json
  settings:
    timeout: 60s
    totalTimeout: 3650d
    retries: {max: 4, backoff: {base: 1s, max: 8s}}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: [opentelemetry.instrumentation.botocore]
  advice:
    timeout: "pass Config(read_timeout={seconds})"
    retries.max: "pass Config(retries={'max_attempts': {value}})"

# ---- SQL clients and pools

- name: hikaricp
  role: client
  speaks: sql
  title: HikariCP
  version: "6.0"
  source: brettwooldridge/HikariCP, HikariConfig.java
  settings:
    timeout: none
    connectionPool:
      name: {sameAs: target}
      maxConnections: 10
      minIdle: {sameAs: connectionPool.maxConnections}
      maxPendingRequests: 100000
      pendingTimeout: 30s
      maxConnectionAge: 30m
  alternatives: {timeout: [2s], connectionPool.maxConnections: [50]}
  recognise:
    scopes: [io.opentelemetry.jdbc]
    variables: ["SPRING_DATASOURCE_*"]
  overrides:
    - {key: connectionPool.maxConnections, properties: [spring.datasource.hikari.maximum-pool-size], add: SPRING_DATASOURCE_HIKARI_MAXIMUMPOOLSIZE}
    - {key: connectionPool.minIdle, properties: [spring.datasource.hikari.minimum-idle], add: SPRING_DATASOURCE_HIKARI_MINIMUMIDLE}
    - {key: connectionPool.pendingTimeout, properties: [spring.datasource.hikari.connection-timeout], unit: ms, zero: 3650d}
    - {key: timeout, parameters: [socketTimeout], unit: s, zero: none, product: postgres}
    - {key: timeout, parameters: [socketTimeout], unit: ms, zero: none, product: mysql}
  advice:
    timeout: "set the driver's socketTimeout to {value}; PostgreSQL's takes whole seconds, MySQL's milliseconds"
    connectionPool.maxConnections: "set maximumPoolSize to {value}"
    connectionPool.pendingTimeout: "set connectionTimeout to {millis}"

- name: node-postgres
  role: client
  speaks: sql
  title: node-postgres
  version: "8.23"
  source: brianc/node-postgres, pg-pool/index.js and pg/lib/defaults.js
  settings:
    timeout: none
    connectionPool:
      name: {sameAs: target}
      maxConnections: 10
      maxPendingRequests: 100000
      pendingTimeout: 3650d
      idleTimeout: 10s
      exitOnBrokenConnection: true # unless the code listens for the pool's errors
  alternatives: {timeout: [2s], connectionPool.maxConnections: [50], connectionPool.exitOnBrokenConnection: [false]}
  recognise:
    scopes: ["@opentelemetry/instrumentation-pg"]
    products: [postgres, cockroachdb]
  advice:
    timeout: "pass query_timeout: {millis} to the Pool"
    connectionPool.maxConnections: "pass max: {value} to the Pool"
    connectionPool.pendingTimeout: "pass connectionTimeoutMillis: {millis} to the Pool"
    connectionPool.exitOnBrokenConnection: "listen with pool.on('error')"

- name: sqlalchemy
  role: client
  speaks: sql
  title: SQLAlchemy's QueuePool
  version: "2.0"
  source: sqlalchemy/sqlalchemy, pool/impl.py
  settings:
    timeout: none
    connectionPool:
      name: {sameAs: target}
      maxConnections: 15 # pool_size and max_overflow
      maxIdle: {value: 5, atMost: connectionPool.maxConnections}
      maxPendingRequests: 100000
      pendingTimeout: 30s
  alternatives: {timeout: [2s], connectionPool.maxConnections: [50]}
  recognise:
    scopes: [opentelemetry.instrumentation.sqlalchemy]
    variables: ["SQLALCHEMY_*"]
  overrides:
    - {key: connectionPool.maxConnections, variables: [SQLALCHEMY_POOL_SIZE], plus: 10, plusVariable: SQLALCHEMY_MAX_OVERFLOW, zero: "100000"}
    - {key: connectionPool.pendingTimeout, variables: [SQLALCHEMY_POOL_TIMEOUT], unit: s}
  advice:
    timeout: "give the driver a timeout of {value} in connect_args, such as PyMySQL's read_timeout"
    connectionPool.maxConnections: "pass pool_size={value} and max_overflow=0 to create_engine"
    connectionPool.pendingTimeout: "pass pool_timeout={seconds} to create_engine"

- name: django
  role: client
  speaks: sql
  title: Django, which connects anew for each request
  version: "6.1"
  source: docs.djangoproject.com, ref/databases
  settings: {timeout: none}
  alternatives: {timeout: [2s]}
  recognise:
    variables: [DJANGO_SETTINGS_MODULE]
  advice:
    timeout: "give the driver a timeout of {value} in the database's OPTIONS, such as MySQL's read_timeout"

- name: pdo
  like: django
  title: PHP's PDO, which connects anew for each request
  version: "8.4"
  source: php/php-src, ext/pdo_pgsql/pgsql_driver.c and ext/pdo_mysql/mysql_driver.c
  settings: {timeout: none, connectTimeout: {value: 30s, atMost: timeout}} # PDO::ATTR_TIMEOUT
  recognise:
    scopes: [io.opentelemetry.contrib.php.pdo]
  advice:
    timeout: "give the driver a timeout of {value}, such as mysqlnd.net_read_timeout"

- name: activerecord
  role: client
  speaks: sql
  title: ActiveRecord
  version: "8.2"
  source: rails/rails, database_configurations/hash_config.rb and postgresql.yml.tt
  settings:
    timeout: none
    connectionPool:
      name: {sameAs: target}
      maxConnections: 5
      maxPendingRequests: 100000
      pendingTimeout: 5s
      idleTimeout: 300s
  alternatives: {timeout: [2s], connectionPool.maxConnections: [50]}
  recognise:
    scopes: ["OpenTelemetry::Instrumentation::ActiveRecord", "OpenTelemetry::Instrumentation::PG"]
    variables: [RAILS_ENV]
  overrides:
    - {key: connectionPool.maxConnections, variables: [DB_POOL, RAILS_MAX_THREADS], readBy: {DB_POOL: database.yml, RAILS_MAX_THREADS: database.yml}, properties: [production.pool, production.max_connections], parameters: [pool]}
    - {key: connectionPool.pendingTimeout, properties: [production.checkout_timeout], parameters: [checkout_timeout], unit: s}
  advice:
    connectionPool.maxConnections: "set pool: {value} in database.yml"
    connectionPool.pendingTimeout: "set checkout_timeout: {seconds} in database.yml"

- name: database-sql
  role: client
  speaks: sql
  title: Go's database/sql
  version: "1.19"
  source: golang/go, database/sql/sql.go
  settings:
    timeout: none
    connectionPool:
      name: {sameAs: target}
      maxConnections: 100000
      maxPendingRequests: 100000
      pendingTimeout: 3650d
      maxIdle: {value: 2, atMost: connectionPool.maxConnections}
  alternatives: {timeout: [2s], connectionPool.maxConnections: [10]}
  recognise:
    scopes: ["*/otelsql"]
  advice:
    timeout: "call QueryContext with context.WithTimeout(ctx, {millis}*time.Millisecond)"
    connectionPool.maxConnections: "call SetMaxOpenConns({value})"

- name: npgsql
  role: client
  speaks: sql
  title: Npgsql
  version: "11"
  source: npgsql/npgsql, NpgsqlConnectionStringBuilder.cs and NpgsqlCommand.cs
  settings:
    timeout: 30s
    connectionPool:
      name: {sameAs: target}
      maxConnections: 100
      maxPendingRequests: 100000
      pendingTimeout: 15s
      idleTimeout: 300s
      maxConnectionAge: 1h
      cancelOnTimeout: true
  alternatives: {timeout: [2s], connectionPool.maxConnections: [10]}
  recognise:
    scopes: [Npgsql]
    products: [postgres, cockroachdb]
  overrides:
    - {key: connectionPool.maxConnections, parameters: [Maximum Pool Size, MaxPoolSize]}
    - {key: connectionPool.pendingTimeout, parameters: [Timeout], unit: s, zero: 3650d}
    - {key: timeout, parameters: [Command Timeout, CommandTimeout], unit: s, zero: none}

# ---- Redis clients

- name: lettuce
  role: client
  speaks: redis
  title: Lettuce
  version: "7.8"
  source: redis/lettuce, RedisURI.java, ClientOptions.java and resource/DefaultClientResources.java
  settings:
    timeout: 60s
    connectTimeout: {value: 10s, atMost: timeout}
    connectionPool:
      name: {sameAs: target}
      maxConnections: 100000 # one connection carries all commands
      offlineQueue: {reconnect: {base: 1ms, max: 30s, jitter: none}}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["io.opentelemetry.lettuce-*"]
    variables: ["SPRING_DATA_REDIS_*", "SPRING_REDIS_*"]
  overrides:
    - {key: timeout, properties: [spring.data.redis.timeout, spring.redis.timeout], unit: ms, zero: none, add: SPRING_DATA_REDIS_TIMEOUT}

- name: jedis
  role: client
  speaks: redis
  title: Jedis
  version: "8.0"
  source: redis/jedis, Protocol.java; apache/commons-pool, GenericObjectPoolConfig.java
  settings:
    timeout: 2s
    connectionPool: {name: {sameAs: target}, maxConnections: 8, maxPendingRequests: 100000, pendingTimeout: 3650d}
  alternatives: {timeout: [none], connectionPool.maxConnections: [128]}
  recognise:
    scopes: ["io.opentelemetry.jedis-*"]
    variables: ["SPRING_DATA_REDIS_JEDIS_*"]
  overrides:
    - {key: timeout, properties: [spring.data.redis.timeout], unit: ms, zero: none}
    - {key: connectionPool.maxConnections, properties: [spring.data.redis.jedis.pool.max-active], zero: "100000"}
  advice:
    timeout: "call socketTimeoutMillis({millis}) on the client configuration"
    connectionPool.maxConnections: "call setMaxTotal({value}) on the pool configuration"

- name: ioredis
  role: client
  speaks: redis
  title: ioredis
  version: "5.4"
  source: redis/ioredis, lib/redis/RedisOptions.ts
  settings:
    timeout: none
    connectTimeout: {value: 10s, atMost: timeout}
    connectionPool:
      name: {sameAs: target}
      maxConnections: 100000 # one connection carries all commands
      offlineQueue: {reconnect: {base: 50ms, max: 2s, jitter: none, growth: linear}, maxReconnects: 20}
  alternatives: {timeout: [2s]}
  recognise:
    scopes: ["@opentelemetry/instrumentation-ioredis"]
  advice:
    timeout: "pass commandTimeout: {millis}"

- name: go-redis
  role: client
  speaks: redis
  title: go-redis
  version: "9.7"
  source: redis/go-redis, options.go
  settings:
    timeout: 3s
    connectionPool: {name: {sameAs: target}, maxConnections: 40, maxPendingRequests: 100000}
    retries: {max: 3, backoff: {base: 8ms, max: 512ms}, retryOn: {value: [reset], unless: retries.max}}
  guesses: {connectionPool.maxConnections: 10 for each of 4 cores}
  alternatives: {timeout: [200ms]}
  recognise:
    scopes: ["*/redisotel"]
  overrides:
    - {key: connectionPool.maxConnections, parameters: [pool_size]}
    - {key: timeout, parameters: [read_timeout], unit: s}
  advice:
    timeout: "set Options.ReadTimeout to {millis} * time.Millisecond"
    connectionPool.maxConnections: "set Options.PoolSize to {value}"

- name: redis-py
  role: client
  speaks: redis
  title: redis-py
  version: "5.0" # 6.0 adds 3 retries; 8.0 has 10, a time-out of 5 s and 100 connections
  source: redis/redis-py, client.py and connection.py
  settings: {timeout: none}
  alternatives: {timeout: [2s, 5s]}
  recognise:
    scopes: [opentelemetry.instrumentation.redis]
  overrides:
    - {key: timeout, parameters: [socket_timeout], unit: s}
  advice:
    timeout: "pass socket_timeout={seconds}"
    connectionPool.maxConnections: "pass max_connections={value}"

- name: redis-rb
  role: client
  speaks: redis
  title: redis-rb
  version: "5"
  source: redis-rb/redis-client, lib/redis_client/config.rb; redis/redis-rb, lib/redis.rb
  settings: {timeout: 1s, retries: {max: 1, retryOn: {value: [reset], unless: retries.max}}}
  alternatives: {timeout: [5s]}
  recognise:
    scopes: ["OpenTelemetry::Instrumentation::Redis"]
  advice:
    timeout: "pass read_timeout: {seconds}"

- name: phpredis
  role: client
  speaks: redis
  title: phpredis
  version: "6"
  source: phpredis/phpredis, README.md; php/php-src, default_socket_timeout in php.ini-production
  settings: {timeout: 60s}
  alternatives: {timeout: [2s]}
  advice:
    timeout: "call setOption(Redis::OPT_READ_TIMEOUT, {seconds})"

- name: stackexchange-redis
  role: client
  speaks: redis
  title: StackExchange.Redis
  version: "2.8"
  source: StackExchange/StackExchange.Redis, docs/Configuration.md
  settings: {timeout: 5s}
  alternatives: {timeout: [200ms]}
  recognise:
    scopes: [OpenTelemetry.Instrumentation.StackExchangeRedis]
  overrides:
    - {key: timeout, parameters: [asyncTimeout, syncTimeout], unit: ms}
  advice:
    timeout: "set syncTimeout={millis} and asyncTimeout={millis}"

# ---- databases

- name: postgresql
  role: database
  title: PostgreSQL
  version: "15"
  source: postgres/postgres, postgresql.conf.sample
  settings: {preset: postgresql, maxConnections: 100} # the preset derives its listenBacklog, here 244
  recognise:
    products: [postgres]
    arguments: [POSTGRESQL_EXTRA_FLAGS]
    files: ["*.conf"]
  overrides:
    - {key: maxConnections, flags: [-N], variables: [POSTGRESQL_MAX_CONNECTIONS], properties: [max_connections]}
    - {key: statementTimeout, properties: [statement_timeout], unit: ms, zero: 3650d}

- name: innodb
  role: database
  title: MySQL and MariaDB
  version: "8"
  source: mysql/mysql-server, sql/sys_vars.cc
  settings: {preset: innodb, maxConnections: 151}
  recognise:
    products: [mysql]
    arguments: [MYSQL_EXTRA_FLAGS, MARIADB_EXTRA_FLAGS]
    files: ["*.cnf"]
  overrides:
    - {key: maxConnections, flags: [--max-connections, --max_connections], variables: [MYSQL_MAX_CONNECTIONS], properties: [mysqld.max_connections, mariadb.max_connections]}

- name: pgbouncer
  role: pooler
  title: PgBouncer in transaction mode
  version: "1.18"
  source: pgbouncer/pgbouncer, doc/config.md
  settings: {poolSize: 20, maxClientConn: 100, queryWaitTimeout: 120s}
  recognise:
    products: [pgbouncer]
    files: ["*.ini"]
  overrides:
    - {key: poolSize, variables: [PGBOUNCER_DEFAULT_POOL_SIZE, DEFAULT_POOL_SIZE], properties: [pgbouncer.default_pool_size, default_pool_size]}
    - {key: maxClientConn, variables: [PGBOUNCER_MAX_CLIENT_CONN, MAX_CLIENT_CONN], properties: [pgbouncer.max_client_conn, max_client_conn]}
    - {key: queryWaitTimeout, variables: [PGBOUNCER_QUERY_WAIT_TIMEOUT, QUERY_WAIT_TIMEOUT], properties: [pgbouncer.query_wait_timeout, query_wait_timeout], unit: s, zero: none}

# ---- workers

- name: sidekiq
  role: worker
  title: Sidekiq
  version: "8.1"
  source: sidekiq/sidekiq, config.rb, fetch.rb and job_retry.rb
  settings:
    threads: 5
    acknowledge: early
    jobRetries: {max: 25, backoff: {base: 15s, max: 30d, growth: quartic, jitter: none, spread: 10s}}
  alternatives: {threads: [25]}
  clients: {http: net-http, grpc: grpc-client, sql: activerecord, redis: redis-rb}
  recognise:
    commands: [sidekiq]
    files: ["sidekiq*"]
    scopes: ["OpenTelemetry::Instrumentation::Sidekiq"]
  overrides:
    - {key: threads, flags: [--concurrency, -c], variables: [SIDEKIQ_CONCURRENCY, RAILS_MAX_THREADS], readBy: {SIDEKIQ_CONCURRENCY: sidekiq.yml}, properties: [production.concurrency, concurrency]}

- name: celery
  role: worker
  title: Celery with its prefork pool
  version: "5.6"
  source: celery/celery, app/defaults.py and worker/worker.py
  settings:
    threads: 4
    prefork: true
    prefetchPerThread: 4
    acknowledge: early
  guesses: {threads: a process for each of the node's 4 cores}
  alternatives: {threads: [1, 32]}
  clients: {http: requests, grpc: grpc-client, sql: django, redis: redis-py}
  recognise:
    commands: [celery worker]
    scopes: [opentelemetry.instrumentation.celery]
  overrides:
    - {key: threads, flags: [--concurrency, -c, --autoscale], variables: [CELERY_WORKER_CONCURRENCY]}

- name: celery-solo
  role: worker
  title: Celery with its solo pool
  version: "5.6"
  source: celery/celery, app/defaults.py and concurrency/solo.py
  settings:
    threads: 1 # whatever the concurrency is
    prefetchPerThread: 4
    acknowledge: early
  clients: {http: requests, grpc: grpc-client, sql: django, redis: redis-py}
  recognise:
    commands: [celery worker --pool=solo, celery worker --pool solo, celery worker -P solo, celery worker -Psolo]
  advice:
    threads: "replace --pool=solo by --pool=prefork --concurrency={value}"

# ---- proxies

- name: ingress-nginx
  role: proxy
  title: ingress-nginx
  version: "1.15"
  source: kubernetes/ingress-nginx, internal/ingress/controller/config/config.go and rootfs/etc/nginx/lua/balancer.lua
  settings:
    preset: nginx
    timeout: 60s
    connectTimeout: 5s
    retries: {max: 2, retryOn: [reset]}
    maxFails: 0 # its balancer in Lua counts none
    maxConnections: 8192 # of one worker, as a request takes two
    upstreamIdleTimeout: 60s
  alternatives: {timeout: [5s]}
  recognise:
    classes: [nginx]
  overrides:
    - {key: timeout, annotations: [nginx.ingress.kubernetes.io/proxy-read-timeout], unit: s}
    - {key: connectTimeout, annotations: [nginx.ingress.kubernetes.io/proxy-connect-timeout], unit: s}
    - {key: retries.within, annotations: [nginx.ingress.kubernetes.io/proxy-next-upstream-timeout], unit: s}

# The next four have HAProxy's rules: a time-out limits each try, and a retry may go to the only host again.
- name: kong
  role: proxy
  title: Kong Gateway
  version: "3"
  source: Kong/kong, kong/db/schema/entities/services.lua
  settings:
    preset: haproxy
    timeout: 60s
    connectTimeout: 60s
    retries: {max: 5, retryOn: [reset], redispatch: true, backoff: {base: 1ms, max: 1ms}}
    abortOnClose: true
  alternatives: {timeout: [5s]}
  recognise:
    classes: [kong]

- name: caddy
  role: proxy
  title: Caddy
  version: "2"
  source: caddyserver/caddy, modules/caddyhttp/reverseproxy/httptransport.go; caddyserver.com/docs, reverse_proxy
  settings:
    preset: haproxy
    timeout: none
    connectTimeout: 3s
    lbPolicy: random
    retries: {max: 0, retryOn: [reset], redispatch: true, backoff: {base: 1ms, max: 1ms}}
    abortOnClose: true
  alternatives: {timeout: [5s]}

- name: traefik
  role: proxy
  title: Traefik
  version: "3"
  source: doc.traefik.io, ServersTransport
  settings:
    preset: haproxy
    timeout: none
    connectTimeout: 30s
    retries: {max: 0, retryOn: [connect-failure], redispatch: true, backoff: {base: 1ms, max: 1ms}}
    abortOnClose: true
  alternatives: {timeout: [5s]}
  recognise:
    classes: [traefik]

- name: spring-cloud-gateway
  role: proxy
  title: Spring Cloud Gateway
  version: "4"
  source: spring-cloud/spring-cloud-gateway, HttpClientProperties.java and RetryGatewayFilterFactory.java
  settings:
    preset: haproxy
    timeout: none
    connectTimeout: 30s
    retries: {max: 0, retryOn: [5xx], redispatch: true, backoff: {base: 1ms, max: 1ms}}
    abortOnClose: true
  alternatives: {timeout: [5s]}
