package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.RunFailure;
import dev.cascade.property.ProbeResult;
import dev.cascade.property.Result;
import dev.cascade.run.Checks;
import dev.cascade.run.Ending;
import dev.cascade.run.MissedFault;
import dev.cascade.run.ObservedGraph;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code results.json}: all that is the same in each repetition of a run.
 *
 * @param missedFaults the faults that reached nothing
 * @param traceHash null in real time
 * @param timeMode {@code virtual} or {@code real}; null in folders of 0.1
 * @param answer null in folders of 0.1
 * @param unmeasured why measurements are missing, by their names
 * @param graph null in folders of earlier versions
 */
public record Results(
    Verdict verdict,
    @JsonInclude(Include.NON_EMPTY) List<MissedFault> missedFaults,
    String scenario,
    long seed,
    List<String> mitigations,
    @Nullable String traceHash,
    @Nullable String timeMode,
    @Nullable Answer answer,
    @Nullable String title,
    @Nullable String description,
    String scenarioHash,
    Ending ending,
    @JsonProperty("virtualSeconds") Duration virtualTime,
    Messages messages,
    @Nullable Work work,
    List<Drop> drops,
    List<PropertyReport> properties,
    @JsonInclude(Include.NON_EMPTY) List<Checks.Check> checks,
    @JsonInclude(Include.NON_EMPTY) List<TimelineReport> timeline,
    SteadyState steadyState,
    Map<String, @Nullable Double> measurements,
    @JsonInclude(Include.NON_EMPTY) Map<String, String> unmeasured,
    List<GuessedValue> guesses,
    @JsonInclude(Include.NON_NULL) @Nullable Failure failure,
    @Nullable SystemGraph graph) {

  /** Messages by outcome: those sent and duplicated are as many as all the others. */
  public record Messages(
      long sent,
      long duplicated,
      long handled,
      long dropped,
      long lostInCrashes,
      long queued,
      long inFlight) {
    static Messages of(MessageCounts counts) {
      return new Messages(
          counts.sent(),
          counts.duplicated(),
          counts.handled(),
          counts.droppedTotal(),
          counts.lostInCrashes(),
          counts.queued(),
          counts.inFlight());
    }
  }

  /** The messages of one type that were dropped at one place for one reason. */
  public record Drop(String place, String type, String reason, long count) {}

  /** The probes before the method and at the end; empty where they were not tested. */
  public record SteadyState(List<Probe> before, List<Probe> after) {}

  /** A probe of the steady state. */
  public record Probe(String name, Result result, @Nullable Double measured) {
    static List<Probe> of(List<ProbeResult> probes) {
      return probes.stream()
          .map(one -> new Probe(one.name(), one.result(), one.measured()))
          .toList();
    }
  }

  /** The defect that ended a run. */
  public record Failure(
      String kind, Duration time, String actor, String message, List<String> lastEvents) {
    static Failure of(RunFailure failure) {
      return new Failure(
          failure.kind().name().toLowerCase(Locale.ROOT),
          Duration.ofNanos(failure.timeNanos()),
          failure.actor(),
          failure.message(),
          failure.lastEvents());
    }
  }

  public static Results of(RunResult result, Answer answer) {
    Scenario scenario = result.scenario();
    RunResult.Findings findings = result.findings();
    List<Drop> drops = new ArrayList<>();
    result
        .recording()
        .messages()
        .dropped()
        .forEach(
            (drop, count) -> drops.add(new Drop(drop.place(), drop.type(), drop.reason(), count)));
    RunFailure failure = result.end().failure();
    return new Results(
        result.verdict(),
        findings.missedFaults(),
        scenario.metadata().name(),
        scenario.timing().seed(),
        scenario.active(),
        RunInfo.repeatableHash(result),
        RunInfo.timeMode(result),
        answer,
        scenario.metadata().title(),
        scenario.metadata().description(),
        scenario.hash(),
        result.end().ending(),
        result.end().virtualTime(),
        Messages.of(result.recording().messages()),
        Work.of(result.recording().work()),
        List.copyOf(drops),
        PropertyReport.of(result),
        findings.checks().results(),
        TimelineReport.of(result),
        new SteadyState(Probe.of(findings.steadyBefore()), Probe.of(findings.steadyAfter())),
        findings.measurements(),
        findings.unmeasured(),
        scenario.guesses(),
        failure == null ? null : Failure.of(failure),
        ObservedGraph.of(result));
  }

  /** The title, or else the scenario's name. */
  public String heading() {
    return title == null ? scenario : title;
  }

  /** Finds a property by its name. */
  public Optional<PropertyReport> property(String name) {
    return properties.stream().filter(one -> one.name().equals(name)).findFirst();
  }
}
