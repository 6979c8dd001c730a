package dev.cascade.scenario;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.node.Action;
import dev.cascade.node.Model;
import dev.cascade.property.Expectations;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.SteadyState;
import dev.cascade.property.TimelineEntry;
import dev.cascade.property.TimelineSpec;
import dev.cascade.scenario.MethodStep.At;
import dev.cascade.scenario.MethodStep.Deed;
import dev.cascade.scenario.MethodStep.Inject;
import dev.cascade.scenario.MethodStep.Operate;
import dev.cascade.scenario.MethodStep.Trigger;
import dev.cascade.scenario.MethodStep.When;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds a scenario in Java, as tests do; it is checked like one from a file. */
public final class ScenarioBuilder {
  private final Metadata metadata;
  private Timing timing = Timing.of(Duration.ofMinutes(1));
  private NetworkSpec network = NetworkSpec.DEFAULT;
  private final List<TopologyEntry<?>> topology = new ArrayList<>();
  private final List<LinkRule> links = new ArrayList<>();
  private final List<MethodStep> method = new ArrayList<>();
  private @Nullable SteadyState steadyState;
  private final List<PropertySpec> properties = new ArrayList<>();
  private final List<TimelineEntry> timeline = new ArrayList<>();
  private final Map<String, String> measurements = new LinkedHashMap<>();
  private final Map<String, Expectations> expect = new LinkedHashMap<>();
  private final List<Mitigation> mitigations = new ArrayList<>();
  private final List<Tree> mitigationsAsWritten = new ArrayList<>();

  ScenarioBuilder(String name) {
    metadata = Metadata.of(name);
  }

  /** Sets the seed of all random draws; the default is 1. */
  public ScenarioBuilder seed(long seed) {
    timing = timing.seed(seed);
    return this;
  }

  /** Sets the length of the run in emulated time; the default is one minute. */
  public ScenarioBuilder duration(Duration duration) {
    timing = new Timing(timing.seed(), duration, timing.warmup(), timing.sampling());
    return this;
  }

  /** Sets the initial period that statistics and properties ignore; the default is zero. */
  public ScenarioBuilder warmup(Duration warmup) {
    timing = new Timing(timing.seed(), timing.duration(), warmup, timing.sampling());
    return this;
  }

  /** Sets the interval for sampling metrics and checking properties; the default is one second. */
  public ScenarioBuilder sampling(Duration sampling) {
    timing = new Timing(timing.seed(), timing.duration(), timing.warmup(), sampling);
    return this;
  }

  /** Sets the network settings that apply where no link rule does. */
  public ScenarioBuilder network(NetworkSpec newNetwork) {
    network = newNetwork;
    return this;
  }

  /** Adds an entry of the topology, or a load. */
  public ScenarioBuilder entry(TopologyEntry<?> entry) {
    topology.add(entry);
    return this;
  }

  /** Adds an entry of the topology, or a load. */
  public <C> ScenarioBuilder entry(
      String name, Model<C> model, C config, int replicas, String... zones) {
    return entry(
        new TopologyEntry<>(name, model, config, replicas, List.of(zones), new TreeMap<>()));
  }

  /** Lays a link between two places, both ways; see {@link LinkRule}. */
  public ScenarioBuilder link(String from, String to, Link link) {
    links.add(new LinkRule(from, to, false, link));
    return this;
  }

  /** Injects a fault at a time. */
  public ScenarioBuilder at(Duration time, String name, Fault fault) {
    return step(name, new At(time), new Inject(fault));
  }

  /** Performs a model's action at a time. */
  public <C, P> ScenarioBuilder at(
      Duration time, String name, Target target, Action<C, P> action, P parameters) {
    return step(name, new At(time), new Operate<>(target, action, parameters));
  }

  /** Injects a fault some time after a condition has become visible. */
  public ScenarioBuilder when(String condition, Duration after, String name, Fault fault) {
    return step(name, new When(condition, after), new Inject(fault));
  }

  /** Performs a model's action some time after a condition has become visible. */
  public <C, P> ScenarioBuilder when(
      String condition,
      Duration after,
      String name,
      Target target,
      Action<C, P> action,
      P parameters) {
    return step(name, new When(condition, after), new Operate<>(target, action, parameters));
  }

  /** Lets a run pass although the fault of the step added last reached nothing. */
  public ScenarioBuilder optional() {
    if (method.isEmpty()) {
      throw new IllegalStateException("There is no step to make optional. Maybe call at() first?");
    }
    MethodStep last = method.remove(method.size() - 1);
    method.add(new MethodStep(last.name(), last.trigger(), last.deed(), true));
    return this;
  }

  private ScenarioBuilder step(String name, Trigger trigger, Deed deed) {
    method.add(new MethodStep(name, trigger, deed));
    return this;
  }

  /** Sets the probes of a healthy system, tested before the method and at the end. */
  public ScenarioBuilder steadyState(SteadyState newSteadyState) {
    steadyState = newSteadyState;
    return this;
  }

  /** Sets the expected property results; by default, all are expected to hold. */
  public ScenarioBuilder expect(Expectations expectations) {
    expect.put(Scenario.BASE, expectations);
    return this;
  }

  /** Sets the expected property results with a mitigation; by default, all are expected to hold. */
  public ScenarioBuilder expect(String mitigation, Expectations expectations) {
    expect.put(mitigation, expectations);
    return this;
  }

  /** Adds a mitigation: a patch that {@code Emulation.withMitigation} applies by this name. */
  public ScenarioBuilder mitigation(String name, ScenarioPatch patch) {
    mitigations.add(new Mitigation(name, null, patch.paths(), List.of()));
    mitigationsAsWritten.add(PatchFormat.mitigation(name, patch));
    return this;
  }

  /** Adds a property to check. */
  public ScenarioBuilder property(PropertySpec property) {
    properties.add(property);
    return this;
  }

  /** Adds an entry of a post-mortem's timeline; the first must be given, not emergent. */
  public ScenarioBuilder timeline(TimelineEntry entry) {
    timeline.add(entry);
    return this;
  }

  /** Adds a named measurement. */
  public ScenarioBuilder measure(String name, String expression) {
    measurements.put(name, expression);
    return this;
  }

  /**
   * Builds and validates the scenario.
   *
   * @param catalog provides the engine's metrics; models are taken from the entries
   * @throws ScenarioException if it has unresolved references or duplicates, also with one of its
   *     mitigations
   */
  public Scenario build(ModelCatalog catalog) {
    Scenario scenario =
        new Scenario(
            metadata,
            timing,
            network,
            topology,
            links,
            method,
            List.of(),
            steadyState,
            properties,
            new LinkedHashMap<>(),
            new TimelineSpec(timeline),
            measurements,
            expect,
            mitigations,
            SwitchedOff.NOTHING,
            List.of(),
            "");
    Problems problems = new Problems();
    ScenarioCheck check =
        new ScenarioCheck(
            scenario, new Unread(), SourceLocations.unknown(metadata.name()), problems);
    check.names();
    check.expressions(catalog.vocabulary(scenario));
    problems.throwIfAny();
    ScenarioDocument document = new ScenarioDocument(Rendering.document(scenario));
    GivenValues.noteSecrets(document.root());
    if (!mitigations.isEmpty()) {
      document = document.withItems(Section.MITIGATIONS, mitigationsAsWritten);
      new ScenarioFile(document, catalog.including(scenario), problems, true);
      problems.throwIfAny();
    }
    return scenario.with(timing, document);
  }
}
