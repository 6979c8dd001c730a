package dev.cascade.run.diagram;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Tape;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.node.Metrics;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.PropertySpec;
import dev.cascade.random.DurationText;
import dev.cascade.run.Checks;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Repeats a run with a tape, which ends at the violation. */
final class Recorder implements Run.Witness {
  private final Scenario scenario;
  private final String name;
  private final Duration violation;
  private final @Nullable PropertySpec property;
  private @Nullable Engine engine;
  private Tape tape = new Tape();
  private List<ProgramDump> dumps = List.of();
  private long dumpNanos;
  private long lastTickNanos;

  Recorder(Scenario scenario, String name, Duration violation) {
    this.scenario =
        scenario.timing().schedule() == null ? scenario.schedule(Schedule.RANDOM) : scenario;
    this.name = name;
    this.violation = violation;
    this.property =
        scenario.properties().stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElse(null);
  }

  SpaceTime draw(RunOptions options, Run.Check check) {
    try (Run run = new Run(scenario, options, RunListener.NONE, () -> false, this, false)) {
      RunResult repeat = run.execute(check);
      Causes causes = new Causes(tape, violation.toNanos());
      if (property != null) {
        causes.ofProperty(CompiledProperty.of(property, MetricVocabulary.vocabulary(scenario)));
      } else if (violation.equals(repeat.firstViolation(name))) {
        causes.ofCheck(
            name,
            Objects.requireNonNull(engine).inspection(),
            Objects.requireNonNull(repeat.end().failure()));
        causes.addWaits(dumpNanos, dumps, firstStepNanos(repeat));
      } else {
        throw new UnsupportedScenarioException(
            "A repeat of the run does not violate (%s) at %s. Maybe an actor keeps state between runs?"
                .formatted(name, DurationText.instant(violation)));
      }
      return new Selection(tape, causes, new Bands(repeat.withDrawnSteps(), causes.timeNanos()))
          .diagram(name);
    }
  }

  private static long firstStepNanos(RunResult run) {
    return run.recording().journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.STEP)
        .mapToLong(JournalEntry::timeNanos)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  @Override
  public Function<String, Metrics> watching(Function<String, Metrics> metrics) {
    return host ->
        new ShownGauges(metrics.apply(host), (gauge, value) -> showed(host, gauge, value));
  }

  private void showed(String host, String gauge, String value) {
    if (engine != null) {
      engine.noteValue(host, gauge, value);
    }
  }

  @Override
  public void onStart(Engine newEngine) {
    engine = newEngine;
    tape = newEngine.startTape();
    tape.endAt(violation.toNanos());
  }

  /** An operation may begin and pass its limit between two ticks. */
  @Override
  public long lookNanos() {
    return name.equals(Checks.TIME_LIMIT) ? violation.toNanos() : Long.MAX_VALUE;
  }

  @Override
  public void look(Engine running) {
    dumps = running.inspection().runningPrograms().stream().map(RunningProgram::dump).toList();
    dumpNanos = running.nowNanos();
  }

  @Override
  public boolean onTick(Engine running, long timeNanos) {
    // At the last tick before a deadline, since a wait that has missed it may end before the run.
    long leftNanos = violation.toNanos() - timeNanos;
    if (property == null
        && dumpNanos != violation.toNanos()
        && leftNanos >= 0
        && leftNanos < timeNanos - lastTickNanos) {
      look(running);
    }
    lastTickNanos = timeNanos;
    return property == null || timeNanos < violation.toNanos(); // a history is judged at the end
  }
}
