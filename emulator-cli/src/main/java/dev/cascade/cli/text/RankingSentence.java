package dev.cascade.cli.text;

import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import dev.cascade.study.compare.Lead;
import dev.cascade.study.compare.Ranking;
import dev.cascade.study.compare.Ranking.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the mitigations that help, with what they cost and what the seeds leave open. */
final class RankingSentence {
  private static final int NAMED_MAX = 3;

  /** A smaller rise of the served share is lost in the rounding of percentages. */
  private static final double GAIN_MIN = 0.01;

  private final Ranking ranking;
  private final Row base;

  RankingSentence(Ranking ranking, Row base) {
    this.ranking = ranking;
    this.base = base;
  }

  /** The text after an opening such as {@code What helps most:}. */
  String text() {
    List<Row> others = ranking.rows().stream().filter(row -> !row.equals(base)).toList();
    if (isHealthy()) {
      return withoutHarm();
    }
    if (!others.isEmpty() && others.stream().noneMatch(Row::isComparable)) {
      return "unknown, as each mitigation changes the length of the run.";
    }
    List<Row> named = ranking.helpful().stream().limit(NAMED_MAX).toList();
    String uncompared = uncompared();
    if (named.isEmpty()) {
      return (uncompared.isEmpty()
              ? "none of the scenario's mitigations."
              : "none of those compared.")
          + uncompared;
    }
    List<String> sentences = new ArrayList<>();
    sentences.add(
        named.stream()
                .map(
                    row -> "%s (%s)".formatted(row.variant(), facts(row, row.equals(named.get(0)))))
                .collect(Collectors.joining(", then "))
            + ".");
    named.forEach(row -> sentences.addAll(costs(row)));
    sentences.addAll(doubts(named));
    return String.join(" ", sentences) + uncompared;
  }

  private String uncompared() {
    List<String> apart =
        names(ranking.rows().stream().filter(row -> !row.equals(base) && !row.isComparable()));
    return apart.isEmpty()
        ? ""
        : " Not compared, as the run's length differs: " + list(apart) + ".";
  }

  private boolean isHealthy() {
    return base.harm().mean() < Ranking.TIE
        && base.violated().isEmpty()
        && Duration.ZERO.equals(base.lasted());
  }

  /**
   * Returns a line for each mitigation that helps, with its gain and its price.
   *
   * @param opening words before each line; may be empty
   */
  List<Line> lines(String opening) {
    List<Row> named = ranking.helpful().stream().limit(NAMED_MAX).toList();
    if (isHealthy() || named.isEmpty()) {
      return List.of(
          Line.of(Label.FIX, Rank.ESSENTIAL, opening + text().replaceFirst("\\.$", ""))
              .withFigure(Figures.count(base.runs(), "seed")));
    }
    List<Line> lines = new ArrayList<>();
    for (Row row : named) {
      List<String> prices = prices(row);
      String text =
          "%s%s: %s%s"
              .formatted(
                  opening,
                  row.variant(),
                  gain(row),
                  prices.isEmpty() ? "" : ", but " + String.join("; ", prices));
      Rank rank =
          lines.isEmpty()
              ? Rank.ESSENTIAL
              : Lead.of(named.get(0), row).isEmpty() ? Rank.CAVEAT : Rank.MINOR;
      lines.add(Line.of(Label.FIX, rank, text).withFigure(Figures.count(row.runs(), "seed")));
    }
    if (!uncompared().isEmpty()) {
      lines.add(Line.of(Label.FIX, Rank.CAVEAT, uncompared().strip()));
    }
    return lines;
  }

  private String gain(Row row) {
    List<String> gains = new ArrayList<>();
    if (ranking.measure() == Ranking.Measure.FAILED_REQUESTS && ranking.loadsDiffer()) {
      for (String load : mostChanged(row)) {
        change(load + " not served", base.load(load).unserved(), row.load(load).unserved())
            .ifPresent(gains::add);
      }
    } else {
      change(new RankingText(ranking).heading(), base.harm().mean(), row.harm().mean())
          .ifPresent(gains::add);
    }
    if (gains.isEmpty()) {
      List<String> mended =
          base.violated().stream().filter(name -> !row.violated().contains(name)).toList();
      return mended.isEmpty()
          ? "ranks higher with about the same harm"
          : "no violation of " + list(mended);
    }
    return String.join(", ", gains);
  }

  private static Optional<String> change(String name, double before, double after) {
    String from = RankingText.percent(before);
    String to = RankingText.percent(after);
    return from.equals(to) ? Optional.empty() : Optional.of("%s %s → %s".formatted(name, from, to));
  }

  private List<String> prices(Row row) {
    List<String> prices = loadCosts(row);
    if (row.otherHarm().lost() > 0) {
      prices.add(
          change("lost messages", base.otherHarm().lost(), row.otherHarm().lost())
              .filter(any -> base.otherHarm().lost() > 0)
              .orElse(RankingText.lostMessages(row)));
    }
    List<String> broken = ranking.brokenBy(row);
    if (!broken.isEmpty()) {
      prices.add("newly violates " + list(broken));
    }
    List<String> left = row.violated().stream().filter(name -> !broken.contains(name)).toList();
    if (!left.isEmpty()) {
      prices.add(
          "still violates "
              + (left.size() == 1 ? left.get(0) : Figures.count(left.size(), "property")));
    }
    return prices;
  }

