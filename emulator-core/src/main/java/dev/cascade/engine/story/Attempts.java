package dev.cascade.engine.story;

import dev.cascade.engine.check.HttpCalls;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of a story. A request belongs to the one that has not ended and awaits no response.
 * If it may be that of several, its response is only a doubt for each.
 */
final class Attempts implements HttpCalls {
  /** Attempts that are kept; a story has a few. */
  private static final int KEPT_MAX = 1000;

  /** Beyond this many connections that await a response, all are forgotten. */
  private static final int CONNECTIONS_MAX = 10_000;

  private final List<Attempt> all = new ArrayList<>();
  private final Deque<Attempt> open = new ArrayDeque<>();
  private final Map<Object, List<Attempt>> byConnection = new LinkedHashMap<>();
  private int begun;

  Attempt begin(Attempt.Kind kind, boolean isOneOfTwo, long nowNanos) {
    Attempt attempt = new Attempt(kind, isOneOfTwo, nowNanos);
    begun++;
    if (all.size() < KEPT_MAX) {
      all.add(attempt);
    }
    if (open.size() == KEPT_MAX) {
      open.removeFirst();
    }
    open.add(attempt);
    return attempt;
  }

  /** Begins a request that gets the status of its response, but is no attempt of the story. */
  Attempt beginAside(long nowNanos) {
    open.add(new Attempt(Attempt.Kind.PLAIN, false, nowNanos));
    return open.getLast();
  }

  void end(Attempt attempt, @Nullable String failure, long nowNanos) {
    attempt.end(failure, nowNanos);
    open.remove(attempt);
    if (open.isEmpty()) {
      byConnection.clear();
    }
  }

  @Override
  public void requested(Object connection) {
    if (byConnection.size() == CONNECTIONS_MAX) {
      byConnection.clear();
    }
    List<Attempt> free = open.stream().filter(one -> !one.awaitsResponse()).toList();
    List<Attempt> senders = free.isEmpty() ? List.copyOf(open) : free;
    byConnection.put(connection, senders);
    if (senders.size() == 1) {
      senders.getFirst().requested();
    }
  }

  @Override
  public void answered(Object connection, int status) {
    List<Attempt> senders = byConnection.getOrDefault(connection, List.of());
    for (Attempt one : senders) {
      if (open.contains(one)) {
        one.answered(status, senders.size() == 1);
      }
    }
  }

  List<Attempt> all() {
    return List.copyOf(all);
  }

  int begun() {
    return begun;
  }
}
