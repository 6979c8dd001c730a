package dev.cascade.scenario.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table of stacks by which import reads a metric of Prometheus. Of a list of labels,
 * the first one that a series has counts; for the service, one that names a workload is preferred.
 */
public record Metric(
    @JsonPropertyDescription("Name of the row.") String name,
    @JsonPropertyDescription(
            "What the metric tells. A row with this key is a metric, and no preset.")
        Meaning means,
    @JsonPropertyDescription("Earlier row of a metric whose other keys this one takes.")
        @Nullable String like,
    @JsonPropertyDescription("Names of the metric, without _count, _sum and _bucket.")
        List<String> metrics,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Factor that gives seconds or bytes: 0.001 for milliseconds.")
        double scale,
    @JsonPropertyDescription("Regular expressions that labels must match.")
        Map<String, String> where,
    @JsonPropertyDescription("Regular expressions that labels must not match.")
        Map<String, String> unless,
    @JsonPropertyDescription("Labels that name the service, or its pod.") List<String> service,
    @JsonPropertyDescription("Labels with the service's namespace.") List<String> namespace,
    @JsonPropertyDescription("Labels with the host or service that is called.") List<String> target,
    @JsonPropertyDescription("Labels with the product of the store that is called.")
        List<String> storeProduct,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Takes the service's database for the target if no label names one.")
        boolean toDatabase,
    @JsonPropertyDescription("Labels with the route or operation.") List<String> path,
    @JsonPropertyDescription("Labels with the HTTP method.") List<String> method,
    @JsonPropertyDescription("Labels with the instrumentation scope, a sign of the stack.")
        List<String> scope,
    @JsonPropertyDescription("Regular expressions for labels, of which any marks a failure.")
        Map<String, String> failed,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether it is measured outside the program, as by a proxy. Such times include the wait for a thread.")
        boolean outside,
    @JsonPropertyDescription("Stack that the metric reveals.") @Nullable String stack,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether it may count only a sample of the requests, as metrics of spans do. Its load is then an assumption.")
        boolean sampled) {

  /** The key that tells a metric's row from the others. */
  static final String KEY = "means";

  /** The quantity that a metric measures. */
  public enum Meaning {
    /** Durations of all requests to a service. */
    SERVED,
    /** Durations of the requests that an ingress passes to a service. */
    ENTERED,
    /** Durations of a service's calls. */
    CALLED,
    /** A counter of CPU time. */
    CPU,
    /** Counters of the scheduler's periods with work, and of those that were throttled. */
    PERIODS,
    THROTTLED,
    MEMORY,
    REPLICAS,
    /** The most connections of a pool. */
    POOL,
    /** The most requests that a replica serves at once. */
    THREADS,
    START_TIME,
    /** Nothing but the stack. */
    STACK,
    /** The most calls that a bulkhead lets in; the labels of path have its name. */
    BULKHEAD;

    /** Whether it is a histogram or summary of durations. */
    public boolean isTimer() {
      return this == SERVED || this == ENTERED || this == CALLED;
    }

    public boolean isCounter() {
      return this == CPU || this == PERIODS || this == THROTTLED;
    }
  }

  public Metric {
    metrics.forEach(one -> require("metric", one, "[a-zA-Z_:][\\w:]*"));
    Stream.of(
            service,
            namespace,
            target,
            storeProduct,
            path,
            method,
            scope,
            where.keySet(),
            unless.keySet(),
            failed.keySet())
        .flatMap(Collection::stream)
        .forEach(label -> require("label", label, "[a-zA-Z_]\\w*"));
    Stream.of(where, unless, failed)
        .flatMap(map -> map.values().stream())
        .forEach(Metric::requirePattern);
    if (!(scale > 0)) {
      throw new IllegalArgumentException(
          "The scale (%s) must be positive. Maybe 0.001?".formatted(scale));
    }
    if (!metrics.isEmpty() && service.isEmpty()) {
      throw new IllegalArgumentException(
          "The row (%s) needs the labels that name the service. Maybe service: [job], or like: program?"
              .formatted(name));
    }
    if (means == Meaning.CALLED && target.isEmpty() && storeProduct.isEmpty() && !toDatabase) {
      throw new IllegalArgumentException(
          "The row (%s) needs the labels that name the target. Maybe target: [host]?"
              .formatted(name));
    }
  }

  private static void require(String what, String text, String pattern) {
    if (!text.matches(pattern)) {
      throw new IllegalArgumentException(
          "The %s (%s) may hold only letters, digits and _. Maybe write _ for each dot?"
              .formatted(what, text));
    }
  }

  private static void requirePattern(String expression) {
    try {
      Pattern.compile(expression);
    } catch (PatternSyntaxException wrong) {
      throw new IllegalArgumentException(
          "The regular expression (%s) is invalid: %s."
              .formatted(expression, wrong.getDescription()),
          wrong);
    }
  }
}
