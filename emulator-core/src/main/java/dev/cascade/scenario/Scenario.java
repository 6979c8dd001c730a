package dev.cascade.scenario;

import dev.cascade.fault.FaultSpace;
import dev.cascade.node.Invariant;
import dev.cascade.node.RealClients.Arrival;
import dev.cascade.node.Surroundings;
import dev.cascade.property.Expectations;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.SteadyState;
import dev.cascade.property.TimelineSpec;
import dev.cascade.scenario.config.TreeHash;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.schedule.Schedule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The definition of an emulation: all inputs of a run and the criteria for judging it. Read from a
 * file by {@link ScenarioReader}, or built in Java by {@link ScenarioBuilder}.
 *
 * @param metadata its name and description
 * @param timing seed, duration, warm-up and sampling tick
 * @param network network settings that apply where no link rule does
 * @param topology entries and loads, in the order of the file
 * @param links link rules; the last match wins
 * @param method the steps of the run: faults and operator actions
 * @param rollbacks steps that repair the system, timed like those of the method
 * @param steadyState probes of a healthy system; tested before the method and at the end, if
 *     present
 * @param properties conditions that must hold, thresholds included
 * @param thresholds the limits of each threshold property, by property name
 * @param timeline events and clock times from a post-mortem
 * @param measurements expressions by the names of the numbers they yield
 * @param expect expected property results, by {@code base} or mitigation
 * @param mitigations all available mitigations
 * @param switchedOff disabled parts of the file
 * @param active the mitigations that are switched on in this value
 * @param merged the scenario as a file of its own, overlays merged in, that reads back to it
 * @param arrivals what its real clients did in one run, in time order; null if there were none
 * @param faults the faults that it should survive; null if it names none
 */
