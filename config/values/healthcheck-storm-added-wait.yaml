# The waits that health checks add in healthcheck-storm. They cost a second run, with the same seed and no checks.
#
#     ./cascade run healthcheck-storm --seed 1 -v --values config/values/healthcheck-storm-added-wait.yaml
measurements:
  added_wait_p95_seconds:
    expr: quantile(0.95, 'http_server_request_queueing_seconds{service="cart",path="/cart"}', '$(window)')
    minus: {configuration.checks: false}
  added_wait_p95_seconds_largest:
    expr: quantile(0.95, 'http_server_request_queueing_seconds{service="shop",path="/shop"}', '$(window)')
    minus: {configuration.checks: false}
