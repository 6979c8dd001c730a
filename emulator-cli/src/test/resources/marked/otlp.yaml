otlp.json:
  resourceSpans:
    - resource:
        attributes:
          - {key: service.name, value: {stringValue: web}}
          - {key: service.instance.id, value: {stringValue: one}}
          - {key: k8s.pod.name, value: {stringValue: web-0}}
          - {key: k8s.deployment.name, value: {stringValue: shop-web}}
          - {key: process.command_line, value: {stringValue: serve --port 80}}
      scopeSpans:
        - scope: {name: library, version: "1.0"}
          spans:
            - {traceId: a1, spanId: "01", name: GET, kind: 2, startTimeUnixNano: 1000000000, endTimeUnixNano: 1009000000,
               traceState: "ot=th:8", status: {code: STATUS_CODE_OK, message: fine},
               events: [{name: exception, attributes: [{key: exception.message, value: {stringValue: denied}}]}],
               attributes: [{key: http.route, value: {stringValue: "/carts/{cart}"}}, {key: url.path, value: {stringValue: /carts/7}},
                            {key: url.query, value: {stringValue: a=b}}, {key: http.request.method, value: {stringValue: POST}}]}
            - {traceId: a1, spanId: "02", parentSpanId: "01", name: publish, kind: 4, startTimeUnixNano: 1001000000, endTimeUnixNano: 1002000000,
               attributes: [{key: messaging.system, value: {stringValue: kafka}}, {key: server.address, value: {stringValue: broker-1.acme.dev}},
                            {key: messaging.destination.name, value: {stringValue: orders}}]}
            - {traceId: a1, spanId: "03", parentSpanId: "01", name: lookup, kind: 3, startTimeUnixNano: 1003000000, endTimeUnixNano: 1004000000,
               attributes: [{key: db.system, value: {stringValue: oracle}}, {key: db.operation, value: {stringValue: UPDATE}},
                            {key: db.query.text, value: {stringValue: UPDATE a SET b = 1}}]}
            - {traceId: a1, spanId: "04", parentSpanId: "01", name: call, kind: 3, startTimeUnixNano: 1005000000, endTimeUnixNano: 1006000000,
               attributes: [{key: rpc.service, value: {stringValue: shop.Tax}}, {key: rpc.method, value: {stringValue: GetRate}},
                            {key: server.address, value: {stringValue: "tax.acme.dev:443"}}]}
    - resource: {attributes: [{key: service.name, value: {stringValue: mailer}}]}
      scopeSpans:
        - spans:
            - {traceId: b2, spanId: "05", name: send mail, kind: 5, startTimeUnixNano: 1010000000, endTimeUnixNano: 1012000000,
               links: [{traceId: a1, spanId: "02"}]}
            - {traceId: c3, spanId: "06", name: status, kind: 2, startTimeUnixNano: 1020000000, endTimeUnixNano: 1021000000}
