package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.call.CallList;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.models.workload.Stateful;
import dev.cascade.node.ActsAfter;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.WorkloadConfig;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A deployment of identical pods, and the service of the same name that routes to them. */
@RecordBuilder
public record DeploymentConfig(
    @Means(Meaning.LABEL)
        @JsonPropertyDescription(
            "Name of the deployment and of its service. It may contain a-z, 0-9 and, inside, '-'.")
        String name,
    @Means(Meaning.REPLICAS) @JsonPropertyDescription("Number of pods at the start.") int replicas,
    @Means(Meaning.CORES)
        @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Number of cores that the scheduler reserves for the program of each pod: short for a CPU request in its resources. 0 for none.")
        double cores,
    @Means(Meaning.LABEL)
        @JsonPropertyDescription("Ports at which every node accepts connections for the service.")
        List<Integer> nodePorts,
    @JsonProperty(defaultValue = "cluster")
        @JsonPropertyDescription(
            "Pods to which a node sends connections from its nodePorts: all of the service, or only"
                + " its own. The default is Kubernetes'.")
        TrafficPolicy externalTrafficPolicy,
    @Means(Meaning.PROGRAM)
        @JsonPropertyDescription("Server that runs in each pod; omit it for an ingress or a model.")
        @Nullable ServerConfig server,
    @Means(Meaning.PROGRAM)
        @JsonPropertyDescription(
            "Reverse proxy that runs in each pod; omit it for a server or a model.")
        @Nullable IngressConfig ingress,
    @Means(Meaning.PROBE)
        @JsonPropertyDescription(
            "Probe that decides whether a pod receives requests. Without it, a pod receives them"
                + " as soon as its containers run and its startupProbe has passed, even if the program does not listen yet.")
        @Nullable ProbeConfig readiness,
    @Means(Meaning.PROBE)
        @JsonPropertyDescription("Probe whose failure restarts the container; omit it for none.")
        @Nullable ProbeConfig liveness,
    @JsonProperty(defaultValue = "exit")
        @JsonPropertyDescription(
            "Reaction of the program to the SIGTERM after its pod's deletion or a failed probe. The default is the signal's default action.")
        @ActsAfter(counter = PodDocumentation.STOPS, by = "name")
        Sigterm onSigterm,
    @Means(Meaning.SHUTDOWN)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time from a pod's deletion or a failed probe to the SIGTERM, as with a preStop hook that sleeps. The"
                + " grace period limits it.")
        @ActsAfter(counter = PodDocumentation.STOPS, by = "name")
        Duration preStop,
    @JsonPropertyDescription(
            "Containers that each pod starts in this order, before its program unless they wait for"
                + " it.")
        List<SidecarConfig> sidecars,
    @JsonPropertyDescription(
            "Work of the program before it listens. Without it, the program listens at once.")
        @ActsAfter(counter = PodDocumentation.STARTS, by = "name")
        @Nullable StartupConfig startup,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Logging of the program, through an agent on each node; omit it for no logs.")
        @Nullable LogConfig logs,
    @Means(Meaning.PROBE)
        @JsonPropertyDescription(
            "Probe that decides whether the program has started. The other probes wait for its"
                + " success, and its failure restarts the container; omit it for none.")
        @ActsAfter(counter = PodDocumentation.STARTS, by = "name")
        @Nullable ProbeConfig startupProbe,
    @Means(Meaning.SHUTDOWN)
        @JsonPropertyDescription(
            "Time from a pod's deletion or a failed probe to the kill, preStop included, but at least 2 s after the SIGTERM. Without it, the node's"
                + " podStop applies.")
        @ActsAfter(counter = PodDocumentation.STOPS, by = "name")
        @Nullable Duration terminationGracePeriod,
    @Means(Meaning.ROLLOUT)
        @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Limits on the number of pods that are replaced at once.")
        RollingUpdate rollingUpdate,
    @Means(Meaning.AUTOSCALING)
        @JsonPropertyDescription(
            "HorizontalPodAutoscaler of the deployment. Without it, only operators scale the"
                + " deployment.")
        @Nullable HorizontalAutoscalerConfig hpa,
    @JsonProperty(defaultValue = "Deployment")
        @JsonPropertyDescription(
            "Controller of the pods. Those of a StatefulSet have stable names from 0, and start and are updated one at a time.")
        WorkloadKind kind,
    @Means(Meaning.ROLLOUT)
        @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Seconds for which a new pod must stay ready before a rolling update goes on. The default is Kubernetes'.")
        int minReadySeconds,
    @JsonPropertyDescription(
            "PodDisruptionBudget that drains and the cluster autoscaler respect; omit it for none.")
        @Nullable DisruptionBudget disruptionBudget,
    @Means(Meaning.RESOURCES)
        @JsonPropertyDescription(
            "CPU and memory requests and limits of the program's container; omit them for none.")
        @Nullable Resources resources,
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription(
            "Model of the program in each pod, as in a topology entry: service, worker, consumer, cache, database, pooler, balancer, broker, work-queue, a workload of your own, or jvm and linux for a real program.")
        @Nullable String model,
    @Means(Meaning.PROGRAM)
        @JsonPropertyDescription(
            "Settings of that model, as in a topology entry, without those that describe a host.")
        @Nullable WorkloadConfig<?> config,
    @JsonPropertyDescription(
            "Containers that each new pod runs to their end, in this order, before its sidecars and its program.")
        List<InitContainerConfig> initContainers,
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Number of volumes that each pod attaches to its node; they count against the node's maxVolumes.")
        int volumes,
    @JsonPropertyDescription(
            "Space that each pod takes on a node that has a diskSpace; omit it for none.")
        @Nullable PodDiskUse diskUse,
    @JsonUnwrapped DeploymentExtras extras) {
  /** The name, in its pod, of the process that does the program's startup work. */
  static final String STARTUP = "startup";

  /** Sanity limit, above the number that any machine can attach. */
  private static final int MAX_VOLUMES = 256;

  public DeploymentConfig {
    nodePorts = List.copyOf(nodePorts);
    sidecars = List.copyOf(sidecars);
    initContainers = List.copyOf(initContainers);
    if (!name.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name (" + name + ") may hold only a-z, 0-9 and, inside, '-'.");
    }
    DeploymentChecks.containers(name, initContainers, sidecars);
    if (replicas < 0) {
      throw new IllegalArgumentException("The replicas (" + replicas + ") cannot be negative.");
    }
    if (volumes < 0 || volumes > MAX_VOLUMES) {
      throw new IllegalArgumentException(
          "The volumes (%d) of a pod must range from 0 to %d.".formatted(volumes, MAX_VOLUMES));
    }
    DeploymentChecks.cores(cores, resources);
    if (Stream.of(server, ingress, config).filter(Objects::nonNull).count() != 1) {
      throw new IllegalArgumentException(
          "The deployment ("
              + name
              + ") needs exactly one program: a server, an ingress, or a model with its config.");
    }
    if (config != null) {
      model = config.model().name();
      DeploymentChecks.scaling(config, replicas, hpa);
      if (Stateful.hasMembers(config)) {
        DeploymentChecks.members(config, kind, nodePorts);
      }
      config.checkPods(hpa == null ? replicas : Math.max(replicas, hpa.maxReplicas()));
      DeploymentChecks.workload(config, nodePorts, onSigterm);
    }
    DeploymentChecks.proxy(sidecars, ingress, config);
    DeploymentChecks.probe("readiness", readiness, ingress, config);
    DeploymentChecks.probe("liveness", liveness, ingress, config);
    DeploymentChecks.probe("startupProbe", startupProbe, ingress, config);
    if (hpa != null && new PodResources(cores, resources, initContainers, sidecars).cores() == 0) {
      throw new IllegalArgumentException(
          "The hpa of the deployment ("
              + name
              + ") measures the use of a CPU request, and its pods have none. Maybe resources: {requests: {cpu: 500m}}?");
    }
    if (extras.informer() != null && server == null && ingress == null) {
      throw new IllegalArgumentException(
          "The informer of the deployment (%s) needs a server or an ingress. Maybe an init container that calls the API server?"
              .formatted(name));
    }
    if (preStop.isNegative()) {
      throw new IllegalArgumentException("The preStop (" + preStop + ") cannot be negative.");
    }
    if (terminationGracePeriod != null && terminationGracePeriod.isNegative()) {
      throw new IllegalArgumentException(
          "The terminationGracePeriod (" + terminationGracePeriod + ") cannot be negative.");
    }
    if (logs != null && config != null && logsOf(config) != null) {
      throw new IllegalArgumentException(
          "The deployment (" + name + ") has logs, and so has its config. Maybe leave one out?");
    }
    if (logs != null && ingress != null) {
      throw new IllegalArgumentException(
          "The deployment ("
              + name
              + ") has logs, but no server that writes them. Maybe model: balancer?");
    }
    if (minReadySeconds < 0) {
      throw new IllegalArgumentException(
          "The minReadySeconds (" + minReadySeconds + ") cannot be negative.");
    }
    if (kind == WorkloadKind.STATEFUL_SET && !rollingUpdate.equals(RollingUpdate.DEFAULT)) {
      throw new IllegalArgumentException(
          "The rollingUpdate has no effect on a StatefulSet, which replaces one pod at a time. Maybe leave it out?");
    }
  }

  /** Whether its pods are described by resources, and not by cores alone. */
  boolean hasResources() {
    return cores == 0
        || resources != null
        || sidecars.stream().anyMatch(sidecar -> sidecar.resources() != null)
        || initContainers.stream().anyMatch(init -> init.resources() != null);
  }

  PodResources podResources() {
    return new PodResources(cores, resources, initContainers, sidecars);
  }

  /** Cores that the scheduler reserves for a pod; 0 if it requests none. */
  double requestedCores() {
    return podResources().cores();
  }

  /** Memory that the scheduler reserves for a pod, in bytes; 0 if it requests none. */
  long requestedMemoryBytes() {
    return podResources().memoryBytes();
  }

  /** The CPU limit of the program in cores; infinite if it has none. */
  double cpuLimitCores() {
    return resources == null ? Double.POSITIVE_INFINITY : resources.cpuLimitCores();
  }

  /** The model and settings of the program; null for an ingress. */
  @Nullable WorkloadConfig<?> workload() {
    if (logs != null && config != null && config.config() instanceof ServiceConfig service) {
      return new WorkloadConfig<>(new ServiceModel(), ServiceConfig.of(service.server(), logs));
    }
    return server == null
        ? config
        : new WorkloadConfig<>(new ServiceModel(), ServiceConfig.of(server, logs));
  }

  /** The logging of the program, which needs an agent on its node; null if it writes no logs. */
  @Nullable LogConfig programLogs() {
    return logs != null || config == null ? logs : logsOf(config);
  }

  private static @Nullable LogConfig logsOf(WorkloadConfig<?> program) {
    return program.config() instanceof ServiceConfig service
        ? service.logs()
        : ProgramLog.of(program);
  }

  /** The calls that the init containers repeat until they succeed. */
  CallList initCalls() {
    return new CallList(
        initContainers.stream().map(InitContainerConfig::until).filter(Objects::nonNull).toList());
  }

  /** The entries that the sidecars and the log agent use. */
  List<Reference> sidecarReferences() {
    return ProgramLog.references(
        config == null ? null : logs,
        sidecars.stream().map(SidecarConfig::reference).flatMap(Optional::stream).toList());
  }

  /** Whether its program is a real one. */
  boolean isReal() {
    return RealProgram.of(config).isPresent();
  }

  /** Whether each pod has an address and a volume of its own. */
  boolean hasMembers() {
    return config != null && Stateful.hasMembers(config);
  }

  /** See {@link Stateful#sharedSettings}. */
  List<?> sharedSettings() {
    return config == null ? List.of() : Stateful.sharedSettingsOf(config);
  }

  /** The names of its members' roles, such as {@code db/writer}. */
  List<String> roles() {
    return config == null || !hasMembers() ? List.of() : rolesOf(config);
  }

  private <C> List<String> rolesOf(WorkloadConfig<C> program) {
    return program.model().services(program.config()).stream()
        .map(role -> Reference.name(name, role))
        .toList();
  }

  /** Returns the given cluster services that the pods call by name, in order. */
  List<String> calledOf(Collection<String> services) {
    List<String> called = new ArrayList<>();
    if (isReal()) { // nobody knows which it will call
      services.stream().filter(name -> Reference.service(name) == null).forEach(called::add);
    } else if (server != null) {
      server.references().forEach(to -> called.add(to.entry()));
    } else if (config != null) {
      called.addAll(config.called());
    }
    initCalls().references().forEach(to -> called.add(to.entry()));
    return called.stream().distinct().filter(services::contains).toList();
  }

  /**
   * Time from a pod's deletion until it is killed.
   *
   * @param usual the node's default grace period
   */
  Duration gracePeriod(Duration usual) {
    return terminationGracePeriod == null ? usual : terminationGracePeriod;
  }

  /** Diagrams show the messages that carry it, so this has none of its programs' values. */
  @Override
  public String toString() {
    return "DeploymentConfig[name=%s, replicas=%d, …]".formatted(name, replicas);
  }

  /** The paths that its pods answer, themselves or through others. */
  public List<String> paths() {
    if (server != null) {
      return server.paths();
    }
    List<String> paths = new ArrayList<>();
    if (ingress != null) {
      paths.add(ingress.healthPath());
      paths.addAll(ingress.routes().keySet());
    }
    return paths;
  }
}
