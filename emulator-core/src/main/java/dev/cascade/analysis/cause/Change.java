package dev.cascade.analysis.cause;

import dev.cascade.run.result.Fact.Evidence;
import dev.cascade.run.result.Reading;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A signal that differs from its baseline in some period, with the links that lead to it. */
final class Change {
  final Signal signal;
  final Window period;
  final long atNanos;

  /** Null for a step. */
  final @Nullable Reading reading;

  final Map<Change, Link> causes = new LinkedHashMap<>();

  /** The evidence that it is the harm, or leads directly to it; null if there is none. */
  @Nullable Evidence harmLink;

  /** Says that its time is not that of its beginning; usually empty. */
  String remark = "";

  String figure = "";

  /**
   * A link from a cause.
   *
   * @param rounds the number of bins or samples in which it was recorded
   */
  record Link(Evidence evidence, long rounds, double share) {}

  Change(Signal signal, Window period, long atNanos, @Nullable Reading reading) {
    this.signal = signal;
    this.period = period;
    this.atNanos = atNanos;
    this.reading = reading;
  }

  /** Whether it is a limit that was full far more often in the baseline. */
  boolean hasEased() {
    return is(Signal.Sort.LIMIT)
        && reading != null
        && reading.baseline() != null
        && 2 * reading.value() < reading.baseline().value();
  }

  String text() {
    return signal.words().apply(period) + remark;
  }

  boolean is(Signal.Sort... sorts) {
    return Arrays.asList(sorts).contains(signal.sort());
  }

  /** Whether the baseline has none of it. */
  boolean isNew() {
    return reading == null || reading.baseline() == null || reading.baseline().value() == 0;
  }

  void follows(Change cause, Evidence evidence, long rounds, double share) {
    if (!cause.equals(this)) {
      causes.putIfAbsent(
          cause, new Link(evidence, rounds, Math.round(100 * Math.min(1, share)) / 100.0));
    }
  }

  /** The part of it for which a cause was recorded, 0 to 1. */
  double shareOf(Change cause) {
    Link link = causes.get(cause);
    return link == null ? 0 : link.share();
  }

  /** The changes that are the harm or lead to it. */
  static Set<Change> harming(List<Change> changes) {
    Set<Change> harming = new LinkedHashSet<>();
    for (Change change : changes) {
      if (change.harmLink != null) {
        harming.add(change);
        harming.addAll(change.ancestors());
      }
    }
    return harming;
  }

  /** All that leads to it, the nearest first; itself only if it is in a cycle. */
  Set<Change> ancestors() {
    Set<Change> found = new LinkedHashSet<>();
    for (Deque<Change> open = new ArrayDeque<>(causes.keySet()); !open.isEmpty(); ) {
      Change next = open.remove();
      if (found.add(next)) {
        open.addAll(next.causes.keySet());
      }
    }
    return found;
  }
}
