package dev.cascade.study.audit.gate;

import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Part;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The settings of a stand-in for the program, and of the cluster around it. */
final class PodBench {
  static final String CLUSTER = "bench-cluster";
  static final String NEIGHBOR = "bench-neighbor";

  /** Our choices: the pods and requests a second of a bench, and its users' patience in seconds. */
  static final int PODS = 2;

  static final double RATE = 10;

  static final double PATIENCE = 5;

  /** Seconds in which a cluster starts a container, or tells all nodes of a pod's state. */
  static final double SETTLE = 15;

  final Map<String, String> deployment = new LinkedHashMap<>();
  final Map<String, String> server = new LinkedHashMap<>(Bench.ROOMY);
  final Map<String, String> neighbor = new LinkedHashMap<>(Bench.ROOMY);
  private String rest = "";
  String work = "";
  String probeCalls = "";
  String node = "{}";
  double rate = RATE;
  double patience = PATIENCE;

  PodBench(Map<String, String> own) {
    deployment.put("replicas", String.valueOf(PODS));
    deployment.putAll(own);
  }

  /** One pod on one node, and a neighbor that requests the rest of it, but for one unit. */
  static PodBench sharing(String resource, String unit, double own, double all) {
    PodBench pods = new PodBench(Map.of("replicas", "1"));
    String request = "{requests: {%s: %d%s}}";
    if (own > 0) {
      pods.deployment.put("resources", request.formatted(resource, Math.round(own), unit));
    }
    pods.rest = request.formatted(resource, Math.round(all - own - 1), unit);
    pods.neighbor.put("endpoints", "[{path: /}]");
    return pods;
  }

  PodBench startingIn(double seconds) {
    server.put("startTime", Timetable.text(seconds));
    return this;
  }

  /** The name of a part on the bench. */
  static String target(Part part) {
    return CLUSTER + "/" + part.label();
  }

  Bench of(Side side) {
    server.put(
        "endpoints",
        Differences.PROBES.stream()
            .map(name -> "{path: /%s%s}".formatted(name.text, probeCalls))
            .collect(Collectors.joining(", ", "[{path: %s%s}, ".formatted(Bench.PATH, work), "]")));
    deployment.put("name", YamlWriter.inFlow(side.part().label()));
    deployment.put("nodePorts", "[30080]");
    deployment.put("server", Change.flow(server));
    String beside =
        ", {name: %s, replicas: 1, resources: %s, server: %s}"
            .formatted(NEIGHBOR, rest, Change.flow(neighbor));
    String deployments = "[" + Change.flow(deployment) + (rest.isEmpty() ? "" : beside) + "]";
    return new Bench(side.system())
        .entry(
            CLUSTER,
            "kubernetes",
            rest.isEmpty() ? PODS : 1,
            Bench.pairs("warmStart", "true", "node", node, "deployments", deployments))
        .users(target(side.part()), rate, patience);
  }

  static Function<Side, Bench> with(Function<Side, PodBench> pods) {
    return side -> pods.apply(side).of(side);
  }
}
