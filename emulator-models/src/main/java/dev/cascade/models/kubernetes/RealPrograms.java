package dev.cascade.models.kubernetes;

import dev.cascade.models.program.ClusterFacts;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.ProgramPods;
import dev.cascade.node.Address;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WorkloadConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The real programs in a cluster's containers, as its settings describe them. */
record RealPrograms(ClusterConfig config) {
  private List<ContainerSettings> containers() {
    return config.deployments().stream()
        .flatMap(one -> ContainerSettings.realOf(one).stream())
        .toList();
  }

  List<WorkloadConfig<?>> all() {
    return containers().stream()
        .<WorkloadConfig<?>>map(one -> Objects.requireNonNull(one.program()))
        .toList();
  }

  ClusterConfig changed(UnaryOperator<WorkloadConfig<?>> change) {
    ClusterConfig changed = config;
    for (DeploymentConfig one : config.deployments()) {
      if (one.isReal()) {
        changed =
            changed.with(
                DeploymentConfigCopy.of(one)
                    .config(change.apply(one.config()))
                    .sidecars(
                        one.sidecars().stream().map(sidecar -> changed(sidecar, change)).toList())
                    .build());
      }
    }
    return changed;
  }

  private static SidecarConfig changed(
      SidecarConfig sidecar, UnaryOperator<WorkloadConfig<?>> change) {
    WorkloadConfig<?> program = sidecar.extras().config();
    return program == null
        ? sidecar
        : SidecarConfigCopy.of(sidecar)
            .extras(SidecarExtrasCopy.of(sidecar.extras()).config(change.apply(program)).build())
            .build();
  }

  ClusterFacts facts() {
    SortedMap<String, Lifecycle> programs = new TreeMap<>();
    containers().forEach(one -> programs.put(one.name(), one.real().orElseThrow().lifecycle()));
    return new ClusterFacts(
        programs, config.routes().names().stream().map(this::service).toList(), config.warmStart());
  }

  private ClusterFacts.Service service(String name) {
    ClusterRoutes routes = config.routes();
    SharedService shared = routes.shared(name);
    List<DeploymentConfig> selected =
        routes.deploymentsOf(name).stream()
            .map(config::deployment)
            .filter(Objects::nonNull)
            .toList();
    ClusterFacts.Protocol protocol = ClusterFacts.Protocol.NONE;
    if (selected.stream().allMatch(DeploymentConfig::isReal)
        && (shared == null || !shared.isRouted())) {
      protocol = ClusterFacts.Protocol.TCP;
    } else if (selected.stream().allMatch(one -> one.isReal() || Mesh.speaksHttp(one.config()))) {
      protocol = ClusterFacts.Protocol.HTTP;
    }
    SortedMap<Integer, String> nodePorts = new TreeMap<>();
    routes.nodePorts(name).forEach(port -> nodePorts.put(port, KubernetesNode.port(port)));
    return new ClusterFacts.Service(
        name,
        protocol,
        shared == null ? selected.get(0).extras().headless() : shared.headless(),
        KubeProxy.process(name),
        nodePorts);
  }

  /** Checks each program under its full name, as {@code cluster/web.proxy}. */
  void check(String cluster, Surroundings others) {
    for (DeploymentConfig deployment : config.deployments()) {
      RealProgramChecks.warn(cluster, deployment, others);
      ContainerSettings.realOf(deployment)
          .forEach(
              one -> one.real().orElseThrow().check(Reference.name(cluster, one.name()), others));
    }
  }

  /** The pods learn the cluster's services and programs once, before the run. */
  void checkChange(RealPrograms after) {
    if (all().isEmpty() && after.all().isEmpty()) {
      return;
    }
    ClusterFacts first = facts();
    ClusterFacts later = after.facts();
    if (!first.services().containsAll(later.services())
        || !later.services().containsAll(first.services())
        || !first.programs().keySet().equals(later.programs().keySet())) {
      throw new IllegalArgumentException(
          "In a cluster with real programs, a step cannot add or remove a service, a node port or a real container, nor give a service its first weights or routes. Maybe declare it in the topology, a deployment with replicas: 0?");
    }
  }

  /** Lets the nodes start them; does nothing for a cluster of models. */
  void place(Placement<?> placement, @Nullable WarmStart warm, Surroundings others) {
    List<ContainerSettings> containers = containers();
    if (containers.isEmpty()) {
      return;
    }
    Map<String, List<Address>> first = new TreeMap<>();
    for (int number = 1; warm != null && number <= placement.replicas(); number++) {
      String node = placement.entry() + "-" + number;
      for (PodSpec pod : warm.node(node).pods()) {
        pod.realProcesses()
            .forEach(
                (name, process) ->
                    first
                        .computeIfAbsent(name, any -> new ArrayList<>())
                        .add(Address.of(node, process)));
      }
    }
    ProgramPods.place(
        placement,
        facts(),
        containers.get(0).real().orElseThrow().model().bridges(others),
        first,
        others);
  }
}
