package dev.cascade.models.pekko;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Invariant;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.World;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Nodes of a real Pekko application. Each is a JVM program. */
public final class PekkoModel implements ProgramModel<PekkoConfig> {
  static final String TEMPLATE = "node";

  private static final String DELETED =
      "Pekko nodes that share their classes were removed in release 0.8. Leave out \"%s\" and run the scenario anew: each node is then a JVM program, with another history (docs/upgrading.md).";

  private final String name;
  private final NodeProgram program;
  private final Consumer<String> lines;
  private final NodeLog log = new NodeLog();
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** The model of scenario files. */
  public PekkoModel() {
    this("pekko", NodeProgram.ofFile(), line -> System.err.println(line));
  }

  PekkoModel(String name, NodeProgram program, Consumer<String> lines) {
    this.program = program;
    this.lines = lines;
    this.name = name;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String summary() {
    return "Nodes of your own Pekko application, each with a real ActorSystem.";
  }

  @Override
  public Class<PekkoConfig> configType() {
    return PekkoConfig.class;
  }

  @Override
  public void place(Placement<PekkoConfig> placement) {
    program.place(placement, null, deploymentOf(placement, placement.replicas()));
  }

  @Override
  public void place(Placement<PekkoConfig> placement, Surroundings others) {
    program.place(
        placement, others, deploymentOf(placement, others.replicas(clusterOf(placement))));
  }

  private Deployment deploymentOf(Placement<PekkoConfig> placement, int founders) {
    String store = placement.config().store();
    return new Deployment(
        placement.config(),
        lines,
        log,
        clusterOf(placement),
        founders,
        store == null ? null : Address.of(store + "-1", store));
  }

  @Override
  public boolean showsLines(PekkoConfig config) {
    return config.log() != null;
  }

  @Override
  public Optional<String> programKey() {
    return Optional.of("jvm");
  }

  @Override
  public void prepare() {
    program.model().prepare();
  }

  @Override
  public String fingerprint(PekkoConfig config) {
    return program.fingerprint(config);
  }

  @Override
  public PekkoConfig withSharedClasses(PekkoConfig config) {
    return program.withSharedClasses(config);
  }

  private void checkApplication(String entry, PekkoConfig config, Surroundings others) {
    if (config.application() == null) {
      others.problem(
          entry,
          "config",
          "The entry (%s) has no application. Maybe application: {main: com.example.Main}?"
              .formatted(entry));
      return;
    }
    try {
      program
          .warningsOf(config, loader)
          .forEach((where, text) -> others.warning(entry, where, text));
      program.check(entry, config, others);
    } catch (ApplicationCheck.MistakeException mistake) {
      others.problem(entry, mistake.where, String.valueOf(mistake.getMessage()));
    }
  }

  private static String clusterOf(Placement<PekkoConfig> placement) {
    return Objects.requireNonNullElse(placement.config().joins(), placement.entry());
  }

  @Override
  public List<Reference> references(PekkoConfig config) {
    return Stream.concat(
            Stream.ofNullable(config.joins()).map(Reference::to),
            Stream.ofNullable(config.store()).map(store -> Reference.to(store, "pekko-store")))
        .toList();
  }

  @Override
  public void check(String entry, PekkoConfig config, Surroundings others) {
    // Stored scenarios and runs have these keys.
    if (!config.allow().isEmpty()) {
      others.problem(entry, "allow", DELETED.formatted("allow"));
    } else if (Boolean.FALSE.equals(config.isolated())) {
      others.problem(entry, "isolated", DELETED.formatted("isolated: false"));
    } else {
      checkApplication(entry, config, others);
    }
    if (config.joins() != null && others.model(config.joins()).isPresent()) {
      PekkoConfig joined = others.configs(PekkoConfig.class).get(config.joins());
      if (joined == null || joined.joins() != null) {
        others.problem(
            entry,
            "joins",
            "The entry (%s) forms no Pekko cluster. Maybe name the one with the seed nodes?"
                .formatted(config.joins()));
      }
    }
  }

  @Override
  public Offer offer(String entry, PekkoConfig config, Surroundings others) {
    return config.jvm() == null || config.jvm().httpPort() == null ? Offer.NOTHING : Offer.UNKNOWN;
  }

  @Override
  public boolean talksMainlyToPeers(PekkoConfig config) {
    return true;
  }

  @Override
  public List<Action<PekkoConfig, ?>> actions() {
    return List.of(NodeActions.LEAVE, NodeActions.ROLLING_RESTART, NodeActions.JOIN);
  }

  @Override
  public List<Invariant> invariants(PekkoConfig config) {
    return config.checks().stream().distinct().map(ClusterCheck::invariant).toList();
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.concat(NodeObserver.METRICS.stream(), program.model().metrics().stream())
        .toList();
  }

  @Override
  public List<EventInfo> events() {
    return Stream.concat(NodeObserver.EVENTS.stream(), program.model().events().stream()).toList();
  }

  @Override
  public Optional<BiPredicate<HostInfo, World>> readiness() {
    return Optional.of(MembershipView::isMember);
  }

  @Override
  public boolean hasCostlyRuns() {
    return true;
  }
}
