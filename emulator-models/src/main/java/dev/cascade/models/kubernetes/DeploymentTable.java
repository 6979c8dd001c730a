package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Deployment;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.models.sidecar.ControlPlane;
import dev.cascade.models.sidecar.MeshSite;
import dev.cascade.node.Address;
import dev.cascade.node.Reference;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The API server's deployments: their settings, versions and pod counts. */
final class DeploymentTable {
  private final Map<String, DeploymentHistory> histories = new TreeMap<>();
  private final Map<String, Integer> replicas = new TreeMap<>();
  private final Map<String, Integer> created = new TreeMap<>();
  private final Set<String> services = new TreeSet<>();
  private final Map<VersionOf, Callees> calledByVersion = new LinkedHashMap<>();
  private boolean hasResources;
  private @Nullable Map<String, Deployment> view; // cached until the next change
  private @Nullable Set<String> called; // the same

  private record VersionOf(String deployment, int number) {}

  private record Callees(List<String> all, List<String> meshScope) {}

  DeploymentTable(ClusterConfig cluster) {
    services.addAll(cluster.services());
    cluster.deployments().forEach(config -> add(DeploymentHistory.of(config, config.replicas())));
  }

  private void add(DeploymentHistory history) {
    replicas.put(history.live().name(), history.live().replicas());
    put(history);
  }

  void put(DeploymentHistory history) {
    histories.put(history.live().name(), history);
    services.add(history.live().name());
    view = null;
    called = null;
    calledByVersion.clear();
    hasResources |= history.versions().stream().anyMatch(one -> one.template().hasResources());
  }

  /** Restores the persisted pod counts. */
  void restoreCounts(Map<String, Deployment> kept) {
    for (Deployment deployment : kept.values()) {
      replicas.put(deployment.name(), deployment.replicas());
      created.put(deployment.name(), deployment.created());
    }
    view = null;
  }

  /**
   * Restores the persisted settings.
   *
   * @param isReconfigured whether the control plane has booted with other settings since. These
   *     then apply to all pods that start from now on, without a rollout.
   */
  void restoreHistories(List<DeploymentHistory> kept, boolean isReconfigured) {
    for (DeploymentHistory history : kept) {
      DeploymentHistory booted = histories.get(history.live().name());
      if (!isReconfigured || (booted != null && booted.declared().equals(history.declared()))) {
        put(history);
      } else if (booted != null) {
        put(history.overwritten(booted.declared()));
      }
    }
  }

  List<DeploymentHistory> histories() {
    return List.copyOf(histories.values());
  }

  @Nullable DeploymentHistory history(String deployment) {
    return histories.get(deployment);
  }

  /** The settings in effect, in the order of the deployments' names. */
  List<DeploymentConfig> live() {
    return histories.values().stream().map(DeploymentHistory::live).toList();
  }

  /** Adds a deployment, or applies its settings if they differ from those declared before. */
  void declare(DeploymentConfig config) {
    DeploymentHistory history = histories.get(config.name());
    if (history == null) {
      add(DeploymentHistory.of(config, 0));
    } else if (!history.declared().equals(config)) {
      if (history.declared().replicas() != config.replicas()) {
        scale(config.name(), config.replicas());
      }
      put(history.declaredAs(config));
    }
  }

  /** Sets a replica count; false if there is no such deployment. */
  boolean scale(String deployment, int wanted) {
    if (!histories.containsKey(deployment)) {
      return false;
    }
    replicas.put(deployment, wanted);
    view = null;
    return true;
  }

  int replicas(String deployment) {
    return replicas.getOrDefault(deployment, 0);
  }

  /** Counts a new pod, and returns how many the deployment has ever had. */
  int countPod(String deployment) {
    view = null;
    return created.merge(deployment, 1, Integer::sum);
  }

  /** The specification of a pod for its kubelet; null if its deployment is unknown. */
  @Nullable PodSpec spec(Pod pod) {
    DeploymentHistory history = histories.get(pod.deployment());
    if (history == null) {
      return null;
    }
    DeploymentConfig template = history.template(pod.version());
    Callees callees =
        calledByVersion.computeIfAbsent(
            new VersionOf(pod.deployment(), pod.version()), absent -> callees(template));
    return new PodSpec(
        pod.name(),
        pod.isInitial(),
        template,
        callees.all(),
        hasResources,
        pod.version(),
        callees.meshScope());
  }

  private Callees callees(DeploymentConfig template) {
    Set<String> all = new LinkedHashSet<>(template.calledOf(services));
    Optional<Mesh> mesh = Mesh.of(template);
    List<String> scope =
        mesh.map(one -> one.scope(services.stream().filter(this::speaksHttp).toList()))
            .orElse(List.of());
    all.addAll(scope);
    mesh.flatMap(Mesh::controlPlane)
        .map(ControlPlane::target)
        .filter(services::contains)
        .ifPresent(all::add);
    return new Callees(List.copyOf(all), scope);
  }

  /** A service over several deployments always does. */
  private boolean speaksHttp(String service) {
    DeploymentHistory history = histories.get(Reference.owner(service));
    return history == null || Mesh.speaksHttp(history.live().config());
  }

  /** Returns the address that takes the requests for a pod's program: its proxy, if it has one. */
  Address entrance(Pod pod, Address program) {
    return Optional.ofNullable(spec(pod))
        .flatMap(PodSpec::mesh)
        .map(mesh -> mesh.beside(program).child(MeshSite.INBOUND))
        .orElse(program);
  }

  /** Whether the pods of any version call a service by its name. */
  boolean isCalled(String service) {
    if (called == null) {
      Set<String> names = new TreeSet<>();
      for (DeploymentHistory history : histories.values()) {
        history.versions().forEach(version -> names.addAll(callees(version.template()).all()));
      }
      called = names;
    }
    return called.contains(service);
  }

  Map<String, Deployment> view() {
    if (view == null) {
      Map<String, Deployment> all = new TreeMap<>();
      histories.forEach((name, history) -> all.put(name, view(name, history)));
      view = all;
    }
    return view;
  }

  private Deployment view(String name, DeploymentHistory history) {
    DeploymentConfig live = history.live();
    return new Deployment(
        name,
        live.kind(),
        replicas.getOrDefault(name, 0),
        created.getOrDefault(name, 0),
        history.current().number(),
        history.hasOnlyRestarts(),
        live.rollingUpdate(),
        live.minReadySeconds(),
        live.disruptionBudget(),
        live.hpa());
  }
}
