package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Guess;
import dev.cascade.random.DurationDistribution;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Network settings that apply where no link rule does. The defaults are guesses for one cloud
 * region.
 */
public record NetworkSpec(
    @Guess("two machines in one region of a cloud")
        @JsonProperty(value = "default", defaultValue = "{latency: 500us, jitter: 100us}")
        @JsonPropertyDescription("Link between two hosts that no rule names.")
        Link defaultLink,
    @JsonPropertyDescription(
            "Link between two hosts of the same zone. If absent, the default link applies.")
        @Nullable Link sameZone,
    @Guess("a system call and a wake-up; the jitter has no source")
        @JsonProperty(defaultValue = "{distribution: uniform, min: 40us, max: 60us}")
        @JsonPropertyDescription("Latency of a message between two processes of one host.")
        DurationDistribution loopback,
    @JsonProperty(defaultValue = "[1s, 2s, 3s, 4s, 5s, 7s, 11s, 19s, 35s, 67s]")
        @JsonPropertyDescription(
            "Times at which a client's kernel resends a lost SYN, counted from the first one. The default is that of Linux since 6.5; before, it was [1s, 3s, 7s, 15s, 31s, 63s].")
        List<Duration> synRetransmits) {

  /**
   * The default network. Since 6.5 Linux waits the initial retransmission timeout of 1 s (RFC 6298)
   * five times before it doubles it, and resends a SYN at most ten times: tcp_syn_linear_timeouts,
   * 4, and tcp_syn_retries, 6 (net/ipv4/tcp_timer.c).
   */
  public static final NetworkSpec DEFAULT = Settings.defaults(NetworkSpec.class);

  public NetworkSpec {
    synRetransmits = List.copyOf(synRetransmits);
    Duration before = Duration.ZERO;
    for (Duration time : synRetransmits) {
      if (time.compareTo(before) <= 0) {
        throw new IllegalArgumentException(
            "The synRetransmits ("
                + DurationText.format(time)
                + " after "
                + DurationText.format(before)
                + ") must grow: each counts from the first SYN. Maybe [1s, 3s, 7s]?");
      }
      before = time;
    }
    if (loopback.mean().isZero()) {
      throw new IllegalArgumentException(
          "The loopback (0s) must take time, so that races vary. Maybe 50us?");
    }
  }
}
