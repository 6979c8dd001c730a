package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Work that a server begins by itself: a scheduled task, a report, a refresh. It has threads of its
 * own.
 */
@RecordBuilder
public record Job(
    @JsonPropertyDescription("Name of the job in metrics and in the paths of overlays.")
        String name,
    @JsonPropertyDescription("Interval between the starts of two runs.") Duration every,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("CPU time of a run; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @Means(Meaning.WORK)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Additional time of a run, without CPU.")
        DurationDistribution hold,
    @Scales(Scaling.LIMIT)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Maximum number of runs at once; further runs are skipped.")
        int maxConcurrency,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Starts runs at whole multiples of the interval on the host's clock, like cron, and"
                + " not at a random phase.")
        boolean inStep,
    @Scales(Scaling.BYTES)
        @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription("Memory that a run uses while it lasts.")
        Size extraMemory,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Path that each run then asks of its own server, so that it has the costs and calls of that endpoint; none if absent.")
        @Nullable String path,
    @Means(Meaning.CALLS)
        @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Calls that a run makes in turn after its cpu and hold time. They share named connection pools with the endpoints.")
        List<Call> calls,
    @JsonPropertyDescription(Handler.TAKES) List<Take> takes,
    @JsonPropertyDescription(
            "Name of the connectionPool of which a run holds one connection from its first call to its last; each call has its own connection if absent.")
        @Nullable String transaction,
    @JsonPropertyDescription(
            "Time from the server's start to the first run; if absent, inStep decides.")
        @Nullable Duration initialDelay) {
  /** Sanity limit, as each concurrent run needs an actor. */
  private static final int MAX_CONCURRENCY = 1000;

  public Job {
    if (initialDelay != null) {
      Durations.requirePositive("initialDelay", initialDelay);
    }
    takes = List.copyOf(takes);
    calls = List.copyOf(calls);
    new CallList(calls).checkFlow();
    if (transaction != null) {
      new CallList(calls).requireHeld(transaction);
    }
    if (!name.matches("[A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name (" + name + ") of a job may hold only letters, digits and, inside, - and _.");
    }
    Durations.requirePositive("every", every);
    if (inStep && initialDelay != null) {
      throw new IllegalArgumentException(
          "The job (%s) has both inStep and an initialDelay. Maybe leave one out?".formatted(name));
    }
    MemoryUse.requirePlausible("extraMemory", extraMemory);
    if (maxConcurrency < 1 || maxConcurrency > MAX_CONCURRENCY) {
      throw new IllegalArgumentException(
          "The maxConcurrency ("
              + maxConcurrency
              + ") of the job "
              + name
              + " must be 1 to "
              + MAX_CONCURRENCY
              + ".");
    }
  }

  /** A job that only uses CPU, one run at a time. */
  public static Job of(String name, Duration every, Duration cpu) {
    DurationDistribution none = DurationDistribution.constant(Duration.ZERO);
    return withDefaults(JobCopy.builder())
        .name(name)
        .every(every)
        .cpu(DurationDistribution.constant(cpu))
        .hold(none)
        .build();
  }

  /** The work of one run. */
  Endpoint handler() {
    return EndpointCopy.of(new Endpoint(name, "/" + name, cpu, hold, null))
        .extraMemory(extraMemory)
        .calls(calls)
        .transaction(transaction)
        .takes(takes)
        .build();
  }
}
