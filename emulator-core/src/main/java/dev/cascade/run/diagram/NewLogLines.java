package dev.cascade.run.diagram;

import dev.cascade.engine.PrintedLines;
import dev.cascade.engine.Tape;
import dev.cascade.engine.check.Patterns;
import dev.cascade.random.DurationText;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Picks the error lines of programs that may explain a standstill. Each is of a kind that its host
 * had not printed before the first fault, and it still repeats, has ended a thread, or is of a host
 * whose operations fail.
 */
final class NewLogLines {
  /** More would hide the waits. */
  private static final int SHOWN_MAX = 3;

  /** Two lines may be the begin and the end of one recovery. */
  private static final int REPEATS_MIN = 3;

  /** The JDK's words for a thread that dies. */
  private static final String UNCAUGHT = "Exception in thread ";

  /** A guess; after an early fault, routine lines are new too. */
  private static final Pattern PROBLEM =
      Pattern.compile(
          "(?i)exception|error|fail|warn|severe|fatal|timed? ?out|refus|cannot|can't|could not|unable");

  private final Map<List<Object>, Kind> kinds = new LinkedHashMap<>();
  private final long endNanos;

  private final class Kind {
    private final long firstNanos;
    private Tape.Shown last;
    private int count;
    private long longestGapNanos;
    private @Nullable String frame;

    Kind(Tape.Shown first) {
      firstNanos = first.timeNanos();
      last = first;
    }

    void add(Tape.Shown line) {
      longestGapNanos = Math.max(longestGapNanos, line.timeNanos() - last.timeNanos());
      last = line;
      frame = null;
      count++;
    }

    /** A back-off may have doubled its gap. */
    boolean repeats() {
      return count >= REPEATS_MIN && endNanos - last.timeNanos() <= 2 * longestGapNanos;
    }

    String host() {
      return Labels.host(last.who());
    }

    Stream<String> lines() {
      String head =
          "  %s, %sat %s: %s"
              .formatted(
                  host(),
                  count == 1 ? "" : count + " times, last ",
                  DurationText.instant(Duration.ofNanos(last.timeNanos())),
                  last.what().strip());
      return Stream.concat(
          Wrapping.of(head, 4).stream(), Stream.ofNullable(frame).map(one -> "      " + one));
    }
  }

  /** Reads a log up to a time. */
  NewLogLines(List<Tape.Shown> log, long endNanos) {
    this.endNanos = endNanos;
    Map<String, Kind> latest = new TreeMap<>();
    for (Tape.Shown line : log) {
      String text = line.what();
      if (line.timeNanos() > endNanos || text.isBlank() || text.startsWith(PrintedLines.MARK)) {
        continue;
      }
      if (!Character.isWhitespace(text.charAt(0))) {
        Kind kind =
            kinds.computeIfAbsent(
                List.of(line.who(), Patterns.kindOf(text)), any -> new Kind(line));
        kind.add(line);
        latest.put(line.who(), kind);
      } else if (text.strip().startsWith("at ")) {
        Kind above = latest.remove(line.who());
        if (above != null) {
          above.frame = text.strip();
        }
      }
    }
  }

  /**
   * Returns a heading and the lines; nothing if there are none.
   *
   * @param clients the hosts whose operations fail, whose lines come first
   */
  List<String> since(long firstFaultNanos, List<String> clients) {
    List<String> lines =
        kinds.values().stream()
            .filter(
                one -> one.firstNanos >= firstFaultNanos && PROBLEM.matcher(one.last.what()).find())
            .filter(
                one ->
                    one.repeats()
                        || one.last.what().startsWith(UNCAUGHT)
                        || clients.contains(one.host()))
            .sorted(
                Comparator.comparing(
                        (Kind one) -> !one.last.what().startsWith(UNCAUGHT) && !one.repeats())
                    .thenComparing(one -> !clients.contains(one.host()))
                    .thenComparingLong(one -> -one.last.timeNanos()))
            .limit(SHOWN_MAX)
            .sorted(Comparator.comparingLong(one -> one.last.order()))
            .flatMap(Kind::lines)
            .toList();
    return lines.isEmpty()
        ? lines
        : Stream.concat(Stream.of("New errors in the log since the first fault:"), lines.stream())
            .toList();
  }
}
