package dev.cascade.models.keys;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The popularity distribution of keys; distributions and hotspot setting names follow YCSB. */
@RecordBuilder
public record KeyDistribution(
    @Scales(Scaling.KEYS)
        @JsonPropertyDescription("Number of keys, 1 to 10000000. The most popular one is 0.")
        int count,
    @JsonProperty(defaultValue = "uniform")
        @JsonPropertyDescription(
            "Distribution of the requests over the keys, as in YCSB: equal for all (uniform), by"
                + " Zipf's law (zipf), or with some hot keys (hotspot).")
        Law distribution,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Exponent of Zipf's law: the k-th key gets requests in proportion to 1 / k^exponent.")
        double exponent,
    @JsonProperty(defaultValue = "20%")
        @JsonPropertyDescription(
            "Share of the keys that are hot in a hotspot distribution; at least one key is, even"
                + " with 0%. The default is that of YCSB's documentation.")
        Ratio hotspotDataFraction,
    @JsonProperty(defaultValue = "80%")
        @JsonPropertyDescription(
            "Share of the requests that go to hot keys in a hotspot distribution. The default is"
                + " that of YCSB's documentation.")
        Ratio hotspotOpnFraction) {
  /** The shape of the distribution. */
  public enum Law {
    /** All keys are equally likely. */
    UNIFORM,
    /** Popularity follows Zipf's law. */
    ZIPF,
    /**
     * A hot set of keys gets a fixed share of the requests; uniform within the hot and cold sets.
     */
    HOTSPOT
  }

  /**
   * Maximum number of keys. More would cost 8 bytes each with Zipf's law, and barely change the
   * distribution.
   */
  public static final int MAX_COUNT = 10_000_000;

  public KeyDistribution {
    if (count < 1 || count > MAX_COUNT) {
      throw new IllegalArgumentException(
          "The count (" + count + ") of keys must be 1 to " + MAX_COUNT + ". Maybe 1000?");
    }
    if (!(exponent >= 0 && exponent <= 10)) {
      throw new IllegalArgumentException(
          "The exponent (" + exponent + ") must be 0 to 10. Maybe 1?");
    }
  }

  /** Returns a uniform distribution over {@code count} keys. */
  public static KeyDistribution uniform(int count) {
    return withDefaults(KeyDistributionCopy.builder())
        .count(count)
        .distribution(Law.UNIFORM)
        .build();
  }

  /** Returns a Zipf distribution over {@code count} keys. */
  public static KeyDistribution zipf(int count, double exponent) {
    return withDefaults(KeyDistributionCopy.builder())
        .count(count)
        .distribution(Law.ZIPF)
        .exponent(exponent)
        .build();
  }

  /** Number of hot keys in a hotspot distribution. */
  int hot() {
    return Math.max(1, (int) Math.round(count * hotspotDataFraction.value()));
  }

  /** Returns the share of requests for the most popular key. */
  public double hottest() {
    return switch (distribution) {
      case UNIFORM -> 1.0 / count;
      case HOTSPOT -> hotspotOpnFraction.value() / hot();
      case ZIPF -> {
        double sum = 0;
        for (int k = 1; k <= count; k++) {
          sum += Math.pow(k, -exponent);
        }
        yield 1 / sum;
      }
    };
  }
}
