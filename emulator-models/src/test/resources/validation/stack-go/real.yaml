runs: 3
alone: true # a process of PostgreSQL starts for most requests
duration: 80
warmup: 10
trigger: 12
slow: 3.9
programs:
  db: {software: postgres}
application:
  source: stack-go/shop.go
  command: env GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE="$PWD/cache" GOTMPDIR="$PWD" go run shop.go
  packages: {Go: golang-go, lib/pq: golang-github-lib-pq-dev}
loads:
  home: {target: app, path: /, timeout: 5}
  items: {target: app, path: /item, timeout: 5}
variants:
  overload: {}
  frozen:
    misses: [items_failed, items_p50]
    loads: {items: {timeout: 60}} # so that only the server fails them
    steps: [{at: 12, action: freeze, program: db}, {at: 50, action: thaw, program: db}]
