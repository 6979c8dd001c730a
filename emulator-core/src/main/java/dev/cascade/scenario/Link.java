package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.Ratio;
import dev.cascade.random.DurationDistribution;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The one-way network characteristics between two hosts. */
public record Link(
    @JsonPropertyDescription("One-way latency of a message.") DurationDistribution latency,
    @JsonPropertyDescription(
            "Minimum latency of every message, whatever is drawn or injected. If absent, it is the shortest latency that can be drawn, less the jitter.")
        @Nullable Duration latencyMin,
    @JsonPropertyDescription("Maximum amount by which the latency varies, up and down.")
        @JsonProperty(defaultValue = "0s")
        Duration jitter,
    @JsonPropertyDescription("Share of messages that are lost.") @JsonProperty(defaultValue = "0%")
        Ratio loss,
    @JsonPropertyDescription(
            "Share of datagrams that are delivered twice. Messages on connections are delivered once.")
        @JsonProperty(defaultValue = "0%")
        Ratio duplicate,
    @JsonPropertyDescription(
            "Maximum bandwidth from each host to each other host. If absent, there is no limit.")
        @Nullable Bandwidth bandwidth) {

  /**
   * The default link: a guess for two machines in one cloud region, between the 0.1 ms of
   * neighbours and the 1 to 2 ms of distant zones.
   */
  public static final Link DEFAULT = of(Duration.ofNanos(500_000), Duration.ofNanos(100_000));

  /** Checks that the minimum latency is positive; sharding and causality depend on it. */
  public Link {
    if (latencyMin == null) {
      latencyMin = latency.min().minus(jitter);
      if (latencyMin.isNegative() || latencyMin.isZero()) {
        throw new IllegalArgumentException(
            ("The latency (%s at the least, less %s of jitter) must be longer than zero:"
                    + " messages between hosts take time. Maybe set latencyMin: 50us?")
                .formatted(DurationText.format(latency.min()), DurationText.format(jitter)));
      }
    }
    if (latencyMin.isNegative() || latencyMin.isZero()) {
      throw new IllegalArgumentException(
          "The latencyMin ("
              + DurationText.format(latencyMin)
              + ") must be longer than zero: messages between hosts take time. Maybe 50us?");
    }
    if (latencyMin.compareTo(latency.mean()) > 0) {
      throw new IllegalArgumentException(
          "The latencyMin ("
              + DurationText.format(latencyMin)
              + ") must not exceed the mean latency ("
              + DurationText.format(latency.mean())
              + "). Maybe raise the latency?");
    }
  }

  /** A link without loss whose latency varies by the jitter. */
  public static Link of(Duration latency, Duration jitter) {
    return new Link(
        DurationDistribution.constant(latency), null, jitter, Ratio.ZERO, Ratio.ZERO, null);
  }

  /** The minimum latency of any message. */
  @Override
  public Duration latencyMin() {
    return Objects.requireNonNull(latencyMin);
  }
}
