package dev.cascade.cli.audit;

import dev.cascade.node.Dependency;
import dev.cascade.node.Reference;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.RealWorkload;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.study.audit.experiment.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Translates an audit's triggers into resources of Chaos Mesh. Their effects are as in v2.8.3
 * (controllers/chaosimpl, pkg/chaosdaemon, pkg/selector) and its docs/simulate-*-on-kubernetes.md.
 */
final class ChaosFaults {
  /** Each delayed caller takes a band of a prio qdisc, which has 16 and keeps 3 for the rest. */
  private static final int MAX_CALLERS = 13;

  /** No manifest has a node's size; this is the smallest that an import guesses. */
  private static final int NODE_CORES = 4;

  private static final String HTTP_LIMITS =
      " HTTPChaos misses connections that are already open, and works only for plain HTTP. It also"
          + " hits probes on this port, and the pods' own calls to the same port number: if pods"
          + " turn unready or restart, the test is harsher than the emulation.";
  private static final String NETEM_LIMITS =
      " A new connection pays the delay twice, and netem drops packets while it holds 1,000.";
  private static final String PARTITION = "action: partition\ndirection: both\n";

  record Resource(String kind, @Nullable String namespace, String spec) {}

  /**
   * The equivalent of a trigger.
   *
   * @param resources empty if it takes a step by hand, or is missing
   * @param note how it differs from the emulated fault, or what to do instead
   */
  record Fault(List<Resource> resources, String note, boolean isMissing) {
    static Fault of(Resource resource, String note) {
      return new Fault(List.of(resource), note, false);
    }

    static Fault byHand(String note) {
      return new Fault(List.of(), note, false);
    }

    static Fault missing(String note) {
      return new Fault(List.of(), note, true);
    }
  }

  /**
   * Some pods of a workload.
   *
   * @param narrowing a further key of their selector; empty for none
   */
  private record Pods(RealWorkload workload, String mode, String narrowing) {
    /** Names in capitals match nothing until the user has replaced them. */
    Pods named(String placeholder) {
      return new Pods(workload, "all", "fieldSelectors: {metadata.name: " + placeholder + "}");
    }

    /** Values are quoted, since kubectl reads YAML 1.1, in which "on" is no text. */
    String text() {
      List<String> keys = new ArrayList<>();
      if (workload.namespace() != null) {
        keys.add("namespaces: [\"" + workload.namespace() + "\"]");
      }
      keys.add(
          workload.terms().stream()
              .filter(term -> !term.startsWith("!"))
              .map(term -> '"' + term.replace("=", "\": \"") + '"')
              .collect(Collectors.joining(", ", "labelSelectors: {", "}")));
      if (workload.selector().contains("!")) {
        keys.add(
            workload.terms().stream()
                .filter(term -> term.startsWith("!"))
                .map(term -> "{key: \"" + term.substring(1) + "\", operator: DoesNotExist}")
                .collect(Collectors.joining(", ", "expressionSelectors: [", "]")));
      }
      keys.add("podPhaseSelectors: [Running]");
      keys.add(narrowing);
      return "mode: " + mode + "\nselector:\n" + String.join("\n", keys).strip().indent(2);
    }

    Resource resource(String kind, String keys, int seconds) {
      return new Resource(
          kind,
          workload.namespace(),
          keys + (seconds == 0 ? "" : "duration: " + seconds + "s\n") + text());
    }

    String container() {
      return "containerNames: [\"" + workload.container() + "\"]\n";
    }
  }

  private final Map<String, RealWorkload> workloads;
  private final SystemGraph graph;

  ChaosFaults(Scenario system) {
    this.workloads = system.metadata().workloads();
    this.graph = SystemGraph.of(system);
  }

