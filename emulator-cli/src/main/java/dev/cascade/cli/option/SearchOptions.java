package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import dev.cascade.node.Suggestion;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Checks;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.Strategy;
import dev.cascade.study.explore.Search;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Search options: target properties, strategy, scope and limits. */
public final class SearchOptions {
  @Option(
      names = "--strategy",
      defaultValue = "random",
      paramLabel = "NAME",
      description = {
        "Strategy that orders concurrent messages: ${COMPLETION-CANDIDATES}.",
        "random: latencies and ties as the seed draws them; pct: priorities of chains of"
            + " messages; delay: a few messages take longer."
      })
  public Strategy strategy = Strategy.RANDOM;

  @Option(
      names = "--depth",
      defaultValue = "3",
      paramLabel = "D",
      description =
          "pct: orderings that a bug needs; delay: messages that are delayed."
              + " Default: ${DEFAULT-VALUE}.")
  int depth = Schedule.DEPTH;

  @Option(
      names = "--steps",
      paramLabel = "K",
      description =
          "Messages per run that pct and delay choose from; measured in a pilot run if absent.")
  @Nullable Integer steps;

  @Option(
      names = "--among",
      split = ",",
      paramLabel = "ENTRY",
      description = "Reorders only messages between these entries; all if absent.")
  List<String> among = new ArrayList<>();

  @Option(
      names = "--after",
      defaultValue = "0s",
      paramLabel = "TIME",
      description =
          "Only messages that are sent from this emulated time on, such as the trigger's.")
  String after = "0s";

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Only messages that are sent before this emulated time.")
  @Nullable String until;

  @Option(
      names = "--property",
      split = ",",
      paramLabel = "NAME",
      description =
          "Searches for a violation of this property, expected or not; may be repeated. By default, for any result that deviates from its expectation.")
  List<String> properties = new ArrayList<>();

  @Option(
      names = "--deviations",
      defaultValue = "1",
      paramLabel = "N",
      description = "Stops after this many deviating runs; 0 for never. Default: ${DEFAULT-VALUE}.")
  public int deviations = 1;

  @Option(
      names = "--runs",
      defaultValue = "1000",
      paramLabel = "N",
      description = "Stops after this many runs. Default: ${DEFAULT-VALUE}.")
  public int runsMax = 1000;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Stops after this much wall-clock time, such as 10m.")
  public @Nullable String time;

  @Option(
      names = "--from",
      defaultValue = "1",
      paramLabel = "SEED",
      description = "The first seed. Default: ${DEFAULT-VALUE}.")
  public long from = 1;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Fixes the scenario's seed at N, and varies only the schedule's seed.")
  public @Nullable Long seed;

  /** Validates the options and their combination. */
  public void check() {
    require(runsMax >= 1, "The --runs (%d) must be at least 1.", runsMax);
    require(deviations >= 0, "The --deviations (%d) cannot be negative.", deviations);
    require(
        seed == null || strategy != Strategy.RANDOM,
        "With --strategy random the --seed (%d) is all that can vary. Maybe --from?",
        seed);
    require(steps == null || steps >= 1, "The --steps (%d) must be at least 1.", steps);
    require(depth >= 1 && depth <= 100, "The --depth (%d) must be 1 to 100.", depth);
  }

  private static void require(boolean condition, String message, @Nullable Object value) {
    if (!condition) {
      throw new UsageException(message.formatted(value));
    }
  }

  /** Checks that the scenario has the entries and properties that the options name. */
  public void check(Scenario scenario) {
    List<String> names = scenario.properties().stream().map(PropertySpec::name).toList();
    List<String> entries = scenario.topology().stream().map(TopologyEntry::name).toList();
    for (String entry : among) {
      require(
          entries.contains(entry),
          "The scenario has no entry (%s)." + Suggestion.maybe(entry, entries),
          entry);
    }
    List<String> known = new ArrayList<>(names);
    scenario.invariants().forEach(invariant -> known.add(invariant.name()));
    known.addAll(List.of(Checks.ASSERTIONS, Checks.LINEARIZABLE));
    if (scenario.faults() != null) {
      known.addAll(List.of(Checks.EXCEPTIONS, Checks.PROGRESS));
      if (scenario.faults().operationsWithin() != null) {
        known.add(Checks.TIME_LIMIT);
      }
    }
    for (String property : properties) {
      require(
          known.contains(property),
          "The scenario has no property (%s)."
              + Suggestion.maybe(property, known).replace("%", "%%"),
          property);
    }
    require(
        !names.isEmpty()
            || !properties.isEmpty()
            || scenario.faults() != null
            || !scenario.invariants().isEmpty(),
        "The scenario (%s) has no property.",
        scenario.metadata().name());
  }

  /** Returns the scope of messages that may be reordered. */
  private Schedule.Scope scope() {
    return new Schedule.Scope(among, TypedTime.of(after), TypedTime.orNull(until));
  }

  /** How long it may take on the wall clock; null for no limit. */
  public @Nullable Duration limit() {
    if ("real".equalsIgnoreCase(time)) {
      throw new UsageException(
          "explore chooses the order of messages itself, in virtual time; its --time limits the search."
              + " Maybe --time 10m, or ./cascade run SCENARIO --time real?");
    }
    return TypedTime.orNull(time);
  }

  /** Returns the search; without {@code --steps}, a pilot run counts the messages to reorder. */
  public Search search(Scenario scenario) {
    if (strategy == Strategy.RANDOM) {
      return new Search(scenario, Schedule.RANDOM.scope(scope()), properties, seed);
    }
    Schedule schedule = new Schedule(strategy, depth, steps == null ? 1 : steps, null, scope());
    Search search = new Search(scenario, schedule, properties, seed);
    return steps == null ? search.withMeasuredSteps(from) : search;
  }
}
