package dev.cascade.models.gossip;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** CPU times besides those of packets, news and table entries; {@link Costs} has their source. */
public record CostConfig(
    @JsonProperty(defaultValue = "38us")
        @JsonPropertyDescription(
            "Further CPU time of news or a table entry that a member accepts and passes on."
                + " Measured with Consul 1.2.2's libraries.")
        Duration change,
    @JsonProperty(defaultValue = "16us")
        @JsonPropertyDescription(
            "CPU time to compare one member of a received table with the own. Measured with Consul"
                + " 1.2.2's libraries.")
        Duration merge,
    @JsonProperty(defaultValue = "2us")
        @JsonPropertyDescription(
            "CPU time to write or merge one of Serf's statuses, which a table also has for members"
                + " that failed or left. Measured with Consul 1.2.2's libraries.")
        Duration status,
    @JsonPropertyDescription(
            "Keeps broadcasts in a list, as Consul does before 1.4.1; {} has the measured costs."
                + " Omit for today's tree, whose length costs nothing.")
        @Nullable ListQueue listQueue) {

  /** The costs of memberlist's broadcast queue until October 2018 (queue.go before f416c6d). */
  public record ListQueue(
      @JsonProperty(defaultValue = "36ns")
          @JsonPropertyDescription(
              "CPU time for each queued broadcast when another is added; beyond the first 2,000,"
                  + " which fit the CPU's cache, 2.9 times as much. Measured with Consul 1.2.2's"
                  + " libraries.")
          Duration scan,
      @JsonProperty(defaultValue = "350ns")
          @JsonPropertyDescription(
              "CPU time for each queued broadcast when a packet is filled. Measured with Consul"
                  + " 1.2.2's libraries.")
          Duration sort) {
    public ListQueue {
      requireNotNegative("scan", scan, "36ns");
      requireNotNegative("sort", sort, "350ns");
    }
  }

  public CostConfig {
    requireNotNegative("change", change, "38us");
    requireNotNegative("merge", merge, "16us");
    requireNotNegative("status", status, "2us");
  }

  static void requireNotNegative(String key, Duration value, String maybe) {
    if (value.isNegative()) {
      throw new IllegalArgumentException(
          "The %s (%s) cannot be negative. Maybe %s?"
              .formatted(key, DurationText.format(value), maybe));
    }
  }
}