  Fault of(Trigger trigger) {
    String target = trigger.target();
    if (trigger.action().equals("change-rate")) {
      return Fault.byHand(
          "Chaos Mesh makes no load: raise that of your load generator to %s%s."
              .formatted(
                  trigger.settings().get("rate"),
                  trigger.seconds() == 0 ? "" : " for " + trigger.seconds() + "s"));
    }
    if (trigger.action().equals("drain")) {
      return Fault.byHand(
          "Chaos Mesh drains no node: run `kubectl drain --ignore-daemonsets` on one in question.");
    }
    if (trigger.settings().containsKey("set") || trigger.settings().containsKey("factor")) {
      return Fault.missing(
          "Chaos Mesh changes no deployment: see to it that " + trigger.words() + ".");
    }
    boolean isCrash = trigger.action().equals("crash");
    if (isCrash && target.startsWith("zone:")) {
      return place(trigger, "zone", "nodeSelectors: {topology.kubernetes.io/zone: ZONE}");
    }
    if (isCrash && graph.node(target) == null && graph.ownerOf(target) != null) {
      return place(trigger, "node", "nodes: [NODE]");
    }
    boolean isPrimary = !workloads.containsKey(target) && target.endsWith("/writer");
    RealWorkload workload = workloads.get(isPrimary ? Reference.owner(target) : target);
    if (workload == null) {
      return Fault.missing(
          "The manifests describe no pods of %s, or none that labels tell from others (metadata.workloads)."
              .formatted(target));
    }
    Pods pods = new Pods(workload, trigger.replicas() == null ? "all" : "one", "");
    if (isPrimary) {
      Fault fault = of(trigger, pods.named("PRIMARY"));
      return new Fault(
          fault.resources(),
          "Replace PRIMARY by the name of the primary's pod. " + fault.note(),
          fault.isMissing());
    }
    return of(trigger, pods);
  }

  private Fault of(Trigger trigger, Pods pods) {
    RealWorkload workload = pods.workload();
    return switch (trigger.action()) {
      case "crash" ->
          Fault.of(
              pods.resource("PodChaos", "action: pod-failure\n", trigger.seconds()),
              "pod-failure swaps the images of all containers for one that does nothing. Unlike a"
                  + " crash, it lets them end gracefully. That and the image's pull count as part of the"
                  + " duration, so lengthen it if the program keeps responding. Pods without"
                  + " probes may stay ready.");
      case "restart" ->
          Fault.of(
              pods.resource("PodChaos", "action: container-kill\n" + pods.container(), 0),
              "container-kill keeps the pod's volumes. A cache that saves its data there does not"
                  + " restart empty, as the emulated one does.");
      case "pause" ->
          Fault.of(
              pods.resource("NetworkChaos", PARTITION, trigger.seconds()),
              "Chaos Mesh cannot freeze a pod, so this drops all its packets. Requests time out"
                  + " alike, but new connections and TCP probes fail too, exec probes pass, and"
                  + " fewer requests have piled up when it ends.");
      case "error" -> error(trigger, pods);
      case "delay" -> delay(trigger, pods);
      case "slow" ->
          Fault.missing(
              "Chaos Mesh cannot make a program work longer: its delays hold no thread. Add a sleep of %s to the handlers or queries of %s."
                  .formatted(trigger.settings().get("extra"), trigger.target()));
      case "cpu" -> cpu(trigger, pods);
      case "rollout" ->
          Fault.byHand(
              "Chaos Mesh has no rollout: "
                  + (workload.object().matches("(deployment|statefulset|daemonset)/.*")
                      ? "run `kubectl rollout restart "
                      : "use its own controller to restart `")
                  + workload.object()
                  + (workload.namespace() == null ? "" : " -n " + workload.namespace())
                  + "`.");
      default -> Fault.missing("Chaos Mesh has no equivalent of " + trigger.action() + ".");
    };
  }

  private Fault place(Trigger trigger, String place, String narrowing) {
    return new Fault(
        workloads.values().stream()
            .map(workload -> new Pods(workload, "all", narrowing))
            .map(pods -> pods.resource("NetworkChaos", PARTITION, trigger.seconds()))
            .toList(),
        ("Replace %s by a real %s that runs the pods in question (kubectl get pods -o wide). This"
                + " drops all packets of the imported workloads there; one without such pods selects"
                + " nothing. Unlike a real loss, nodes stay ready, only probes notice it,"
                + " no pod is replaced, and programs keep their memory.")
            .formatted(place.toUpperCase(Locale.ROOT), place),
        false);
  }

