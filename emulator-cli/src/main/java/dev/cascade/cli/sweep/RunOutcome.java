package dev.cascade.cli.sweep;

import dev.cascade.property.Result;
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
}
