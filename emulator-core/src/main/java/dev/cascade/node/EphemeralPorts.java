package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Duration;

/** The local ports from which outgoing connections are opened. */
public record EphemeralPorts(
    @Scales(Scaling.KEYS)
        @JsonProperty(defaultValue = "28232")
        @JsonPropertyDescription(
            "Number of ports for each destination; without a free one, a connection is refused at"
                + " once. The default is Linux's ip_local_port_range, 32768 to 60999.")
        int count,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Time for which a closed connection keeps its port. The default is Linux's"
                + " TCP_TIMEWAIT_LEN; tcp_tw_reuse shortens it to 1s.")
        Duration timeWait) {
  private static final int MAX = 65_535;

  public EphemeralPorts {
    if (count < 1 || count > MAX) {
      throw new IllegalArgumentException(
          "The count (" + count + ") of ports must range from 1 to " + MAX + ". Maybe 28232?");
    }
    if (timeWait.isNegative()) {
      throw new IllegalArgumentException("The timeWait (" + timeWait + ") cannot be negative.");
    }
  }

  /**
   * The share of the ports that one client needs if each request opens a connection (Little's law).
   * Each host of the target is a destination of its own; a writer or a cluster's service is one.
   */
  public double shareFor(Demand sent, Surroundings others) {
    String target = sent.target();
    int destinations =
        "writer".equals(Reference.service(target))
            ? 1
            : Math.max(1, others.replicas(Reference.owner(target)));
    double heldSeconds = others.secondsToAnswer(target, sent.path()) + timeWait.toNanos() / 1e9;
    return sent.perSecond() / destinations * heldSeconds / count;
  }
}