  private static Fault error(Trigger trigger, Pods pods) {
    Integer port = pods.workload().httpPort();
    if (port == null) {
      return Fault.missing(
          "Chaos Mesh injects errors only into plain HTTP, and %s has no httpPort (metadata.workloads)."
              .formatted(trigger.target()));
    }
    return Fault.of(
        pods.resource(
            "HTTPChaos",
            "target: Response\nport: %s\nreplace: {code: 500}\n".formatted(port),
            trigger.seconds()),
        "The server does its work, with all side effects, before the status becomes 500; the"
            + " emulated one does none."
            + HTTP_LIMITS);
  }

  /**
   * Delays only packets to the callers where it can, which spares probes and the pods' own calls.
   */
  private Fault delay(Trigger trigger, Pods pods) {
    // The daemon compares this text with "0ms", so it would ignore 0.5s.
    long micros =
        DurationText.parse(Objects.requireNonNull(trigger.settings().get("latency"))).toNanos()
            / 1000;
    String latency = micros % 1000 == 0 ? micros / 1000 + "ms" : micros + "us";
    String netem = "action: delay\ndelay: {latency: " + latency + "}\ndirection: to\n";
    List<String> callers =
        graph.edges().stream()
            .filter(edge -> edge.to().equals(trigger.target()) && !edge.from().equals(edge.to()))
            .filter(edge -> edge.kind() != Dependency.Kind.CONTROLS)
            .map(SystemGraph.Edge::from)
            .toList();
    if (!callers.isEmpty()
        && callers.size() <= MAX_CALLERS
        && workloads.keySet().containsAll(callers)) {
      // Each resource would draw a pod of its own.
      boolean needsName = trigger.replicas() != null && callers.size() > 1;
      Pods slow = needsName ? pods.named("POD") : pods;
      return new Fault(
          callers.stream()
              .map(caller -> new Pods(Objects.requireNonNull(workloads.get(caller)), "all", ""))
              .map(caller -> netem + "target:\n" + caller.text().indent(2))
              .map(keys -> slow.resource("NetworkChaos", keys, trigger.seconds()))
              .toList(),
          (needsName ? "Replace POD by the name of one pod. " : "")
              + "This delays the packets to the callers' present pods, so the responses wait and not"
              + " the requests. A query of several round trips waits for each."
              + NETEM_LIMITS,
          false);
    }
    Integer port = pods.workload().httpPort();
    return port == null
        ? Fault.of(
            pods.resource("NetworkChaos", netem, trigger.seconds()),
            "Not all callers are known pods, so this delays every packet that the pods send. That is"
                + " harsher than the emulation: probes and each of their own calls are late too."
                + NETEM_LIMITS)
        : Fault.of(
            pods.resource(
                "HTTPChaos",
                "target: Request\nport: %s\ndelay: %s\n".formatted(port, latency),
                trigger.seconds()),
            "Requests wait in front of the server, as emulated." + HTTP_LIMITS);
  }

  private static Fault cpu(Trigger trigger, Pods pods) {
    double percent =
        Double.parseDouble(
            Objects.requireNonNull(trigger.settings().get("percent")).replace("%", ""));
    // The controller ignores stressngStressors, whose --cpu 0 would find the node's cores.
    Double limit = pods.workload().cpuLimit();
    double cores = limit == null ? NODE_CORES : limit;
    int workers = (int) Math.ceil(cores);
    return Fault.of(
        pods.resource(
            "StressChaos",
            "stressors: {cpu: {workers: %s, load: %s}}\n"
                    .formatted(workers, Math.max(1, Math.round(percent * cores / workers)))
                + pods.container(),
            trigger.seconds()),
        limit == null
            ? "The container has no CPU limit, so set workers to the number of its node's cores."
                + " Other pods there feel the load too."
            : "stress-ng runs within the container's CPU limit, and keeps its load only roughly."
                + " Watch container_cpu_cfs_throttled_periods_total.");
  }
}
