package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.defaults;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.program.ClusterFacts;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.node.Durations;
import dev.cascade.node.Facility;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Reference;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WorkloadConfig;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A cluster: its control plane, and what runs on it. */
@RecordBuilder
public record ClusterConfig(
    @Means(Meaning.PROGRAM) @JsonPropertyDescription("Deployments that run on the cluster.")
        List<DeploymentConfig> deployments,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Intervals and limits of the control plane.")
        Control control,
    @JsonProperty(defaultValue = "least-requested")
        @JsonPropertyDescription(
            "Rule by which the scheduler chooses among nodes that have room: the emptiest"
                + " (least-requested) or the fullest (most-requested). The default is Kubernetes'.")
        Scoring scoring,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether the scheduler also prefers nodes and zones with few pods of the same"
                + " deployment, which counts twice as much as the scoring. The default is that of"
                + " Kubernetes 1.24 (default_plugins.go).")
        boolean topologySpread,
    @JsonPropertyDescription("Cluster autoscaler that resizes a scaling group; omit it for none.")
        @Nullable AutoscalerConfig autoscaler,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Machines that belong to the cluster from the start, one for each replica of the entry."
                + " Scaling groups add their own.")
        NodeConfig node,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the initial pods are ready on the entry's own nodes when the run begins."
                + " Without it, they are scheduled and started in the first seconds.")
        boolean warmStart,
    @JsonProperty("services")
        @JsonPropertyDescription(
            "Services that select the pods of several deployments. Each deployment also has a service of its own name.")
        List<SharedService> sharedServices,
    @JsonPropertyDescription(
            "Descheduler that evicts pods from nodes with more than their share of a deployment; omit it for none.")
        @Nullable DeschedulerConfig descheduler,
    @JsonPropertyDescription("Admission webhook that must approve each new pod; omit it for none.")
        @Nullable WebhookConfig webhook,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Makes the API server a server with costs and limits, which others can call as ENTRY/apiserver. If absent, it has no costs and cannot be called.")
        @Nullable ApiServerConfig apiServer)
    implements ClusterFacts.Source {

  /** How the scheduler ranks the nodes that have room for a pod. */
  public enum Scoring {
    /** The emptiest, which spreads pods; the scheduler's default. */
    LEAST_REQUESTED,
    /** The fullest, which leaves nodes empty. */
    MOST_REQUESTED
  }

  /** Intervals, timeouts and rate limits of the control plane. */
  public record Control(
      @Guess("a polling loop in place of a watch")
          @JsonProperty(defaultValue = "1s")
          @JsonPropertyDescription(
              "Interval of the deployment controller's loop, which stands for a watch that takes"
                  + " about as long.")
          Duration controllerInterval,
      @Guess("a polling loop in place of a watch")
          @JsonProperty(defaultValue = "1s")
          @JsonPropertyDescription(
              "Interval of the scheduler's loop. Kubernetes' scheduler first waits as long for a"
                  + " pod that fits nowhere.")
          Duration schedulerInterval,
      @Guess("2018; the project's own test had a cap of 100")
          @JsonProperty(defaultValue = "40")
          @JsonPropertyDescription("Number of pods that the scheduler binds per second.")
          int podsPerSecond,
      @JsonProperty(defaultValue = "5s")
          @JsonPropertyDescription(
              "Interval at which the node controller checks the nodes' reports. The default is"
                  + " kube-controller-manager's.")
          Duration nodeMonitorPeriod,
      @JsonProperty(defaultValue = "50s")
          @JsonPropertyDescription(
              "Time without a report after which a node is not ready. The default is"
                  + " kube-controller-manager's; it was 40 s until Kubernetes 1.31.")
          Duration nodeMonitorGracePeriod,
      @JsonProperty(defaultValue = "60s")
          @JsonPropertyDescription(
              "Time after which a node that registered but never reported is not ready. The default"
                  + " is kube-controller-manager's.")
          Duration nodeStartupGracePeriod,
      @JsonProperty(defaultValue = "5m")
          @JsonPropertyDescription(
              "Time for which pods tolerate the taint of a lost node. With eviction.by: pods, time"
                  + " from the node's last report to its place in the eviction queue. The default"
                  + " is Kubernetes' (DefaultTolerationSeconds).")
          Duration podEvictionTimeout,
      @JsonProperty(defaultValue = "{}")
          @JsonPropertyDescription(
              "Mechanism and rate limits of the eviction of pods from lost nodes.")
          Eviction eviction,
      @JsonPropertyDescription(
              "Zone to which the control plane is pinned. Without it, the control plane is a quorum"
                  + " over the entry's zones, and survives the loss of any one of three.")
          @Nullable String zone) {
    /** Kubernetes' defaults. */
    public static final Control DEFAULT = defaults(Control.class);

    public Control {
      Durations.requirePositive("controllerInterval", controllerInterval);
      Durations.requirePositive("schedulerInterval", schedulerInterval);
      Durations.requirePositive("nodeMonitorPeriod", nodeMonitorPeriod);
    }
  }

  public ClusterConfig {
    deployments = List.copyOf(deployments);
    TreeSet<String> names = new TreeSet<>();
    TreeSet<Integer> ports = new TreeSet<>();
    for (DeploymentConfig deployment : deployments) {
      if (!names.add(deployment.name())) {
        throw new IllegalArgumentException(
            "The deployments (" + deployment.name() + ") must differ in name.");
      }
      if (deployment.hpa() != null && deployment.requestedCores() == 0) {
        throw new IllegalArgumentException(
            "The deployments ("
                + deployment.name()
                + ") with an hpa must request CPU, to which utilization is relative. Maybe"
                + " resources: {requests: {cpu: 100m}}?");
      }
      for (int port : deployment.nodePorts()) {
        if (!ports.add(port)) {
          throw new IllegalArgumentException(
              "The deployments ("
                  + deployment.name()
                  + ") must differ in their nodePorts ("
                  + port
                  + ").");
        }
      }
    }
    requireOneAgent(deployments);
    ApiServerConfig.check(apiServer, deployments, sharedServices);
    if (webhook != null) {
      webhook.check(deployments);
    }
    sharedServices = List.copyOf(sharedServices);
    new ClusterRoutes(deployments, sharedServices).check();
    RealProgramChecks.check(deployments, sharedServices);
  }

  /** Returns what real programs need to know of it. No API. */
  @Override
  public ClusterFacts forPrograms() {
    return new RealPrograms(this).facts();
  }

  /** All pods of a node log through the same agent. */
  private static void requireOneAgent(List<DeploymentConfig> deployments) {
    List<LogConfig> logs =
        deployments.stream().map(DeploymentConfig::programLogs).filter(Objects::nonNull).toList();
    for (LogConfig one : logs) {
      if (!one.stream().equals(logs.get(0).stream()) || !one.agent().equals(logs.get(0).agent())) {
        throw new IllegalArgumentException(
            "The logs of all deployments must have one stream ("
                + logs.get(0).stream()
                + ", "
                + one.stream()
                + ") and equal agents: a node has one agent for its pods.");
      }
    }
  }

  /** Returns the named deployment; null if there is none. */
  @Nullable DeploymentConfig deployment(@Nullable String name) {
    return deployments.stream()
        .filter(deployment -> deployment.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /**
   * Checks a name of a deployment.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  void requireDeployment(String name) {
    if (deployment(name) == null) {
      throw new IllegalArgumentException(
          "The deployment ("
              + name
              + ") does not exist."
              + Suggestion.maybe(name, deploymentNames()));
    }
  }

  /** Returns a copy with other settings for the deployment of the same name. */
  ClusterConfig with(DeploymentConfig changed) {
    return ClusterConfigCopy.of(this)
        .deployments(
            deployments.stream()
                .map(one -> one.name().equals(changed.name()) ? changed : one)
                .toList())
        .build();
  }

  /**
   * Whether other settings only change or add deployments, or reroute services, which a running
   * cluster can take.
   */
  boolean canRollTo(ClusterConfig after) {
    return !equals(after)
        && Objects.equals(apiServer, after.apiServer())
        && keepsRunningWith(after);
  }

  /**
   * Whether other or equal settings need at most a restart of a configured API server, and a write
   * to it.
   */
  boolean canApplyByApiServer(ClusterConfig after) {
    ApiServerConfig mine = apiServer();
    ApiServerConfig next = after.apiServer();
    return mine != null && next != null && mine.cores() == next.cores() && keepsRunningWith(after);
  }

  /** Whether other settings have the same deployments and services. */
  boolean declaresTheSameAs(ClusterConfig other) {
    return deployments.equals(other.deployments()) && sharedServices.equals(other.sharedServices());
  }

  private boolean keepsRunningWith(ClusterConfig after) {
    return deployments.stream().allMatch(after::canRollFrom)
        && sharedServices.stream()
            .map(ClusterConfig::shape)
            .toList()
            .equals(after.sharedServices().stream().map(ClusterConfig::shape).toList())
        && ClusterConfigCopy.of(this)
            .deployments(after.deployments())
            .sharedServices(after.sharedServices())
            .apiServer(after.apiServer())
            .build()
            .equals(after);
  }

  /** Whether a rollout can give a running deployment the settings that it has here. */
  boolean canRollFrom(DeploymentConfig before) {
    DeploymentConfig next = deployment(before.name());
    return next != null
        && next.kind() == before.kind()
        && next.sharedSettings().equals(before.sharedSettings())
        && next.nodePorts().equals(before.nodePorts());
  }

  /** The parts of a service that running proxies cannot change. */
  private static List<Object> shape(SharedService service) {
    return List.of(service.name(), service.nodePorts(), service.isRouted());
  }

  /** Whether a name within the cluster is that of an API server that can be called. */
  boolean isApiServer(@Nullable String service) {
    return apiServer() != null && ApiServer.PROCESS.equals(service);
  }

  ClusterRoutes routes() {
    return new ClusterRoutes(deployments, sharedServices);
  }

  /** The names of all services: one for each deployment, and those over several. */
  List<String> services() {
    List<String> services = new ArrayList<>(deployments.size() + sharedServices.size());
    deployments.forEach(one -> services.add(one.name()));
    sharedServices.forEach(one -> services.add(one.name()));
    deployments.forEach(one -> services.addAll(one.roles()));
    return Collections.unmodifiableList(services);
  }

  /** The deployment behind its own name or that of a role, as {@code db/writer}; null if none. */
  @Nullable DeploymentConfig behind(@Nullable String service) {
    return service == null ? null : deployment(Reference.owner(service));
  }

  List<String> deploymentNames() {
    return deployments.stream().map(DeploymentConfig::name).toList();
  }

  /** A cluster with the default control plane, and without machines of its own. */
  public static ClusterConfig of(
      List<DeploymentConfig> deployments, @Nullable AutoscalerConfig autoscaler) {
    return withDefaults(ClusterConfigCopy.builder())
        .deployments(deployments)
        .autoscaler(autoscaler)
        .build();
  }

  /** Returns the facilities of a node that no pod of this cluster uses. */
  public List<Facility> unusedByPods(String cluster, Surroundings others) {
    return Facility.allBut(new ClusterPrograms(this).used(cluster, others));
  }

  /** Returns the services for which a node's process, such as {@code kube-proxy/30080}, listens. */
  public List<String> servicesAt(String process) {
    return services().stream()
        .filter(
            service ->
                routes().nodePorts(service).stream()
                    .anyMatch(port -> KubernetesNode.port(port).equals(process)))
        .toList();
  }

  /** Returns the servers in the pods of a service; ingresses and other models have none. */
  public List<ServiceConfig> serversOf(String service) {
    List<ServiceConfig> servers = new ArrayList<>();
    for (DeploymentConfig deployment : deployments) {
      WorkloadConfig<?> program = deployment.workload();
      if (routes().deploymentsOf(service).contains(deployment.name())
          && program != null
          && program.config() instanceof ServiceConfig server) {
        servers.add(server);
      }
    }
    return servers;
  }

  /** The names of each deployment's pods as processes, up to their number. */
  public List<String> podProcesses() {
    return deployments.stream().map(one -> Kubelet.process(one.name() + "-")).toList();
  }
}
