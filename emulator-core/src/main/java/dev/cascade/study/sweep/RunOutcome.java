package dev.cascade.study.sweep;

import dev.cascade.property.Result;
import dev.cascade.run.MissedFault;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Toll;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run, without its series.
 *
 * @param seed the run's seed
 * @param ending why it ended, as written in result files
 * @param isWhole whether the run was not cut short
 * @param properties result of each property
 * @param measurements numbers by name; null where nothing was measured
 * @param traceHash hash of the run's trace
 * @param toll its harm; null if it was not added up, or a fault of the run reached nothing
 */
public record RunOutcome(
    long seed,
    String ending,
    boolean isWhole,
    Map<String, Result> properties,
    Map<String, @Nullable Double> measurements,
    String traceHash,
    @Nullable Toll toll) {
  public RunOutcome {
    properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    measurements = Collections.unmodifiableMap(new LinkedHashMap<>(measurements));
  }

  /** Creates an outcome without a toll. */
  public RunOutcome(
      long seed,
      String ending,
      boolean isWhole,
      Map<String, Result> properties,
      Map<String, @Nullable Double> measurements,
      String traceHash) {
    this(seed, ending, isWhole, properties, measurements, traceHash, null);
  }

  /** Summarizes a run without its toll. */
  public static RunOutcome of(RunResult result) {
    return of(result, null);
  }

  /** Summarizes a run. One that escaped a fault must not look unharmed, and gets no toll. */
  static RunOutcome of(RunResult result, @Nullable Toll toll) {
    Map<String, Result> properties = new LinkedHashMap<>();
    for (PropertyVerdict verdict : result.findings().properties()) {
      properties.put(verdict.name(), verdict.result().result());
    }
    return new RunOutcome(
        result.scenario().timing().seed(),
        result.end().ending().word(),
        result.end().ending().isWhole(),
        properties,
        result.findings().measurements(),
        result.recording().traceHash(),
        MissedFault.required(result.findings().missedFaults()).isEmpty() ? toll : null);
  }
}
