# What import may ignore without a note. Every other kind and field that no reader takes gets one.
#
# Spaces part the patterns of a line. * is any text, (a|b) a choice, and (?!a) excludes a.
# A field is a path of keys, without the numbers of list items, and covers all below it.
# With =value it is harmless only with that value: a default, or what the scenario does anyway.

kinds:
  # Permissions, certificates and secrets
  - ServiceAccount (Cluster|)Role(Binding|) PodSecurityPolicy SecurityContextConstraints ReferenceGrant
  - (Managed|)Certificate (Cluster|)Issuer PeerAuthentication
  - (External|ClusterExternal|Sealed)Secret (Cluster|)SecretStore SecretProviderClass
  # Read where another object refers to them
  - Namespace ConfigMap Secret Gateway (Storage|Ingress|Gateway|Priority|Runtime)Class
  # Written by the cluster, or part of it
  - Endpoints EndpointSlice Event Node Lease ControllerRevision CustomResourceDefinition PersistentVolume(Claim|)
  # Monitoring
  - (Service|Pod)Monitor PodMonitoring PrometheusRule AlertmanagerConfig Grafana* Telemetry

# A section is a kind, or: any, metadata (also of templates), pod (a pod's spec), compose (a service).
fields:
  any:
    - apiVersion kind status
    # Of controllers of pods
    - spec.(selector|revisionHistoryLimit|progressDeadlineSeconds) spec.paused=false
    - spec.(strategy|updateStrategy).type=RollingUpdate

  metadata:
    - name generateName namespace labels uid resourceVersion generation selfLink
    - creationTimestamp managedFields ownerReferences finalizers
    # Tools that deploy
    - annotations.(meta.|)helm.sh/* annotations.*(argoproj.io|fluxcd.io|stakater.com|kompose.|keel.sh)*
    - annotations.(kubectl|deployment|app|config|internal.config).kubernetes.io/* annotations.deprecated.daemonset.*
    - annotations.*(checksum|change-cause|description)* annotations.rollme
    # Monitoring, linters, certificates, DNS and permissions
    - annotations.*(prometheus.io|datadoghq.com|fluentbit.io|co.elastic.|opentelemetry.io|kube-linter.io|checkov.io)*
    - annotations.*(cert-manager.io|external-dns.|tls-acme|apparmor|seccomp|iam.amazonaws.com)*
    - annotations.*(ingress|service.beta).kubernetes.io/*(ssl|cors|certificate|body-size|buffer-size|source-range)*
    - annotations.alb.ingress.kubernetes.io/(scheme|tags|listen-ports|load-balancer-name|group.*|subnets|security-groups|shield*|waf*)
    - annotations.*load-balancer-(internal|scheme) annotations.*modsecurity* annotations.*/safe-to-evict=true
    - annotations.sidecar.istio.io/rewriteAppHTTPProbers

  pod:
    - serviceAccount(Name|) automountServiceAccountToken securityContext imagePullSecrets
    - enableServiceLinks hostname subdomain nodeName os shareProcessNamespace host(PID|IPC|Users)
    - restartPolicy=Always dnsPolicy=ClusterFirst schedulerName=default-scheduler hostNetwork=false
    - priority=0 preemptionPolicy=PreemptLowerPriority
    # Mounted configuration is read through the mounts. A claim ties a pod to a node or zone, and is noted.
    - volumes.(name|configMap|secret|projected|downwardAPI|hostPath|csi) volumes.emptyDir.medium
    # The scenario's nodes are equal and have no taints, and its scheduler prefers to spread pods.
    - tolerations.(key|operator|value|effect) tolerations.tolerationSeconds=300 nodeSelector.*kubernetes.io/(os|arch)
    - affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution
    - (c|initC)ontainers.(name|image|imagePullPolicy|securityContext|workingDir|terminationMessage*|stdin|tty|resizePolicy)
    # Searched for addresses and limits, except in containers for telemetry
    - (c|initC)ontainers.(command|args|env|envFrom|volumeMounts)
    - (c|initC)ontainers.ports.(name|containerPort|protocol)
    - containers.*Probe.httpGet.(scheme|httpHeaders) containers.*Probe.grpc.service

  StatefulSet:
    - spec.(serviceName|persistentVolumeClaimRetentionPolicy)
    - spec.podManagementPolicy=OrderedReady spec.updateStrategy.rollingUpdate.partition=0
  Rollout:
    - spec.workloadRef.(apiVersion|kind)
  CronJob:
    - spec.(successful|failed)JobsHistoryLimit spec.timeZone spec.suspend=false
    - spec.jobTemplate.spec.ttlSecondsAfterFinished
  # Stores of operators. Their programs, users and backups have no effect on requests.
  Cluster: &store
    - spec.(description|imageName|imageCatalogRef|imagePull*|bootstrap|backup|monitoring|managed.roles|*uperuser*|certificates)
    - spec.(image|version|postgresVersion|teamId|users|databases|postgresql.version|(storage|volume).(size|storageClass))
  postgresql: *store
  PostgresCluster: *store
  Kafka:
    - spec.(entityOperator|kafkaExporter) spec.kafka.(version|metadataVersion|listeners|metricsConfig)
  Service:
    - spec.(ports|clusterIP|clusterIPs|ipFamilies|ipFamilyPolicy|healthCheckNodePort)
    - spec.loadBalancer(IP|Class|SourceRanges) spec.allocateLoadBalancerNodePorts
    - spec.sessionAffinity=None spec.(in|ex)ternalTrafficPolicy=Cluster spec.publishNotReadyAddresses=false
  HorizontalPodAutoscaler:
    - spec.scaleTargetRef.apiVersion
    - spec.behavior.scale(Up|Down).selectPolicy=Max spec.behavior.scaleUp.stabilizationWindowSeconds=0
  PodDisruptionBudget:
    - spec.unhealthyPodEvictionPolicy=IfHealthyBudget

  # A load goes to the route's service, whatever its host and port.
  Ingress:
    - spec.tls spec.rules.host spec.*ackend.(service.port|servicePort)
    - spec.rules.http.paths.pathType spec.rules.http.paths.path=/
  HTTPRoute: &route
    - spec.(parentRefs|hostnames) spec.rules.name spec.rules.backendRefs.(port|group) spec.rules.backendRefs.kind=Service
    - spec.rules.backendRefs.weight=1 spec.rules.matches.path.type spec.rules.matches.path.value=/
  GRPCRoute: *route
  Route:
    - spec.(host|port|tls|wildcardPolicy) spec.to.kind spec.to.weight=100
  IngressRoute:
    - spec.(entryPoints|tls) spec.routes.kind spec.routes.services.(port|scheme)
  VirtualService:
    - spec.(hosts|gateways) spec.http.(name|corsPolicy) spec.http.match.name spec.http.(route.|)headers.response
    - spec.http.route.destination.port spec.http.route.weight=100 spec.http.match.uri.prefix=/
  DestinationRule:
    - spec.subsets.(name|labels) spec.*rafficPolicy.(portLevelSettings.|)tls

  compose:
    # How the image is built and the project is put together
    - image build platform pull_policy develop extends profiles x-* container_name hostname domainname
    # Searched for addresses and limits
    - command entrypoint environment env_file volumes volumes_from configs secrets links depends_on
    - ports expose networks network_mode=(bridge|host) deploy.mode=replicated
    - user group_add working_dir cap_(add|drop) privileged security_opt read_only tmpfs shm_size init tty stdin_open attach
    - ulimits.(memlock|core)
    - logging annotations (deploy.|)labels.(?!traefik.*(middlewares|loadbalancer.(?!server)))(?!caddy*(lb_|health_|timeout|fail_))*
    # A crashed program starts again in the scenario. Compose neither restarts nor avoids an unhealthy container.
    - restart=(always|unless-stopped|on-failure) deploy.restart_policy.condition=(any|on-failure) healthcheck*

