package dev.cascade.run;

import dev.cascade.engine.Lag;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.RequestSpan;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.Teamwork;
import dev.cascade.engine.WorkCounts;
import dev.cascade.engine.census.Census;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import dev.cascade.property.ProbeResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.ScheduleCounts;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs and results of a run.
 *
 * @param scenario the scenario, with its seed and mitigations
 * @param options how it was run
 * @param end why and when it ended
 * @param findings verdicts and measurements
 * @param recording data recorded during the run
 */
@RecordBuilder
public record RunResult(
    Scenario scenario, RunOptions options, End end, Findings findings, Recording recording) {

  /**
   * How a run ended.
   *
   * @param ending the reason
   * @param virtualTime virtual time that it reached
   * @param wallTime how long that took on the wall clock
   * @param failure the defect that ended it, if one did
   */
  public record End(
      Ending ending, Duration virtualTime, Duration wallTime, @Nullable RunFailure failure) {}

  /**
   * A run's verdicts and measurements.
   *
   * @param verdict whether all was as expected
   * @param properties each property, in the order of the scenario
   * @param timeline each entry of the timeline, in the order of the scenario
   * @param steadyBefore the steady state before the method; empty if it was not tested
   * @param steadyAfter the steady state at the end; empty if it was not tested
   * @param measurements numbers by name, in base units; null where nothing was measured
   * @param unmeasured reasons for missing measurements, by name, unless the reason is just missing
   *     data
   * @param missedFaults the faults that reached nothing, in the order of their injection
   * @param unmetFaults these, and the faults of servers that no request met; the verdict ignores
   *     the latter
   * @param checks its invariants, history and drawn faults
   */
  @RecordBuilder
  public record Findings(
      Verdict verdict,
      List<PropertyVerdict> properties,
      List<TimelineVerdict> timeline,
      List<ProbeResult> steadyBefore,
      List<ProbeResult> steadyAfter,
      Map<String, @Nullable Double> measurements,
      Map<String, String> unmeasured,
      List<MissedFault> missedFaults,
      List<MissedFault> unmetFaults,
      Checks checks) {

    public Findings {
      properties = List.copyOf(properties);
      timeline = List.copyOf(timeline);
      steadyBefore = List.copyOf(steadyBefore);
      steadyAfter = List.copyOf(steadyAfter);
      measurements = Collections.unmodifiableMap(new LinkedHashMap<>(measurements));
      unmeasured = Collections.unmodifiableMap(new LinkedHashMap<>(unmeasured));
      missedFaults = List.copyOf(missedFaults);
      unmetFaults = List.copyOf(unmetFaults);
    }

    /** The steps that keep the run from passing, because their faults reached nothing. */
    public List<String> missedSteps() {
      return MissedFault.required(missedFaults);
    }
  }

  /**
   * Data recorded during a run.
   *
   * @param traceHash hash of all hosts' histories, as 16 hexadecimal digits; not reproducible in
   *     real time
   * @param events number of engine events: a measure of work, not part of the result
   * @param messages message counts by outcome
   * @param work work done, by cause and outcome
   * @param series all metrics
   * @param metrics metadata of the metrics
   * @param journal the journal entries
   * @param requests the sampled requests
   * @param checkpoints history hashes for replay
   * @param schedule counts of scheduling choices; null if they were not tracked
   * @param lag how far the run fell behind the wall clock; null in virtual time
   * @param teamwork how several JVMs shared the run; null if there was only one
   * @param ports how well real clients were served; null if there were none, and in a replay
   * @param census the kinds of message and event, counted by their causes
   * @param log the lines that JVM programs printed, merged with the steps; empty without such
   *     programs
   * @param binaries the SHA-256 of the real Linux programs and libraries that ran, by their paths
   */
  public record Recording(
      String traceHash,
      long events,
      MessageCounts messages,
      WorkCounts work,
      SeriesStore series,
      List<MetricInfo> metrics,
      List<JournalEntry> journal,
      Requests requests,
      Checkpoints checkpoints,
      @Nullable ScheduleCounts schedule,
      @Nullable Lag lag,
      @Nullable Teamwork teamwork,
      @Nullable PortReport ports,
      Census census,
      List<String> log,
      Map<String, String> binaries) {
    public Recording {
      metrics = List.copyOf(metrics);
      journal = List.copyOf(journal);
      log = List.copyOf(log);
      binaries = Collections.unmodifiableMap(new TreeMap<>(binaries));
    }
  }

  /**
   * Requests, from the client's opening of a connection to its end.
   *
   * @param kept the recorded requests, ordered by end time
   * @param leftOut how many more there were
   */
  public record Requests(List<RequestSpan> kept, long leftOut) {
    public Requests {
      kept = List.copyOf(kept);
    }
  }

  /** The same with other measurements. */
  RunResult measured(Map<String, @Nullable Double> measurements) {
    Findings others = RunResultFindingsCopy.of(findings).measurements(measurements).build();
    return RunResultCopy.of(this).findings(others).build();
  }

  /** The same with one more check, which was made after its end and does not hold. */
  public RunResult failing(Checks.Check check) {
    Checks own = findings.checks();
    Checks all =
        ChecksCopy.of(own)
            .results(Stream.concat(own.results().stream(), Stream.of(check)).toList())
            .build();
    Verdict verdict =
        check.outcome() == Checks.Outcome.VIOLATED ? Verdict.FAIL : Verdict.INCONCLUSIVE;
    return RunResultCopy.of(this)
        .findings(RunResultFindingsCopy.of(findings).verdict(verdict).checks(all).build())
        .build();
  }

  /** The same, with the faults that it has drawn as steps of its scenario. */
  public RunResult withDrawnSteps() {
    return scenario.drawsFaults()
        ? RunResultCopy.of(this)
            .scenario(DrawnSteps.fixed(scenario, findings.checks().drawn()))
            .build()
        : this;
  }

  /** When a check or property was first violated; null if it was not, or at no single time. */
  public @Nullable Duration firstViolation(String name) {
    return findings
        .checks()
        .named(name)
        .map(Checks.Check::violation)
        .or(
            () ->
                findings.properties().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .map(one -> one.result().firstViolation()))
        .orElse(null);
  }

  /**
   * Returns a copy without the memory-heavy parts: series, journal, requests and checkpoints; and
   * the log, unless a defect ended the run.
   */
  public RunResult brief() {
    Recording counts =
        new Recording(
            recording.traceHash(),
            recording.events(),
            recording.messages(),
            recording.work(),
            new SeriesStore(),
            List.of(),
            List.of(),
            new Requests(List.of(), 0),
            new Checkpoints(List.of()),
            recording.schedule(),
            recording.lag(),
            recording.teamwork(),
            recording.ports(),
            Census.NONE,
            end.failure() != null && verdict() != Verdict.FAIL ? recording.log() : List.of(),
            recording.binaries());
    return RunResultCopy.of(this).recording(counts).build();
  }

  /** Whether the run can be repeated with changes, to test causes and remedies. */
  public boolean isOpenToTrials() {
    return !options.isRealTime() && scenario.arrivals() == null;
  }

  /** Whether the run matched its expectations. */
  public Verdict verdict() {
    return findings.verdict();
  }

  /** The verdict of the named property. */
  public PropertyVerdict property(String name) {
    return findings.properties().stream()
        .filter(property -> property.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("The run has no property (" + name + ")."));
  }
}
