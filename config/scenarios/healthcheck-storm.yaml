apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: healthcheck-storm
  title: Health checks slow down a small service when a large one arrives
  labels: {class: load, layer: load-balancing, level: incident}
  description: |
    Four small services run on eight Kubernetes nodes. Each has a load balancer
    with nodes in four zones and two target groups, and every node of the cluster
    is a target of them all. The fifth service is the largest: its pods wait, the
    cluster grows to thirty nodes, and every service is now checked 48 times a
    second, however small it is. After "Killing a Service with Healthchecks"
    (Cratejoy, May 2017).
spec:
  duration: 20m
  warmup: 1m
  sampling: 1s
  metricFilesStep: 10s   # ./cascade export gives every tick
  network: {synRetransmits: [1s, 3s, 7s]}   # Linux before 6.5, as all was then

  configuration:
    nodes: 0              # registered nodes; 0: as many as there are
    fifthService: true
    checks: true
    interval: 5s          # all figures but those with a source are the post-mortem's
    spread: 10ms          # all checks of an interval begin within this: a guess, chosen by the post's 80 ms
    aligned: true         # all nodes begin together: a guess ("at the same time") on which the delay rests
    pods: 60              # of the fifth service
    zoneFails: false      # the load balancers' nodes in one zone, in mid-run
    policy: cluster       # Kubernetes' default
    window: 8m            # measurements look back so far from the end
    healthCheck:
      enabled: $(checks)
      path: /health
      interval: $(interval)
      timeout: 4s
      healthyThreshold: 5
      unhealthyThreshold: 2
      spread: $(spread)
      aligned: $(aligned)
    health: {name: health, path: /health, cpu: 1ms, hold: 9ms}   # a Flask no-op (a guess)
    pageCpu: 3ms          # most of a page is waiting: 95 % are short, 5 % long (a guess)
    pageHold:
      distribution: mixture
      parts:
        - {weight: 95, of: {distribution: exponential, mean: 97ms}}
        - {weight: 5, of: {distribution: exponential, mean: 1497ms}}
    listenQueue: {capacity: 100}            # uWSGI's default; what finds it full is a lost SYN
    ready: {name: ready, path: /ready, cpu: 1ms, hold: 9ms}
    probe: {path: /ready}                   # every 10 s, 1 s, three failures: Kubernetes' defaults
    node: {cores: 2, allocatableCores: 2}

  topology:
    - name: cluster
      model: kubernetes
      replicas: 0         # all nodes come from the scaling groups
      config:
        autoscaler: {group: workers, nodesMin: $(nodes)}
        deployments:
          - name: cart
            replicas: 2
            cores: 0.4
            nodePorts: [30080, 30443]
            externalTrafficPolicy: $(policy)
            server:
              threads: 5
              queue: $(listenQueue)
              endpoints: [{name: page, path: /cart, cpu: $(pageCpu), hold: $(pageHold)}, $(health), $(ready)]
            readiness: $(probe)
            liveness: $(probe)
          - name: billing
            replicas: 2
            cores: 0.4
            nodePorts: [30081, 30444]
            externalTrafficPolicy: $(policy)
            server:
              threads: 5
              queue: $(listenQueue)
              endpoints: [{name: page, path: /billing, cpu: $(pageCpu), hold: $(pageHold)}, $(health), $(ready)]
            readiness: $(probe)
            liveness: $(probe)
          - name: search
            replicas: 2
            cores: 0.4
            nodePorts: [30082, 30445]
            externalTrafficPolicy: $(policy)
            server:
              threads: 5
              queue: $(listenQueue)
              endpoints: [{name: page, path: /search, cpu: $(pageCpu), hold: $(pageHold)}, $(health), $(ready)]
            readiness: $(probe)
            liveness: $(probe)
          - name: reviews
            replicas: 2
            cores: 0.4
            nodePorts: [30083, 30446]
            externalTrafficPolicy: $(policy)
            server:
              threads: 5
              queue: $(listenQueue)
              endpoints: [{name: page, path: /reviews, cpu: $(pageCpu), hold: $(pageHold)}, $(health), $(ready)]
            readiness: $(probe)
            liveness: $(probe)
          - name: shop
            replicas: 0
            cores: 0.8
            nodePorts: [30084, 30447]
            externalTrafficPolicy: $(policy)
            server:
              threads: 5
              queue: $(listenQueue)
              endpoints: [{name: page, path: /shop, cpu: $(pageCpu), hold: $(pageHold)}, $(health), $(ready)]
            readiness: $(probe)
            liveness: $(probe)
          - name: ingress   # a shared reverse proxy, which nobody uses yet
            replicas: 0
            cores: 0.5
            nodePorts: [30090]
            ingress:
              routes: {/cart: cart, /billing: billing, /search: search, /reviews: reviews, /shop: shop}
            readiness: {path: /health}
            liveness: {path: /health}
    - name: ingress-nodes
      model: scaling-group
      replicas: 4
      zones: [a, b, c, d]
      config:
        min: 4
        max: 4
        cluster: cluster
        node: $(node)
        loadBalancers: [alb-cart, alb-billing, alb-search, alb-reviews, alb-shop]
    - name: workers
      model: scaling-group
      replicas: 4
      zones: [a, b, c, d]
      config:
        min: 4
        max: 100
        cluster: cluster
        node: $(node)
        loadBalancers: [alb-cart, alb-billing, alb-search, alb-reviews, alb-shop]
    - name: alb-cart
      model: load-balancer
      labels: {tier: balancing}
      zones: [a, b, c, d]
      config:
        targetsMax: $(nodes)
        healthCheck: $(healthCheck)
        targetGroups: [{name: http, process: kube-proxy/30080}, {name: https, process: kube-proxy/30443}]
    - name: alb-billing
      model: load-balancer
      labels: {tier: balancing}
      zones: [a, b, c, d]
      config:
        targetsMax: $(nodes)
        healthCheck: $(healthCheck)
        targetGroups: [{name: http, process: kube-proxy/30081}, {name: https, process: kube-proxy/30444}]
    - name: alb-search
      model: load-balancer
      labels: {tier: balancing}
      zones: [a, b, c, d]
      config:
        targetsMax: $(nodes)
        healthCheck: $(healthCheck)
        targetGroups: [{name: http, process: kube-proxy/30082}, {name: https, process: kube-proxy/30445}]
    - name: alb-reviews
      model: load-balancer
      labels: {tier: balancing}
      zones: [a, b, c, d]
      config:
        targetsMax: $(nodes)
        healthCheck: $(healthCheck)
        targetGroups: [{name: http, process: kube-proxy/30083}, {name: https, process: kube-proxy/30446}]
    - name: alb-shop
      model: load-balancer
      labels: {tier: balancing}
      zones: [a, b, c, d]
      config:
        targetsMax: $(nodes)
        healthCheck: $(healthCheck)
        targetGroups: [{name: http, process: kube-proxy/30084}, {name: https, process: kube-proxy/30447}]

  load:
    - {name: cart-users, executor: constant-arrival-rate, target: alb-cart, path: /cart, rate: 20/s}
    - {name: billing-users, executor: constant-arrival-rate, target: alb-billing, path: /billing, rate: 20/s}
    - {name: search-users, executor: constant-arrival-rate, target: alb-search, path: /search, rate: 20/s}
    - {name: reviews-users, executor: constant-arrival-rate, target: alb-reviews, path: /reviews, rate: 20/s}
    - name: shop-users    # follow when the service has arrived
      enabled: $(fifthService)
      executor: ramping-arrival-rate
      target: alb-shop
      path: /shop
      startRate: 0/s
      stages: [{duration: 9m, target: 0/s}, {duration: 1m, target: 300/s}]

  steadyState:
    title: Small services answer at once
    probes:
      - name: pages-do-not-wait
        expr: quantile(0.95, 'http_server_request_queueing_seconds{service="cart",path="/cart"}', '4m') < 0.05
      - name: two-pods-serve
        expr: max(gauge('kubernetes_service_endpoints{service="cart"}')) >= 2

  method:
    - name: fifth-service-arrives
      at: 5m
      enabled: $(fifthService)
      action: scale
      target: {name: cluster}
      deployment: shop
      replicas: $(pods)
    - name: zone-a-fails
      at: 11m
      enabled: $(zoneFails)
      action: crash
      target: {labels: {tier: balancing}, zones: [a]}

  properties:
    - name: small-service-is-not-slowed
      symptom: "users of the small service cart waited up to {} (p95)"
      description: Requests to the smallest service find a free worker.
      always: orElse(quantile(0.95, 'http_server_request_queueing_seconds{service="cart",path="/cart"}', '5m'), 0) < 0.05
      for: 1m
    - name: small-service-loses-no-connection
      symptom: "cart's listen queue lost up to {} connections a minute"
      description: The smallest service takes every connection, of users and of health checks.
      always: orElse(increase('service_rejected_total{service="cart",reason="full"}', '1m'), 0) < 1
    - name: checks-do-not-follow-the-cluster
      symptom: "health checks of the small service cart multiplied, up to {}"
      always: orElse(sum(rate('lb_health_checks_total{load_balancer="alb-cart"}', '30s')), 0) < 20
      for: 1m
    - name: large-service-is-not-slowed
      always: orElse(quantile(0.95, 'http_server_request_queueing_seconds{service="shop",path="/shop"}', '5m'), 0) < 0.02
      for: 1m
    - name: cluster-grows
      sometimes: max(gauge('kubernetes_nodes_ready')) >= 28

  timeline:   # the post-mortem has no clock: times after its cause, from what autoscalers and AWS say of theirs
    - {name: the-fifth-service, clock: +0s, given: event('deployment-scaled')}
    - name: nodes-are-asked-for   # a loop of 10 s decides in less than 30 s
      clock: by +30s
      follows: the-fifth-service
      emergent: "event('instance-launched')"
    - name: cluster-has-grown   # a node takes 2 to 4 minutes
      clock: between +2m and +4m
      emergent: "max(gauge('kubernetes_nodes_ready')) >= 28"
    - name: checks-have-multiplied   # 48 a second, as soon as the nodes are there
      clock: +3m30s
      tolerance: 1m
      emergent: "orElse(sum(rate('lb_health_checks_total{load_balancer=\"alb-cart\"}', '30s')), 0) > 45"
    - name: connections-are-lost   # while they join
      clock: between +2m and +4m
      emergent: "orElse(increase('service_rejected_total{service=\"cart\",reason=\"full\"}', '30s'), 0) > 0"

  measurements:
    checks_per_second: sum(rate('lb_health_checks_total{load_balancer="alb-cart"}', '$(window)'))
    checks_per_second_largest: sum(rate('lb_health_checks_total{load_balancer="alb-shop"}', '$(window)'))
    wait_p95_seconds: quantile(0.95, 'http_server_request_queueing_seconds{service="cart",path="/cart"}', '$(window)')
    checks_reaching_pods_per_second: sum(rate('http_server_requests_total{service="cart",path="/health"}', '$(window)'))
    wait_mean_seconds: mean('http_server_request_queueing_seconds{service="cart",path="/cart"}', '$(window)')
    wait_p95_seconds_largest: quantile(0.95, 'http_server_request_queueing_seconds{service="shop",path="/shop"}', '$(window)')
    listen_overflows_per_1000_checks: 1000 * orElse(increase('service_rejected_total{service="cart",reason="full"}', '$(window)'), 0) / sum(increase('lb_health_checks_total{load_balancer="alb-cart"}', '$(window)'))
    checks_share_of_requests: ratio('http_server_requests_total{service="cart",path="/health"}', 'http_server_requests_total{service="cart"}', '$(window)')
    nodes: max(gauge('kubernetes_nodes_ready'))

  mitigations:
    - name: ingress-group
      description: only four nodes are targets of the checks
      recommended: true
      set: {topology.workers.loadBalancers: []}
    - name: longer-interval
      description: checks every 30 s
      set: {configuration.interval: 30s}
    - name: one-target-group
      description: http alone
      set:
        topology.alb-cart.targetGroups: [{name: http, process: kube-proxy/30080}]
        topology.alb-billing.targetGroups: [{name: http, process: kube-proxy/30081}]
        topology.alb-search.targetGroups: [{name: http, process: kube-proxy/30082}]
        topology.alb-reviews.targetGroups: [{name: http, process: kube-proxy/30083}]
        topology.alb-shop.targetGroups: [{name: http, process: kube-proxy/30084}]
    - name: local-policy
      description: a node answers only for its own pods, so that others' checks fall into nothing
      set: {configuration.policy: local}
    - name: shared-ingress
      description: one reverse proxy, in pods of its own, answers the checks and routes the rest
      set:
        topology.cluster.deployments.ingress.replicas: 4
        topology.alb-cart.targetGroups.http.process: kube-proxy/30090
        topology.alb-cart.targetGroups.https.process: kube-proxy/30090
        topology.alb-billing.targetGroups.http.process: kube-proxy/30090
        topology.alb-billing.targetGroups.https.process: kube-proxy/30090
        topology.alb-search.targetGroups.http.process: kube-proxy/30090
        topology.alb-search.targetGroups.https.process: kube-proxy/30090
        topology.alb-reviews.targetGroups.http.process: kube-proxy/30090
        topology.alb-reviews.targetGroups.https.process: kube-proxy/30090
        topology.alb-shop.targetGroups.http.process: kube-proxy/30090
        topology.alb-shop.targetGroups.https.process: kube-proxy/30090
    - name: even-phases
      description: checks are spread evenly over the interval
      set: {configuration.spread: 5s}
    - name: larger-fifth-service
      description: what made it worse, the fifth service grows by a third
      set: {configuration.pods: 80}
    - name: before-fifth-service
      description: the control, nobody arrives
      set: {configuration.fifthService: false}
    - name: no-checks
      description: the control, nobody checks
      set: {configuration.checks: false}

  expect:
    base:
      small-service-is-not-slowed: violated
      small-service-loses-no-connection: violated
      checks-do-not-follow-the-cluster: violated
      "*": holds
    ingress-group: {"*": holds}
    # As many checks come at once as before, only rarer: users hardly meet them, the listen queue does.
    longer-interval: {small-service-loses-no-connection: violated, "*": holds}
    # With half the checks, it is chance whether enough of them come at once.
    one-target-group:
      checks-do-not-follow-the-cluster: violated
      small-service-is-not-slowed: {violatedIn: [0, 0.35]}
      "*": holds
    # As many checks are issued; they do not reach the small service's pods, or not at once.
    local-policy: {checks-do-not-follow-the-cluster: violated, "*": holds}
    shared-ingress: {checks-do-not-follow-the-cluster: violated, "*": holds}
    even-phases: {checks-do-not-follow-the-cluster: violated, "*": holds}
    larger-fifth-service:
      small-service-is-not-slowed: violated
      small-service-loses-no-connection: violated
      checks-do-not-follow-the-cluster: violated
      "*": holds
    before-fifth-service: {cluster-grows: violated, "*": holds}
    no-checks: {"*": holds}
