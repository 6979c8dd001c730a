package dev.cascade.models.database;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.node.Ratio;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive lock that a query takes on one row. Queries that lock rows of the same table name
 * the same table.
 */
@RecordBuilder
public record RowLock(
    @JsonProperty(defaultValue = "rows")
        @JsonPropertyDescription(
            "Name of the table whose rows the query locks. Queries that name the same table"
                + " compete for its rows.")
        String table,
    @JsonPropertyDescription(
            "Number of rows in the table, 1 to 1000000; each query locks one at random. If"
                + " absent, the request's key selects the row, and a request without a key gets"
                + " a 400.")
        @Nullable Integer keys,
    @JsonProperty(defaultValue = "uniform")
        @JsonPropertyDescription(
            "Popularity distribution of the rows, uniform or zipf. The law hotspot is only for the keys of requests.")
        KeyDistribution.Law distribution,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Exponent of Zipf's law, 0 to 10: the k-th row is locked in proportion to 1 / k^exponent.")
        double exponent,
    @JsonProperty(defaultValue = "50s")
        @JsonPropertyDescription(
            "Timeout after which a query stops waiting for the lock. The default is InnoDB's"
                + " innodb_lock_wait_timeout; PostgreSQL waits forever.")
        Duration timeout) {
  /** Row limit: more rows cost 8 bytes each and hardly differ in popularity. */
  private static final int MAX_KEYS = 1_000_000;

  public RowLock {
    if (keys != null && (keys < 1 || keys > MAX_KEYS)) {
      throw new IllegalArgumentException(
          "The keys (" + keys + ") must be 1 to " + MAX_KEYS + ". Maybe 1000?");
    }
    if (distribution == KeyDistribution.Law.HOTSPOT) {
      throw new IllegalArgumentException(
          "The distribution (hotspot) applies only to request keys. Maybe leave the lock's keys"
              + " out, and give keys to the load?");
    }
    if (!(exponent >= 0 && exponent <= 10)) {
      throw new IllegalArgumentException(
          "The exponent (" + exponent + ") must be 0 to 10. Maybe 1?");
    }
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException(
          "The timeout (" + timeout + ") must be longer than zero. Maybe 50s?");
    }
  }

  /** Returns a lock on one of {@code keys} equally likely rows, with InnoDB's timeout. */
  public static RowLock uniform(int keys) {
    return withDefaults(RowLockCopy.builder())
        .keys(keys)
        .distribution(KeyDistribution.Law.UNIFORM)
        .build();
  }

  /** A lock on the row that the request's key selects, with InnoDB's time-out. */
  public static RowLock ofRequest() {
    return withDefaults(RowLockCopy.builder()).distribution(KeyDistribution.Law.UNIFORM).build();
  }

  /** Returns the popularity distribution of rows; null if the request selects the row. */
  @Nullable KeyDistribution drawn() {
    return keys == null
        ? null
        : new KeyDistribution(keys, distribution, exponent, Ratio.ZERO, Ratio.ZERO);
  }

  /** Returns a copy with another time-out. */
  public RowLock timeout(Duration newTimeout) {
    return RowLockCopy.of(this).timeout(newTimeout).build();
  }
}
