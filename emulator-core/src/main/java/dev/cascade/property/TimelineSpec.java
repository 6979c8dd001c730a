package dev.cascade.property;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A post-mortem's timeline, in its order.
 *
 * @param entries the entries; the first aligns the post-mortem's clock with the run's
 */
public record TimelineSpec(List<TimelineEntry> entries) {
  /** The empty timeline. */
  public static final TimelineSpec NONE = new TimelineSpec(List.of());

  /** The default tolerance is a quarter of an entry's offset, since reports round to minutes. */
  private static final int TOLERANCE_PARTS = 4;

  public TimelineSpec {
    entries = List.copyOf(entries);
  }

  /**
   * Each entry's offset from the first according to the post-mortem, in order; of bounds, the upper
   * one.
   */
  public List<Duration> sinceFirst() {
    List<Duration> times = new ArrayList<>();
    Duration before = Duration.ZERO;
    for (TimelineEntry entry : entries) {
      Duration since = entry.clock().after(entries.get(0).clock(), before);
      times.add(times.isEmpty() ? Duration.ZERO : since);
      // The next entry may lie within the bounds.
      before =
          entry.clock().isBound()
              ? Collections.max(List.of(before, entry.clock().earliest(since)))
              : since;
    }
    return List.copyOf(times);
  }

  /**
   * The tolerance of an entry at the given offset from the first; of bounds, half their distance.
   */
  static Duration tolerance(TimelineEntry entry, Duration sinceFirst) {
    if (entry.clock().isBound()) {
      return sinceFirst.minus(entry.clock().earliest(sinceFirst)).dividedBy(2);
    }
    Duration tolerance = entry.tolerance();
    return tolerance == null ? sinceFirst.dividedBy(TOLERANCE_PARTS) : tolerance;
  }

  /** The number of emergent entries. */
  public long emergent() {
    return entries.stream().filter(TimelineEntry::isEmergent).count();
  }
}
