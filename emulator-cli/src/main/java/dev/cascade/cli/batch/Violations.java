package dev.cascade.cli.batch;

import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.process.UsageException;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Checks;
import dev.cascade.run.Ending;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.why.Why;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The first violations of a run, which a repetition can explain.
 *
 * @param first when each property was violated first
 * @param isRepeatable whether the run is complete and can be repeated exactly
 * @param eventsPerSecond mean number of events per second of virtual time
 */
public record Violations(
    Map<String, Duration> first, boolean isRepeatable, double eventsPerSecond) {
  /** Number of events that one core handles in a few seconds. */
  private static final double CHEAP_EVENTS = 1_000_000;

  /** Returns the violations of a run that has just ended. */
  public static Violations of(RunResult result) {
    Map<String, Duration> first = new TreeMap<>();
    for (PropertyVerdict property : result.findings().properties()) {
      Duration at = property.result().firstViolation();
      if (at != null) {
        first.put(property.name(), at);
      }
    }
    boolean isRepeatable =
        result.end().ending().isWhole()
            && result.scenario().timing().schedule() == null
            && !result.options().isRealTime();
    return new Violations(
        first,
        isRepeatable,
        perSecond(
            (double) result.recording().events(), result.end().virtualTime().toMillis() / 1e3));
  }

  /** Returns the violations of a saved run. */
  public static Violations of(RunFolder folder) {
    RunInfo about = folder.about();
    boolean isRepeatable =
        Ending.isWhole(about.ending()) && about.schedule() == null && !about.isRealTime();
    return new Violations(
        folder.firstViolations(),
        isRepeatable,
        perSecond((double) about.events(), about.virtualTime().toMillis() / 1e3));
  }

  /** Returns the check whose violation a page of this kind draws; null if it draws none. */
  static @Nullable String checkToDraw(RunResult result, PageKind page) {
    List<Checks.Check> violated = result.findings().checks().with(Checks.Outcome.VIOLATED);
    boolean isWanted =
        page == PageKind.EXPLAINED
            || (page == PageKind.FITTING && result.recording().events() <= CHEAP_EVENTS);
    return isWanted && result.isOpenToTrials() && !violated.isEmpty()
        ? violated.get(0).name()
        : null;
  }

  /**
   * Returns the property whose messages a page of this kind searches for a race: the first one to
   * be violated, if it forbids an event of a model. Null if there is none.
   */
  @Nullable String possibleRace(RunResult result, PageKind page) {
    var earliest = first.entrySet().stream().min(Map.Entry.comparingByValue()).orElse(null);
    if (earliest == null || !result.isOpenToTrials()) {
      return null;
    }
    String name = earliest.getKey();
    Violations alone =
        new Violations(Map.of(name, earliest.getValue()), isRepeatable, eventsPerSecond);
    return alone.areExplainedOn(page) && forbidsModelEvent(result.scenario(), name) ? name : null;
  }

  private static boolean forbidsModelEvent(Scenario scenario, String property) {
    return scenario.properties().stream()
        .filter(one -> one.name().equals(property) && one.mode() == PropertySpec.Mode.NEVER)
        .flatMap(
            one ->
                CompiledProperty.of(one, MetricVocabulary.vocabulary(scenario)).events().stream())
        .anyMatch(
            event -> ResourceMetrics.EVENTS.stream().noneMatch(one -> one.name().equals(event)));
  }

  private static double perSecond(double events, double seconds) {
    return seconds <= 0 ? 0 : events / seconds;
  }

  /** Whether a page of this kind explains these violations. */
  public boolean areExplainedOn(PageKind page) {
    return page == PageKind.EXPLAINED || (page == PageKind.FITTING && areCheap());
  }

  /**
   * Whether repeating the run up to the last violation takes only seconds, so the page explains
   * them by default. Uses event counts rather than wall time, so identical runs get identical
   * pages.
   */
  boolean areCheap() {
    double last = first.values().stream().mapToDouble(Duration::toMillis).max().orElse(0) / 1e3;
    return isRepeatable && eventsPerSecond * last <= CHEAP_EVENTS;
  }

  /** Repeats the run up to the last violation and returns the explanations by property. */
  Map<String, Why> explain(Scenario scenario) {
    return first.isEmpty() ? Map.of() : Why.ofAll(scenario, first);
  }

  /** The first violation of a property or check. */
  public record Violation(String name, Duration at) {}

  /**
   * Returns the named violation; without a name, that of the first violated check or else property.
   */
  public static Violation first(RunFolder folder, @Nullable String property) {
    Results results = folder.results();
    for (Checks.Check check : results.checks()) {
      if ((property == null || property.equals(check.name())) && check.violation() != null) {
        return new Violation(check.name(), check.violation());
      }
    }
    for (PropertyReport one : results.properties()) {
      if ((property == null || property.equals(one.name())) && one.firstViolation() != null) {
        return new Violation(one.name(), one.firstViolation());
      }
    }
    throw new UsageException(
        property == null
            ? "The run violated no property."
            : "The run has no violation of the property (%s).".formatted(property));
  }
}
