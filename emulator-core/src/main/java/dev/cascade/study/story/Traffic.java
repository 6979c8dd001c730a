package dev.cascade.study.story;

import dev.cascade.engine.check.Protocol;
import dev.cascade.engine.check.TurnEffect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins the writes of a run to messages, and passes those on in the order of their starts. */
final class Traffic {
  /** A part that comes later stands alone, as an event in an endless response does; a guess. */
  private static final long PART_GAP_NANOS = 100_000_000;

  /** Unknown bytes go on after a write of this size, which has filled a buffer; a guess. */
  private static final int FULL_WRITE_BYTES = 4096;

  /** Rows that wait behind an unfinished one. With more, that one ends where it is. */
  private static final int WAITING_MAX = 10_000;

  /** PostgreSQL's ReadyForQuery, without the status that follows it. */
  private static final String READY = "Z\0\0\0\5";

  private final Consumer<StoryRow> sink;
  private final OpenRequests<StoryRow> requests = new OpenRequests<>();
  private final Deque<StoryRow> waiting = new ArrayDeque<>();

  /** The waiting rows that may go on, by their stream. */
  private final Map<Object, StoryRow> unfinished = new LinkedHashMap<>();

  Traffic(Consumer<StoryRow> sink) {
    this.sink = sink;
  }

  void add(SeenEffect seen, StoryRow.Setting setting) {
    passOn(seen.timeNanos());
    TurnEffect.Stream stream = seen.effect().stream();
    if (stream == null) {
      waiting.add(new StoryRow(seen, setting, null));
      return;
    }
    unfinished.values().removeIf(other -> isEndedBy(other, stream, seen.timeNanos()));
    StoryRow request = stream.isFromServer() ? requests.answeredBy(stream) : null;
    StoryRow row = unfinished.remove(stream.id());
    if (row != null && (request == null || request.equals(row.request)) && goesOn(row, stream)) {
      row.add(seen);
    } else {
      row = new StoryRow(seen, setting, request);
      waiting.add(row);
    }
    if (!stream.isFromServer()) {
      requests.add(stream, row);
    }
    if (stream.isPart()
        || endsRound(stream)
        || (seen.isUnreadable() && (stream.isFromServer() || isFull(stream)))) {
      unfinished.put(stream.id(), row);
    }
  }

  /** Whether it ends with PostgreSQL's ReadyForQuery, which never comes unasked. */
  static boolean endsRound(TurnEffect.Stream write) {
    return write.isFromServer()
        && write.meaning().protocol() == Protocol.POSTGRES
        && write.bytes().startsWith(READY, write.bytes().length() - READY.length() - 1);
  }

  /** One write may have several rounds, as pgjdbc sends BEGIN with the first statement. */
  private static boolean goesOn(StoryRow row, TurnEffect.Stream next) {
    return !endsRound(Objects.requireNonNull(streamOf(row))) || next.isPart() || endsRound(next);
  }

  /** A pause ends a message, and so does its peer's write, unless that interrupts a large one. */
  private static boolean isEndedBy(StoryRow row, TurnEffect.Stream next, long nowNanos) {
    TurnEffect.Stream own = streamOf(row);
    return isStale(row, nowNanos)
        || (own != null
            && own.connection().equals(next.connection())
            && own.isFromServer() != next.isFromServer()
            && !isFull(own));
  }

  private static boolean isFull(TurnEffect.Stream write) {
    return write.bytes().length() >= FULL_WRITE_BYTES;
  }

  private static boolean isStale(StoryRow row, long nowNanos) {
    return nowNanos - row.seen().timeNanos() > PART_GAP_NANOS;
  }

  private static TurnEffect.@Nullable Stream streamOf(StoryRow row) {
    return row.seen().effect().stream();
  }

  /** Passes on the rows that are complete at a time. */
  void passOn(long nowNanos) {
    while (!waiting.isEmpty()) {
      StoryRow row = waiting.element();
      TurnEffect.Stream stream = streamOf(row);
      if (stream != null && row.equals(unfinished.get(stream.id()))) {
        if (!isStale(row, nowNanos) && waiting.size() < WAITING_MAX) {
          return;
        }
        unfinished.remove(stream.id());
      }
      sink.accept(waiting.remove());
    }
  }
}
