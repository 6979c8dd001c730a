package dev.cascade.run;

import dev.cascade.metrics.Readings;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Expectation;
import dev.cascade.property.Expectations;
import dev.cascade.property.Expression;
import dev.cascade.property.MonitorState;
import dev.cascade.property.Occurrence;
import dev.cascade.property.ProbeResult;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.PropertyResultCopy;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.PropertyWatch;
import dev.cascade.property.Result;
import dev.cascade.property.SteadyState;
import dev.cascade.property.SteadyStateCheck;
import dev.cascade.property.TickView;
import dev.cascade.property.TimelineFinding;
import dev.cascade.property.TimelineWatch;
import dev.cascade.property.Vocabulary;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.Limit;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates a run's properties, steady state, expectations and measurements as it progresses. */
final class Judges {
  private final Scenario scenario;
  private final Readings readings;
  private final RunJournal journal;
  private final Vocabulary vocabulary;
  private final TimelineWatch timeline;
  private final PropertyWatch watch;
  private final Expectations expectations;
  private @Nullable SteadyStateCheck steadyState;
  private final Map<String, Expression> measurements = new LinkedHashMap<>();
  private List<MonitorState> states = List.of();
  private List<ProbeResult> before = List.of();
  private List<ProbeResult> after = List.of();
  private boolean isCutShort;

  Judges(Scenario scenario, Readings readings, RunJournal journal) {
    this.scenario = scenario;
    this.readings = readings;
    this.journal = journal;
    this.vocabulary = MetricVocabulary.vocabulary(scenario);
    List<CompiledProperty> properties = new ArrayList<>();
    for (PropertySpec spec : scenario.properties()) {
      properties.add(CompiledProperty.of(spec, vocabulary));
    }
    this.timeline = new TimelineWatch(scenario.timeline(), vocabulary, readings);
    this.watch = new PropertyWatch(properties, timeline, readings);
    this.expectations = SkippedProperties.expectations(scenario);
    SteadyState steady = scenario.steadyState();
    this.steadyState = steady == null ? null : new SteadyStateCheck(steady, vocabulary);
    scenario
        .measurements()
        .forEach((name, expr) -> measurements.put(name, Expression.number(expr, vocabulary)));
  }

  void onEvent(Occurrence occurrence) {
    watch.onEvent(occurrence);
  }

  /** A violated check has ended the run, with these events since the last tick. */
  void cutShort(List<Occurrence> last) {
    last.forEach(watch::onEvent);
    isCutShort = true;
  }

  private PropertyResult soFar(PropertyResult result) {
    return isCutShort && result.firstViolation() == null
        ? PropertyResultCopy.of(result)
            .result(Result.UNKNOWN)
            .reason("A violated check ended the run.")
            .notes(List.of())
            .build()
        : result;
  }

  void onTick(long timeNanos) {
    watch.onTick();
    List<MonitorState> now = watch.states();
    for (int i = 0; i < now.size(); i++) {
      MonitorState then = states.isEmpty() ? MonitorState.WARMING_UP : states.get(i);
      if (now.get(i) != then) {
        journal.note(
            timeNanos,
            JournalEntry.Kind.PROPERTY,
            scenario.properties().get(i).name(),
            "from",
            word(then),
            "to",
            word(now.get(i)));
      }
    }
    states = now;
  }

