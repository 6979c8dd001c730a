apiVersion: cascade/v1alpha1
kind: Scenario
metadata: {name: orders, title: A server of 50 requests a second stops for four seconds}
spec:
  duration: 25s
  topology:
    - name: api
      model: service
      config:
        threads: 1
        cores: 1
        queue: {capacity: 500}
        endpoints:
          - name: order
            path: "/orders/{id}"
            cpu: 20ms
            response: {headers: {content-type: application/json}, body: '{"state": "paid"}'}
  load:
    # Emulated users, for `cascade run`. The tests put the real client in their place.
    - {name: users, executor: constant-arrival-rate, target: api, path: /orders/1, rate: 25/s, timeout: 1s}
  method:
    - {name: stop, at: 3s, action: pause, target: api/server, duration: 4s}
  properties:
    - name: recovers
      when: event('stop')
      within: 15s
      holdsFor: 5s
      eventually: "ratio('http_client_requests_failed', 'http_client_requests_total', '2s') < 0.05"
