package dev.cascade.study.story;

import dev.cascade.engine.check.TurnEffect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the write with which a server begins to answer a step. A client may send several at once.
 */
final class OpenRequests<T> {
  /** At most one for each step. */
  private final Map<Object, Exchange<T>> byConnection = new LinkedHashMap<>();

  private static final class Exchange<T> {
    private final Deque<T> open = new ArrayDeque<>();
    private boolean isAnswered;
    private boolean isInReply;
  }

  /** Takes a client's write. Once a reply has come, earlier requests are taken to have theirs. */
  void add(TurnEffect.Stream stream, @Nullable T step) {
    Exchange<T> old = byConnection.get(stream.connection());
    if (old != null && old.isAnswered) {
      byConnection.remove(stream.connection());
    }
    if (step != null && !stream.isPart()) {
      byConnection.computeIfAbsent(stream.connection(), any -> new Exchange<>()).open.add(step);
    }
  }

  /** Takes a server's write, and returns the step whose reply it begins; null for none. */
  @Nullable T answeredBy(TurnEffect.Stream stream) {
    Exchange<T> exchange = byConnection.get(stream.connection());
    if (exchange == null) {
      return null;
    }
    T step = exchange.isInReply ? null : exchange.open.poll();
    exchange.isAnswered = true;
    exchange.isInReply = stream.isPart();
    return step;
  }
}