  static String word(MonitorState state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The current state of each property, in scenario order. */
  Map<String, MonitorState> states() {
    Map<String, MonitorState> byName = new LinkedHashMap<>();
    for (int i = 0; i < states.size(); i++) {
      byName.put(scenario.properties().get(i).name(), states.get(i));
    }
    return byName;
  }

  /** Whether a property has already deviated irreversibly from its expected result. */
  boolean hasFailed() {
    for (int i = 0; i < states.size(); i++) {
      PropertySpec spec = scenario.properties().get(i);
      if (states.get(i) == MonitorState.VIOLATED
          && spec.severity() != dev.cascade.property.Severity.WARN
          && expectations.of(spec.name()).judge(Result.VIOLATED).match() == Match.DEVIATED) {
        return true;
      }
    }
    return false;
  }

  /** Tests the steady state before the method; whether the method may begin. */
  boolean isSteady(long timeNanos) {
    before = test(timeNanos, "before");
    return before.isEmpty() || SteadyStateCheck.of(before) == Result.HOLDS;
  }

  /** Disables the steady-state check and discards its initial results. */
  void forgetSteadyState() {
    steadyState = null;
    before = List.of();
  }

  /** Tests the steady state at the end. */
  void testAfter(long timeNanos) {
    after = test(timeNanos, "after");
  }

  boolean hasViolation() {
    return watch.finish().stream().anyMatch(one -> one.result() == Result.VIOLATED);
  }

  private List<ProbeResult> test(long timeNanos, String when) {
    if (steadyState == null) {
      return List.of();
    }
    if (readings.store().ticks() == 0) {
      return List.of();
    }
    List<ProbeResult> results = steadyState.test(readings);
    for (ProbeResult probe : results) {
      journal.note(
          timeNanos,
          JournalEntry.Kind.STEADY_STATE,
          probe.name(),
          "when",
          when,
          "result",
          probe.result().word(),
          "measured",
          probe.reason() == null ? String.valueOf(probe.measured()) : probe.reason());
    }
    return results;
  }

  /** Computes the verdicts of a run that ended at the last tick for the given reason. */
  RunResult.Findings findings(
      Ending ending,
      List<MissedFault> missed,
      List<MissedFault> unmet,
      boolean isTooLate,
      Checks checks) {
    List<PropertyVerdict> verdicts = new ArrayList<>();
    List<PropertyResult> results = watch.finish().stream().map(this::soFar).toList();
    for (int i = 0; i < results.size(); i++) {
      PropertySpec spec = scenario.properties().get(i);
      var expected = expectations.of(spec.name());
      Conclusion conclusion = expected.judge(results.get(i).result());
      verdicts.add(
          new PropertyVerdict(
              spec,
              expected.isSkipped() ? results.get(i).skipped() : results.get(i),
              expected,
              conclusion,
              thresholds(spec.name())));
    }
    Map<String, @Nullable Double> numbers = new LinkedHashMap<>();
    int lastTick = readings.store().ticks() - 1;
    Map<String, String> unmeasured = new LinkedHashMap<>();
    measurements.forEach(
        (name, expr) -> {
          Double number = expr.measureOrNull(readings, lastTick);
          numbers.put(name, number);
          String reason = number == null ? expr.ambiguityIn(readings) : null;
          if (reason != null) {
            unmeasured.put(name, reason);
          }
        });
    boolean isSpared = isSparedByChance(verdicts);
    List<TimelineVerdict> entries =
        timeline.finish().stream().map(finding -> verdict(finding, isSpared)).toList();
    Verdict verdict = verdict(ending, matches(verdicts, entries));
    boolean isOpen =
        !MissedFault.required(missed).isEmpty() || !checks.with(Checks.Outcome.UNKNOWN).isEmpty();
    if (!checks.with(Checks.Outcome.VIOLATED).isEmpty()) {
      verdict = Verdict.FAIL;
    } else if (isTooLate || (verdict == Verdict.PASS && isOpen)) {
      verdict = Verdict.INCONCLUSIVE;
    }
    return new RunResult.Findings(
        verdict, verdicts, entries, before, after, numbers, unmeasured, missed, unmet, checks);
  }

  /** Whether the run lacks a violation that the scenario expects only in some runs. */
  private static boolean isSparedByChance(List<PropertyVerdict> properties) {
    return properties.stream()
        .filter(one -> one.counts() && one.expected().isRate())
        .anyMatch(
            one -> one.expected().requiresViolations() && one.result().result() != Result.VIOLATED);
  }

  /**
   * A timeline describes the outage, so a run without one says nothing of it. An entry with a rate
   * is the exception: its rate is that of all runs.
   */
  private TimelineVerdict verdict(TimelineFinding finding, boolean isSpared) {
    Expectation expected = expectations.of(finding.entry().name());
    Conclusion conclusion = expected.judge(finding.result());
    boolean isScored = finding.entry().isEmergent() && scenario.active().isEmpty();
    return isScored && isSpared && !expected.isRate()
        ? new TimelineVerdict(finding.withoutOutage(), expected, conclusion, false)
        : new TimelineVerdict(finding, expected, conclusion, isScored);
  }

  /** The match with expectations of each property and timeline entry that affects the verdict. */
  private static List<Match> matches(
      List<PropertyVerdict> properties, List<TimelineVerdict> entries) {
    return Stream.concat(
            properties.stream().filter(PropertyVerdict::counts).map(PropertyVerdict::conclusion),
            entries.stream().filter(TimelineVerdict::isScored).map(TimelineVerdict::conclusion))
        .map(Conclusion::match)
        .toList();
  }

  private List<ThresholdVerdict> thresholds(String property) {
    List<ThresholdVerdict> verdicts = new ArrayList<>();
    int lastTick = readings.store().ticks() - 1;
    for (Limit limit : scenario.thresholds().getOrDefault(property, List.of())) {
      Double measured =
          Expression.number(limit.number(), vocabulary).measureOrNull(readings, lastTick);
      Result result = measured == null ? Result.UNKNOWN : inLastTick(limit);
      verdicts.add(new ThresholdVerdict(limit, result, measured));
    }
    return verdicts;
  }

  private Result inLastTick(Limit limit) {
    Expression condition = Expression.condition(limit.condition(), vocabulary);
    return switch (condition.judge(TickView.live(readings, List.of())).worst()) {
      case TRUE -> Result.HOLDS;
      case FALSE -> Result.VIOLATED;
      case UNKNOWN -> Result.UNKNOWN;
    };
  }

  private static Verdict verdict(Ending ending, List<Match> matches) {
    if (ending == Ending.FAILED) {
      return Verdict.INCONCLUSIVE;
    }
    if (ending.isWhole() && matches.contains(Match.DEVIATED)) {
      return Verdict.FAIL;
    }
    boolean open = matches.contains(Match.INCONCLUSIVE);
    return open || !ending.isWhole() ? Verdict.INCONCLUSIVE : Verdict.PASS;
  }

  /** Formats a time for display. */
  static String time(long nanos) {
    return DurationText.format(Duration.ofNanos(nanos));
  }
}
