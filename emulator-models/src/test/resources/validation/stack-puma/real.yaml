runs: 3
duration: 80
warmup: 10
trigger: 12
slow: 0.9
values: {threads: ""}
programs:
  db: {software: postgres}
application:
  source: stack-puma/config.ru
  command: puma --environment production --bind tcp://127.0.0.1:$(app) $(threads)
  packages: {Puma: puma, ActiveRecord: ruby-activerecord, ruby-pg: ruby-pg}
loads:
  home: {target: app, path: /, timeout: 5}
  items: {target: app, path: /item, timeout: 5}
variants:
  overload: {}
  frozen:
    loads: &patient {items: {timeout: 60}} # so that only the server fails them
    steps: &freeze [{at: 12, action: freeze, program: db}, {at: 50, action: thaw, program: db}]
  frozen-16-threads: {values: {threads: --threads 16}, loads: *patient, steps: *freeze} # more threads than connections
