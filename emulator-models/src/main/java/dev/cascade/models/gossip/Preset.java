package dev.cascade.models.gossip;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings that memberlist comes with (config.go, v0.1.0 to v0.5). */
public enum Preset {
  /** Members in one data centre. */
  @JsonProperty("lan")
  LAN(1000, 500, 3, 4, 4, 200, 3, 30_000, 30_000, 10_000),
  /** Members in several data centres. */
  @JsonProperty("wan")
  WAN(5000, 3000, 3, 6, 4, 500, 4, 60_000, 60_000, 30_000),
  /** Members on one machine. */
  @JsonProperty("local")
  LOCAL(1000, 200, 1, 3, 2, 100, 3, 15_000, 15_000, 1000);

  private static final int SUSPICION_MAX_MULT = 6;

  private final Duration probeInterval;
  private final Duration probeTimeout;
  private final int indirectChecks;
  private final int suspicionMult;
  private final int retransmitMult;
  private final Duration gossipInterval;
  private final int gossipNodes;
  private final Duration gossipToTheDeadTime;
  private final Duration pushPullInterval;
  private final Duration streamTimeout;

  Preset(
      int probeIntervalMillis,
      int probeTimeoutMillis,
      int indirectChecks,
      int suspicionMult,
      int retransmitMult,
      int gossipIntervalMillis,
      int gossipNodes,
      int gossipToTheDeadMillis,
      int pushPullMillis,
      int streamTimeoutMillis) {
    this.probeInterval = Duration.ofMillis(probeIntervalMillis);
    this.probeTimeout = Duration.ofMillis(probeTimeoutMillis);
    this.indirectChecks = indirectChecks;
    this.suspicionMult = suspicionMult;
    this.retransmitMult = retransmitMult;
    this.gossipInterval = Duration.ofMillis(gossipIntervalMillis);
    this.gossipNodes = gossipNodes;
    this.gossipToTheDeadTime = Duration.ofMillis(gossipToTheDeadMillis);
    this.pushPullInterval = Duration.ofMillis(pushPullMillis);
    this.streamTimeout = Duration.ofMillis(streamTimeoutMillis);
  }

  /** Checks that the probe timeout leaves time for indirect probes within the interval. */
  void requireOrder(@Nullable Duration givenInterval, @Nullable Duration givenTimeout) {
    Duration interval = or(givenInterval, probeInterval);
    Duration timeout = or(givenTimeout, probeTimeout);
    if (timeout.compareTo(interval) >= 0) {
      throw new IllegalArgumentException(
          "The probeTimeout (%s) must be shorter than the probeInterval (%s), or no other member is asked for help. Maybe %s?"
              .formatted(
                  DurationText.format(timeout),
                  DurationText.format(interval),
                  DurationText.format(interval.dividedBy(2))));
    }
  }

  /** Returns the scenario's settings, with this preset's values for omitted ones. */
  ProtocolSettings with(GossipConfig given) {
    return new ProtocolSettings(
        or(given.probeInterval(), probeInterval).toNanos(),
        or(given.probeTimeout(), probeTimeout).toNanos(),
        or(given.indirectChecks(), indirectChecks),
        or(given.suspicionMult(), suspicionMult),
        or(given.suspicionMaxTimeoutMult(), SUSPICION_MAX_MULT),
        or(given.retransmitMult(), retransmitMult),
        or(given.gossipInterval(), gossipInterval).toNanos(),
        or(given.gossipNodes(), gossipNodes),
        gossipToTheDeadTime.toNanos(),
        given.forgetsDead(),
        or(given.pushPullInterval(), pushPullInterval).toNanos(),
        given.reconnectInterval().toNanos(),
        or(given.tcpTimeout(), streamTimeout).toNanos(),
        given.detector(),
        given.metadataBytes(),
        or(given.nameBytes(), 0),
        given.intents());
  }

  private static <T> T or(@Nullable T given, T preset) {
    return given == null ? preset : given;
  }
}
