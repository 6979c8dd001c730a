package dev.cascade.run;

import dev.cascade.engine.EngineSettings;
import dev.cascade.engine.Entry;
import dev.cascade.engine.LibraryClash;
import dev.cascade.engine.UsedBinaries;
import dev.cascade.engine.agent.Origins;
import dev.cascade.engine.census.CensusPlan;
import dev.cascade.engine.check.Scrutiny;
import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.ProgramFault;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.Surroundings;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.EntryProgram;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs for building an engine; identical in every JVM that runs a share of a scenario.
 *
 * @param settings the engine's settings
 * @param entries the entries to place on hosts
 */
public record Design(EngineSettings settings, List<Entry> entries) {
  /** The design of a scenario. */
  public static Design of(Scenario scenario, Blueprint blueprint, RunOptions options) {
    if (scenario.timing().schedule() != null && options.isRealTime()) {
      throw new UnsupportedScenarioException(
          "The schedule (%s) chooses the order of messages, which in real time the machine decides. Maybe --time virtual?"
              .formatted(scenario.timing().schedule()));
    }
    if (scenario.timing().schedule() != null && options.shards() > 1) {
      throw new UnsupportedScenarioException(
          "The schedule (%s) is for one shard, not %d. Maybe --shards 1?"
              .formatted(scenario.timing().schedule(), options.shards()));
    }
    if (scenario.drawsFaults() && options.isRealTime()) {
      throw new UnsupportedScenarioException(
          "Faults are drawn only in virtual time. Maybe --time virtual, or --set survives.draw=false?");
    }
    if (!scenario.drawsFaults() && !DrawnSteps.branches(scenario).isEmpty()) {
      throw new UnsupportedScenarioException(
          "The schedule has branches, but the run draws no faults. Maybe leave out the branches?");
    }
    if (countsEffects(scenario) && options.isRealTime()) {
      throw new UnsupportedScenarioException(
          "A step with afterEffects needs virtual time. Maybe --time virtual?");
    }
    List<Entry> entries = new ArrayList<>();
    Surroundings others = scenario.surroundings();
    for (TopologyEntry<?> entry : scenario.topology()) {
      entries.add(watched(withSessions(entry, others), entry, scenario));
    }
    for (MethodStep step : MetricVocabulary.steps(scenario)) {
      if (step.deed() instanceof MethodStep.Configure configure) {
        entries.add(
            watched(entry(configure.entry(), others), configure.entry(), scenario)
                .release(step.name()));
      }
    }
    EngineSettings settings =
        new EngineSettings(
            scenario.timing().seed(),
            needsOneShard(scenario) != null ? 1 : options.shards(),
            new NetworkWiring(scenario, blueprint).network(),
            options.checked(),
            options.clock(),
            scenario.timing().schedule(),
            scrutiny(scenario),
            CensusPlan.of(
                scenario.timing().duration(),
                scenario.timing().sampling(),
                scenario.topology().stream().map(TopologyEntry::name).toList(),
                MetricVocabulary.phrases(scenario)));
    prepare(scenario);
    return new Design(settings, entries);
  }

  private static void prepare(Scenario scenario) {
    for (TopologyEntry<?> entry : scenario.topology()) {
      for (EntryProgram<?> program : EntryProgram.of(entry)) {
        try {
          program.model().prepare();
        } catch (IllegalStateException unfit) {
          throw (UnsupportedScenarioException)
              new UnsupportedScenarioException(String.valueOf(unfit.getMessage())).initCause(unfit);
        }
      }
    }
  }

  /** Makes a part of a run, which may be the first use of a library. */
  static <T> T linked(Supplier<T> part) {
    try {
      return part.get();
    } catch (LinkageError unfit) {
      throw refusal(unfit);
    }
  }

  /** Names the library that has caused an error; throws the error itself if none has. */
  static UnsupportedScenarioException refusal(LinkageError unfit) {
    String clash = LibraryClash.in(unfit).orElseThrow(() -> unfit);
    return (UnsupportedScenarioException) new UnsupportedScenarioException(clash).initCause(unfit);
  }

