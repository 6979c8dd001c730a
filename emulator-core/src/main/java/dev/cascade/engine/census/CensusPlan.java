package dev.cascade.engine.census;

import dev.cascade.node.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a census.
 *
 * @param entries the names of the topology's entries, after which hosts are named
 * @param phrases by the name of their event or counter; those without one are not counted
 */
public record CensusPlan(long binNanos, List<String> entries, Map<String, List<Phrase>> phrases) {
  /** One bin, and no events. */
  public static final CensusPlan BARE = new CensusPlan(Long.MAX_VALUE, List.of(), Map.of());

  /** Bins of a row; with the signs of a host, this bounds the memory. */
  private static final int BINS_MAX = 1_200;

  /** Plans bins of whole ticks. */
  public static CensusPlan of(
      Duration length, Duration tick, List<String> entries, Map<String, List<Phrase>> phrases) {
    return new CensusPlan(
        tick.toNanos() * (1 + Math.max(0, length.dividedBy(tick) - 1) / BINS_MAX),
        entries,
        phrases);
  }

  /** The words for an event or a counter with these fields; null if it is routine. */
  public @Nullable String words(String name, Map<String, String> fields) {
    for (Phrase phrase : phrases.getOrDefault(name, List.of())) {
      if (phrase.matches(fields)) {
        return phrase.isRoutine() ? null : phrase.filled(fields);
      }
    }
    return null;
  }
}
