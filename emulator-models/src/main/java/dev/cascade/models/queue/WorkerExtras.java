package dev.cascade.models.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Retries;
import dev.cascade.models.limit.Take;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.Handler;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Further keys of a {@link WorkerConfig}. */
record WorkerExtras(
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
  /** The moment of a message's acknowledgement. */
  enum Acknowledge {
    EARLY,
    LATE
  }

  WorkerExtras {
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
  }

  boolean acknowledgesEarly() {
    return acknowledge == Acknowledge.EARLY;
  }

  /** Messages that a worker without a prefetch holds at once. */
  long places(int threads) {
    return prefetchPerThread == null
        ? threads
        : threads * (prefetchPerThread + (acknowledgesEarly() ? 1L : 0L));
  }
}