@RecordBuilder
public record Scenario(
    Metadata metadata,
    Timing timing,
    NetworkSpec network,
    List<TopologyEntry<?>> topology,
    List<LinkRule> links,
    List<MethodStep> method,
    List<MethodStep> rollbacks,
    @Nullable SteadyState steadyState,
    List<PropertySpec> properties,
    Map<String, List<Limit>> thresholds,
    TimelineSpec timeline,
    Map<String, String> measurements,
    Map<String, Expectations> expect,
    List<Mitigation> mitigations,
    SwitchedOff switchedOff,
    List<String> active,
    String merged,
    @Nullable List<Arrival> arrivals,
    @Nullable FaultSpace faults) {
  /** The key in {@code expect} for the scenario without mitigations. */
  public static final String BASE = "base";

  public Scenario {
    topology = List.copyOf(topology);
    links = List.copyOf(links);
    method = List.copyOf(method);
    rollbacks = List.copyOf(rollbacks);
    properties = List.copyOf(properties);
    thresholds = Collections.unmodifiableMap(new LinkedHashMap<>(thresholds));
    measurements = Collections.unmodifiableMap(new LinkedHashMap<>(measurements));
    expect = Collections.unmodifiableMap(new LinkedHashMap<>(expect));
    mitigations = List.copyOf(mitigations);
    active = List.copyOf(active);
    arrivals = arrivals == null ? null : List.copyOf(arrivals);
  }

  /** Creates a scenario without arrivals. */
  public Scenario(
      Metadata metadata,
      Timing timing,
      NetworkSpec network,
      List<TopologyEntry<?>> topology,
      List<LinkRule> links,
      List<MethodStep> method,
      List<MethodStep> rollbacks,
      @Nullable SteadyState steadyState,
      List<PropertySpec> properties,
      Map<String, List<Limit>> thresholds,
      TimelineSpec timeline,
      Map<String, String> measurements,
      Map<String, Expectations> expect,
      List<Mitigation> mitigations,
      SwitchedOff switchedOff,
      List<String> active,
      String merged) {
    this(
        metadata,
        timing,
        network,
        topology,
        links,
        method,
        rollbacks,
        steadyState,
        properties,
        thresholds,
        timeline,
        measurements,
        expect,
        mitigations,
        switchedOff,
        active,
        merged,
        null,
        null);
  }

  /** Whether each run draws faults from its seed. */
  public boolean drawsFaults() {
    return faults != null && faults.drawsAny();
  }

  /** The invariants of its entries' models, each once. */
  public List<Invariant> invariants() {
    return topology.stream().flatMap(entry -> invariants(entry).stream()).distinct().toList();
  }

  private static <C> List<Invariant> invariants(TopologyEntry<C> entry) {
    return entry.model().invariants(entry.config());
  }

  /** Begins to build a scenario in Java. */
  public static ScenarioBuilder named(String name) {
    return new ScenarioBuilder(name);
  }

  /** The same with another seed. */
  public Scenario seed(long seed) {
    return seed == timing.seed() ? this : with(timing.seed(seed), document().with("seed", seed));
  }

  /** Returns a copy that repeats these arrivals of real clients; any change drops them again. */
  public Scenario arrivals(List<Arrival> recorded) {
    return ScenarioCopy.of(this).arrivals(recorded).build();
  }

  /** Whether another scenario has the same system and properties, whatever its steps are. */
  public boolean differsInStepsAtMost(Scenario other) {
    return Rendering.withoutSteps(this).equals(Rendering.withoutSteps(other));
  }

  /** Returns a copy with another message schedule; null removes it. */
  public Scenario schedule(@Nullable Schedule schedule) {
    Scenario scheduled = with(timing.schedule(schedule), document().scheduled(schedule));
    boolean isSame = Objects.equals(schedule, timing.schedule());
    return isSame && arrivals != null ? scheduled.arrivals(arrivals) : scheduled;
  }

  /** Finds an entry or load by name. */
  public Optional<TopologyEntry<?>> entry(String name) {
    return topology.stream().filter(entry -> entry.name().equals(name)).findFirst();
  }

  /** The names by which an entry can be called: its own, and those of its services. */
  public static List<String> askedAs(TopologyEntry<?> entry) {
    return Neighbours.names(entry);
  }

  /** Maximum requests per second that an entry can serve; infinite if unbounded or unknown. */
  public double capacityPerSecond(String entry) {
    return surroundings().capacityPerSecond(entry);
  }

  /** View of all entries for models that check or estimate one of them. */
  public Surroundings surroundings() {
    return new Neighbours(Neighbours.byName(topology), (name, where, what) -> {});
  }

  /** The names of steps that the file has and this variant leaves out. */
  public List<String> stepsSwitchedOff() {
    return switchedOff.steps();
  }

  /**
   * The expected property results for this variant, or for the base if no mitigation is active. If
   * the file lists none for it, or several mitigations are active, all properties are expected to
   * hold.
   */
  public Expectations expected() {
    String variant = active.isEmpty() ? BASE : active.size() == 1 ? active.get(0) : "";
    return expect.getOrDefault(variant, new Expectations(new LinkedHashMap<>()));
  }

  /**
   * A hash of all that a run and its verdicts depend on, in hexadecimal digits; the names of the
   * scenario, its mitigations and properties are no part of it. The seed is.
   */
  public String hash() {
    return TreeHash.of(Rendering.essence(this));
  }

  /**
   * The guessed (unmeasured) defaults that the scenario does not override, in file order. Empty for
   * a scenario built in Java, where all values are explicit.
   */
  public List<GuessedValue> guesses() {
    return Guesses.of(this);
  }

  /**
   * The merged file without its seed and schedule: the same for all runs that differ only in these.
   */
  public String template() {
    return document().with("seed", null).scheduled(null).text();
  }

  /**
   * Restores the names of the mitigations that a merged file contains, and moves the expectations
   * of its base back to them.
   */
  public Scenario merged(List<String> mitigations) {
    if (mitigations.isEmpty()) {
      return this;
    }
    Map<String, Expectations> expected = new LinkedHashMap<>();
    if (mitigations.size() == 1 && expect.containsKey(BASE)) {
      expected.put(mitigations.get(0), expected());
    }
    return ScenarioCopy.of(this)
        .expect(expected)
        .mitigations(this.mitigations)
        .active(mitigations)
        .build();
  }

  /**
   * Returns a copy with other entries, duration and steps, also in its merged file, which loses its
   * mitigations.
   */
  public Scenario staged(
      List<TopologyEntry<?>> newTopology,
      Duration newDuration,
      List<MethodStep> newMethod,
      List<MethodStep> newRollbacks) {
    Timing newTiming = TimingCopy.of(timing).duration(newDuration).build();
    List<PropertySpec> newProperties = new ArrayList<>();
    for (PropertySpec property : properties) { // thresholds are checked at the end of the run
      List<Limit> limits = thresholds.get(property.name());
      newProperties.add(
          limits == null ? property : Threshold.property(property.name(), limits, newTiming));
    }
    Scenario staged =
        ScenarioCopy.of(this)
            .timing(newTiming)
            .topology(newTopology)
            .method(newMethod)
            .rollbacks(newRollbacks)
            .properties(newProperties)
            .build();
    return staged.with(newTiming, Rewriting.staged(this, staged));
  }

  /** The tree of the merged file. */
  ScenarioDocument document() {
    return ScenarioDocument.parse("scenario " + metadata.name(), merged);
  }

  Scenario with(Timing newTiming, ScenarioDocument document) {
    return ScenarioCopy.of(this).timing(newTiming).merged(document.text()).arrivals(null).build();
  }
}
