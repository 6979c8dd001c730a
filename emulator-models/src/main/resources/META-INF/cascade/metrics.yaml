# Metrics: docs/reference/import/metrics.md describes their keys. Of rows that tell the same about a service, the earlier counts, unless it has far fewer requests.

- name: program # the labels of anything that a program reports about itself
  means: stack
  service: [service_name, application, exported_job, app_kubernetes_io_name, app, service, job, pod]
  namespace: [k8s_namespace_name, kubernetes_namespace, namespace]
- name: opentelemetry-server # open-telemetry/semantic-conventions 1.37, docs/http/http-metrics.md
  means: served
  like: program
  metrics: [http_server_request_duration_seconds, http_server_request_duration]
  path: [http_route]
  method: [http_request_method, http_method]
  scope: [otel_scope_name]
  failed: {http_response_status_code: 5.., http_status_code: 5..}
- name: micrometer-server # spring-projects/spring-framework 6, DefaultServerRequestObservationConvention.java
  means: served
  like: program
  metrics: [http_server_requests_seconds]
  path: [uri]
  method: [method]
  failed: {status: 5..}
- name: plain-server # the usual name with Prometheus' own libraries
  means: served
  like: program
  metrics: [http_request_duration_seconds]
  unless: {endpoint: /.*} # otherwise the Prometheus operator's name of a port
  path: [route, handler, path, exported_endpoint]
  method: [method]
  failed: {status_code: 5.., status: 5.., code: 5..}
- {name: plain-server-by-endpoint, means: served, like: plain-server, where: {endpoint: /.*}, unless: {}, path: [endpoint]}
- name: opentelemetry-rpc-server # open-telemetry/semantic-conventions 1.37, docs/rpc/rpc-metrics.md
  means: served
  like: program
  metrics: [rpc_server_duration_milliseconds]
  scale: 0.001
  unless: {rpc_service: "grpc[.]health[.].*"}
  path: [rpc_method]
  scope: [otel_scope_name]
  failed: {rpc_grpc_status_code: 2|4|12|13|14|15}
- name: opentelemetry-rpc-call-server # the same since 1.39; the method begins with its service
  means: served
  like: program
  metrics: [rpc_server_call_duration_seconds, rpc_server_call_duration]
  unless: {rpc_method: "grpc[.]health[.].*"}
  path: [rpc_method]
  scope: [otel_scope_name]
  failed: {error_type: .+}
- {name: opentelemetry-old-server, means: served, like: opentelemetry-server, metrics: [http_server_duration_milliseconds, http_server_duration], scale: 0.001}
- name: span-metrics-server # opentelemetry-collector-contrib, connector/spanmetricsconnector/README.md
  means: served
  metrics: [traces_span_metrics_duration_milliseconds, traces_spanmetrics_duration_milliseconds, duration_milliseconds]
  scale: 0.001
  sampled: true
  where: {span_kind: SPAN_KIND_SERVER}
  service: [service_name, service]
  namespace: [k8s_namespace_name]
  path: [http_route, span_name]
  failed: {status_code: STATUS_CODE_ERROR}
- {name: span-metrics-server-seconds, means: served, like: span-metrics-server, metrics: [traces_span_metrics_duration_seconds, traces_spanmetrics_latency], scale: 1}
- name: service-graph-server # the same, connector/servicegraphconnector/README.md
  means: served
  metrics: [traces_service_graph_request_server_seconds]
  sampled: true
  unless: {connection_type: database|messaging_system}
  service: [server]
  failed: {failed: "true"}
- name: istio-server # istio.io/latest/docs/reference/config/metrics
  means: served
  metrics: [istio_request_duration_milliseconds]
  scale: 0.001
  outside: true
  where: {reporter: destination|waypoint}
  service: [destination_workload]
  namespace: [destination_workload_namespace]
  failed: {response_code: 5..|0, grpc_response_status: 2|4|12|13|14|15}
- name: linkerd-server # linkerd.io/2/reference/proxy-metrics
  means: served
  metrics: [response_latency_ms]
  scale: 0.001
  outside: true
  where: {direction: inbound}
  unless: {target_port: "4191", authz_name: probe} # the proxy's own port, and the kubelet
  service: [deployment, statefulset, pod]
  namespace: [namespace]
  failed: {status_code: 5..}
- name: ingress-nginx # kubernetes/ingress-nginx, docs/user-guide/monitoring.md
  means: entered
  metrics: [nginx_ingress_controller_request_duration_seconds]
  outside: true
  service: [exported_service, service]
  namespace: [exported_namespace, namespace]
  path: [path]
  failed: {status: 5..}

- name: opentelemetry-client
  means: called
  like: program
  metrics: [http_client_request_duration_seconds, http_client_request_duration]
  target: [server_address, net_peer_name]
  path: [url_template]
  method: [http_request_method, http_method]
  scope: [otel_scope_name]
  failed: {http_response_status_code: 5.., http_status_code: 5.., error_type: "[^4].*"}
- name: opentelemetry-database # open-telemetry/semantic-conventions 1.37, docs/database/database-metrics.md
  means: called
  like: program
  metrics: [db_client_operation_duration_seconds, db_client_operation_duration]
  target: [server_address]
  storeProduct: [db_system_name, db_system]
  toDatabase: true
  path: [db_operation_name]
  scope: [otel_scope_name]
  failed: {error_type: .+}
