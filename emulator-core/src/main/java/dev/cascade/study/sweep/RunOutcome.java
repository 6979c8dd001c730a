package dev.cascade.study.sweep;

import dev.cascade.property.Result;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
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
 */
public record RunOutcome(
    long seed,
    String ending,
    boolean isWhole,
    Map<String, Result> properties,
    Map<String, @Nullable Double> measurements,
    String traceHash) {
  public RunOutcome {
    properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    measurements = Collections.unmodifiableMap(new LinkedHashMap<>(measurements));
  }

  /** Summarizes a run. */
  public static RunOutcome of(RunResult result) {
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
        result.recording().traceHash());
  }
}
