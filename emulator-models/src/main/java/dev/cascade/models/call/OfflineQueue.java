package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Backoff;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** Settings of a client whose commands wait while it is disconnected. */
record OfflineQueue(
    @JsonPropertyDescription(
            "Wait before each attempt to connect again, whether or not commands wait.")
        Backoff reconnect,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Failed reconnects after which all waiting commands fail, and the count starts anew: maxRetriesPerRequest of ioredis, 20. If absent, commands wait until their timeout.")
        @Nullable Integer maxReconnects,
    @Means(Meaning.QUEUE)
        @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Maximum number of commands that wait; further ones fail at once. They also count toward the pool's maxConnections, the only limit if this is absent.")
        @Nullable Integer capacity) {
  OfflineQueue {
    if (maxReconnects != null && maxReconnects < 0) {
      throw new IllegalArgumentException(
          "The maxReconnects (%d) cannot be negative. Maybe leave it out, to wait for ever?"
              .formatted(maxReconnects));
    }
    if (capacity != null && capacity < 0) {
      throw new IllegalArgumentException(
          "The capacity (%d) cannot be negative. Maybe 0, if none may wait?".formatted(capacity));
    }
  }

  /** The error for a key that is meant for a pool of several connections. */
  static IllegalArgumentException excludes(String key) {
    return new IllegalArgumentException(
        "The %s has no effect with an offlineQueue, whose one connection stays open and carries all commands. Maybe leave it out?"
            .formatted(key));
  }

  /** Whether the waiting commands fail when this many connections in a row have ended. */
  boolean givesUpAfter(int ended) {
    return maxReconnects != null && ended % (maxReconnects + 1L) == 0;
  }
}
