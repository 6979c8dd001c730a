# A source of MarkedFiles: file names and their contents. A new field here is tested without further work.
kubernetes.yaml:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      namespace: shop
      annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"a":"b"}'}
    spec:
      replicas: 2
      minReadySeconds: 5
      selector: {matchLabels: {app: web}}
      strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 50%, maxUnavailable: 1}}
      template:
        metadata: {labels: {app: web, track: stable}, annotations: {checksum/config: abc}}
        spec:
          nodeSelector: {disk: ssd}
          terminationGracePeriodSeconds: 40
          initContainers: [{name: wait, image: busybox, command: [nc, -z, "cart:80"]}]
          volumes: [{name: files, configMap: {name: site}}, {name: keys, secret: {secretName: access}}]
          containers:
            - name: app
              image: registry.example/acme/web:1.2
              args: [--peer-host, $(NEXT), "--admin=https://admin.example/hook"]
              ports: [{name: http, containerPort: 8080}]
              resources: {requests: {cpu: 400m, memory: 128Mi}, limits: {cpu: "1"}}
              readinessProbe:
                httpGet:
                  path: /actuator/health/readiness
                  port: http
                  host: localhost
                  httpHeaders: [{name: Authorization, value: Basic}]
              livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
              startupProbe: {exec: {command: [curl, "http://localhost/up"]}}
              lifecycle: {preStop: {exec: {command: [sh, -c, sleep 7]}}}
              volumeMounts: [{name: files, mountPath: /etc/site}, {name: keys, mountPath: /etc/keys}]
              envFrom: [{secretRef: {name: access}}, {configMapRef: {name: absent}}]
              env:
                - {name: NEXT, value: cart}
                - {name: SERVER_TOMCAT_THREADS_MAX, value: "40"}
                - {name: JAVA_TOOL_OPTIONS, value: -Dserver.tomcat.keep-alive-timeout=9s}
                - {name: SPRING_APPLICATION_JSON, value: '{"server.tomcat.max-connections": 900}'}
                - {name: CART_TIMEOUT_MS, value: "800"}
                - {name: PAYMENT_URL, value: "https://pay.acme.dev/v1"}
                - {name: OTEL_ENDPOINT, value: "http://collector:4317"}
                - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: other, key: url}}}
            - {name: proxy, image: envoy, resources: {requests: {cpu: 100m}}}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-canary-5d-x
      namespace: shop
      labels: {app: web, track: canary}
      ownerReferences: [{kind: ReplicaSet, name: web-canary-5d, uid: u1}]
    spec: {containers: [{name: app, image: acme/web, ports: [{containerPort: 8080}]}]}
    status: {message: started, podIP: 10.0.0.7}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: cart, namespace: shop}
    spec:
      template:
        metadata: {labels: {app: cart}}
        spec: {containers: [{name: main, image: acme/cart, ports: [{containerPort: 80}]}]}
  - apiVersion: v1
    kind: Secret
    metadata: {name: access, namespace: shop}
    stringData: {DATABASE_URL: "postgres://orders.acme.dev:5432/orders?socketTimeout=4", PASSWORD: plain}
    data: {KEY: aHR0cDovL2NhcnQ=}
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: site, namespace: shop}
    data: {application.yml: "spring.datasource.hikari: {maximum-pool-size: 6}", site.conf: "location / { proxy_pass http://cart:80; }\nmetrics_url http://stats:9125"}
  - apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {type: LoadBalancer, selector: {app: web}, ports: [{name: http, port: 80, targetPort: http}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: mail, namespace: shop}
    spec: {type: ExternalName, externalName: smtp.acme.dev}
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: shop, namespace: shop}
    spec:
      ingressClassName: nginx
      rules:
        - {host: admin.acme.dev, http: {paths: [{path: /admin, backend: {service: {name: web}}}]}}
        - host: shop.acme.dev
          http: {paths: [{path: /, backend: {service: {name: web}}}, {path: /old, backend: {service: {name: gone}}}]}
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: web, namespace: shop}
    spec:
      scaleTargetRef: {kind: Deployment, name: web}
      maxReplicas: 4
      metrics: [{resource: {name: cpu, target: {averageValue: 250m}}}, {external: {metric: {name: lag}}}]
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web, namespace: shop}
    spec: {selector: {matchExpressions: [{key: app, operator: In, values: [web]}]}, minAvailable: 50%}
  - {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "0 0 * * *"}}
  - {apiVersion: acme.dev/v1, kind: Widget, metadata: {name: one}, spec: {licence: free}}
