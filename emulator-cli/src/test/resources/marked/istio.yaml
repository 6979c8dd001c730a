istio.yaml:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: front}
    spec:
      template:
        metadata: {labels: {app: front}, annotations: {sidecar.istio.io/inject: "true"}}
        spec: {containers: [{name: main, image: acme/front, env: [{name: WEB_URL, value: "http://web"}]}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-v1}
    spec:
      template:
        metadata: {labels: {app: web, version: v1}}
        spec: {containers: [{name: main, image: acme/web}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-v2}
    spec:
      selector: {matchLabels: {app: web, version: v2}}
      template:
        metadata: {labels: {app: web, version: v2}}
        spec: {containers: [{name: main, image: acme/web}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-spare}
    spec:
      template:
        metadata: {labels: {app: web, version: v1, pool: spare}}
        spec: {containers: [{name: main, image: acme/web}]}
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - apiVersion: networking.istio.io/v1
    kind: DestinationRule
    metadata: {name: web}
    spec:
      host: web
      subsets: [{name: old, labels: {version: v1}}, {name: new, labels: {version: v2}}]
      trafficPolicy:
        loadBalancer: {simple: RANDOM, consistentHash: {httpCookie: {name: user, path: /}}}
        connectionPool: {tcp: {maxConnections: 4}}
        outlierDetection: {consecutive5xxErrors: 2, interval: 5s, baseEjectionTime: 1m}
        tls: {mode: MUTUAL, credentialName: client}
  - apiVersion: networking.istio.io/v1
    kind: VirtualService
    metadata: {name: web}
    spec:
      hosts: [web]
      http:
        - name: testers
          match:
            - headers: {end-user: {exact: jason}, x-session-id: {exact: first}}
            - headers: {authorization: {exact: Bearer one}}
            - headers: {x-jwt: {regex: "ey.*"}}
            - {uri: {prefix: /beta}, queryParams: {key: {exact: second}}}
          route: [{destination: {host: web, subset: new}}]
          headers: {request: {set: {x-api: third}}}
          fault: {abort: {httpStatus: 500}}
        - match: [{headers: {x-all: {exact: fourth}}}]
          route: [{destination: {host: web.default.svc.cluster.local}}]
        - timeout: 3s
          retries: {attempts: 3, perTryTimeout: 0.5s, retryOn: "5xx,reset,503"}
          mirror: {host: shadow}
          route:
            - {destination: {host: web, subset: old}, weight: 80}
            - {destination: {host: web, subset: new}, weight: 20}
  - apiVersion: networking.istio.io/v1
    kind: VirtualService
    metadata: {name: door}
    spec:
      hosts: [shop.acme.dev]
      gateways: [public]
      http: [{rewrite: {uri: /in}, route: [{destination: {host: front}}, {destination: {host: gone.acme.dev}}]}]
  - apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: side}
    spec:
      parentRefs: [{name: public}]
      rules: [{matches: [{headers: [{name: x-key, value: fifth}]}], backendRefs: [{name: web}], timeouts: {request: 9s}}]