  /** Whether an entry runs a user's whole programs. */
  public static boolean runsPrograms(Scenario scenario) {
    return scenario.topology().stream().anyMatch(Design::runsProgram);
  }

  /** Whether a run takes seconds. */
  public static boolean hasCostlyRuns(Scenario scenario) {
    return scenario.topology().stream()
        .anyMatch(entry -> entry.model().hasCostlyRuns() || runsProgram(entry));
  }

  public static <C> boolean runsProgram(TopologyEntry<C> entry) {
    return !EntryProgram.of(entry).isEmpty();
  }

  /** Returns the paths of the real Linux binaries that the entries would run on this machine. */
  public static List<String> binaries(Scenario scenario) {
    return scenario.topology().stream()
        .flatMap(entry -> EntryProgram.of(entry).stream())
        .flatMap(program -> program.binary().stream())
        .distinct()
        .toList();
  }

  /** Returns the digests of their images, by the names that {@link UsedBinaries} has for them. */
  public static Map<String, String> images(Scenario scenario) {
    Map<String, String> digests = new TreeMap<>();
    scenario.topology().stream()
        .flatMap(entry -> EntryProgram.of(entry).stream())
        .flatMap(program -> program.image().stream())
        .forEach(image -> digests.put(UsedBinaries.IMAGE + image.getKey(), image.getValue()));
    return digests;
  }

  /** Returns a scenario whose programs begin without the disks of an earlier start. */
  public static Scenario fromZero(Scenario scenario) {
    List<TopologyEntry<?>> entries =
        scenario.topology().stream().<TopologyEntry<?>>map(FirstStart::fromZero).toList();
    return entries.equals(scenario.topology())
        ? scenario
        : scenario.staged(
            entries, scenario.timing().duration(), scenario.method(), scenario.rollbacks());
  }

  /**
   * Returns the scenario's hash and those of its binaries, in which the JVMs of a run must agree.
   */
  public static String hashWithBinaries(Scenario scenario) {
    return scenario.hash()
        + binaries(scenario).stream()
            .map(path -> " with %s (%.12s)".formatted(path, UsedBinaries.hashOf(path).orElse("")))
            .collect(Collectors.joining())
        + images(scenario).entrySet().stream()
            .map(one -> " with %s (%.12s)".formatted(one.getKey(), one.getValue()))
            .collect(Collectors.joining());
  }

  private static Scrutiny scrutiny(Scenario scenario) {
    FaultSpace space = Objects.requireNonNullElse(scenario.faults(), FaultSpace.of());
    Duration bound = space.progressBound(scenario.timing().measured());
    return new Scrutiny(
        scenario.faults() != null,
        scenario.invariants(),
        scenario.faults() == null ? List.of() : ownEntries(scenario),
        space.drawsAny()
            && space.atOnce() != null
            && scenario.topology().stream()
                .anyMatch(entry -> entry.model().readiness().isPresent()),
        space.drawsAny() || countsEffects(scenario),
        scenario.timing().duration().minus(bound.dividedBy(3)).toNanos(),
        scenario.timing().duration().minus(bound.dividedBy(6)).toNanos(),
        stalledEntries(scenario));
  }

  /** The entries that a written or drawn stall may hit. */
  static List<String> stalledEntries(Scenario scenario) {
    List<FaultKind> kinds = scenario.faults() == null ? List.of() : scenario.faults().kinds();
    Set<String> entries = new TreeSet<>();
    faultsOf(scenario)
        .filter(ProgramFault.Stall.class::isInstance)
        .forEach(stall -> entries.addAll(new FaultReach(scenario).entries(stall.targets().get(0))));
    for (TopologyEntry<?> entry : scenario.topology()) {
      if (kinds.stream()
          .anyMatch(
              kind ->
                  kind.kind() == FaultKind.Type.THREAD_STALL
                      && (kind.targets().isEmpty()
                          || kind.targets().stream()
                              .anyMatch(target -> TopologyEntry.owns(entry.name(), target))))) {
        entries.add(entry.name());
      }
    }
    return List.copyOf(entries);
  }

