package dev.cascade.models.pekko;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Invariant;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of a real Pekko application. A file names its code; an entry of {@link PekkoNodes} holds
 * it.
 */
public final class PekkoModel implements ProgramModel<PekkoConfig> {
  static final String TEMPLATE = "node";

  private final String name;
  private final @Nullable Application given;
  private final IsolatedNodes isolated;
  private final Consumer<String> lines;
  private final NodeLog log = new NodeLog();
  private final Questions questions = new Questions();
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Bounded by the variants of a scenario that one command reads. */
  private final Map<ApplicationConfig, NamedApplication> named = new LinkedHashMap<>();

  /** The model of scenario files. */
  public PekkoModel() {
    this("pekko", null, IsolatedNodes.ofFile(), line -> System.err.println(line));
  }

  PekkoModel(
      String name, @Nullable Application given, IsolatedNodes isolated, Consumer<String> lines) {
    this.isolated = isolated;
    this.lines = lines;
    this.name = name;
    this.given = given;
  }

  Questions questions() {
    if (given == null) {
      throw PekkoNodes.refuseLambda();
    }
    return questions;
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
    Deployment deployment =
        deploymentOf(placement, placement.replicas(), List.of(placement.entry()));
    if (given == null && IsolatedNodes.areWanted(placement.config())) {
      isolated.place(placement, null, deployment);
    } else {
      placeUnisolated(placement, deployment);
    }
  }

  @Override
  public void place(Placement<PekkoConfig> placement, Surroundings others) {
    Deployment deployment =
        deploymentOf(
            placement,
            others.replicas(clusterOf(placement)),
            List.copyOf(others.configs(PekkoConfig.class).keySet()));
    if (IsolatedNodes.areWanted(placement.config(), others) && runsProgram(placement.config())) {
      isolated.place(placement, others, deployment);
    } else {
      placeUnisolated(placement, deployment);
    }
  }

  private Deployment deploymentOf(
      Placement<PekkoConfig> placement, int founders, List<String> entries) {
    String store = placement.config().store();
    return new Deployment(
        placement.config(),
        lines,
        log,
        clusterOf(placement),
        founders,
        entries,
        store == null ? null : Address.of(store + "-1", store));
  }

  private void placeUnisolated(Placement<PekkoConfig> placement, Deployment deployment) {
    PekkoConfig config = placement.config();
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.cores()),
        boot ->
            boot.start(
                placement.entry(),
                NodeProcess.spec(
                    deployment, given != null ? given : named(config).application(), questions)));
    placement.replicas(TEMPLATE);
  }

  @Override
  public boolean runsProgram(PekkoConfig config) {
    return given == null && isolated.runs(config);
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
    isolated.program().prepare();
  }

  @Override
  public String fingerprint(PekkoConfig config) {
    return runsProgram(config) ? isolated.fingerprint(config) : "";
  }

  @Override
  public PekkoConfig withSharedClasses(PekkoConfig config) {
    return runsProgram(config) ? isolated.withSharedClasses(config) : config;
  }

  private synchronized NamedApplication named(PekkoConfig config) {
    return named.computeIfAbsent(
        Objects.requireNonNull(config.application()),
        application -> new NamedApplication(application, loader, null));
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
      boolean isIsolated = IsolatedNodes.areWanted(config, others);
      (isIsolated ? isolated.warningsOf(config, loader) : named(config).warnings())
          .forEach((where, text) -> others.warning(entry, where, text));
      if (isIsolated) {
        isolated.check(entry, config, others);
      }
    } catch (NamedApplication.MistakeException mistake) {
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
    if (given == null) {
      checkApplication(entry, config, others);
    } else if (config.jvm() != null || Boolean.TRUE.equals(config.isolated())) {
      others.problem(
          entry,
          "config",
          "Nodes from a lambda cannot be isolated. Maybe PekkoNodes.of(name, count, Main.class)?");
    }
    others
        .configs(PekkoConfig.class)
        .forEach(
            (other, its) -> {
              if (other.equals(config.joins())
                  && IsolatedNodes.areWanted(its, others)
                      != IsolatedNodes.areWanted(config, others)) {
                others.problem(
                    entry,
                    "joins",
                    "Isolated nodes and others cannot form one cluster. Maybe name both applications by their class, without allow, or give both isolated: false?");
              }
            });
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
  public List<Facility> unused(String entry, PekkoConfig config, Surroundings others) {
    return given == null && IsolatedNodes.areWanted(config, others)
        ? List.of()
        : List.of(Facility.DISK);
  }

  @Override
  public boolean talksMainlyToPeers(PekkoConfig config) {
    return true;
  }

  @Override
  public List<Action<PekkoConfig, ?>> actions() {
    List<Action<PekkoConfig, ?>> actions =
        new ArrayList<>(List.of(NodeActions.LEAVE, NodeActions.ROLLING_RESTART, NodeActions.JOIN));
    if (given != null) {
      actions.add(NodeActions.ASK);
    }
    return actions;
  }

  @Override
  public List<Invariant> invariants(PekkoConfig config) {
    return config.checks().stream().distinct().map(ClusterCheck::invariant).toList();
  }

  @Override
  public List<MetricInfo> metrics() {
    return given != null
        ? NodeObserver.METRICS
        : Stream.concat(NodeObserver.METRICS.stream(), isolated.program().metrics().stream())
            .toList();
  }

  @Override
  public List<EventInfo> events() {
    return given != null
        ? NodeObserver.EVENTS
        : Stream.concat(NodeObserver.EVENTS.stream(), isolated.program().events().stream())
            .toList();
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
