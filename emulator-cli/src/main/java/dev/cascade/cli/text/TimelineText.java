package dev.cascade.cli.text;

import dev.cascade.cli.report.Marks;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.property.TimelineEntry;
import dev.cascade.property.TimelineFinding;
import dev.cascade.random.DurationText;
import dev.cascade.run.RunResult;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.study.compare.VariantResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Formats a post-mortem's timeline next to the measured times. For several runs, shows how many
 * reached each entry on time and the range of their times.
 */
final class TimelineText {
  private static final String HEADING = "TIMELINE";

  /** Entries by their place, each with its verdicts in the order of the runs. */
  private final List<List<TimelineVerdict>> entries;

  private TimelineText(List<List<TimelineVerdict>> entries) {
    this.entries = entries;
  }

  /** Builds the timeline from runs of the same variant. */
  static TimelineText of(List<RunResult.Findings> runs) {
    return new TimelineText(VariantResult.timeline(runs));
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  String heading(Paint paint) {
    return paint.bold(HEADING);
  }

  /** A line for each entry. */
  Table table(Paint paint) {
    Table table = new Table();
    table.row("", "", "clock", "expected at", "measured at", "off by", "tolerance", "");
    for (List<TimelineVerdict> runs : entries) {
      List<TimelineVerdict> scored = runs.stream().filter(TimelineVerdict::isScored).toList();
      List<TimelineVerdict> verdicts = scored.isEmpty() ? runs : scored;
      TimelineFinding first = verdicts.get(0).finding();
      table.row(
          TimelineVerdict.conclusion(runs)
              .map(all -> paint.mark(worst(verdicts), all.match()))
              .orElse("·"),
          verdicts.get(0).name(),
          first.entry().clock().toString(),
          expected(verdicts),
          range(verdicts.stream().map(verdict -> verdict.finding().measured()).toList()),
          late(verdicts),
          hasTolerance(first.entry()) ? "±" + time(first.tolerance()) : "",
          words(verdicts, runs.size() - verdicts.size()));
    }
    return table;
  }

  /** A line for each entry that is not as expected. */
  List<String> reasons(Paint paint, String variant) {
    List<String> lines = new ArrayList<>();
    for (List<TimelineVerdict> verdicts : entries) {
      Conclusion conclusion = TimelineVerdict.conclusion(verdicts).orElse(null);
      if (conclusion != null && conclusion.match() != Match.MET) {
        lines.add(
            "%s %s, %s: %s"
                .formatted(
                    paint.mark(
                        worst(verdicts.stream().filter(TimelineVerdict::isScored).toList()),
                        conclusion.match()),
                    variant,
                    verdicts.get(0).name(),
                    conclusion.reasoning()));
      }
    }
    return lines;
  }

  private static Result worst(List<TimelineVerdict> verdicts) {
    return Marks.worst(verdicts.stream().map(TimelineText::result).toList());
  }

  private static Result result(TimelineVerdict verdict) {
    return verdict.finding().result();
  }

  private static String words(List<TimelineVerdict> verdicts, int spared) {
    TimelineFinding first = verdicts.get(0).finding();
    if (!first.entry().isEmergent()) {
      return "given";
    }
    if (verdicts.size() + spared == 1) {
      String reason = first.reason();
      return reason == null ? "in time" : reason;
    }
    long inTime = verdicts.stream().filter(verdict -> result(verdict) == Result.HOLDS).count();
    return "in time %d/%d".formatted(inTime, verdicts.size())
        + (spared == 0 ? "" : ", %d not scored".formatted(spared));
  }

  private static boolean hasTolerance(TimelineEntry entry) {
    return entry.isEmergent() && !entry.clock().isBound();
  }

  private static String expected(List<TimelineVerdict> verdicts) {
    TimelineFinding first = verdicts.get(0).finding();
    List<Duration> times =
        verdicts.stream()
            .map(verdict -> verdict.finding().expected())
            .filter(Objects::nonNull)
            .toList();
    return times.isEmpty()
        ? "-"
        : first
            .entry()
            .clock()
            .expectation(
                first.tolerance(), shift -> range(times.stream().map(shift::plus).toList()));
  }

  private static String late(List<TimelineVerdict> verdicts) {
    if (!hasTolerance(verdicts.get(0).finding().entry())) {
      return "";
    }
    return range(verdicts.stream().map(verdict -> verdict.finding().late()).toList());
  }

  private static String range(List<@Nullable Duration> times) {
    List<Duration> known = times.stream().filter(Objects::nonNull).sorted().toList();
    if (known.isEmpty()) {
      return "-";
    }
    String least = time(known.get(0));
    String most = time(known.get(known.size() - 1));
    return least.equals(most) ? least : least + " to " + most;
  }

  /** Rounds to seconds, the resolution of a post-mortem's timeline. */
  private static String time(Duration time) {
    long seconds = Math.round(time.toMillis() / 1e3);
    String text = DurationText.format(Duration.ofSeconds(Math.abs(seconds)));
    return seconds < 0 ? "-" + text : text;
  }
}
