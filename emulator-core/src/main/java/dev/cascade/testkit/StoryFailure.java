package dev.cascade.testkit;

import dev.cascade.engine.RunFailure;
import dev.cascade.engine.check.Cues;
import dev.cascade.jvm.story.StoryProgram.Mode;
import dev.cascade.run.RunResult;
import dev.cascade.search.SeenEffect;
import dev.cascade.search.StoryPoints;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.story.StoryRow;
import dev.cascade.study.story.StoryRun;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.StorySearch.Trial;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The message of a story's run that does not hold.
 *
 * @param mode matters only for a run without a fault
 * @param trial null for a run without a fault
 * @param listing the run that has listed its point
 */
record StoryFailure(
    StoryRun run, Mode mode, @Nullable Trial trial, @Nullable StoryRun listing, String test) {
  /** Lines of steps: about a screen. */
  private static final int ROWS_MAX = 24;

  private static final int HANG = 15;

  /** Saves the run, and returns the failure. It names the story's page, if there is one. */
  FailedRun.Failure save(@Nullable Path page) {
    RunResult result = run.result();
    String where =
        trial == null
            ? withoutFault()
            : "At point %d, \"%s\", the story".formatted(trial.number(), trial.name());
    List<String> lines = new ArrayList<>();
    Explanation explanation = null;
    if (run.outcome() == Outcome.VIOLATED) {
      String name = SearchRun.hits(result, List.of()).get(0);
      lines.addAll(Wrapping.ofLines(where + " fails."));
      lines.addAll(Wrapping.ofLines(SearchFailure.evidence(result, name).indent(2)));
      explanation = new Explanation(result, name);
    } else if (run.outcome() == Outcome.REFUSED) {
      RunFailure failure = Objects.requireNonNull(result.end().failure());
      lines.addAll(Wrapping.ofLines(where + " cannot run."));
      lines.addAll(Wrapping.ofLines((failure.actor() + ": " + failure.message()).indent(2)));
    } else {
      lines.addAll(Wrapping.ofLines(where + " is inconclusive."));
      lines.addAll(Wrapping.ofLines(run.reason().indent(2)));
    }
    lines.addAll(steps());
    if (trial != null) {
      lines.add("To keep this point as a regression test, add to @AtEachStep:");
      lines.add(
          "  only = \"%s\""
              .formatted(trial.lastingName().replace("\\", "\\\\").replace("\"", "\\\"")));
      lines.add("To run it alone:");
      lines.add(
          "  mvn test -Dtest='%s' -D%s=%d"
              .formatted(
                  test.substring(test.lastIndexOf('.') + 1), StoryExtension.POINT, trial.number()));
    }
    lines.add("Files:");
    if (page != null) {
      lines.add("  story: " + page.toUri());
    }
    return new FailedRun(result, test).saved(lines, explanation, false);
  }

  private String withoutFault() {
    return switch (mode) {
      case IDLE -> "Even before its method runs, the story";
      case AS_WRITTEN -> "Without a fault, the story";
      case SWAPPED -> "With its second attempt before the first, and no fault, the story";
    };
  }

  /** The steps around the fault, without routine messages and those of a restart. */
  private List<String> steps() {
    List<Long> known =
        Objects.requireNonNullElse(listing, run).watch().rows().stream()
            .map(row -> row.seen().kind())
            .toList();
    List<SeenEffect> shown =
        run.watch().rows().stream()
            .filter(
                row ->
                    !row.seen().isRoutine()
                        && (!row.isOfStart() || known.contains(row.seen().kind())))
            .map(StoryRow::seen)
            .toList();
    if (shown.size() > ROWS_MAX) { // the page has the lines of a log
      shown = shown.stream().filter(one -> one.effect().kind() != Cues.Kind.WRITE).toList();
    }
    List<String> rows =
        new ArrayList<>(shown.stream().map(one -> line(one.timeNanos(), one.words())).toList());
    int fault = 0;
    if (trial != null) {
      StoryPoints.Point point = trial.point();
      fault = (int) shown.stream().filter(point::follows).count();
      if (point.kind().preventsStep()) { // what it would have sent in that instant
        rows.subList(
                fault,
                fault
                    + (int)
                        shown.stream()
                            .skip(fault)
                            .takeWhile(one -> one.timeNanos() == point.timeNanos())
                            .count())
            .clear();
      }
      long releaseNanos = run.watch().log().faultEndNanos();
      if (releaseNanos > point.timeNanos()
          && (point.kind() == StoryPoints.Kind.DELAY || point.kind() == StoryPoints.Kind.HOLD)) {
        rows.add(
            (int) shown.stream().filter(one -> one.timeNanos() <= releaseNanos).count(),
            line(releaseNanos, "Only now does that message go on."));
      }
      rows.add(fault, line(point.timeNanos(), "FAULT: " + trial.name()));
    }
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

  private static String line(long timeNanos, String words) {
    return String.format(Locale.ROOT, "  %8.4fs  %s", timeNanos / 1e9, words);
  }
}