  /**
   * Whether a fault takes the first connection, look-up or thread that fits, among several hosts.
   */
  static boolean impairsPrograms(Scenario scenario) {
    return faultsOf(scenario).anyMatch(ProgramFault.class::isInstance);
  }

  private static Stream<Fault> faultsOf(Scenario scenario) {
    return MetricVocabulary.steps(scenario).stream()
        .flatMap(
            step ->
                step.deed() instanceof MethodStep.Inject inject
                    ? Stream.of(inject.fault())
                    : Stream.empty());
  }

  /** The entries that run a user's plain processes. */
  public static List<String> ownEntries(Scenario scenario) {
    return scenario.topology().stream().filter(Design::isOwn).map(TopologyEntry::name).toList();
  }

  private static boolean isOwn(TopologyEntry<?> entry) {
    return Stream.<Object>concat(
            Stream.of(entry.model()),
            entry.deployed().stream().map(inside -> inside.workload().model()))
        .anyMatch(Origins::runsUsersProcesses);
  }

  private static boolean countsEffects(Scenario scenario) {
    return MetricVocabulary.steps(scenario).stream()
        .anyMatch(step -> step.trigger() instanceof MethodStep.At at && at.afterEffects() != null);
  }

  /** Names what needs the events of all hosts in one order; null if nothing does. */
  static @Nullable String needsOneShard(Scenario scenario) {
    if (scenario.drawsFaults() || !scenario.invariants().isEmpty()) {
      return "A run that draws faults or has invariants";
    }
    if (scenario.faults() != null && runsPrograms(scenario)) {
      return "A run that checks whether programs recover";
    }
    if (scenario.topology().stream()
        .flatMap(entry -> EntryProgram.of(entry).stream())
        .anyMatch(EntryProgram::needsOneShard)) {
      return "A run with a shared volume or a kept first start";
    }
    if (countsEffects(scenario)) {
      return "A step with afterEffects";
    }
    if (impairsPrograms(scenario)) {
      return "A fault of a connection, a look-up or a thread";
    }
    return countsRequests(scenario) ? "A fault with a count" : null;
  }

  /** Whether a fault counts requests at several hosts, which only a single shard has in order. */
  static boolean countsRequests(Scenario scenario) {
    return faultsOf(scenario)
        .anyMatch(fault -> fault instanceof Fault.OnRequests requests && requests.count() != null);
  }

  private static <C> Entry entry(TopologyEntry<C> entry, Surroundings others) {
    return new Entry(
        entry.name(),
        placement -> entry.model().place(placement.with(entry.config()), others),
        entry.replicas(),
        Blueprint.zonesOf(entry));
  }

  /** Only a user's processes in a search need the agent. */
  private static Entry watched(Entry plain, TopologyEntry<?> entry, Scenario scenario) {
    if (scenario.faults() == null || !isOwn(entry)) {
      return plain;
    }
    return new Entry(
        plain.name(),
        placement -> placement.watchingRealCalls(() -> plain.place().accept(placement)),
        plain.replicas(),
        plain.zones());
  }

  private static Entry withSessions(TopologyEntry<?> entry, Surroundings others) {
    Map<String, SessionLimit> limits = new TreeMap<>();
    for (String name : Scenario.askedAs(entry)) {
      SessionLimit limit = others.offer(name).sessions();
      if (limit != null && !limit.isProxied()) {
        limits.put(name, limit);
      }
    }
    Entry plain = entry(entry, others);
    return new Entry(
        plain.name(),
        plain.place().andThen(placement -> limits.forEach(placement::sessions)),
        plain.replicas(),
        plain.zones());
  }
}
