package dev.cascade.study.story;

import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.check.TurnEffect.Naming;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the writes with which a server answers a request. A client may send several at once. */
final class OpenRequests<T> {
  /** Beyond this many connections all are forgotten. */
  private static final int CONNECTIONS_MAX = 10_000;

  /** Later requests of a connection that is never answered get no reply. */
  private static final int OPEN_MAX = 64;

  private final Map<Object, Exchange<T>> byConnection = new LinkedHashMap<>();

  private record Open<T>(T request, boolean isRoutine) {}

  private static final class Exchange<T> {
    private final Deque<Open<T>> open = new ArrayDeque<>();
    private boolean isAnswered;
    private boolean isInReply;
    private @Nullable T answered;
  }

  /** Takes a client's write. Once a reply has come, earlier requests are taken to have theirs. */
  void add(TurnEffect.Stream stream, T request) {
    Exchange<T> old = byConnection.get(stream.connection());
    if (old != null && old.isAnswered) {
      byConnection.remove(stream.connection());
    }
    if (byConnection.size() == CONNECTIONS_MAX) {
      byConnection.clear();
    }
    Deque<Open<T>> open =
        byConnection.computeIfAbsent(stream.connection(), any -> new Exchange<>()).open;
    if (!stream.isPart() && open.size() < OPEN_MAX) {
      open.add(new Open<>(request, stream.naming() == Naming.ROUTINE));
    }
  }

  /** Takes a server's write, and returns the request whose reply it is part of; null for none. */
  @Nullable T answeredBy(TurnEffect.Stream stream) {
    Exchange<T> exchange = byConnection.get(stream.connection());
    if (exchange == null) {
      return null;
    }
    if (!exchange.isInReply) {
      Open<T> next = exchange.open.poll();
      // The reply to a prepare has no name, and so is no effect.
      while (next != null
          && next.isRoutine
          && stream.naming() == Naming.MESSAGE
          && !exchange.open.isEmpty()) {
        next = exchange.open.poll();
      }
      exchange.answered = next == null ? null : next.request;
    }
    exchange.isAnswered = true;
    exchange.isInReply = stream.isPart();
    return exchange.answered;
  }
}
