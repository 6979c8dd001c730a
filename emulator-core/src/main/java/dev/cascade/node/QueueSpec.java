package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings of the queue in front of a {@link WorkerPool}. */
@RecordBuilder
public record QueueSpec(
    @Means(Meaning.QUEUE)
        @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Number of requests that may wait, not including those in service. If 0, none may wait.")
        int capacity,
    @JsonProperty(defaultValue = "fifo")
        @JsonPropertyDescription(
            "Order in which waiting requests are served: fifo starts with the oldest, lifo with the newest.")
        Discipline discipline,
    @JsonProperty(defaultValue = "drop")
        @JsonPropertyDescription(
            "Handling of a request that finds the queue full: a lost SYN (drop), a RST (refuse), or an answer with 503 (reject).")
        WhenFull overflow,
    @JsonPropertyDescription(
            "Waiting time after which a request is turned away when its turn comes. If absent, every request is served, however old.")
        @Nullable Duration expireAfter) {

  /** The order in which waiting work is served. */
  public enum Discipline {
    /** First in, first out. */
    FIFO,
    /** Last in, first out: the newest is served, and the oldest waits on. */
    LIFO
  }

  /** The policy for work that arrives at a full queue. */
  public enum WhenFull {
    /** Dropped silently, like a SYN at a full listen queue; the client's kernel retries. */
    DROP,
    /** Its client is refused at once (RST). */
    REFUSE,
    /** Accepted and answered with an error, such as HTTP 503. */
    REJECT
  }

  public QueueSpec {
    if (capacity < 0) {
      throw new IllegalArgumentException(
          "The capacity (" + capacity + ") cannot be negative. Maybe 100?");
    }
    if (expireAfter != null && (expireAfter.isNegative() || expireAfter.isZero())) {
      throw new IllegalArgumentException(
          "The expireAfter ("
              + DurationText.format(expireAfter)
              + ") must be longer than zero: all work would be turned away. Maybe leave it out?");
    }
  }

  /** A FIFO queue of this capacity that drops work when full. */
  public static QueueSpec of(int capacity) {
    return new QueueSpec(capacity, Discipline.FIFO, WhenFull.DROP, null);
  }

  /** Returns a copy with another discipline. */
  public QueueSpec discipline(Discipline newDiscipline) {
    return QueueSpecCopy.of(this).discipline(newDiscipline).build();
  }

  /** Returns a copy with another overflow policy. */
  public QueueSpec overflow(WhenFull newOverflow) {
    return QueueSpecCopy.of(this).overflow(newOverflow).build();
  }

  /** Returns a copy that rejects work that has waited at least the given time. */
  public QueueSpec expireAfter(Duration newExpireAfter) {
    return QueueSpecCopy.of(this).expireAfter(newExpireAfter).build();
  }
}
