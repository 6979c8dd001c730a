duration: 80
warmup: 10
trigger: 20
slow: 0.9
values: {slow-query: "1.84"}
programs:
  db: {software: postgres}
  app:
    software: uwsgi
    options: {processes: 12, listen: 100}
    endpoints:
      /: {sleep: 0.03}
      # PostgreSQL answers later while the row is 0.
      /item: {sleep: 0.02, port: $(db), sql: "SELECT pg_sleep(CASE n WHEN 0 THEN $(slow-query) ELSE 0.04 END) FROM stock WHERE id = 1"}
loads:
  home: {target: app, path: /, timeout: 3}
  items: {target: app, path: /item, timeout: 3}
  delay: {target: db, sql: "UPDATE stock SET n = 0", at: [20], timeout: 5, background: true}
  delay-ends: {target: db, sql: "UPDATE stock SET n = 1", at: [30], timeout: 5, background: true}
variants:
  base: {}
  remedy:
    # uWSGI cannot limit one path, so HAProxy does.
    programs: &proxy
      proxy:
        software: haproxy
        config: |
          defaults
            mode http
            timeout connect 60s
            timeout client 60s
            timeout server 60s
          frontend shop
            bind 127.0.0.1:$(proxy)
            use_backend item if { path /item }
            default_backend rest
          backend item
            server app 127.0.0.1:$(app) maxconn 6
          backend rest
            server app 127.0.0.1:$(app)
    loads: &through {home: {target: proxy}, items: {target: proxy}}
  slower: {values: {slow-query: "3.64"}}
  slower-remedy: {values: {slow-query: "3.64"}, programs: *proxy, loads: *through}
