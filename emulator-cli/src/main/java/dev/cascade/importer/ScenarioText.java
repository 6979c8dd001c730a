package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.models.service.Server;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.ScenarioReader;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the imported scenario. */
final class ScenarioText {
  private static final int MIN_TIMEOUT_SECONDS = 10;
  private static final int MIN_SECONDS = 60;
  private static final int MAX_SECONDS = 4 * 3600;

  /** Requests that a run should have at least, so that its properties have data. */
  private static final double MIN_REQUESTS = 100;

  private final String name;
  private final Draft draft;
  private final Placement placement;
  private final List<Load> loads;
  private final Demand demand;
  private final Context context;

  /**
   * What the user gave beside the sources.
   *
   * @param folder the one that all sources lie in
   */
  record Context(
      String folder, ValuesFile values, StackTable table, Statements stated, GuessNames guesses) {}

  ScenarioText(
      String name,
      Draft draft,
      Placement placement,
      List<Load> loads,
      Demand demand,
      Context context) {
    this.name = name;
    this.draft = draft;
    this.placement = placement;
    this.loads = loads;
    this.demand = demand;
    this.context = context;
  }

  long warmupSeconds() {
    // Two failed checks take 8 s, and requests to a node without a pod time out 10 s later.
    boolean findsNodes =
        placement.balancers().keySet().stream().anyMatch(target -> !healthCheck(target).isEmpty());
    return Math.max(findsNodes ? 20 : 10, (long) Math.ceil(demand.longestSeconds() / 10) * 10);
  }

  /** The text with these lines under properties; without any, it names no values file either. */
  String with(List<String> properties) {
    return with(properties, List.of());
  }

  /** The same, with the large errors among some predictions. */
  String with(List<String> properties, List<Prediction> predictions) {
    return adapted(properties, predictions).text();
  }

  /** Warnings of corrected guesses whose settings have changed. */
  List<Draft.Note> warnings() {
    return adapted(List.of(), List.of()).notes();
  }

  private GuessNames.Adapted adapted(List<String> properties, List<Prediction> predictions) {
    Lines lines = spec();
    return context.guesses().adapt(text(lines, properties, predictions), lines.origins());
  }

  private String text(Lines lines, List<String> properties, List<Prediction> predictions) {
    double rate = loads.stream().mapToDouble(Load::perSecond).sum();
    long measured =
        (long)
            Math.min(MAX_SECONDS, Math.max(MIN_SECONDS, Math.ceil(MIN_REQUESTS / rate / 60) * 60));
    return """
        # Written by ./cascade import. Put corrections into %s: importing again replaces this file.
        # A value is read from a file, measured in %s, the default of a preset, or assumed: $(guessed-...).
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata:
          name: %s
        %s%sspec:
          duration: %s
          warmup: %s

          configuration:
        %s%s%s
        %s%s"""
        .formatted(
            ValuesFile.NAME,
            draft.measuredBy,
            Lines.flow(name),
            workloads() + doubts(predictions) + provenance(),
            properties.isEmpty()
                ? ""
                : ScenarioReader.VALUES_FILE + ": " + context.values().names() + "\n",
            DurationText.format(Duration.ofSeconds(warmupSeconds() + measured)),
            DurationText.format(Duration.ofSeconds(warmupSeconds())),
            lines.configuration() + unusedGuesses(lines),
            section(
                "alternatives:  # other real values of the assumptions; sensitivity and audit try them",
                lines.alternatives()),
            section("stacks:", context.table().ownRows(presets()).indent(4)),
            lines.text(),
            properties.isEmpty()
                ? ""
                : "\n  properties:  # assumed: limits well above what the undisturbed run shows\n    "
                    + String.join("\n    ", properties)
                    + "\n");
  }

  Origins origins() {
    return spec().origins();
  }

  private Lines spec() {
    Lines lines = new Lines(context.folder());
    if (!draft.network.all().isEmpty()) {
      lines.about("network");
      lines.open(2, "network");
      lines.block(4, draft.network);
      lines.line(0, "");
    }
    topology(lines);
    lines.about("load");
    lines.open(2, "load");
    loads.forEach(load -> lines.item(4, load(load)));
    return lines;
  }

  private static String section(String head, String body) {
    return body.isEmpty() ? "" : "\n  " + head + "\n" + body;
  }

  private List<String> presets() {
    return StackLimits.allKeys(draft)
        .flatMap(keys -> Stream.ofNullable(keys.get("preset")))
        .map(preset -> preset.value().toString())
        .toList();
  }

  /** The user's values must fit, also if what they corrected is now read or a default. */
  private String unusedGuesses(Lines lines) {
    return context.values().configuration().keySet().stream()
        .filter(
            key -> key.matches("guessed-(threads|queue|timeout)(-[0-9]+)?") && !lines.hasGuess(key))
        .map(
            key ->
                Lines.withComment(
                    "    " + key + ": none",
                    "only " + ValuesFile.NAME + " names it; remove it there"))
        .collect(Collectors.joining());
  }

  private String workloads() {
    Keys keys = new Keys();
    for (Service service : draft.services.values()) {
      Keys.Setting real = service.real;
      if (real != null) {
        keys.put(target(service), real.value(), real.origin());
      }
    }
    Lines lines = new Lines(context.folder());
    lines.block(4, keys);
    return keys.all().isEmpty()
        ? ""
        : "  workloads:  # the real pods, for the Chaos Mesh experiments of ./cascade audit\n"
            + lines.text();
  }

