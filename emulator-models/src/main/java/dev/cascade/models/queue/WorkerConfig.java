package dev.cascade.models.queue;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.MessageEndpoints;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.models.service.ServerConfigCopy;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.OnPoison;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.Presets;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Resources;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Workers that do the jobs of a queue, one program on each host or in each pod. */
@Presets(Presets.Role.WORKER)
@RecordBuilder
@Scales.Complete
public record WorkerConfig(
    @JsonPropertyDescription("Name of the work queue from which the workers receive messages.")
        String queue,
    @Means(Meaning.SLOTS)
        @Scales(Scaling.LIMIT)
        @JsonPropertyDescription("Number of jobs that a worker runs at once.")
        int threads,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Maximum number of messages that a worker holds, running or waiting for a thread;"
                + " if absent, what prefetchPerThread gives, or else the number of threads."
                + " RabbitMQ's default is no limit.")
        @Nullable Integer prefetch,
    @JsonPropertyDescription(
            "Interval at which a worker restarts the visibilityTimeout of each message that it"
                + " holds, as with ChangeMessageVisibility of SQS; never if absent. It requires"
                + " a queue with the protocol sqs.")
        @Nullable Duration heartbeatInterval,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("CPU time of a job.")
        DurationDistribution cpu,
    @Means(Meaning.WORK)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Additional time that a job occupies its thread, without CPU.")
        DurationDistribution hold,
    @Means(Meaning.CALLS)
        @JsonPropertyDescription(
            "Calls that a job then makes in turn, like an endpoint of a service. The job fails if"
                + " a call without a fallback fails.")
        List<Call> calls,
    @Means(Meaning.CORES)
        @Scales(Scaling.SAME)
        @Guess("a small instance")
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription("Number of CPU cores of each host.")
        int cores,
    @JsonProperty(defaultValue = "crash")
        @JsonPropertyDescription(
            "Reaction to a message from the action poison: the process crashes, or only the job fails.")
        OnPoison onPoison,
    @JsonPropertyDescription(
            "Memory that a worker uses, perRequest for each message that it holds; none if absent.")
        @Nullable MemoryUse memory,
    @Means(Meaning.RESOURCES) @Scales(Scaling.SAME) @JsonPropertyDescription(OnHost.RESOURCES)
        @Nullable Resources resources,
    @JsonUnwrapped WorkerExtras extras) {
  /** Sanity limit, as each prefetched message needs an actor. */
  private static final int MAX_PREFETCH = 100_000;

  public WorkerConfig {
    calls = List.copyOf(calls);
    new CallList(calls).check();
    new MessageEndpoints(extras.endpoints(), cpu, hold, calls, extras.takes()).check();
    for (Endpoint one : extras.endpoints()) {
      Integer limit = one.maxConcurrency();
      MessageEndpoints.refuse(
          one, "maxConcurrency", limit != null && limit > threads, "it exceeds the threads");
    }
    if (threads < 1 || threads > MAX_PREFETCH) {
      throw new IllegalArgumentException(
          "The threads (" + threads + ") must be 1 to " + MAX_PREFETCH + ". Maybe 10?");
    }
    if (extras.prefork() && threads > ServerConfig.MAX_WORKERS) {
      throw new IllegalArgumentException(
          "The threads (%d) are processes, and must not exceed %d. Maybe prefork: false, for green threads?"
              .formatted(threads, ServerConfig.MAX_WORKERS));
    }
    if (prefetch != null && (prefetch < threads || prefetch > MAX_PREFETCH)) {
      throw new IllegalArgumentException(
          "The prefetch ("
              + prefetch
              + ") must range from the threads ("
              + threads
              + ") to "
              + MAX_PREFETCH
              + ". Maybe leave it out?");
    }
    if (prefetch == null && extras.places(threads) > MAX_PREFETCH) {
      throw new IllegalArgumentException(
          "The prefetchPerThread (%d) lets %d threads hold more than %d messages. Maybe 4?"
              .formatted(extras.prefetchPerThread(), threads, MAX_PREFETCH));
    }
    if (heartbeatInterval != null) {
      Durations.requirePositive("heartbeatInterval", heartbeatInterval);
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
  }

  /** Returns workers whose jobs take the given time and make no calls. */
  public static WorkerConfig of(String queue, int threads, DurationDistribution hold) {

    return withDefaults(WorkerConfigCopy.builder())
        .queue(queue)
        .threads(threads)
        .hold(hold)
        .build();
  }

  /** Returns a copy with calls. */
  public WorkerConfig calls(Call... newCalls) {
    return WorkerConfigCopy.of(this).calls(List.of(newCalls)).build();
  }

  /** The kinds of work. */
  MessageEndpoints handlers() {
    return new MessageEndpoints(extras.endpoints(), cpu, hold, calls, extras.takes());
  }

  /** The processes of one worker, each of which has its own pools. */
  int processes() {
    return extras.prefork() ? threads : 1;
  }

  /** Messages that a worker holds at once. */
  int places() {
    return prefetch == null ? (int) extras.places(threads) : prefetch;
  }

  /** Returns the configuration of the worker's private server, which runs the jobs. */
  ServerConfig program() {
    ServerConfig server =
        ServerConfig.of(
            processes(), threads / processes(), QueueSpec.of(places()), handlers().all());
    return ServerConfigCopy.of(server).memory(memory).build();
  }
}
