zipkin.json:
  - {traceId: a1, id: "1", kind: SERVER, name: get /buy, timestamp: 1000000, duration: 9000,
     localEndpoint: {serviceName: web, ipv4: 10.0.0.1}, annotations: [{timestamp: 1000001, value: received}],
     tags: {http.path: /buy, http.method: GET, user: alice}}
  - {traceId: a1, id: "2", parentId: "1", kind: CLIENT, name: get, timestamp: 1001000, duration: 500,
     localEndpoint: {serviceName: web}, remoteEndpoint: {serviceName: memcache}}
  - {traceId: a1, id: "3", parentId: "1", kind: CLIENT, name: post, timestamp: 1002000, duration: 900,
     localEndpoint: {serviceName: web}, tags: {http.url: "http://tax:80/rates", http.target: /rates, error: timed out}}
  - {traceId: a1, id: "4", parentId: "1", kind: CLIENT, name: query, timestamp: 1003000, duration: 700,
     localEndpoint: {serviceName: web}, tags: {sql.query: select 1, peer.service: ledger}}
  - {traceId: a1, id: "5", parentId: "1", kind: PRODUCER, name: send, timestamp: 1004000, duration: 100,
     localEndpoint: {serviceName: web}, remoteEndpoint: {serviceName: bus}, tags: {kafka.topic: invoices}}
  - {traceId: a1, id: "6", parentId: "1", kind: SERVER, name: load order, timestamp: 1005000, duration: 800,
     localEndpoint: {serviceName: orders}}
