package dev.cascade.study.audit.gate;

import dev.cascade.node.Profile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Part;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A small scenario with one part of a system, and stand-ins for its users and its callee. There a
 * limit can be reached whatever the system's load and costs are guessed to be.
 */
final class Bench {
  /** The load whose failed requests count. */
  static final String USERS = "bench-users";

  static final String PATH = "/work";
  static final String CALLEE = "bench-callee";

  /** Cores of a host: so many that they limit nothing. */
  static final int CORES = 1024;

  /** A server that limits nothing. */
  static final Map<String, String> ROOMY =
      pairs("style", "async", "threads", "64", "maxInFlight", "100000", "queue", "{capacity: 10}");

  private final AuditedSystem system;
  private final List<String> entries = new ArrayList<>();
  private final List<String> loads = new ArrayList<>();

  /** An empty bench with the stacks of a system. */
  Bench(AuditedSystem system) {
    this.system = system;
  }

  /** Keys and values, given in turn. */
  static Map<String, String> pairs(String... words) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (int i = 0; i < words.length; i += 2) {
      pairs.put(words[i], words[i + 1]);
    }
    return Collections.unmodifiableMap(pairs);
  }

  /** The settings of a server, or of one that stands in for another program with its slots. */
  static Map<String, String> program(Part part) {
    if (part.kind() == Profile.Kind.SERVER) {
      return Change.keys(
          part.config(), "endpoints", "jobs", "resources", "memory", "logs", "cores", "levels");
    }
    double slots = part.slots() / Math.max(1, part.replicas());
    return Double.isFinite(slots) ? threads(slots, part.processes()) : new LinkedHashMap<>(ROOMY);
  }

  static Map<String, String> threads(double all, int processes) {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("workers", String.valueOf(processes));
    keys.put("threads", String.valueOf(Math.max(1, Math.round(all / processes))));
    keys.put("queue", "{capacity: 1000}");
    return keys;
  }

  static String number(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  Bench entry(String name, String model, int replicas, Map<String, String> config) {
    entries.add(
        "{name: %s, model: %s, replicas: %d, config: %s}"
            .formatted(YamlWriter.inFlow(name), model, replicas, Change.flow(config)));
    return this;
  }

  /** Adds servers on hosts, with these endpoints. */
  Bench server(String name, int replicas, Map<String, String> program, String endpoints) {
    Map<String, String> config = new LinkedHashMap<>(program);
    config.put("cores", String.valueOf(CORES));
    config.put("endpoints", "[" + endpoints + "]");
    return entry(name, "service", replicas, config);
  }

  /** Adds a server that limits nothing, and calls the callee with each of these settings. */
  Bench client(String name, String... calls) {
    return server(
        name,
        1,
        ROOMY,
        "{path: %s, calls: %s}"
            .formatted(
                PATH,
                IntStream.range(0, calls.length)
                    .mapToObj(
                        i ->
                            "{name: call-%d, target: %s, path: %s, timeout: none, %s}"
                                .formatted(i, CALLEE, PATH, calls[i]))
                    .toList()));
  }

  static String work(String key, double seconds) {
    return "{path: %s, %s: %s}".formatted(PATH, key, Timetable.text(seconds));
  }

  /** A limit without rounding; ten years stand for none. */
  static String limit(double seconds) {
    return Double.isFinite(seconds) ? Math.round(1000 * seconds) + "ms" : "3650d";
  }

  /** Adds a callee that takes this long for any number of requests. */
  Bench callee(boolean isDatabase, int replicas, double seconds) {
    String operation = work("hold", seconds);
    return isDatabase
        ? entry(
            CALLEE,
            "database",
            1,
            pairs("maxConnections", "10000", "queries", "[" + operation + "]"))
        : server(CALLEE, replicas, ROOMY, operation);
  }

  /** Adds even arrivals, which make the edge of a limit sharp. */
  Bench load(
      String name, String target, String path, double perSecond, double patience, int retries) {
    loads.add(
        "{name: %s, executor: constant-arrival-rate, arrivals: constant, pick: round-robin, target: %s, path: %s, rate: %s/s, timeout: %s%s}"
            .formatted(
                name,
                YamlWriter.inFlow(target),
                path,
                number(perSecond),
                Timetable.text(patience),
                retries == 0 ? "" : ", retries: {max: " + retries + "}"));
    return this;
  }

  Bench users(String target, double perSecond, double patience) {
    return load(USERS, target, PATH, perSecond, patience, 0);
  }

  /**
   * The scenario.
   *
   * @throws dev.cascade.scenario.ScenarioException if the part's settings do not fit the stand-ins
   */
  AuditedSystem subject() {
    Tree stacks = system.document().get(Section.STACKS);
    return system.other(
        """
        apiVersion: cascade/v1alpha1
        kind: %s
        metadata: {name: bench}
        spec:
          duration: 1m
          %s
          topology: [%s]
          load: [%s]
        """
            .formatted(
                ScenarioReader.KIND,
                stacks == null ? "" : "stacks: " + YamlWriter.line(stacks),
                String.join(", ", entries),
                String.join(", ", loads)));
  }
}
