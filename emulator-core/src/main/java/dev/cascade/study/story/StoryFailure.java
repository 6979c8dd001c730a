package dev.cascade.study.story;

import dev.cascade.engine.RunFailure;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.os.decode.Decoders;
import dev.cascade.random.DurationText;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The message of a story's run that does not hold.
 *
 * @param listing the run that has listed its point; the same one if it has no fault
 */
record StoryFailure(StoryRun run, StoryRun listing) {
  /** Lines of steps: about a screen. */
  private static final int ROWS_MAX = 24;

  /** Characters of a response's body: five lines. */
  private static final int BODY_MAX = 400;

  private static final int HANG = 15;

  /** The words of clients, of Awaitility and of the story itself for something that never came. */
  private static final Pattern TIMEOUT =
      Pattern.compile("(?i)time[d ]*out|deadline|has not (ended|settled|started) in ");

  List<String> lines() {
    Point point = run.point;
    String where =
        point == null
            ? withoutFault()
            : "At point %d, \"%s\", the story".formatted(point.number(), point.name());
    String cause = causeOf(run);
    List<String> lines =
        new ArrayList<>(Wrapping.ofLines(where + " " + verbOf(run.outcome()) + "."));
    lines.addAll(Wrapping.ofLines(cause.indent(2)));
    lines.addAll(attempts());
    if (run.outcome() == Outcome.VIOLATED) {
      lines.addAll(settling());
    }
    if (run.outcome() != Outcome.REFUSED) {
      boolean isTimeout = TIMEOUT.matcher(cause).find();
      if (isTimeout) {
        lines.addAll(run.watch.atEnd().waits());
      }
      if (isTimeout
          || (point == null && (run.outcome() == Outcome.VIOLATED || failed().isPresent()))) {
        run.watch.atEnd().errors().forEach(text -> lines.addAll(Wrapping.ofLines(text)));
      } else if (run.plan.has(StoryPlan.Extra.READS_STATES)) { // no assertion says what is wrong
        run.watch.errorsOfAttempts().forEach(text -> lines.addAll(Wrapping.ofLines(text)));
      }
    }
    lines.addAll(steps());
    return lines;
  }

  static String verbOf(Outcome outcome) {
    return switch (outcome) {
      case VIOLATED -> "fails";
      case REFUSED -> "cannot run";
      default -> "is inconclusive";
    };
  }

  private String withoutFault() {
    return switch (run.plan.mode()) {
      case IDLE -> "Even before its method runs, the story";
      case AS_WRITTEN -> "Without a fault, the story";
      case VARIED -> "With another seed, and no fault, the story";
      case SWAPPED -> "With its second attempt before the first, and no fault, the story";
    };
  }

  static String causeOf(StoryRun run) {
    if (!run.reason().isEmpty()) {
      return run.reason();
    } else if (run.outcome() == Outcome.VIOLATED) {
      return SearchRun.evidence(run.result(), run.violated().orElseThrow());
    }
    RunFailure failure = Objects.requireNonNull(run.result().end().failure());
    return failure.actor() + ": " + failure.message();
  }

  /** The first attempt that has failed, although it should not. */
  private Optional<Attempt> failed() {
    return run.story().attempts().stream()
        .filter(one -> one.kind() == Attempt.Kind.PLAIN)
        .filter(one -> one.hasFailedAssertion() || (run.point == null && one.failure().isPresent()))
        .findFirst();
  }

  private List<String> attempts() {
    List<String> lines = new ArrayList<>();
    Attempt attempt = failed().filter(Attempt::hasHttpError).orElse(null);
    if (attempt != null) {
      lines.addAll(responseTo(attempt));
      if (attempt.hasFailedAssertion() && !attempt.isOneOfTwo()) {
        lines.addAll(
            Wrapping.ofLines(
                "An assertion inside an attempt means \"not confirmed\" only if its message names that status. Maybe assert on the number, or return the response?"));
      }
    }
    return lines;
  }

  /** Says how the time of the check bears on a violation. */
  private List<String> settling() {
    List<String> sentences = new ArrayList<>();
    Optional<Duration> lengthened =
        run.story().rests().stream()
            .filter(rest -> !rest.isShort())
            .filter(rest -> rest.seconds().compareTo(rest.asked().multipliedBy(2)) >= 0)
            .map(RunningStory.Rest::seconds)
            .max(Comparator.naturalOrder());
    if (run.need.last().compareTo(RunningStory.REST) > 0) {
      sentences.add(
          "The last work came %s after the system was back, and the check after that."
              .formatted(DurationText.brief(run.need.last())));
    } else if (lengthened.isPresent()) {
      sentences.add(
          "It has settled for %s, for late work or a periodic job. With lookAhead = \"0s\" it does not wait for those."
              .formatted(DurationText.format(lengthened.get())));
    }
    if (run.need.endsOtherwiseLate()) {
      sentences.add(
          "It holds after settling for %s, although no message shows why. If that is soon enough, give settle that time."
              .formatted(DurationText.format(Duration.ofSeconds(run.need.had().toSeconds()))));
    }
    return sentences.stream().flatMap(one -> Wrapping.ofLines(one).stream()).toList();
  }

