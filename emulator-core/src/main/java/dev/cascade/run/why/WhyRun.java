package dev.cascade.run.why;

import dev.cascade.engine.CauseLog;
import dev.cascade.engine.Changes;
import dev.cascade.engine.Engine;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.WorkCounts;
import dev.cascade.node.Metrics;
import dev.cascade.node.Suggestion;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Replays a run on one shard to record causality. Each property is explained at the tick of its
 * first violation; the run ends with the last one.
 */
final class WhyRun implements Run.Witness, RunListener {
  /**
   * The engine's counts at a tick.
   *
   * @param work work done so far
   * @param inHand requests in progress, by place
   * @param dropped messages dropped so far
   */
  record Numbers(WorkCounts work, Map<String, Long> inHand, Map<MessageCounts.Drop, Long> dropped) {
    static final Numbers NONE = new Numbers(WorkCounts.none(), Map.of(), Map.of());

    static Numbers of(Engine engine) {
      return new Numbers(engine.work(), engine.requestsInHand(), engine.messages().dropped());
    }
  }

  private final Scenario scenario;
  private final List<WhyRecorder> recorders = new ArrayList<>();
  private final List<JournalEntry> journal = new ArrayList<>();
  private final Map<String, Why> explained = new TreeMap<>();
  private CauseLog causes = new CauseLog(List.of());
  private Numbers before = Numbers.NONE;
  private @Nullable Engine engine;

  WhyRun(Scenario scenario, Map<String, Duration> firstViolations) {
    this.scenario = scenario;
    new TreeMap<>(firstViolations)
        .forEach(
            (name, at) ->
                recorders.add(
                    new WhyRecorder(
                        property(name), at, MetricVocabulary.vocabulary(scenario), this::note)));
  }

  private PropertySpec property(String name) {
    return scenario.properties().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new UnsupportedScenarioException(
                    "The scenario has no property (%s).%s"
                        .formatted(
                            name,
                            Suggestion.maybe(
                                name,
                                scenario.properties().stream().map(PropertySpec::name).toList()))));
  }

  /** Repeats the run; the reasons of each property by its name. */
  Map<String, Why> explain(Run.Check check) {
    try (Run run = new Run(scenario, RunOptions.DEFAULT, this, () -> false, this, false)) {
      run.execute(check);
      if (engine != null) {
        explain(engine, Long.MAX_VALUE); // violations not reached because the run failed
      }
    }
    return explained;
  }

  private void note(String series, Changes into) {
    if (engine != null) {
      engine.noteChange(series, into);
    }
  }

  @Override
  public Function<String, Metrics> watching(Function<String, Metrics> metrics) {
    Function<String, Metrics> watched = metrics;
    for (WhyRecorder recorder : recorders) {
      watched = recorder.watching(watched);
    }
    return watched;
  }

  @Override
  public void onStart(Engine newEngine) {
    engine = newEngine;
    causes = newEngine.startCauses(recorders.stream().map(WhyRecorder::changes).toList());
  }

  @Override
  public void onJournal(JournalEntry entry) {
    journal.add(entry);
  }

  @Override
  public boolean onTick(Engine running, long timeNanos) {
    if (causes.stepsDone() == 0 || timeNanos < scenario.timing().warmup().toNanos()) {
      before = Numbers.of(running);
      recorders.forEach(WhyRecorder::onTickBefore);
    }
    explain(running, timeNanos);
    return explained.size() < recorders.size();
  }

  private void explain(Engine running, long untilNanos) {
    for (WhyRecorder recorder : recorders) {
      if (recorder.violationNanos() <= untilNanos && !explained.containsKey(recorder.property())) {
        explained.put(
            recorder.property(),
            recorder.explain(
                causes, before, Numbers.of(running), scenario.timing().warmup(), journal));
      }
    }
  }
}
