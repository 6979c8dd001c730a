package dev.cascade.study.story.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How often each program has passed the story's own requests on. A copy that was not accepted may
 * have had its effect or not, so each count is a range.
 */
final class Forwards {
  static final Forwards NONE = new Forwards();

  private static final Counts NO_COPY = new Counts(0, 0);

  /**
   * Copies sent to tested programs, by sender. What a repeat does there shows in their own state.
   */
  private final SortedMap<String, Counts> toTested = new TreeMap<>();

  private final SortedMap<String, Counts> toOthers = new TreeMap<>();

  private record Counts(int accepted, int received) {
    Counts plus(Counts other) {
      return new Counts(accepted + other.accepted, received + other.received);
    }
  }

  /**
   * Counts a copy that a server has received.
   *
   * @param status of its response; 0 without one
   * @param isForTested whether it leads to a tested program
   */
  void add(String sender, int status, boolean isForTested) {
    int accepted = status > 0 && status < 400 ? 1 : 0;
    (isForTested ? toTested : toOthers).merge(sender, new Counts(accepted, 1), Counts::plus);
  }

  /** Returns a line for each sender whose copies are too few, or too many for a peer. */
  List<String> unlike(Forwards expected) {
    List<String> lines = new ArrayList<>();
    addLacking(toTested, expected.toTested, lines);
    addLacking(toOthers, expected.toOthers, lines);
    toOthers.forEach(
        (sender, own) -> {
          int due = expected.toOthers.getOrDefault(sender, NO_COPY).received;
          if (own.accepted > due) {
            lines.add(line(sender, own.accepted, due));
          }
        });
    return lines;
  }

  private static void addLacking(
      SortedMap<String, Counts> own, SortedMap<String, Counts> expected, List<String> lines) {
    expected.forEach(
        (sender, due) -> {
          int received = own.getOrDefault(sender, NO_COPY).received;
          if (received < due.accepted) {
            lines.add(line(sender, received, due.accepted));
          }
        });
  }

  private static String line(String sender, int count, int due) {
    return "%s  passes the request on  %d %s, not %d"
        .formatted(sender, count, count == 1 ? "time" : "times", due);
  }
}