  private List<String> responseTo(Attempt attempt) {
    String body =
        run.watch.refusals().stream()
            .filter(reply -> reply.first().timeNanos() <= attempt.endNanos())
            .filter(reply -> reply.meaning().httpStatus() == attempt.status())
            .reduce((earlier, later) -> later)
            .map(reply -> Decoders.httpBodyOf(reply.head()))
            .orElse("")
            .replaceAll("[\\p{Cc}\\s]+", " ")
            .strip();
    String start = "The attempt's response has the status %d".formatted(attempt.status());
    return Wrapping.ofLines(
        body.isEmpty()
            ? start + "."
            : start
                + ", and this body:\n  "
                + (body.length() > BODY_MAX ? body.substring(0, BODY_MAX) + "..." : body));
  }

  /** The steps around the fault, without routine messages and those of a restart. */
  private List<String> steps() {
    List<Long> known = listing.watch.steps().rows().stream().map(row -> row.seen().kind()).toList();
    List<SeenEffect> shown =
        run.watch.steps().rows().stream()
            .filter(StoryRow::isWork)
            .filter(row -> !row.setting.isOfStart() || known.contains(row.seen().kind()))
            .map(StoryRow::seen)
            .toList();
    if (shown.size() > ROWS_MAX) { // the page has the lines of a log
      shown = shown.stream().filter(one -> one.effect().kind() != Cues.Kind.WRITE).toList();
    }
    List<Line> rows =
        new ArrayList<>(shown.stream().map(one -> new Line(one.timeNanos(), one.words())).toList());
    int fault = 0;
    Point point = run.point;
    if (point != null) {
      long faultNanos = point.trigger().timeNanos();
      fault = (int) shown.stream().filter(point.trigger()::follows).count();
      long endNanos = run.story().faultEndNanos();
      if (endNanos > faultNanos && point.kind().lasts()) {
        rows.add(
            (int) shown.stream().filter(one -> one.timeNanos() <= endNanos).count(),
            new Line(
                endNanos,
                point.kind() == Point.Kind.OUTAGE
                    ? "The outage ends."
                    : "Only now does that message go on."));
      } else if (point.kind().preventsStep()) { // what it would have sent in that instant
        long lost =
            shown.stream().skip(fault).takeWhile(one -> one.timeNanos() == faultNanos).count();
        rows.subList(fault, fault + (int) lost).clear();
      }
      rows.add(fault, new Line(faultNanos, "FAULT: " + point.name()));
    }
    List<String> before = folded(rows.subList(0, fault));
    return around(
        before.size(),
        Stream.concat(before.stream(), folded(rows.subList(fault, rows.size())).stream()).toList());
  }

  private static List<String> around(int fault, List<String> rows) {
    int from = Math.max(0, Math.min(fault - ROWS_MAX / 2, rows.size() - ROWS_MAX));
    List<String> lines = new ArrayList<>(rows.isEmpty() ? List.of() : List.of("Steps:"));
    if (from > 0) {
      lines.add("  (earlier steps: %d)".formatted(from));
    }
    rows.stream().skip(from).limit(ROWS_MAX).forEach(row -> lines.addAll(Wrapping.of(row, HANG)));
    if (rows.size() > from + ROWS_MAX) {
      lines.add("  (later steps: %d)".formatted(rows.size() - from - ROWS_MAX));
    }
    return lines;
  }

  /** Three or more equal lines in a row become two. */
  private static List<String> folded(List<Line> rows) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < rows.size(); ) {
      Line first = rows.get(i);
      int count =
          (int)
              rows.subList(i, rows.size()).stream()
                  .takeWhile(one -> one.words.equals(first.words))
                  .count();
      lines.add(first.text());
      if (count >= 3) {
        String words = "(the same %d more times, until here)".formatted(count - 1);
        lines.add(new Line(rows.get(i + count - 1).timeNanos, words).text());
      }
      i += count >= 3 ? count : 1;
    }
    return lines;
  }

  private record Line(long timeNanos, String words) {
    String text() {
      return String.format(Locale.ROOT, "  %8.4fs  %s", timeNanos / 1e9, words);
    }
  }
}