  private String doubts(List<Prediction> predictions) {
    Lines lines = new Lines(context.folder());
    for (Prediction one : predictions.stream().filter(one -> !one.doubt().isEmpty()).toList()) {
      for (Service service : Calls.behind(draft, one.service())) {
        lines.line(4, target(service) + ": " + Lines.flow(one.doubt()));
      }
    }
    return lines.text().isEmpty()
        ? ""
        : "  doubts:  # where the busiest period was predicted badly; ./cascade audit repeats these\n"
            + lines.text();
  }

  private String provenance() {
    Map<String, String> standIns = new TreeMap<>();
    placement.balancers().forEach((target, balancer) -> standIns.put(balancer, target));
    loads.forEach(load -> standIns.put(load.name(), load.target()));
    for (Service service : draft.services.values()) {
      if (service.keptIn != null) {
        standIns.put(service.name, service.keptIn.name);
      } else if (service.isMadeUp) {
        standIns.put(service.name, service.name);
      }
    }
    Coverage coverage = new Coverage(draft, loads);
    return """
          imported:  # what is made up or unknown, for ./cascade audit
            standIns: %s
            assumedCalls: %s
            incomplete: %s
        """
        .formatted(
            Lines.flow(standIns),
            Lines.flow(coverage.assumedCalls(context.stated())),
            Lines.flow(coverage.doubts()));
  }

  private String target(Service service) {
    return placement.isPod(service) ? placement.cluster + "/" + service.name : service.name;
  }

  private void topology(Lines lines) {
    lines.about("");
    lines.open(2, "topology");
    if (!placement.pods().isEmpty()) {
      cluster(lines);
    }
    for (Service service : draft.services.values()) {
      if (!placement.isPod(service)) {
        new ServiceText(lines, context.values(), placement, service).asEntry(4);
        lines.line(0, "");
      }
    }
  }

  private void cluster(Lines lines) {
    lines.about("node");
    if (!placement.balancers().isEmpty()) {
      lines.line(
          4,
          "# assumed: the cloud's load balancers, which pass connections to the nodes that respond");
    }
    placement
        .balancers()
        .forEach(
            (target, balancer) ->
                lines.item(
                    4,
                    ServiceText.shape(
                        "name",
                        balancer,
                        "model",
                        "balancer",
                        "config",
                        lines.mapping(
                            ServiceText.shape(
                                    "target",
                                    placement.cluster + "/" + target,
                                    "preset",
                                    "haproxy",
                                    "healthCheck",
                                    healthCheck(target),
                                    "timeout",
                                    "none")
                                .put(
                                    "retries",
                                    new Keys.Guess(
                                        "lb-retries",
                                        Keys.map("max", 0),
                                        List.of(Keys.map("max", 3))),
                                    Origin.guessed(
                                        "a cloud's network balancer repeats nothing; ingress-nginx does"))))));
    lines.line(0, "");
    lines.blockItem(
        4,
        ServiceText.shape("name", placement.cluster, "model", "kubernetes")
            .put("replicas", placement.nodes(), Origin.guessed("nodes, spread over three zones"))
            .put("zones", List.of("a", "b", "c"), Origin.STRUCTURE));
    lines.open(6, "config");
    Origin room = Origin.guessed("room for all pods with a zone lost");
    Keys node =
        new Keys()
            .put("cores", placement.nodeCores(), room)
            .put("allocatableCores", placement.nodeCores(), room)
            .put(
                "proxySyncTime",
                "1s",
                Origin.guessed("the time until a pod's end is known on all nodes"));
    lines.block(8, ServiceText.shape("warmStart", true, "node", lines.mapping(node)));
    if (!draft.groups.isEmpty()) {
      lines.open(8, "services");
    }
    for (Draft.Group group : draft.groups.values()) {
      Keys keys =
          ServiceText.shape("name", group.name())
              .put(
                  "deployments",
                  group.members().stream().map(Shown::name).toList(),
                  group.origin());
      Integer port = placement.nodePort(group.name());
      lines.blockItem(
          10,
          keys.merge(group.keys())
              .merge(port == null ? new Keys() : ServiceText.shape("nodePorts", List.of(port))));
    }
    lines.about("");
    lines.open(8, "deployments");
    for (Service service : placement.pods()) {
      new ServiceText(lines, context.values(), placement, service).asDeployment(10);
      lines.line(0, "");
    }
  }

  /**
   * A node accepts a connection also without a local pod, so only a request finds those with one.
   */
  private Map<String, Object> healthCheck(String target) {
    return Calls.behind(draft, target).stream()
            .anyMatch(one -> one.deployment.get(Gaps.TRAFFIC_POLICY) != null)
        ? Keys.map("path", Server.GRPC_HEALTH, "unhealthyThreshold", 2)
        : Map.of();
  }

  private Keys load(Load load) {
    long timeout = Math.max(MIN_TIMEOUT_SECONDS, (long) Math.ceil(demand.longestSeconds()) * 3);
    return ServiceText.shape(
            "name",
            load.name(),
            "executor",
            "constant-arrival-rate",
            "target",
            placement.balancers().getOrDefault(load.entrance(), placement.address(load.entrance())),
            "path",
            load.path(),
            "headers",
            load.host().isEmpty() ? null : Keys.map("Host", load.host()))
        .put(
            "rate",
            Objects.requireNonNullElse(load.stated(), rate(load.perSecond())),
            load.origin())
        .put(
            "timeout",
            DurationText.format(Duration.ofSeconds(timeout)),
            Origin.guessed("the patience of users"));
  }

  static String rate(double perSecond) {
    return BigDecimal.valueOf(perSecond)
            .round(new MathContext(3))
            .stripTrailingZeros()
            .toPlainString()
        + "/s";
  }
}
