package dev.cascade.models.shipper;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Rate;
import dev.cascade.node.Ratio;
import dev.cascade.node.Size;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shippers beside workloads, each with a connection and a backlog of its own. */
public record ShipperConfig(
    @JsonPropertyDescription("Topology entry of the broker that the shippers write to.")
        String broker,
    @JsonPropertyDescription("Topic of the broker that the shippers write to.") String topic,
    @JsonPropertyDescription(
            "Topology entries on whose hosts the shippers run; empty where another model starts"
                + " them.")
        List<String> beside,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Number of shippers on each host, 1 to 1000.")
        int perHost,
    @JsonProperty(defaultValue = "filebeat")
        @JsonPropertyDescription(
            "Known shipper that provides the defaults of omitted settings: java-producer, filebeat"
                + " or telegraf.")
        Preset preset,
    @Guess("a small service")
        @JsonProperty(defaultValue = "5/s")
        @JsonPropertyDescription("Rate of lines or metrics that each shipper sends.")
        Rate lines,
    @JsonPropertyDescription(
            "Limit of lines that wait in memory; beyond it the oldest are dropped. The default is"
                + " the preset's.")
        @Nullable Integer buffer,
    @JsonPropertyDescription(
            "Interval between two batches of a shipper without a backlog. The default is the"
                + " preset's.")
        @Nullable Duration flushInterval,
    @JsonPropertyDescription(
            "Wait after the first round of failed connection attempts, before jitter; it doubles"
                + " with each further round. The default is the preset's.")
        @Nullable Duration reconnectBackoff,
    @JsonPropertyDescription(
            "Upper limit of the doubling wait between attempts to connect, before jitter. The"
                + " default is the preset's.")
        @Nullable Duration reconnectBackoffMax,
    @JsonPropertyDescription(
            "Share by which the waits between attempts to connect vary at random, up and down. The"
                + " default is the preset's.")
        @Nullable Ratio reconnectJitter,
    @JsonProperty(defaultValue = "2048")
        @JsonPropertyDescription(
            "Maximum number of lines in a request, 1 to 100000. The default is Filebeat's"
                + " (bulk_max_size).")
        int batchLines,
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Limit of unanswered requests of each shipper, 1 to 1000. The default is that of"
                + " Kafka's producer (max.in.flight.requests.per.connection) and of sarama"
                + " (MaxOpenRequests).")
        int maxInFlight,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Timeout of connection attempts and requests. The default is that of Kafka's producer"
                + " (request.timeout.ms) and of Filebeat (timeout).")
        Duration requestTimeout,
    @Guess("a short log line")
        @JsonProperty(defaultValue = "200B")
        @JsonPropertyDescription("Size of a line on the wire.")
        Size lineSize,
    @Guess("a shipper that does not compress")
        @JsonProperty(defaultValue = "25us")
        @JsonPropertyDescription("CPU time of a line that is sent as it comes.")
        Duration lineCpu,
    @Guess("reading, JSON and gzip at full speed")
        @JsonProperty(defaultValue = "100us")
        @JsonPropertyDescription("CPU time of a line that waited during an outage.")
        Duration backlogLineCpu,
    @Guess("a TLS handshake and a metadata request")
        @JsonProperty(defaultValue = "3ms")
        @JsonPropertyDescription("CPU time of a new connection, for TLS and metadata.")
        Duration connectCpu,
    @JsonPropertyDescription("Number of cores that each shipper may use; omit for no limit.")
        @Nullable Double cpuLimit) {
  private static final int MAX_PER_HOST = 1000;
  private static final int MAX_BATCH = 100_000;

  public ShipperConfig {
    beside = List.copyOf(beside);
    requireBetween(1, MAX_PER_HOST, "perHost", perHost, 1);
    requireBetween(1, MAX_BATCH, "batchLines", batchLines, 2048);
    requireBetween(1, MAX_PER_HOST, "maxInFlight", maxInFlight, 5);
    if (buffer != null) {
      requireBetween(1, Integer.MAX_VALUE, "buffer", buffer, 10_000);
    }
    if (lineSize.bytes() * batchLines > Integer.MAX_VALUE / 2) {
      throw new IllegalArgumentException(
          "The lineSize (" + lineSize + ") times the batchLines must be smaller than 1Gi.");
    }
    Durations.requirePositive("requestTimeout", requestTimeout);
    requirePositive("flushInterval", flushInterval);
    requirePositive("reconnectBackoff", reconnectBackoff);
    requirePositive("reconnectBackoffMax", reconnectBackoffMax);
    requireNotNegative("lineCpu", lineCpu);
    requireNotNegative("backlogLineCpu", backlogLineCpu);
    requireNotNegative("connectCpu", connectCpu);
    if (cpuLimit != null && !(cpuLimit > 0)) {
      throw new IllegalArgumentException(
          "The cpuLimit (" + cpuLimit + ") must be positive. Maybe 0.1?");
    }
    ReconnectBackoff waits =
        backoff(preset, reconnectBackoff, reconnectBackoffMax, reconnectJitter);
    if (waits.max().compareTo(waits.initial()) < 0) {
      throw new IllegalArgumentException(
          "The reconnectBackoffMax (%s) must not be shorter than the reconnectBackoff (%s)."
              .formatted(DurationText.format(waits.max()), DurationText.format(waits.initial())));
    }
  }

  private static void requireBetween(int least, int most, String key, int value, int maybe) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "The %s (%d) must be %d to %d. Maybe %d?".formatted(key, value, least, most, maybe));
    }
  }

  private static void requirePositive(String key, @Nullable Duration value) {
    if (value != null) {
      Durations.requirePositive(key, value);
    }
  }

  private static void requireNotNegative(String key, Duration value) {
    if (value.isNegative()) {
      throw new IllegalArgumentException(
          "The %s (%s) cannot be negative.".formatted(key, DurationText.format(value)));
    }
  }

  private static ReconnectBackoff backoff(
      Preset preset, @Nullable Duration initial, @Nullable Duration max, @Nullable Ratio jitter) {
    ReconnectBackoff usual = preset.backoff();
    return new ReconnectBackoff(
        usual.quickRetries(),
        usual.quickWait(),
        initial == null ? usual.initial() : initial,
        max == null ? usual.max() : max,
        jitter == null ? usual.jitter() : jitter.value());
  }

  /** Waits between attempts to connect. */
  ReconnectBackoff backoff() {
    return backoff(preset, reconnectBackoff, reconnectBackoffMax, reconnectJitter);
  }

  /** Interval between two batches without a backlog. */
  Duration flush() {
    return flushInterval == null ? preset.flushInterval() : flushInterval;
  }

  /** Returns the buffer capacity in lines; null if lines wait in their file. */
  @Nullable Integer limit() {
    return buffer == null ? preset.buffer() : buffer;
  }

  /** Interval at which lines come all at once, in nanoseconds; 0 if they come one by one. */
  long collectionNanos() {
    Duration interval = preset.collectionInterval();
    return interval == null ? 0 : interval.toNanos();
  }
}
