package dev.cascade.scenario;

import dev.cascade.scenario.MethodStep.At;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A mitigation as steps that operators can take while the system runs. Entries whose configuration
 * it changes restart with the new one ({@code configure}), and the steps that it adds are executed.
 *
 * <p>Other changes must be in place from the start: different hosts, a different network, or a
 * removed trigger.
 */
public final class Remedy {
  private static final Location HERE = Location.of("the remedy");

  private final String name;
  private final List<Mapping> steps;
  private final List<Duration> delays;
  private final SortedSet<String> configured;
  private final List<String> obstacles;

  private Remedy(
      String name,
      List<Mapping> steps,
      List<Duration> delays,
      SortedSet<String> configured,
      List<String> obstacles) {
    this.name = name;
    this.steps = List.copyOf(steps);
    this.delays = List.copyOf(delays);
    this.configured = configured;
    this.obstacles = List.copyOf(obstacles);
  }

  /**
   * Derives a remedy from the differences that a mitigation makes to a scenario.
   *
   * @param base the run to which it is applied
   * @param without that run, or one with the same system
   */
  static Remedy of(String name, Scenario base, Scenario without, Scenario with) {
    Differences found = new Differences(name, base, without, with);
    found.fleet();
    found.steps();
    if (!isSameNetwork(without, with)) {
      found.obstacles.add("it changes the network");
    }
    if (found.steps.isEmpty() && found.obstacles.isEmpty()) {
      found.obstacles.add("it changes nothing that runs");
    }
    return new Remedy(name, found.steps, found.delays, found.configured, found.obstacles);
  }

  /** Whether another scenario differs only in its length, and in when steps are done or whether. */
  static boolean isOnlyAnotherRun(Scenario base, Scenario other) {
    Differences found = new Differences("", base, base, other);
    found.fleet();
    boolean isSameSystem = found.steps.isEmpty() && found.obstacles.isEmpty();
    found.steps(); // steps that it adds may be what helps
    return isSameSystem && found.steps.isEmpty() && isSameNetwork(base, other);
  }

  private static boolean isSameNetwork(Scenario one, Scenario other) {
    return one.network().equals(other.network()) && one.links().equals(other.links());
  }

  /** An empty remedy, as a baseline for comparisons. */
  public static Remedy nothing() {
    return new Remedy("no remedy", List.of(), List.of(), new TreeSet<>(), List.of());
  }

  /** A remedy that restarts the same entries unchanged, to isolate the effect of the restart. */
  public Remedy restartOnly() {
    String word = "restart of " + String.join(", ", configured);
    List<Mapping> restarts =
        configured.stream().map(entry -> configure(word, entry, Tree.emptyMapping(HERE))).toList();
    List<Duration> atOnce = restarts.stream().map(step -> Duration.ZERO).toList();
    return new Remedy(word, restarts, atOnce, configured, List.of());
  }

  /** The mitigation's name. */
  public String name() {
    return name;
  }

  /** Why it cannot be applied while the system runs; empty if it can. */
  public List<String> obstacles() {
    return obstacles;
  }

  /** The names of its steps. */
  public List<String> steps() {
    return steps.stream().map(step -> String.valueOf(step.text("name"))).toList();
  }

  /** The entries that it restarts. */
  public List<String> restarted() {
    return List.copyOf(configured);
  }

