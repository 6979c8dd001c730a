package dev.cascade.engine.check;

import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last errors and lines of a program, across its starts. Newer ones replace the oldest. */
public final class RecentErrors {
  /** Errors in a message, and those kept of each kind; a guess. */
  private static final int SHOWN_MAX = 3;

  /** Printed lines that are kept; a guess at the end of a traceback and a line of an access log. */
  private static final int LINES_MAX = 8;

  /** Frames that are kept of a printed stack. Those of Node.js and Ruby would hide the error. */
  private static final int FRAMES_MAX = 2;

  private static final Pattern NUMBER = Pattern.compile("\\b\\w*\\d\\w*");

  /** The root of an exception's causes, and its first frames, each after a line break. */
  public record Root(String text, Supplier<String> frames) {}

  /** The last occurrence of an error; its lead says what has become of it. */
  private record Seen(long timeNanos, String lead, Root root) {}

  private record Line(long timeNanos, String text) {}

  private final Map<String, Seen> deaths = new LinkedHashMap<>();
  private final Map<String, Seen> refusals = new LinkedHashMap<>();
  private final Map<String, Seen> logged = new LinkedHashMap<>();
  private final Deque<Line> lines = new ArrayDeque<>();
  private int framesInARow;

  void logged(long nowNanos, Root root) {
    keep(logged, new Seen(nowNanos, "", root));
  }

  /** Notes an error that Cascade has thrown into the program, which may have a fallback. */
  public void refused(long nowNanos, Root root) {
    keep(refusals, new Seen(nowNanos, "", root));
  }

  void died(long nowNanos, String thread, Root root) {
    keep(deaths, new Seen(nowNanos, "the thread \"%s\" died of ".formatted(thread), root));
  }

  private static void keep(Map<String, Seen> kept, Seen error) {
    StartProblems.keepLast(kept, withoutNumbers(error.root().text()), error, SHOWN_MAX);
  }

  /** Takes the next line of its output, and skips a blank one. */
  public void printed(long nowNanos, String line) {
    framesInARow = line.startsWith("    at ") || line.startsWith("\tfrom ") ? framesInARow + 1 : 0;
    if (framesInARow <= FRAMES_MAX && !line.isBlank()) {
      lines.add(new Line(nowNanos, line));
    }
    if (lines.size() > LINES_MAX) {
      lines.remove();
    }
  }

  /** Dead threads and refusals go first, as what is logged afterwards often follows from them. */
  List<String> since(long timeNanos) {
    Map<String, Seen> distinct = new LinkedHashMap<>();
    for (Map<String, Seen> kind : List.of(deaths, refusals, logged)) {
      kind.entrySet().stream()
          .filter(one -> one.getValue().timeNanos() >= timeNanos)
          .sorted(Comparator.comparingLong(one -> -one.getValue().timeNanos()))
          .forEach(one -> distinct.putIfAbsent(one.getKey(), one.getValue()));
    }
    boolean hasException =
        Stream.concat(deaths.values().stream(), logged.values().stream())
            .anyMatch(one -> one.timeNanos() >= timeNanos);
    List<Line> last = lines.stream().filter(one -> one.timeNanos() >= timeNanos).toList();
    boolean showsLines = !hasException && !last.isEmpty();
    List<String> texts = new ArrayList<>();
    distinct.values().stream()
        .limit(showsLines ? SHOWN_MAX - 1 : SHOWN_MAX)
        .sorted(Comparator.comparingLong(Seen::timeNanos))
        .forEach(
            one ->
                texts.add(
                    "At %s: %s%s%s"
                        .formatted(
                            instant(one.timeNanos()),
                            one.lead(),
                            one.root().text(),
                            one.root().frames().get())));
    if (showsLines) {
      texts.add(
          last.stream()
              .map(one -> "\n  %s %s".formatted(instant(one.timeNanos()), one.text()))
              .collect(Collectors.joining("", "Its last lines:", "")));
    }
    return List.copyOf(texts);
  }

  /** Leaves out the counts, times and ids by which two reports of one error differ. */
  static String withoutNumbers(String text) {
    return NUMBER.matcher(Patterns.withoutIds(text, "0")).replaceAll("0");
  }

  private static String instant(long nanos) {
    return DurationText.instant(Duration.ofNanos(nanos));
  }
}