- name: micrometer-client # DefaultClientRequestObservationConvention.java
  means: called
  like: micrometer-server
  metrics: [http_client_requests_seconds]
  target: [client_name, clientName]
  failed: {status: 5..|IO_ERROR|CLIENT_ERROR}
- {name: hikaricp-usage, means: called, like: program, metrics: [hikaricp_connections_usage_seconds], toDatabase: true, stack: hikaricp} # brettwooldridge/HikariCP, MicrometerMetricsTracker.java
- {name: opentelemetry-old-client, means: called, like: opentelemetry-client, metrics: [http_client_duration_milliseconds, http_client_duration], scale: 0.001}
- {name: opentelemetry-rpc-client, means: called, like: opentelemetry-rpc-server, metrics: [rpc_client_duration_milliseconds], target: [server_address, net_peer_name]}
- name: opentelemetry-rpc-call-client
  means: called
  like: opentelemetry-rpc-call-server
  metrics: [rpc_client_call_duration_seconds, rpc_client_call_duration]
  target: [server_address]
  failed: {rpc_response_status_code: UNKNOWN|DEADLINE_EXCEEDED|UNIMPLEMENTED|INTERNAL|UNAVAILABLE|DATA_LOSS} # a client's error_type also marks NOT_FOUND
- {name: service-graph-client, means: called, like: service-graph-server, metrics: [traces_service_graph_request_client_seconds], unless: {connection_type: messaging_system}, service: [client], target: [server]}
- {name: istio-client, means: called, like: istio-server, where: {reporter: source|waypoint}, unless: {destination_service_name: PassthroughCluster|BlackHoleCluster}, service: [source_workload], namespace: [source_workload_namespace], target: [destination_workload, destination_service_name]}
- {name: linkerd-client, means: called, like: linkerd-server, where: {direction: outbound}, target: [dst_deployment, dst_statefulset, dst_service]}

- name: cadvisor-cpu # google/cadvisor, docs/storage/prometheus.md
  means: cpu
  metrics: [container_cpu_usage_seconds_total]
  outside: true
  unless: {container: "|POD|istio-proxy|linkerd-proxy"} # the pod's total, and sidecars
  service: [pod]
  namespace: [namespace]
- {name: cadvisor-periods, means: periods, like: cadvisor-cpu, metrics: [container_cpu_cfs_periods_total]}
- {name: cadvisor-throttled, means: throttled, like: cadvisor-cpu, metrics: [container_cpu_cfs_throttled_periods_total]}
- {name: cadvisor-memory, means: memory, like: cadvisor-cpu, metrics: [container_memory_working_set_bytes]}
- {name: compose-cpu, means: cpu, metrics: [container_cpu_usage_seconds_total], outside: true, where: {container_label_com_docker_compose_service: .+}, service: [container_label_com_docker_compose_service]}
- {name: compose-memory, means: memory, like: compose-cpu, metrics: [container_memory_working_set_bytes]}
- {name: process-exporter-cpu, means: cpu, metrics: [namedprocess_namegroup_cpu_seconds_total], outside: true, service: [groupname]} # ncabatoff/process-exporter, README.md
- {name: process-cpu, means: cpu, like: program, metrics: [process_cpu_seconds_total, jvm_cpu_time_seconds_total]}
- {name: micrometer-cpu, means: cpu, like: program, metrics: [process_cpu_time_ns_total], scale: 0.000000001}
- {name: process-memory, means: memory, like: program, metrics: [process_resident_memory_bytes]}
- name: kube-state-replicas # kubernetes/kube-state-metrics, docs/metrics/workload
  means: replicas
  metrics: [kube_deployment_status_replicas_available, kube_statefulset_status_replicas_ready]
  outside: true
  service: [deployment, statefulset]
  namespace: [exported_namespace, namespace]

- {name: hikaricp-pool, means: pool, like: program, metrics: [hikaricp_connections_max], toDatabase: true, stack: hikaricp}
- {name: go-sql-pool, means: pool, like: program, metrics: [go_sql_max_open_connections], toDatabase: true, stack: database-sql} # prometheus/client_golang, dbstats_collector.go
- {name: opentelemetry-pool, means: pool, like: program, metrics: [db_client_connection_max, db_client_connections_max], toDatabase: true}
- {name: resilience4j-bulkhead, means: bulkhead, like: program, metrics: [resilience4j_bulkhead_max_allowed_concurrent_calls], path: [name]}
- {name: tomcat-threads, means: threads, like: program, metrics: [tomcat_threads_config_max_threads], stack: tomcat} # micrometer, TomcatMetrics.java
- {name: jetty-threads, means: threads, like: program, metrics: [jetty_threads_config_max]}
- {name: spring-boot-start, means: start-time, like: program, metrics: [application_ready_time_seconds]}
- {name: tomcat-sessions, means: stack, like: program, metrics: [tomcat_sessions_active_current_sessions], stack: tomcat}
- {name: node-version, means: stack, like: program, metrics: [nodejs_version_info], stack: node}
- {name: go-version, means: stack, like: program, metrics: [go_info], stack: go}
