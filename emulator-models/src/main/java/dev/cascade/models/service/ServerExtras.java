package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.WarmUp;
import dev.cascade.random.DurationText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The group of further settings of a {@link ServerConfig}. */
@RecordBuilder
record ServerExtras(
    @Means(Meaning.SLOTS)
        @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of worker processes behind the one queue. Each has its own threads, maxInFlight"
                + " and clients of calls, with their pools, connections and breakers.")
        int workers,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Cores that the threads of one worker can use together: 1 under the global lock of"
                + " Python and Ruby. Only the host limits them if absent.")
        @Nullable Integer coresPerWorker,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time for which a request may occupy a thread before its worker process is killed and"
                + " replaced, as by gunicorn's --timeout for sync workers or uWSGI's harakiri. No"
                + " limit if absent.")
        @Nullable Duration workerTimeout,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Keeps a thread with its connection after the answer: until the next request or the"
                + " close if the connection is kept, and otherwise until the client has closed too,"
                + " for up to 2s, as the sync workers of gunicorn 26 do.")
        boolean idleConnectionHoldsThread,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Does not serve a request whose client has closed the connection before a thread takes"
                + " it, as Puma does.")
        boolean skipAbandoned,
    @Means(Meaning.START_TIME)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time for which a server refuses connections after its start, and that a killed worker's"
                + " replacement needs. Servers that the run begins with have started already.")
        Duration startTime,
    @JsonPropertyDescription(
            "Slowness of a server after its start; none if absent. Servers that the run begins with"
                + " are warm.")
        @Nullable WarmUp warmUp,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Backlog of listen(2): the new connections that the kernel makes while the server is"
                + " frozen. Further SYNs are lost, and come again. If absent, a frozen server takes"
                + " as many requests as its threads and queue hold.")
        @Nullable Integer listenBacklog,
    @JsonPropertyDescription(
            "Memory and limit of the long-lived connections that a load with stream opens; they are free and unlimited if absent.")
        @Nullable StreamLimits streams,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(LevelSpec.DESCRIPTION) List<LevelSpec> levels) {
  ServerExtras {
    levels = List.copyOf(levels);
    if (workers < 1 || workers > ServerConfig.MAX_WORKERS) {
      throw new IllegalArgumentException(
          "The workers (%d) must range from 1 to %d. Maybe 2?"
              .formatted(workers, ServerConfig.MAX_WORKERS));
    }
    if (coresPerWorker != null && coresPerWorker < 1) {
      throw new IllegalArgumentException(
          "The coresPerWorker (%d) must be at least 1. Maybe resources, for a part of a core?"
              .formatted(coresPerWorker));
    }
    if (listenBacklog != null && listenBacklog < 0) {
      throw new IllegalArgumentException(
          "The listenBacklog (%d) cannot be negative. Maybe 511?".formatted(listenBacklog));
    }
    if (workerTimeout != null) {
      Durations.requirePositive("workerTimeout", workerTimeout);
    }
    if (startTime.isNegative()) {
      throw new IllegalArgumentException(
          "The startTime (%s) cannot be negative.".formatted(DurationText.format(startTime)));
    }
  }

  /** Whether requests are served by child processes, and not by the server's own. */
  boolean forks() {
    return workers > 1 || workerTimeout != null;
  }
}
