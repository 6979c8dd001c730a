runs: 3
duration: 80
warmup: 10
trigger: 12
slow: 0.9
programs:
  db: {software: postgres}
application:
  source: stack-node/shop.cjs
  command: node shop.cjs
  packages: {Node.js: nodejs}
  modules: {node-postgres: pg@8.16.3}
loads:
  home: {target: app, path: /, timeout: 5}
  items: {target: app, path: /item, timeout: 5}
variants:
  overload: {}
  frozen:
    loads: {items: {timeout: 60}} # so that only the server fails them
    steps: [{at: 12, action: freeze, program: db}, {at: 50, action: thaw, program: db}]
