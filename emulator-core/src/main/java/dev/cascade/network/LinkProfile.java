package dev.cascade.network;

import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * The properties of one direction of a link.
 *
 * @param latency time from sender to receiver, drawn by the sender for each message
 * @param jitter each message takes up to this much more or less, uniformly
 * @param latencyMin lower bound on every drawn latency; shards may run ahead by this much
 * @param loss share of messages that vanish, 0 to 1
 * @param duplicate share of datagrams that arrive twice, 0 to 1
 * @param bytesPerSecond bandwidth from each host to each other host, applied before latency;
 *     infinite if unlimited
 */
@RecordBuilder
public record LinkProfile(
    DurationDistribution latency,
    Duration jitter,
    Duration latencyMin,
    double loss,
    double duplicate,
    double bytesPerSecond) {

  public LinkProfile {
    if (latencyMin.isNegative() || latencyMin.isZero()) {
      throw new IllegalArgumentException(
          "The latencyMin ("
              + latencyMin
              + ") must be above zero: nothing between hosts is instant.");
    }
    if (jitter.isNegative()) {
      throw new IllegalArgumentException("The jitter (" + jitter + ") cannot be negative.");
    }
    requireRatio("loss", loss);
    requireRatio("duplicate", duplicate);
    if (!(bytesPerSecond > 0)) {
      throw new IllegalArgumentException(
          "The bandwidth (" + bytesPerSecond + " B/s) of a link must be positive.");
    }
  }

  /** A link with a constant latency and jitter around it, which loses nothing. */
  public static LinkProfile of(Duration latency, Duration jitter) {
    return new LinkProfile(
        DurationDistribution.constant(latency),
        jitter,
        latency.minus(jitter),
        0,
        0,
        Double.POSITIVE_INFINITY);
  }

  /** Returns a copy with loss and duplication. */
  public LinkProfile unreliable(double newLoss, double newDuplicate) {
    return LinkProfileCopy.of(this).loss(newLoss).duplicate(newDuplicate).build();
  }

  /** Returns a copy with a bandwidth. */
  public LinkProfile bandwidth(double newBytesPerSecond) {
    return LinkProfileCopy.of(this).bytesPerSecond(newBytesPerSecond).build();
  }

  private static void requireRatio(String name, double value) {
    if (!(value >= 0 && value <= 1)) {
      throw new IllegalArgumentException("The " + name + " (" + value + ") must be 0 to 1.");
    }
  }
}
