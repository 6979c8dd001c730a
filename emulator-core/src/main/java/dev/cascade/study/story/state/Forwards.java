package dev.cascade.study.story.state;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How often each program has passed the story's own requests on. A copy that was not accepted may
 * have had its effect or not, so each count is a range.
 */
final class Forwards {
  static final Forwards NONE = new Forwards();

  private static final Counts NO_COPY = new Counts(0, 0, 0);

  private final SortedMap<String, Counts> bySender = new TreeMap<>();

  /**
   * The copies of one sender.
   *
   * @param certain the accepted ones whose effect nothing else would show
   */
  private record Counts(int certain, int accepted, int received) {
    Counts plus(Counts other) {
      return new Counts(
          certain + other.certain, accepted + other.accepted, received + other.received);
    }
  }

  /**
   * Counts a copy that a server has received.
   *
   * @param status of its response; 0 without one
   * @param isForTested whether it leads to a tested program, whose own calls and stores show a
   *     repeat
   */
  void add(String sender, int status, boolean isForTested) {
    int accepted = status > 0 && status < 400 ? 1 : 0;
    bySender.merge(sender, new Counts(isForTested ? 0 : accepted, accepted, 1), Counts::plus);
  }

  /** Returns a line for each sender whose copies are too few or too many. */
  List<String> unlike(Forwards expected) {
    SortedSet<String> senders = new TreeSet<>(bySender.keySet());
    senders.addAll(expected.bySender.keySet());
    return senders.stream()
        .<String>mapMulti(
            (sender, lines) -> {
              Counts own = bySender.getOrDefault(sender, NO_COPY);
              Counts due = expected.bySender.getOrDefault(sender, NO_COPY);
              if (own.received < due.accepted) {
                lines.accept(line(sender, own.received, due.accepted));
              } else if (own.certain > due.received) {
                lines.accept(line(sender, own.certain, due.received));
              }
            })
        .toList();
  }

  private static String line(String sender, int count, int due) {
    return "%s  passes the request on  %d %s, not %d"
        .formatted(sender, count, count == 1 ? "time" : "times", due);
  }
}