  /**
   * The remedy as a patch that adds its steps to the method.
   *
   * @param time when the first step is done
   * @param present the names of the method's steps, disabled ones included
   */
  public ScenarioPatch at(Duration time, List<String> present) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (int i = 0; i < steps.size(); i++) {
      Mapping step = steps.get(i);
      String written = Substitution.escaped(String.valueOf(step.text("name")));
      if (present.contains(written)) { // the mitigation switches it on
        patch = patch.remove(Section.METHOD.key + "." + written);
      }
      Tree at = Rendering.value(time.plus(delays.get(i)));
      patch = patch.add(Section.METHOD.key, Substitution.escaped(step.with("at", HERE, at)));
    }
    return patch;
  }

  private static Mapping configure(String remedy, String entry, Tree settings) {
    return Tree.emptyMapping(HERE)
        .with("name", HERE, Scalar.of(HERE, remedy + ": " + entry, Kind.TEXT))
        .with("at", HERE, Scalar.of(HERE, "0s", Kind.TEXT))
        .with("action", HERE, Scalar.of(HERE, MethodStep.Configure.ACTION, Kind.TEXT))
        .with("target", HERE, Scalar.of(HERE, entry, Kind.TEXT))
        .with("set", HERE, settings);
  }

  /** Collects the differences between two scenarios. */
  private static final class Differences {
    private final String name;
    private final Scenario base;
    private final Scenario without;
    private final Scenario with;
    private final List<Mapping> steps = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();
    private final TreeSet<String> configured = new TreeSet<>();
    private final List<String> obstacles = new ArrayList<>();

    Differences(String name, Scenario base, Scenario without, Scenario with) {
      this.name = name;
      this.base = base;
      this.without = without;
      this.with = with;
    }

    void fleet() {
      for (TopologyEntry<?> before : without.topology()) {
        Optional<TopologyEntry<?>> after = with.entry(before.name());
        if (after.isEmpty()) {
          obstacles.add("it removes " + before.name());
        } else {
          entry(before, after.get());
        }
      }
      for (TopologyEntry<?> after : with.topology()) {
        if (without.entry(after.name()).isEmpty()) {
          obstacles.add("it adds " + after.name());
        }
      }
    }

    private void entry(TopologyEntry<?> before, TopologyEntry<?> after) {
      boolean isSameFleet =
          before.model().name().equals(after.model().name())
              && before.replicas() == after.replicas()
              && before.zones().equals(after.zones())
              && before.labels().equals(after.labels())
              && PlacementSketch.hasSameHosts(before, after);
      Tree old = RecordWriter.write(before.config());
      Tree settings = RecordWriter.write(after.config());
      if (!isSameFleet) {
        obstacles.add("it changes the hosts of " + before.name());
      } else if (!old.equals(settings)) {
        if (PlacementSketch.of(before).hosts().isEmpty()) {
          obstacles.add("%s runs on the hosts of others".formatted(before.name()));
        }
        configuration(before.name())
            .ifPresent(
                step ->
                    obstacles.add(
                        "it would undo the step (%s), which configures %s"
                            .formatted(step, before.name())));
        if (hasChangingRate(before, settings)) {
          obstacles.add(
              "the rate of %s changes with time and would begin anew".formatted(before.name()));
        }
        configured.add(before.name());
        Tree written = RecordWriter.write(base.entry(before.name()).orElse(before).config());
        steps.add(configure(name, before.name(), withNulls(written, withNulls(old, settings))));
        delays.add(Duration.ZERO);
      }
    }

    /** The step of the method that configures an entry. */
    private Optional<String> configuration(String entry) {
      return base.method().stream()
          .filter(step -> configures(step, entry))
          .map(MethodStep::name)
          .findFirst();
    }

    private static boolean configures(MethodStep step, String entry) {
      return step.deed() instanceof MethodStep.Configure configure
          && configure.entry().name().equals(entry);
    }

    /** Sets keys that the mitigation removes to null; otherwise they would keep their values. */
    private static Tree withNulls(Tree old, Tree settings) {
      if (!(old instanceof Mapping before && settings instanceof Mapping after)) {
        return settings;
      }
      Mapping all = after;
      for (String key : before.entries().keySet()) {
        if (after.get(key) == null) {
          all = all.with(key, HERE, Scalar.of(HERE, "null", Kind.NULL));
        }
      }
      return all;
    }

    /** Whether a load's rate varies; a restart would repeat its ramp and lose rate changes. */
    private boolean hasChangingRate(TopologyEntry<?> entry, Tree config) {
      if (!entry.model().name().equals(TopologyReader.LOAD_MODEL)) {
        return false;
      }
      boolean hasStages =
          config instanceof Mapping mapping
              && mapping.get("stages") instanceof Tree.Sequence stages
              && !stages.items().isEmpty();
      return hasStages
          || base.method().stream()
              .anyMatch(
                  step ->
                      step.deed() instanceof MethodStep.Operate<?, ?> operate
                          && entry.name().equals(operate.target().name()));
    }

    void steps() {
      Map<String, MethodStep> before = byName(without);
      Map<String, MethodStep> after = byName(with);
      before.forEach(
          (step, deed) -> {
            MethodStep other = after.get(step);
            if (configured.stream().anyMatch(entry -> configures(deed, entry))) {
              return; // its whole configuration differs; the obstacle is already reported
            }
            if (other == null || !Rendering.step(deed).equals(Rendering.step(other))) {
              obstacles.add("it changes the step (%s)".formatted(step));
            }
          });
      List<MethodStep> added =
          after.values().stream().filter(step -> !before.containsKey(step.name())).toList();
      Duration first =
          added.stream()
              .flatMap(step -> time(step).stream())
              .min(Duration::compareTo)
              .orElse(Duration.ZERO);
      for (MethodStep step : added) {
        steps.add(Rendering.step(step).without(List.of("when", "after")));
        delays.add(time(step).orElse(first).minus(first));
      }
    }

    /** A step's time. A conditional step has none, and is done as soon as the remedy is applied. */
    private static Optional<Duration> time(MethodStep step) {
      return step.trigger() instanceof At at ? Optional.of(at.time()) : Optional.empty();
    }

    private static Map<String, MethodStep> byName(Scenario scenario) {
      Map<String, MethodStep> steps = new LinkedHashMap<>();
      scenario.method().forEach(step -> steps.put(step.name(), step));
      scenario.rollbacks().forEach(step -> steps.put(step.name(), step));
      return steps;
    }
  }
}
