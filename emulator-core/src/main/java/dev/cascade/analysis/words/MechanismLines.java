package dev.cascade.analysis.words;

import dev.cascade.analysis.series.Words;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Fact.Evidence;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import dev.cascade.run.result.Reading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A mechanism as numbered lines in the order of time, with its loop and the cuts that were tried.
 */
public final class MechanismLines {
  private MechanismLines() {}

  /** The lines of an episode, without the steps that its lines of triggers name. */
  static List<Line> of(Episode episode) {
    List<Line> lines = of(episode.mechanism(), step -> isTrigger(step, episode));
    episode.cuts().forEach(cut -> lines.add(line(cut, episode.kind())));
    return lines;
  }

  static boolean isTrigger(Fact step, Episode episode) {
    return episode.causes().contains(step.name()) || episode.worsenedBy().contains(step.name());
  }

  /** The indexes of the facts that get a line, whose number is one more than their place here. */
  static List<Integer> told(List<Fact> facts, Predicate<Fact> isCovered) {
    return IntStream.range(0, facts.size())
        .filter(at -> facts.get(at).kind() != Fact.Kind.STEP || !isCovered.test(facts.get(at)))
        .boxed()
        .toList();
  }

  static String loopOf(List<String> numbers) {
    return Words.listed(numbers, "and") + " feed each other, again and again";
  }

  /**
   * Returns a line for each fact, under one that names their baseline.
   *
   * @param isCovered the steps to leave out
   */
  public static List<Line> of(List<Fact> facts, Predicate<Fact> isCovered) {
    List<Integer> told = told(facts, isCovered);
    List<Line> lines = new ArrayList<>();
    for (int at : told) {
      Fact fact = facts.get(at);
      List<Integer> causes = new ArrayList<>();
      for (Fact.Cause cause :
          fact.minor() ? fact.causes() : Fact.nearestMain(fact.causes(), facts)) {
        if (cause.fact() != at && told.contains(cause.fact())) {
          causes.add(told.indexOf(cause.fact()) + 1);
        }
      }
      Collections.sort(causes);
      Rank rank =
          fact.part() == Fact.Part.LOOP ? Rank.ESSENTIAL : fact.minor() ? Rank.MINOR : Rank.MAJOR;
      String text =
          fact.kind() == Fact.Kind.STEP
              ? "`%s` %s".formatted(fact.name(), fact.text())
              : fact.text();
      lines.add(
          Line.of(Label.valueOf(fact.part().name()), rank, text)
              .withTime(fact.at())
              .withFigure(fact.figure())
              .numbered(
                  lines.size() + 1,
                  causes,
                  fact.isFedLater(
                      facts,
                      one -> told.contains(one) && (fact.minor() || !facts.get(one).minor()))));
    }
    if (!lines.isEmpty()) {
      Rank rank = Collections.min(lines, Comparator.comparing(Line::rank)).rank();
      boolean hasLinks = lines.stream().anyMatch(line -> !line.causes().isEmpty());
      loop(facts, told).ifPresent(lines::add);
      lines.add(
          0,
          Line.of(Label.CHAIN, rank, hasLinks ? "by time; ← means fed by" : "by time")
              .withFigure(baseline(facts)));
    }
    return lines;
  }

  private static String baseline(List<Fact> facts) {
    for (Fact fact : facts) {
      Reading.Baseline baseline = fact.reading() == null ? null : fact.reading().baseline();
      if (baseline != null) {
        return baseline.without().isEmpty()
            ? "before (%s to %s) → during"
                .formatted(Words.time(baseline.from()), Words.time(baseline.to()))
            : "without the trigger → with it";
      }
    }
    return "";
  }

  private static Optional<Line> loop(List<Fact> facts, List<Integer> told) {
    List<String> numbers = new ArrayList<>();
    boolean isTested = false;
    for (int at : told) {
      if (facts.get(at).part() == Fact.Part.LOOP) {
        numbers.add(String.valueOf(told.indexOf(at) + 1));
        isTested |=
            facts.get(at).causes().stream().anyMatch(cause -> cause.evidence() == Evidence.CUT);
      }
    }
    return numbers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Line.of(Label.LOOP, Rank.ESSENTIAL, loopOf(numbers))
                .withFigure(isTested ? "tested" : "recorded"));
  }

  private static Line line(Episode.Cut cut, Episode.Kind kind) {
    String both = Words.percent(cut.harm()) + " → " + Words.percent(cut.harmLeft());
    String result =
        switch (kind) {
          case ERRORS, TIMEOUTS -> both + " of the requests fail";
          case LATENCY -> "slow for " + both + " of the time";
          case BACKLOG -> "a backlog for " + both + " of the time";
          case VIOLATION -> "violated for " + both + " of the time";
          case LOST_MESSAGES ->
              Words.about(cut.harm())
                  + " → "
                  + Words.about(cut.harmLeft())
                  + " messages lost per second";
        };
    return Line.of(Label.TESTED, Rank.MAJOR, cut.change() + ": " + result)
        .withFigure(
            cut.relieved() > 0 && cut.relieved() < cut.seeds()
                ? "helps in %d of %d seeds".formatted(cut.relieved(), cut.seeds())
                : "");
  }

  /** The sentences of a chain as lines, for a finding that has no mechanism. */
  public static List<Line> ofChain(List<ChainLink> chain) {
    List<Line> lines = new ArrayList<>();
    for (ChainLink link : chain) {
      if (!link.sentence().isEmpty()) {
        lines.add(
            link.kind() == ChainLink.Kind.LOOP
                ? Line.of(Label.LOOP, Rank.ESSENTIAL, link.sentence())
                : Line.of(Label.CHAIN, Rank.MAJOR, link.sentence()));
      }
    }
    return lines;
  }

  /** The sentence for the line of a fact. */
  static String sentence(Line line) {
    List<String> causes = line.causes().stream().map(number -> "(" + number + ")").toList();
    return "(%d) From %s, %s%s%s."
        .formatted(
            line.number(),
            Words.time(Objects.requireNonNull(line.at())),
            line.text(),
            line.figure().isEmpty() ? "" : " (" + line.figure() + ")",
            causes.isEmpty()
                ? ""
                : (line.fedLater() ? ", later fed by " : ", fed by ")
                    + Words.listed(causes, "and"));
  }
}
