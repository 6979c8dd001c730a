package dev.cascade.importer.metrics;

import dev.cascade.scenario.config.Metric.Meaning;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The answers of Prometheus, with only those labels that may be shown. A fit depends on nothing
 * else, so a saved one gives the same scenario.
 *
 * @param cascadeMetrics the version of the saved format
 * @param until the end of the last step, in seconds since 1970; 0 for pages
 * @param hasRates false if only the proportions of the rates are known
 * @param series by the order of their rows in the table
 * @param dropped the requests that no series has; absent in version 1
 * @param twins the services of which a process may count twice; absent in version 1
 */
public record Recording(
    int cascadeMetrics,
    long until,
    long stepSeconds,
    int steps,
    boolean hasRates,
    Period quiet,
    Period busiest,
    List<String> warnings,
    List<Series> series,
    List<Dropped> dropped,
    List<String> twins) {
  static final int VERSION = 2;

  public Recording {
    dropped = Objects.requireNonNullElse(dropped, List.of());
    twins = Objects.requireNonNullElse(twins, List.of());
  }

  /** Requests of the busiest period that were left out while reading. */
  public record Dropped(Ledger.Reason reason, String name, double perSecond) {}

  /** The steps from one up to, but without, another. */
  public record Period(int from, int to) {
    int length() {
      return to - from;
    }

    boolean has(int step) {
      return step >= from && step < to;
    }
  }

  /** The service and operation that the labels of a series name; each text may be empty. */
  public record Subject(
      String service,
      String namespace,
      String target,
      String store,
      String path,
      String method,
      String scope) {
    Subject at(String otherService, String otherNamespace) {
      return new Subject(otherService, otherNamespace, target, store, path, method, scope);
    }
  }

  /**
   * The row that a series was read by.
   *
   * @param stack empty if it reveals none
   */
  public record Source(
      String metric, Meaning means, boolean outside, boolean toDatabase, String stack) {}

  /**
   * One series.
   *
   * @param values for each step the rate of a timer or of CPU time; otherwise one value for each
   *     series that the subject stands for, in the busiest period
   * @param failed a timer's rate of failures; empty if it has none
   * @param seconds a timer's seconds in each second
   */
  public record Series(
      Source source,
      Subject subject,
      List<Double> values,
      List<Double> failed,
      List<Double> seconds,
      @Nullable Buckets quiet,
      @Nullable Buckets busiest) {}

  /** The time at which a step begins. */
  Instant startOf(int step) {
    return Instant.ofEpochSecond(until - (steps - step) * stepSeconds);
  }
}
