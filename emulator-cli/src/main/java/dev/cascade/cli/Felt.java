package dev.cascade.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.run.RunJson;
import dev.cascade.run.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * User-facing request statistics after the warm-up, as counted by the loads.
 *
 * @param requests number of finished requests
 * @param failed number of requests with an outcome other than success
 * @param slowSeconds 95th percentile latency; null without requests
 */
record Felt(double requests, double failed, @Nullable Double slowSeconds) {
  private static final Selector REQUESTS = Selector.parse("http_client_requests_total");
  private static final Selector FAILED = Selector.parse("http_client_requests_failed");
  private static final Selector DURATION = Selector.parse("http_client_request_duration_seconds");

  /** Computes the statistics from a run's series. */
  static Felt of(RunResult result) {
    return of(result.recording().series(), result.scenario().timing().warmup());
  }

  /** Computes the statistics from the given time on. */
  static Felt of(SeriesStore series, Duration from) {
    Readings readings = new Readings(series, from.toNanos());
    int end = readings.store().ticks() - 1;
    if (end < 0 || readings.matching(REQUESTS).isEmpty()) {
      return new Felt(0, 0, null);
    }
    return new Felt(
        orZero(readings.increase(REQUESTS, end, Readings.WHOLE_RUN, null)),
        orZero(readings.increase(FAILED, end, Readings.WHOLE_RUN, null)),
        readings.quantileSeconds(0.95, DURATION, end, Readings.WHOLE_RUN));
  }

  private static double orZero(@Nullable Double value) {
    return value == null ? 0 : value;
  }

  /** Combines several runs: sums the counts and takes the highest latency. */
  static Felt of(List<Felt> runs) {
    return new Felt(
        runs.stream().mapToDouble(Felt::requests).sum(),
        runs.stream().mapToDouble(Felt::failed).sum(),
        runs.stream()
            .map(Felt::slowSeconds)
            .filter(Objects::nonNull)
            .max(Double::compare)
            .orElse(null));
  }

  /** The part of the requests that failed, 0 to 1. */
  double failedRatio() {
    return requests == 0 ? 0 : failed / requests;
  }

  /** Formats the failure ratio as a percentage; empty without requests. */
  String failedText() {
    if (requests == 0) {
      return "";
    }
    double percent = 100 * failedRatio();
    return percent == 0
        ? "0 %"
        : percent < 0.1
            ? "< 0.1 %"
            : String.format(Locale.ROOT, percent < 10 ? "%.1f %%" : "%.0f %%", percent);
  }

  /** Formats the 95th percentile latency. */
  String slowText() {
    return slowSeconds == null ? "" : Figures.seconds(slowSeconds);
  }

  ObjectNode json() {
    return RunJson.MAPPER
        .createObjectNode()
        .put("requests", Math.round(requests))
        .put("failed", Math.round(failed))
        .put("failedRatio", failedRatio())
        .put("p95Seconds", slowSeconds);
  }
}
