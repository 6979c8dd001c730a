runs: 3
duration: 80
warmup: 10
trigger: 12
slow: 0.9
programs:
  db: {software: postgres}
application:
  source: stack-gunicorn/shop.py
  command: gunicorn --workers 4 --bind 127.0.0.1:$(app) shop
  packages: {gunicorn: gunicorn, Django: python3-django, psycopg: python3-psycopg2}
loads:
  home: {target: app, path: /, timeout: 5}
  items: {target: app, path: /item, timeout: 5}
variants:
  overload: {misses: [home_p50]}
  frozen:
    loads: {items: {timeout: 60}} # so that only the server fails them
    steps: [{at: 12, action: freeze, program: db}, {at: 50, action: thaw, program: db}]
