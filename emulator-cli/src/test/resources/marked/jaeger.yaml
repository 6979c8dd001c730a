jaeger.json:
  data:
    - traceID: a1
      warnings: [clock skew]
      processes:
        p1: {serviceName: web, tags: [{key: hostname, value: web-0}, {key: ip, value: 10.0.0.1}]}
        p2: {serviceName: cart, tags: [{key: k8s.namespace.name, value: shop}, {key: node_id, value: sidecar~10.0.0.2~cart-0.shop~shop.svc.cluster.local}]}
      spans:
        - {traceID: a1, spanID: "1", operationName: HTTP GET, startTime: 1000000, duration: 9000, processID: p1,
           logs: [{fields: [{key: event, value: login}]}],
           tags: [{key: span.kind, type: string, value: server}, {key: http.method, value: GET},
                  {key: http.url, value: "https://shop.acme.dev/api/v1/cart"}, {key: http.status_code, value: "200"},
                  {key: sampler.type, value: const}, {key: http.request.header.cookie, value: first}]}
        - {traceID: a1, spanID: "2", operationName: /shop.Cart/Add, startTime: 1001000, duration: 2000, processID: p2,
           references: [{refType: CHILD_OF, traceID: a1, spanID: "1"}],
           tags: [{key: span.kind, value: server}, {key: error, value: refused}]}
        - {traceID: a1, spanID: "3", operationName: SELECT a FROM b, startTime: 1001500, duration: 500, processID: p2,
           references: [{refType: CHILD_OF, traceID: a1, spanID: "2"}],
           tags: [{key: span.kind, value: client}, {key: db.system, value: postgresql}, {key: db.statement, value: SELECT a FROM b WHERE c = 1},
                  {key: net.peer.name, value: orders.shop.svc}, {key: db.connection_string, value: "postgres://orders/db"}]}
        - {traceID: a1, spanID: "4", operationName: "POST https://pay.example/v1/pay", startTime: 1004000, duration: 1000, processID: p1,
           references: [{refType: CHILD_OF, traceID: a1, spanID: "1"}],
           tags: [{key: span.kind, value: client}, {key: url.full, value: "https://pay.example/v1/pay"}]}
        - {traceID: a1, spanID: "5", operationName: "egress amqp://bus/stock", startTime: 1006000, duration: 1000, processID: p1,
           references: [{refType: CHILD_OF, traceID: a1, spanID: "1"}],
           tags: [{key: span.kind, value: client}, {key: upstream_cluster, value: "outbound|80||stock.shop.svc.cluster.local"}]}
