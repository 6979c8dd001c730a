package dev.cascade.engine.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** The spans in which faults have held hosts and processes: one for each pause or stall. */
public final class Holdups {
  private record Span(long fromNanos, long untilNanos) {}

  /** The pauses that have ended, and the stalls, by host name or process address. */
  private final Map<String, List<Span>> past = new TreeMap<>();

  private final Map<String, Long> pausedSince = new TreeMap<>();

  /** Notes that a place is paused from now on, or that it no longer is. */
  public void pause(String place, boolean isPaused, long nowNanos) {
    if (isPaused) {
      pausedSince.putIfAbsent(place, nowNanos);
    } else if (pausedSince.containsKey(place)) {
      add(place, pausedSince.remove(place), nowNanos);
    }
  }

  public boolean hasPauses() {
    return !pausedSince.isEmpty();
  }

  void add(String place, long fromNanos, long untilNanos) {
    past.computeIfAbsent(place, any -> new ArrayList<>()).add(new Span(fromNanos, untilNanos));
  }

  /** Returns a function from a time to that at which a process has since run for some more. */
  public LongUnaryOperator deadlines(String process, long lengthNanos) {
    List<Span> own = new ArrayList<>();
    past.forEach((place, spans) -> own.addAll(covers(place, process) ? spans : List.of()));
    pausedSince.forEach(
        (place, since) -> {
          if (covers(place, process)) {
            own.add(new Span(since, Long.MAX_VALUE / 2));
          }
        });
    own.sort(Comparator.comparingLong(Span::fromNanos));
    return fromNanos -> {
      long deadline = fromNanos + lengthNanos;
      long counted = fromNanos; // spans may overlap
      for (Span span : own) {
        if (span.fromNanos() <= deadline && span.untilNanos() > counted) {
          deadline += span.untilNanos() - Math.max(counted, span.fromNanos());
          counted = span.untilNanos();
        }
      }
      return deadline;
    };
  }

  private static boolean covers(String place, String process) {
    return (process + "/").startsWith(place + "/");
  }
}
