package dev.cascade.models.pekko;

import dev.cascade.engine.check.UsersWrites;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Invariant;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of a real Pekko application. A file names its code; an entry of {@link PekkoNodes} holds
 * it.
 */
public final class PekkoModel implements Model<PekkoConfig>, UsersWrites {
  static final String TEMPLATE = "node";

  private final String name;
  private final @Nullable Application given;
  private final NodeLog log = new NodeLog();
  private final Questions questions = new Questions();
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Bounded by the variants of a scenario that one command reads. */
  private final Map<ApplicationConfig, NamedApplication> named = new LinkedHashMap<>();

  /** The model of scenario files. */
  public PekkoModel() {
    this("pekko", null);
  }

  PekkoModel(String name, @Nullable Application given) {
    this.name = name;
    this.given = given;
  }

  Questions questions() {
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
    place(placement, placement.replicas(), List.of(placement.entry()));
  }

  @Override
  public void place(Placement<PekkoConfig> placement, Surroundings others) {
    place(
        placement,
        others.replicas(clusterOf(placement)),
        List.copyOf(others.configs(PekkoConfig.class).keySet()));
  }

  private void place(Placement<PekkoConfig> placement, int founders, List<String> entries) {
    PekkoConfig config = placement.config();
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.cores()),
        boot -> {
          Address store = config.store() == null ? null : boot.addresses(config.store()).get(0);
          boot.start(
              placement.entry(),
              NodeProcess.spec(
                  new Deployment(
                      config,
                      given != null ? given : named(config).application(),
                      log,
                      questions,
                      clusterOf(placement),
                      founders,
                      entries,
                      store)));
        });
    placement.replicas(TEMPLATE);
  }

  private synchronized NamedApplication named(PekkoConfig config) {
    return named.computeIfAbsent(
        Objects.requireNonNull(config.application()),
        application -> new NamedApplication(application, loader));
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
      named(config).warnings().forEach((where, text) -> others.warning(entry, where, text));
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
    return Offer.NOTHING;
  }

  @Override
  public List<Facility> unused(String entry, PekkoConfig config, Surroundings others) {
    return List.of(Facility.DISK);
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
    return NodeObserver.METRICS;
  }

  @Override
  public List<EventInfo> events() {
    return NodeObserver.EVENTS;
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
