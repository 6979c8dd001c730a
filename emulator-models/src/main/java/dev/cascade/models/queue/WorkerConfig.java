package dev.cascade.models.queue;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.http.Retries;
import dev.cascade.models.limit.Take;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.Handler;
import dev.cascade.models.service.MessageEndpoints;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.models.service.ServerConfigCopy;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.OnPoison;
import dev.cascade.models.workload.ProgramLog;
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
    @Means(Meaning.HANDLERS)
        @JsonPropertyDescription(
            "Kinds of jobs, in place of cpu, hold, calls and takes. The path at which a message was sent selects one; a job that matches none fails.")
        List<Endpoint> endpoints,
    @JsonPropertyDescription(Handler.TAKES) List<Take> takes,
    @JsonProperty(defaultValue = "late")
        @JsonPropertyDescription(
            "When a worker acknowledges a message: late, after its job, or early, as a thread takes it, which Sidekiq and Celery do by default. Then the jobs that a killed worker was running are lost.")
        Acknowledge acknowledge,
    @JsonPropertyDescription(
            "Policy by which a worker sends a failed job to the queue again, as a new message that is visible after the backoff. If absent, and after the last retry, the queue's protocol decides.")
        @Nullable Retries jobRetries,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Unacknowledged messages that a worker holds for each thread, unless it has a prefetch: Celery's worker_prefetch_multiplier, 4. Jobs that were acknowledged early come on top.")
        @Nullable Integer prefetchPerThread,
    @Scales(Scaling.UNFIT)
        @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Makes each of the threads a process with its own pools, connections and breakers, as in Celery's prefork pool.")
        boolean prefork,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @JsonPropertyDescription(
            "Path or pattern, such as /mail/**, of the messages that the workers receive; all if absent. Paths then stand for the queues of one server.")
        @Nullable String consumes) {
  /** Sanity limit, as each prefetched message needs an actor. */
  private static final int MAX_PREFETCH = 100_000;

  /** The moment of a message's acknowledgement. */
  enum Acknowledge {
    EARLY,
    LATE
  }

  public WorkerConfig {
    takes = List.copyOf(takes);
    endpoints = List.copyOf(endpoints);
    Messages.requirePattern("consumes", consumes);
    if (jobRetries != null && !jobRetries.retryOn().isEmpty()) {
      throw new IllegalArgumentException(
          "The retryOn has no effect in jobRetries, which repeat every failed job. Maybe in the retries of a call?");
    }
    if (prefetchPerThread != null && prefetchPerThread < 1) {
      throw new IllegalArgumentException(
          "The prefetchPerThread (%d) must be at least 1. Maybe 4?".formatted(prefetchPerThread));
    }
    calls = List.copyOf(calls);
    new CallList(calls).check();
    new MessageEndpoints(endpoints, cpu, hold, calls, takes).check();
    for (Endpoint one : endpoints) {
      Integer limit = one.maxConcurrency();
      MessageEndpoints.refuse(
          one, "maxConcurrency", limit != null && limit > threads, "it exceeds the threads");
    }
    if (threads < 1 || threads > MAX_PREFETCH) {
      throw new IllegalArgumentException(
          "The threads (" + threads + ") must be 1 to " + MAX_PREFETCH + ". Maybe 10?");
    }
    if (prefork && threads > ServerConfig.MAX_WORKERS) {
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
    if (prefetch == null && places(threads, prefetchPerThread, acknowledge) > MAX_PREFETCH) {
      throw new IllegalArgumentException(
          "The prefetchPerThread (%d) lets %d threads hold more than %d messages. Maybe 4?"
              .formatted(prefetchPerThread, threads, MAX_PREFETCH));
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
    return new MessageEndpoints(endpoints, cpu, hold, calls, takes);
  }

  /** The processes of one worker, each of which has its own pools. */
  int processes() {
    return prefork ? threads : 1;
  }

  /** Messages that a worker holds at once. */
  int places() {
    return prefetch == null ? (int) places(threads, prefetchPerThread, acknowledge) : prefetch;
  }

  /** Returns the configuration of the worker's private server, which runs the jobs. */
  ServerConfig program() {
    ServerConfig server =
        ServerConfig.of(
            processes(), threads / processes(), QueueSpec.of(places()), handlers().all());
    return ServerConfigCopy.of(server).memory(memory).build();
  }

  boolean acknowledgesEarly() {
    return acknowledge == Acknowledge.EARLY;
  }

  /** Messages that a worker without a prefetch holds at once. */
  private static long places(
      int threads, @Nullable Integer prefetchPerThread, Acknowledge acknowledge) {
    return prefetchPerThread == null
        ? threads
        : threads * (prefetchPerThread + (acknowledge == Acknowledge.EARLY ? 1L : 0L));
  }
}
