package dev.cascade.models.balancer;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Timeout;
import org.jspecify.annotations.Nullable;

/** Settings of the queue in which requests wait for a connection to a host. */
public record ProxyQueue(
    @Means(Meaning.QUEUE)
        @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Number of requests that may wait in one proxy; further ones are answered with 503. If"
                + " absent 1024, as Envoy's max_pending_requests; with haproxy only maxConnections"
                + " limits it.")
        @Nullable Integer capacity,
    @Means(Meaning.TIMEOUT)
        @JsonPropertyDescription(
            "Waiting time after which a request is answered with 503, or none. If absent, the"
                + " connectTimeout with haproxy, and otherwise the timeout.")
        @Nullable Timeout timeout) {
  public ProxyQueue {
    if (capacity != null && capacity < 0) {
      throw new IllegalArgumentException(
          "The capacity (" + capacity + ") cannot be negative. Maybe 0 for no queue?");
    }
    if (timeout != null) {
      Durations.requirePositive("timeout", timeout.duration());
    }
  }
}
