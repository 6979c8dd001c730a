package dev.cascade.cli.sweep;

import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.RankingText;
import dev.cascade.study.compare.Lead;
import dev.cascade.study.compare.LoadHarm;
import dev.cascade.study.compare.Ranking;
import dev.cascade.study.sweep.BestSetting;
import dev.cascade.study.sweep.BestSetting.Ranked;
import dev.cascade.study.sweep.Point;
import dev.cascade.study.sweep.Sweep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The opening of a sweep: its best setting, the harm that remains, and what is left open. */
public final class BestSentences {
  private static final int NAMED_MAX = 4;

  /** Least difference between a load's harm and the failed share that is worth naming. */
  private static final double NOTABLE = 0.01;

  private final Sweep sweep;
  private final BestSetting best;

  private BestSentences(Sweep sweep, BestSetting best) {
    this.sweep = sweep;
    this.best = best;
  }

  /** The sentences; none if the sweep has no best setting. */
  public static List<String> of(Sweep sweep) {
    BestSetting best = sweep.best();
    return best == null ? List.of() : new BestSentences(sweep, best).all();
  }

  private List<String> all() {
    List<String> sentences = new ArrayList<>();
    Ranked first = best.first();
    int others = best.ranked().size() - 1;
    int seeds = first.row().runs();
    if (best.tied().size() == others) {
      sentences.add("No setting is better than another%s (%s).".formatted(given(), facts(first)));
    } else {
      boolean isOpen = best.tied().size() + best.close().size() == others;
      sentences.add(
          "%s%s: %s (%s)."
              .formatted(
                  isOpen ? "No clear best setting; best on average" : "Best",
                  given(),
                  settings(first.point()),
                  facts(first)));
      if (!best.tied().isEmpty()) {
        sentences.add("It ties with %s.".formatted(list(best.tied())));
      }
      if (!best.close().isEmpty()) {
        sentences.add(
            "%s cannot tell it from %s."
                .formatted(Figures.count(seeds, "seed"), list(best.close())));
      }
      Point last = best.last().point();
      if (!best.tied().contains(last) && !best.close().contains(last)) {
        sentences.add("Worst: %s (%s).".formatted(levels(last), facts(best.last())));
      }
    }
    if (seeds == 1) {
      sentences.add("Only one seed was compared.");
    }
    if (!sweep.isComplete()) {
      sentences.add("Not all runs were made.");
    }
    return sentences;
  }

  /** The level of the parameter that is a condition, if there is one. */
  private String given() {
    return IntStream.range(0, sweep.asked().paths().size())
        .filter(parameter -> !best.settings().contains(parameter))
        .mapToObj(parameter -> " at " + setting(best.first().point(), parameter))
        .collect(Collectors.joining());
  }

  private String facts(Ranked ranked) {
    Ranking.Row row = ranked.row();
    double failed = failedShare(ranked);
    List<String> facts =
        new ArrayList<>(List.of(RankingText.percent(failed) + " of requests fail"));
    List<LoadHarm> loads =
        row.scores().get(0).loads().stream().map(load -> row.load(load.load())).toList();
    if (loads.stream().anyMatch(load -> Math.abs(load.unserved() - failed) >= NOTABLE)
        || decides(one -> one.mean(Lead.Criterion.UNSERVED))) {
      facts.add(
          loads.stream()
              .sorted(Comparator.comparingDouble(LoadHarm::unserved).reversed())
              .limit(NAMED_MAX)
              .map(load -> load.load() + " " + RankingText.percent(load.unserved()))
              .collect(Collectors.joining(", ", "not served: ", "")));
    }
    if (decides(one -> one.otherHarm().slow())) {
      facts.add(RankingText.percent(row.otherHarm().slow()) + " of requests are slow");
    }
    if (decides(one -> one.otherHarm().late())) {
      facts.add(RankingText.percent(row.otherHarm().late()) + " of messages are late");
    }
    if (row.otherHarm().lost() > 0) {
      facts.add(RankingText.lostMessages(row));
    }
    if (row.holds()) {
      facts.add(row.properties() == 1 ? "the property holds" : "all properties hold");
    }
    if (!row.violated().isEmpty()) {
      long runs = row.scores().stream().filter(score -> !score.violated().isEmpty()).count();
      String when = runs == row.runs() ? "" : " in %d of %d seeds".formatted(runs, row.runs());
      facts.add("violates " + properties(row.violated()) + when + duration(row));
    }
    if (!row.unknown().isEmpty()) {
      facts.add(properties(row.unknown()) + " could not be judged");
    }
    return String.join("; ", facts);
  }

  private static double failedShare(Ranked ranked) {
    return Objects.requireNonNullElse(ranked.point().failedShare(), 0.0);
  }

  /**
   * Whether a kind of harm puts the best before the worst, although no fewer of its requests fail.
   */
  private boolean decides(ToDoubleFunction<Ranking.Row> harm) {
    Ranking.Row first = best.first().row();
    Ranking.Row last = best.last().row();
    return failedShare(best.first()) >= failedShare(best.last())
        && harm.applyAsDouble(first) < harm.applyAsDouble(last)
        && Lead.of(first, last)
            .map(Lead::criterion)
            .filter(by -> by == Lead.Criterion.HARM || by == Lead.Criterion.UNSERVED)
            .isPresent();
  }

  /** The time with a violation, where nothing else sets the best apart from the worst. */
  private String duration(Ranking.Row row) {
    boolean decides =
        Lead.of(best.first().row(), best.last().row())
            .filter(lead -> lead.criterion() == Lead.Criterion.VIOLATED_TIME)
            .isPresent();
    return decides
        ? " for %s of the time"
            .formatted(RankingText.percent(row.mean(Lead.Criterion.VIOLATED_TIME)))
        : "";
  }

  private static String properties(List<String> names) {
    return names.size() == 1 ? names.get(0) : Figures.count(names.size(), "property");
  }

  private String settings(Point point) {
    return best.settings().stream()
        .map(parameter -> setting(point, parameter))
        .collect(Collectors.joining(" with "));
  }

  private String setting(Point point, int parameter) {
    return sweep.asked().paths().get(parameter) + "=" + point.at().get(parameter);
  }

  private String levels(Point point) {
    return best.settings().stream()
        .map(parameter -> point.at().get(parameter).text())
        .collect(Collectors.joining(" with "));
  }

  private String list(List<Point> points) {
    List<String> names = points.stream().map(this::levels).toList();
    int shown = names.size() > NAMED_MAX ? NAMED_MAX - 1 : names.size() - 1;
    String last = shown == names.size() - 1 ? names.get(shown) : names.size() - shown + " others";
    return shown == 0 ? last : String.join(", ", names.subList(0, shown)) + " and " + last;
  }
}
