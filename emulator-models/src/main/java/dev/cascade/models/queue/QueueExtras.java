package dev.cascade.models.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** The settings that {@link QueueConfig} gained after its release. */
record QueueExtras(
    @JsonProperty(defaultValue = "reject")
        @JsonPropertyDescription(
            "Reaction to a publisher while the queue holds maxLength messages: answer with 503 (reject), or give no answer until workers have made room (block), as RabbitMQ does above its memory watermark.")
        WhenFull whenFull,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "CPU time, memory and limits of the RabbitMQ or Redis that holds the queue; it costs nothing if absent.")
        @Nullable QueueHostConfig server,
    @JsonPropertyDescription(
            "Path whose requests are answered and leave no message, like the reads of a Redis that is also a cache; none if absent.")
        @Nullable String reads) {
  QueueExtras {
    Messages.requirePattern("reads", reads);
  }

  boolean isRead(String path) {
    return reads != null && PathPattern.matches(reads, path);
  }

  /** The reaction of a full queue to a publisher. */
  enum WhenFull {
    /** Answers with 503. */
    REJECT,
    /** Gives no answer until there is room (RabbitMQ 4.2, "Memory and Disk Alarms"). */
    BLOCK
  }
}
