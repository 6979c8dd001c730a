package dev.cascade.cli.report;

import dev.cascade.property.Result;
import dev.cascade.study.sweep.Edge;
import dev.cascade.study.sweep.Knee;
import dev.cascade.study.sweep.Sweep;
import dev.cascade.study.sweep.Votes;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;

/** Summarizes a sweep in sentences: property edges, knees and the number of runs. */
public final class Answers {
  /**
   * A sentence.
   *
   * @param word the topic: edge, knee, falls, returns or effort; empty for a continuation
   * @param text the sentence
   */
  public record Answer(String word, String text) {}

  private final Sweep sweep;
  private final List<Answer> answers = new ArrayList<>();

  private Answers(Sweep sweep) {
    this.sweep = sweep;
  }

  /** Returns the findings of a one-parameter sweep; empty for a map. */
  public static List<Answer> of(Sweep sweep) {
    Answers answers = new Answers(sweep);
    if (!sweep.isMap() && !sweep.points().isEmpty()) {
      answers.tell();
    }
    return answers.answers;
  }

  /** The number of runs at each level, for headings: only finished runs count. */
  public static String seeds(Sweep sweep) {
    int asked = sweep.asked().seeds().size();
    IntSummaryStatistics runs =
        sweep.points().stream().mapToInt(point -> point.outcomes().size()).summaryStatistics();
    String all = asked == 1 ? "1 seed each" : asked + " seeds each";
    if (runs.getCount() == 0 || runs.getMin() == asked) {
      return all;
    }
    return runs.getMin() == runs.getMax()
        ? "%d of %s".formatted(runs.getMin(), all)
        : "%d to %d of %s".formatted(runs.getMin(), runs.getMax(), all);
  }

  private void tell() {
    if (sweep.isHysteresis()) {
      hysteresis();
    } else {
      for (String property : sweep.asked().properties()) {
        edges(property, sweep.edges().stream().filter(e -> e.property().equals(property)).toList());
      }
    }
    for (String measure : sweep.asked().measures()) {
      Knee knee = sweep.knees().get(measure);
      if (knee != null) {
        line("knee", "%s bends at %s (%s)".formatted(measure, knee.at(), spread(knee)));
      } else if (!sweep.isHysteresis()) {
        line("knee", noKnee(measure));
      }
    }
    if (!sweep.asked().until().isEmpty()) {
      line(
          "effort",
          "%d runs; an equally fine grid takes %d"
              .formatted(sweep.runs(), sweep.asked().gridRuns()));
    }
  }

  private static String spread(Knee knee) {
    Knee.Interval interval = knee.interval();
    if (interval == null) {
      String few = knee.seeds() == 1 ? "1 seed" : knee.seeds() + " seeds";
      return "no interval from %s, %d are needed".formatted(few, Knee.SEEDS_MIN);
    }
    return interval.low().equals(interval.high())
        ? "in at least 95 % of resamples of the seeds"
        : "between %s and %s in 95 %% of resamples of the seeds"
            .formatted(interval.low(), interval.high());
  }

  private String noKnee(String measure) {
    return sweep.points().size() < Knee.LEVELS_MIN
        ? "%s: too few levels to tell (%d, and %d are needed)"
            .formatted(measure, sweep.points().size(), Knee.LEVELS_MIN)
        : measure + ": no bend that stands out of the noise";
  }

  private void edges(String property, List<Edge> edges) {
    if (edges.isEmpty()) {
      String where = sweep.isComplete() ? ": none in this range, it " : ": none so far, it ";
      line("edge", property + where + everywhere(property));
      return;
    }
    for (Edge edge : edges) {
      line("edge", said(property, edge));
    }
    if (edges.size() > 1) {
      line(
          "", "%s is not monotonic: its result changes %d times".formatted(property, edges.size()));
    }
  }

  private static String said(String property, Edge edge) {
    String blurred =
        edge.isBlurred()
            ? " (seeds disagree between %s and %s)".formatted(edge.sureBelow(), edge.sureAbove())
            : "";
    return "%s %s at %s and %s at %s%s"
        .formatted(
            property, verb(edge.from()), edge.below(), verb(edge.to()), edge.above(), blurred);
  }

  private static String verb(Result result) {
    return switch (result) {
      case HOLDS -> "holds";
      case VIOLATED -> "is violated";
      case UNKNOWN -> "is unknown";
    };
  }

  private String everywhere(String property) {
    List<Result> said =
        sweep.points().stream().map(p -> p.votes(property).majority()).distinct().toList();
    return said.size() == 1 ? verb(said.get(0)) : "cannot be judged at some levels";
  }

  private void hysteresis() {
    for (String property : sweep.asked().properties()) {
      List<Edge> up = sweep.edges().stream().filter(e -> e.property().equals(property)).toList();
      List<Edge> down =
          sweep.edgesDown().stream().filter(e -> e.property().equals(property)).toList();
      if (up.isEmpty() && down.isEmpty()) {
        line("edge", property + ": none, it " + everywhere(property) + " all the way");
        continue;
      }
      line(
          "falls",
          up.isEmpty()
              ? property + ": not on the way up"
              : said(property, up.get(0)) + ", on the way up");
      line("returns", returns(property, down));
      if (up.size() > 1 || down.size() > 1) {
        line(
            "", property + " is not monotonic: its result changes more than once in one direction");
      }
    }
  }

  private String returns(String property, List<Edge> down) {
    if (!down.isEmpty()) {
      Edge edge = down.get(0);
      return "%s %s at %s and %s again at %s, on the way down%s"
          .formatted(
              property,
              verb(edge.to()),
              edge.above(),
              verb(edge.from()),
              edge.below(),
              edge.isBlurred()
                  ? " (seeds disagree between %s and %s)"
                      .formatted(edge.sureBelow(), edge.sureAbove())
                  : "");
    }
    Votes lowest = sweep.down().get(0).votes(property);
    return lowest.majority() == Result.VIOLATED
        ? property + ": not even at " + sweep.down().get(0).level()
        : property + ": at once";
  }

  private void line(String word, String text) {
    answers.add(new Answer(word, text));
  }
}
