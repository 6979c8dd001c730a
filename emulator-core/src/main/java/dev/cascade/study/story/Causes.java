package dev.cascade.study.story;

import dev.cascade.engine.check.RunsStories;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.state.Difference;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The failures of a story. Points that fail alike are one. */
final class Causes {
  /** Ids and times differ between runs. Small numbers are counts, which tell failures apart. */
  private static final Pattern VARYING =
      Pattern.compile("\\p{XDigit}{8}[\\p{XDigit}-]*|\\d+(?:[.:]\\d+)+|(?<![:\\d])\\d{4,}");

  private static final Pattern FRAME = Pattern.compile("\\s*at \\S+\\((.*)\\)");

  private static final String OWN_ASSERTION =
      "^" + RunsStories.ENTRY + "-1/\\S+ The thread \"main\" threw [\\w.]*Assertion\\w*: ";

  /** The causes and the characters of each that fit into a screen. */
  private static final int SHOWN_MAX = 5;

  private static final int WORDS_MAX = 140;

  private final Map<String, Cause> all = new LinkedHashMap<>();

  /**
   * One way to fail.
   *
   * @param words its message in a line or two
   * @param differences the end states that it is; none for any other failure
   * @param points the first has the whole report
   */
  record Cause(String words, List<Difference> differences, List<Point> points) {
    /** The message of one of its points, for a build's list of failed tests. */
    List<String> linesFor(Point point, Outcome outcome) {
      String start = "Point %d, \"%s\", ".formatted(point.number(), point.lastingName());
      if (!point.equals(points.getFirst())) {
        return List.of(start + "fails as point %d does.".formatted(points.getFirst().number()));
      }
      return Wrapping.ofLines(
          start + StoryFailure.verbOf(outcome) + ":\n" + words.indent(2).stripTrailing());
    }
  }

  /** Equal for runs that fail alike. */
  static String keyOf(StoryRun run) {
    return !run.review().differences().isEmpty()
        ? run.outcome() + run.reason()
        : run.outcome() + VARYING.matcher(StoryFailure.causeOf(run)).replaceAll("#");
  }

  /** Adds a point that has a run of its own, and returns its cause. */
  Cause add(Point point, StoryRun run) {
    Cause cause =
        all.computeIfAbsent(
            keyOf(run), any -> new Cause(wordsOf(run), differencesOf(run), new ArrayList<>()));
    cause.points.add(point);
    return cause;
  }

  /** Adds a point that equals one which is here, and returns its cause. */
  Cause add(Point point, Point equal) {
    Cause cause =
        all.values().stream().filter(one -> one.points.contains(equal)).findFirst().orElseThrow();
    cause.points.add(point);
    return cause;
  }

  private static List<Difference> differencesOf(StoryRun run) {
    return run.outcome() == Outcome.VIOLATED ? run.review().differences() : List.of();
  }

  /** The message of the story's own assertion that a run violates, without ids and times. */
  static Optional<String> assertionOf(StoryRun run) {
    return Optional.of(run)
        .filter(_ -> run.outcome() == Outcome.VIOLATED && run.reason().isEmpty())
        .map(_ -> Masking.masked(StoryFailure.causeOf(run)))
        .filter(cause -> Pattern.compile(OWN_ASSERTION).matcher(cause).lookingAt())
        .map(cause -> VARYING.matcher(messageIn(cause.lines().toList())).replaceAll("#"));
  }

  private static String messageIn(List<String> lines) {
    return lines.stream()
        .takeWhile(FRAME.asMatchPredicate().negate())
        .collect(Collectors.joining(" "))
        .replaceFirst(OWN_ASSERTION, "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Its message without its stack, and the line that has thrown. */
  static String wordsOf(StoryRun run) {
    if (!differencesOf(run).isEmpty()) {
      return run.reason();
    }
    List<String> lines =
        Masking.masked(StoryFailure.causeOf(run)).lines().toList(); // before the cut
    String words = messageIn(lines);
    return (words.length() > WORDS_MAX ? words.substring(0, WORDS_MAX) + "..." : words)
        + lines.stream()
            .filter(FRAME.asMatchPredicate())
            .findFirst()
            .map(frame -> FRAME.matcher(frame).replaceAll(" ($1)"))
            .orElse("");
  }

  List<Cause> all() {
    return List.copyOf(all.values());
  }

  /** Returns at most a screen; nothing if no point has failed. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    int points = all.values().stream().mapToInt(one -> one.points.size()).sum();
    if (points > 0) {
      lines.add(
          "%s in %s:"
              .formatted(
                  points == 1 ? "1 point fails" : points + " points fail",
                  all.size() == 1 ? "1 way" : all.size() + " ways"));
    }
    for (Cause cause : all().subList(0, Math.min(all.size(), SHOWN_MAX))) {
      Point first = cause.points.getFirst();
      List<Point> others = cause.points.subList(1, cause.points.size());
      List<String> words = cause.words.lines().toList();
      lines.addAll(Wrapping.of("  - " + words.getFirst(), 4));
      words.stream().skip(1).forEach(line -> lines.addAll(Wrapping.of("    " + line, 10)));
      lines.addAll(
          Wrapping.of(
              "    at point %d, \"%s\"%s"
                  .formatted(
                      first.number(),
                      first.lastingName(),
                      others.isEmpty()
                          ? ""
                          : ", and at " + Point.rangesOf(others).replace(",", ", ")),
              6));
    }
    if (all.size() > SHOWN_MAX) {
      lines.add("  The page has %d more.".formatted(all.size() - SHOWN_MAX));
    }
    return lines;
  }
}
