package dev.cascade.models.database;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The lock that a query takes on one row, or on all rows of a table. Queries that lock the same
 * table name the same table.
 */
@RecordBuilder
public record RowLock(
    @JsonProperty(defaultValue = "rows")
        @JsonPropertyDescription(
            "Name of the table that the query locks, or a row of it. Queries that name the same"
                + " table compete for it.")
        String table,
    @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Number of rows in the table, 1 to 1000000; each query locks one at random. If"
                + " absent, the request's key selects the row, and a request without a key gets"
                + " a 400.")
        @Nullable Integer keys,
    @JsonProperty(defaultValue = "uniform")
        @JsonPropertyDescription(
            "Popularity distribution of the rows, uniform or zipf. The law hotspot is only for the keys of requests.")
        KeyDistribution.Law distribution,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Exponent of Zipf's law, 0 to 10: the k-th row is locked in proportion to 1 / k^exponent.")
        double exponent,
    @Means(Meaning.TIMEOUT)
        @JsonProperty("timeout")
        @JsonPropertyDescription(
            "Timeout of a wait for the lock. The default is the database's lockTimeout, or for a"
                + " table with the preset innodb its metadataLockTimeout.")
        @Nullable Duration givenTimeout,
    @JsonProperty(defaultValue = "exclusive")
        @JsonPropertyDescription(
            "Lock mode: exclusive (UPDATE, ALTER TABLE), or shared with other shared locks (SELECT"
                + " FOR SHARE on a row, any SELECT on a table).")
        Mode mode,
    @JsonProperty(defaultValue = "row")
        @JsonPropertyDescription(
            "Extent of the lock: one row, or the whole table. A query that locks a row also holds"
                + " a shared lock on its table.")
        Scope scope) {
  /** Whether several queries can hold a lock at once. */
  public enum Mode {
    @JsonProperty("shared")
    SHARED,
    @JsonProperty("exclusive")
    EXCLUSIVE
  }

  /** The extent of a lock. */
  public enum Scope {
    @JsonProperty("row")
    ROW,
    @JsonProperty("table")
    TABLE
  }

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
    Timeouts.checkPositive("timeout", givenTimeout);
    if (scope == Scope.TABLE && (keys != null || distribution != KeyDistribution.Law.UNIFORM)) {
      throw new IllegalArgumentException(
          "The scope (table) locks all rows, so keys and distribution have no effect. Maybe leave"
              + " them out?");
    }
  }

  /** Returns a lock on one of {@code keys} equally likely rows, with the database's time-out. */
  public static RowLock uniform(int keys) {
    return withDefaults(RowLockCopy.builder())
        .keys(keys)
        .distribution(KeyDistribution.Law.UNIFORM)
        .build();
  }

  /** A lock on the row that the request's key selects, with the database's time-out. */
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
    return RowLockCopy.of(this).givenTimeout(newTimeout).build();
  }
}
