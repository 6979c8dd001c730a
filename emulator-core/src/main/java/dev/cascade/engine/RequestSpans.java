package dev.cascade.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Buffers a shard's finished requests up to a limit and counts the rest. The merged result does not
 * depend on the number of shards: each keeps its earliest spans and never splits an instant.
 */
final class RequestSpans {
  /**
   * Requests that were kept.
   *
   * @param kept spans ordered by end time and host
   * @param leftOut how many others there were
   */
  record Taken(List<RequestSpan> kept, long leftOut) {}

  private final List<RequestSpan> kept = new ArrayList<>();
  private int room;
  private long ended;

  /** Sets the number of request spans to keep. */
  void room(int spans) {
    room = spans;
  }

  /** A request has ended. */
  void ended(long nowNanos, Supplier<RequestSpan> span) {
    ended++;
    int last = kept.size() - 1;
    if (last + 1 < room || (last >= 0 && kept.get(last).toNanos() == nowNanos)) {
      kept.add(span.get());
    }
  }

  /** Takes and merges the spans of all shards. */
  static Taken take(List<RequestSpans> shards) {
    List<RequestSpan> all = new ArrayList<>();
    long ended = 0;
    int room = 0;
    for (RequestSpans shard : shards) {
      room = Math.max(room, shard.room);
      ended += shard.takeInto(all);
    }
    return first(all, ended, room);
  }

  /** Moves the recorded spans into a list; returns how many requests ended, recorded or not. */
  long takeInto(List<RequestSpan> all) {
    long taken = ended;
    all.addAll(kept);
    kept.clear();
    ended = 0;
    return taken;
  }

  /** Returns the earliest of all shards' spans, at most {@code room}. */
  static Taken first(List<RequestSpan> all, long ended, int room) {
    all.sort(Comparator.comparingLong(RequestSpan::toNanos).thenComparing(RequestSpan::host));
    List<RequestSpan> first = List.copyOf(all.subList(0, Math.min(room, all.size())));
    return new Taken(first, ended - first.size());
  }
}
