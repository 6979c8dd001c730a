package dev.cascade.study.compare;

import dev.cascade.property.MeanInterval;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Variants of a scenario, the best first: by their harm, and then by how long the incident lasted.
 *
 * @param measure the kind of harm that is compared
 * @param rows a row for each variant, the best first
 */
public record Ranking(Measure measure, List<Row> rows) {
  /** Differences below 0.1 percentage points count as ties. */
  public static final double TIE = 0.001;

  /** Minimum relative improvement for a mitigation to count as helpful. */
  private static final double HELP_MIN = 0.1;

  public Ranking {
    rows = List.copyOf(rows);
  }

  /** A kind of harm, as a share from 0 to 1. */
  public enum Measure {
    /** The share of users' requests that failed. */
    FAILED_REQUESTS,
    /** The share of time in which a property was violated; used where no request fails. */
    VIOLATED_TIME;

    double of(RemedyResult run) {
      Double share =
          this == FAILED_REQUESTS ? run.toll().failedShare() : (Double) run.toll().violatedShare();
      return share == null ? 0 : share;
    }
  }

  /**
   * One variant over all seeds.
   *
   * @param variant its name
   * @param harm its harm in the ranking's measure
   * @param lasted mean duration of the incident; null unless it ended in every run
   * @param ended runs in which the incident ended or never began
   * @param failed share of the users' requests that failed, on average
   */
  public record Row(
      String variant, MeanInterval harm, @Nullable Duration lasted, int ended, double failed) {

    /** The number of its runs. */
    public int runs() {
      return harm.runs();
    }
  }

  /** Ranks variants by their runs, at least one each; the one named base chooses the measure. */
  public static Ranking of(Map<String, List<RemedyResult>> variants) {
    List<RemedyResult> all = variants.values().stream().flatMap(List::stream).toList();
    boolean hurtsUsers =
        variants.getOrDefault(Scenario.BASE, all).stream()
            .anyMatch(run -> Measure.FAILED_REQUESTS.of(run) >= TIE);
    Measure measure = hurtsUsers ? Measure.FAILED_REQUESTS : Measure.VIOLATED_TIME;
    List<Row> rows = new ArrayList<>();
    variants.forEach((name, runs) -> rows.add(row(name, runs, measure)));
    rows.sort(
        Comparator.comparingLong((Row row) -> Math.round(row.harm().mean() / TIE))
            .thenComparing(Row::lasted, Comparator.nullsLast(Comparator.naturalOrder())));
    return new Ranking(measure, rows);
  }

  private static Row row(String name, List<RemedyResult> runs, Measure measure) {
    List<Duration> lasted =
        runs.stream().map(RemedyResult::lasted).filter(Objects::nonNull).toList();
    Duration mean =
        lasted.size() < runs.size()
            ? null
            : lasted.stream().reduce(Duration.ZERO, Duration::plus).dividedBy(lasted.size());
    return new Row(
        name,
        MeanInterval.of(runs.stream().map(measure::of).toList()).ofShares(),
        mean,
        lasted.size(),
        runs.stream().mapToDouble(Measure.FAILED_REQUESTS::of).average().orElse(0));
  }

  /** The row of a variant, if it is ranked. */
  public Optional<Row> row(String variant) {
    return rows.stream().filter(row -> row.variant().equals(variant)).findFirst();
  }

  /** The mitigations that help, the best first; none where the base is not among the variants. */
  public List<Row> helpful() {
    return row(Scenario.BASE)
        .map(base -> rows.stream().filter(row -> !row.equals(base) && helps(row, base)).toList())
        .orElse(List.of());
  }

  private static boolean helps(Row row, Row without) {
    if (row.failed() >= without.failed() + TIE) {
      return false; // more requests fail, whatever else improves
    }
    double less = without.harm().mean() - row.harm().mean();
    return less >= Math.max(TIE, HELP_MIN * without.harm().mean())
        || (less > -TIE && isShorter(row.lasted(), without.lasted()));
  }

  private static boolean isShorter(@Nullable Duration lasted, @Nullable Duration without) {
    return lasted != null
        && (without == null || lasted.toNanos() < (1 - HELP_MIN) * without.toNanos());
  }
}