  /** A base without harm or violations needs nothing only as far as it was judged. */
  private String withoutHarm() {
    if (base.properties() == 0 && ranking.loads().isEmpty()) {
      return "unknown, as nothing was judged: there are no properties and no requests.";
    }
    if (base.unknown().isEmpty()) {
      return "nothing is needed.";
    }
    boolean isAnyJudged =
        base.scores().stream().anyMatch(score -> score.unknown().size() < score.properties());
    return isAnyJudged
        ? "nothing is needed for what was judged. Not judged: %s.".formatted(list(base.unknown()))
        : "unknown, as no property could be judged.";
  }

  private String facts(Row row, boolean isBest) {
    List<String> facts = new ArrayList<>();
    if (isBest && row.holds()) {
      facts.add("all properties hold");
    }
    if (ranking.measure() == Ranking.Measure.FAILED_REQUESTS && ranking.loadsDiffer()) {
      List<String> loads = mostChanged(row);
      facts.add((isBest ? "not served: " : "") + RankingText.byLoad(row, loads));
      if (isBest) {
        facts.add("without it: " + RankingText.byLoad(base, loads));
      }
    } else if (isBest) {
      facts.add(
          "%s %s, without it %s"
              .formatted(
                  RankingText.percent(row.harm().mean()),
                  switch (ranking.measure()) {
                    case FAILED_REQUESTS ->
                        ranking.hasStreams() ? "not served" : "of requests not served";
                    case VIOLATED_TIME -> "of the time has a violation";
                    case HARM -> "harm";
                  },
                  RankingText.percent(base.harm().mean())));
    } else {
      facts.add(RankingText.percent(row.harm().mean()));
    }
    if (row.otherHarm().lost() > 0) {
      facts.add(
          "%s, without it %s"
              .formatted(
                  RankingText.lostMessages(row), RankingText.percent(base.otherHarm().lost())));
    }
    List<String> violated = row.violated();
    if (!violated.isEmpty()) {
      facts.add(
          (ranking.brokenBy(row).equals(violated) ? "newly violates " : "violates ")
              + (violated.size() == 1
                  ? violated.get(0)
                  : Figures.count(violated.size(), "property")));
    }
    return String.join("; ", facts);
  }

  private List<String> mostChanged(Row row) {
    return ranking.loads().stream()
        .sorted(
            Comparator.comparingDouble(
                load -> -Math.abs(row.load(load).unserved() - base.load(load).unserved())))
        .limit(NAMED_MAX)
        .sorted()
        .toList();
  }

  /** The costs of a mitigation to loads, as clauses. */
  private List<String> loadCosts(Row row) {
    List<String> costs = new ArrayList<>();
    String turnedDown = RankingText.turnedDown(row, ranking.loads());
    if (!turnedDown.isEmpty()) {
      costs.add(turnedDown + (row.locksOut() ? ", which is no recovery" : ""));
    }
    List<String> harmed = ranking.harmedBy(row);
    if (!harmed.isEmpty()) {
      costs.add("shifts harm to " + list(harmed));
    }
    return costs;
  }

  /** Sentences about the costs of a mitigation. */
  private List<String> costs(Row row) {
    List<String> costs = loadCosts(row);
    if (row.otherHarm().lost() >= base.otherHarm().lost() + Ranking.TIE) {
      double gain = base.mean(Lead.Criterion.UNSERVED) - row.mean(Lead.Criterion.UNSERVED);
      costs.add(
          "loses messages that are kept without it"
              + (gain < GAIN_MIN ? ", and serves few or no further requests" : ""));
    }
    List<String> broken = ranking.brokenBy(row);
    if (!broken.isEmpty() && !broken.equals(row.violated())) {
      costs.add("newly violates " + list(broken));
    }
    return costs.stream().map(cost -> "%s %s.".formatted(row.variant(), cost)).toList();
  }

  private List<String> doubts(List<Row> named) {
    Row best = named.get(0);
    List<Row> close = ranking.closeTo(best).stream().filter(row -> !row.equals(base)).toList();
    List<String> tied = names(close.stream().filter(row -> Lead.of(best, row).isEmpty()));
    List<String> near = names(close.stream().filter(row -> Lead.of(best, row).isPresent()));
    List<String> unshown = names(named.stream().filter(row -> ranking.closeTo(row).contains(base)));
    List<String> doubts = new ArrayList<>();
    if (!tied.isEmpty()) {
      doubts.add("%s ties with %s.".formatted(best.variant(), list(tied)));
    }
    if (best.runs() == 1) {
      doubts.add("Only one seed was tried.");
      return doubts;
    }
    String cannotTell = best.runs() + " seeds cannot tell ";
    if (!near.isEmpty()) {
      doubts.add(cannotTell + best.variant() + " from " + list(near) + ".");
    }
    if (!unshown.isEmpty()) {
      doubts.add(cannotTell + list(unshown) + " from the base.");
    }
    return doubts;
  }

  private static List<String> names(Stream<Row> rows) {
    return rows.map(Row::variant).toList();
  }

  private static String list(List<String> names) {
    int shown = names.size() > NAMED_MAX + 1 ? NAMED_MAX : names.size() - 1;
    String last = shown == names.size() - 1 ? names.get(shown) : names.size() - shown + " others";
    return shown == 0 ? last : String.join(", ", names.subList(0, shown)) + " and " + last;
  }
}
