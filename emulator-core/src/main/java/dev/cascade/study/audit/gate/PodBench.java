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
  private static final String CLUSTER = "bench-cluster";

  /** Our choices: the pods and requests a second of a bench, and its users' patience in seconds. */
  static final int PODS = 2;

  static final double RATE = 10;

  static final double PATIENCE = 5;

  /** Seconds in which a cluster starts a container, or tells all nodes of a pod's state. */
  static final double SETTLE = 15;

  final Map<String, String> deployment = new LinkedHashMap<>();
  final Map<String, String> server = new LinkedHashMap<>(Bench.ROOMY);
  String work = "";
  String probeCalls = "";
  String node = "{}";
  double rate = RATE;
  double patience = PATIENCE;

  PodBench(Map<String, String> own) {
    deployment.put("replicas", String.valueOf(PODS));
    deployment.putAll(own);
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
    String deployments = "[" + Change.flow(deployment) + "]";
    return new Bench(side.system())
        .entry(
            CLUSTER,
            "kubernetes",
            PODS,
            Bench.pairs("warmStart", "true", "node", node, "deployments", deployments))
        .users(target(side.part()), rate, patience);
  }

  static Function<Side, Bench> with(Function<Side, PodBench> pods) {
    return side -> pods.apply(side).of(side);
  }
}