# Which of the changes that import did not read the gate lists.
changes:
  # Fields above whose change counts all the same
  compared:
    - (*.|)(command|args|env|envFrom|entrypoint|environment|env_file)(.*|)
    - healthcheck(.(interval|timeout|retries|start_period)|) shm_size ulimits.* restart
    - annotations.*(body|buffer)-size affinity.* spec.progressDeadlineSeconds
    - (*.|)(volumes|volumeMounts|tmpfs|tolerations|securityContext|httpGet.httpHeaders)(.*|) annotations.*modsecurity*

  # The next five lists have words of names, in lower case; a-b are two in a row.
  # Variables, keys and flags that look like a limit
  limits:
    - '*timeout* time-out deadline ttl interval delay period grace(ful|) backoff wait idle keepalive keep-alive lifetime'
    - max* min(imum|) limits? threshold size capacity quota burst rate(limit|) throttl* backlog buffers? batch prefetch
    - retr(y|ies) tries attempts pool(size|) conn(ection|)s threads? workers processes concurren* parallel* replicas?
    - (worker|desired|instance)-count scale cpus? mem(ory|) heap xm[xs]* go(memlimit|maxprocs|gc) nofile harakiri
    - probe liveness readiness health-check pre-stop autoscal* hpa pdb breaker instance-(class|type) multi-az http-version
  # Last words of those that hold a credential, a version or a text for people
  texts:
    - password passphrase passwd pass secrets? token (api|access|private|public|license|encryption|signing)-key key-base apikey salt credentials?
    - user(name|) (?!group|cluster)*-id certs? certificates? cacert ca audience issuer scopes?
    - version tag image digest sha(256|) checksum commit revision release
    - log-?format title description label banner logo theme brand(ing|) locale language tz timezone contact (display|app|site|service)-name
    - (from|support|admin|sender)-(email|address) e?mail-from (redirect|callback|logout)-ur[il]s? links? csp origins allowed-hosts
  # Those that only feed monitoring, whatever else their names say
  monitoring:
    - panels dashboards?-json (alerts?|alerting|prometheus|recording)-(rules?|ya?ml) sentry-(dsn|env*) gtm resource-attributes
  # Files that are no change unless they are deployed; in deployed ones and in such objects only limits count
  unrelated:
    - github circleci ci (azure|bitbucket)-pipelines cloudbuild skaffold tests? e2e fixtures? testdata locales? i18n openapi swagger lock
    - grafana prometheus alertmanager dashboards alerts rbac chart-yaml crds
  # Files that are not deployed, in which only limits count
  aside:
    - dev(el|elopment|) local staging stage stg preprod uat qa sandbox preview feature demo examples? samples? templates? tf tfvars

  # Values, with _ between their words: versions, digests, mail addresses, sentences, files, and variables without a default
  values:
    - 'v?\d+.\d+.\d+([-+]*|) (sha\d+:|)[0-9a-f]{32,} [\w.+-]+@[\w-]+.[a-z.]+ [A-Z][a-z]+(_[A-Za-z,.!]+){2,}'
    - '[\w./-]+.(pem|crt|key|png|svg|ico|css|html) \$\{\w+:?-?\} [_{}\[\](),|>-]{0,9}'
