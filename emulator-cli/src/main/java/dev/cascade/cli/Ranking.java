package dev.cascade.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.property.MeanInterval;
import dev.cascade.random.DurationText;
import dev.cascade.run.result.Answer;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Variants of a scenario, the best first: by the share of failed requests, or without users by the
 * share of time in which a property was violated, and then by how long it lasted.
 */
final class Ranking {
  private static final double CONFIDENCE = 0.95;

  /** Differences below 0.1 percentage points count as ties. */
  private static final double STEP = 0.001;

  /** Minimum relative improvement for a mitigation to count as helpful. */
  private static final double HELP_MIN = 0.1;

  private static final int NAMED_MAX = 3;
  private static final int COLUMNS = 80;

  /**
   * One variant over all seeds.
   *
   * @param variant its name
   * @param felt share of failed requests or of violated time, 0 to 1
   * @param lasted mean duration of the incident; null unless it ended in every run
   * @param ended runs in which the incident ended or never began
   * @param runs total number of runs
   * @param failed share of the users' requests that failed, on average
   */
  record Row(
      String variant,
      MeanInterval felt,
      @Nullable Duration lasted,
      int ended,
      int runs,
      double failed) {}

  private final List<Row> rows;
  private final boolean ofUsers;
  private final @Nullable Row base;

  /** Ranks variants by their runs, of one or more seeds. */
  Ranking(Map<String, List<Answer.Remedy>> variants) {
    this.ofUsers =
        variants.getOrDefault(VariantRuns.BASE, all(variants)).stream()
            .anyMatch(Ranking::hurtsUsers);
    List<Row> all = new ArrayList<>();
    variants.forEach((name, runs) -> all.add(row(name, runs)));
    this.base =
        all.stream().filter(row -> row.variant().equals(VariantRuns.BASE)).findFirst().orElse(null);
    all.sort(
        Comparator.comparingLong((Row row) -> Math.round(row.felt().mean() / STEP))
            .thenComparing(Row::lasted, Comparator.nullsLast(Comparator.naturalOrder())));
    this.rows = List.copyOf(all);
  }

  private static List<Answer.Remedy> all(Map<String, List<Answer.Remedy>> variants) {
    return variants.values().stream().flatMap(List::stream).toList();
  }

  private static double failedShare(Answer.Remedy run) {
    Double failed = run.toll().failedShare();
    return failed == null ? 0 : failed;
  }

  private static boolean hurtsUsers(Answer.Remedy run) {
    return failedShare(run) >= STEP;
  }

  private Row row(String name, List<Answer.Remedy> runs) {
    List<Double> felt = runs.stream().map(this::felt).toList();
    List<Duration> lasted =
        runs.stream().map(Answer.Remedy::lasted).filter(Objects::nonNull).toList();
    Duration mean =
        lasted.size() < runs.size()
            ? null
            : lasted.stream().reduce(Duration.ZERO, Duration::plus).dividedBy(lasted.size());
    return new Row(
        name,
        MeanInterval.of(felt, CONFIDENCE).ofShares(),
        mean,
        lasted.size(),
        runs.size(),
        runs.stream().mapToDouble(Ranking::failedShare).average().orElse(0));
  }

  private double felt(Answer.Remedy run) {
    return ofUsers ? failedShare(run) : run.toll().violatedShare();
  }

  /** The best first. */
  List<Row> rows() {
    return rows;
  }

  /** The mitigation that helps most; empty if none does. */
  Optional<String> best() {
    return helpful().stream().map(Row::variant).findFirst();
  }

  /** Heading of the column of numbers. */
  String heading() {
    return ofUsers ? "failed requests" : "time with a violation";
  }

  /** The mitigations that help, the best first; none where the base is not among the variants. */
  private List<Row> helpful() {
    Row without = base;
    return without == null
        ? List.of()
        : rows.stream().filter(row -> !row.equals(without) && helps(row, without)).toList();
  }

  private static boolean helps(Row row, Row without) {
    if (row.failed() >= without.failed() + STEP) {
      return false; // more requests fail, whatever else improves
    }
    double less = without.felt().mean() - row.felt().mean();
    return less >= Math.max(STEP, HELP_MIN * without.felt().mean())
        || (less > -STEP && isShorter(row.lasted(), without.lasted()));
  }

  private static boolean isShorter(@Nullable Duration lasted, @Nullable Duration without) {
    return lasted != null
        && (without == null || lasted.toNanos() < (1 - HELP_MIN) * without.toNanos());
  }

  /**
   * Returns the closing sentence, which names the best mitigations.
   *
   * @param opening start of the sentence, such as {@code What helps most}
   */
  String sentence(String opening) {
    Row without = base;
    List<Row> helpful = helpful();
    if (without == null) {
      return opening + ": unknown, as there is no run without mitigations.";
    }
    if (without.felt().mean() < STEP && Duration.ZERO.equals(without.lasted())) {
      return opening + ": nothing is needed.";
    }
    if (helpful.isEmpty()) {
      return opening + ": none of the scenario's mitigations.";
    }
    StringBuilder named = new StringBuilder(opening).append(": ");
    for (int i = 0; i < Math.min(NAMED_MAX, helpful.size()); i++) {
      Row row = helpful.get(i);
      named.append(i == 0 ? "" : ", then ").append(row.variant()).append(" (");
      named.append(percent(row.felt().mean()));
      if (i == 0) {
        named
            .append(ofUsers ? " of the run's requests fail" : " of the time has a violation")
            .append(", without it ")
            .append(percent(without.felt().mean()));
      }
      named.append(')');
    }
    return named.append('.').toString();
  }

  /** Share of requests or time, with its interval where there are several seeds. */
  static String felt(Row row) {
    MeanInterval felt = row.felt();
    return row.runs() == 1
        ? percent(felt.mean())
        : "%s (%s to %s)"
            .formatted(percent(felt.mean()), percent(felt.low()), percent(felt.high()));
  }

  /** Formats the duration of the incident. */
  static String lasted(Row row) {
    Duration lasted = row.lasted();
    if (lasted != null) {
      return lasted.isZero() ? "nothing happened" : DurationText.rounded(lasted);
    }
    return row.runs() == 1 || row.ended() == 0
        ? "to the end"
        : "to the end in %d of %d".formatted(row.runs() - row.ended(), row.runs());
  }

  private static String percent(double share) {
    double percent = 100 * share;
    if (percent > 0 && percent < 0.05) {
      return "under 0.1 %";
    }
    return percent < 10
        ? Figures.of(Math.rint(10 * percent) / 10) + " %"
        : Math.round(percent) + " %";
  }

  /** Prints the sentence, then a line for each variant. */
  void print(String opening, Paint paint, String seeds, PrintWriter out) {
    Wrapping.of("  " + sentence(opening), 2, COLUMNS).forEach(out::println);
    out.println();
    out.println("  " + paint.bold("RANKING") + "  (" + seeds + ")");
    Table table = new Table();
    table.row("", "", heading(), "lasted");
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      table.row(i + 1 + ".", row.variant(), felt(row), lasted(row));
    }
    out.println(table.text("    "));
  }

  /** Returns the ranking as a block of the comparison page. */
  ComparePage.Block block() {
    List<ComparePage.Row> cells = new ArrayList<>();
    for (Row row : rows) {
      cells.add(new ComparePage.Row(row.variant(), "", List.of(felt(row), lasted(row))));
    }
    return new ComparePage.Block(
        ofUsers ? "What users felt" : "Violated properties",
        "",
        List.of(heading(), "lasted"),
        cells);
  }

  /**
   * Adds its variant's rank to each run's JSON.
   *
   * @param runs the run summaries
   * @param variants the variant of each run, in the same order
   */
  void addTo(ArrayNode runs, List<String> variants) {
    for (int i = 0; i < runs.size(); i++) {
      String variant = variants.get(i);
      for (int place = 0; place < rows.size(); place++) {
        Row row = rows.get(place);
        if (row.variant().equals(variant)) {
          Duration lasted = row.lasted();
          ((ObjectNode) runs.get(i))
              .putObject("ranking")
              .put("variant", variant)
              .put("place", place + 1)
              .put("by", ofUsers ? "failedShare" : "violatedShare")
              .put("mean", row.felt().mean())
              .put("low", row.felt().low())
              .put("high", row.felt().high())
              .put("lastedSeconds", lasted == null ? null : (Double) (lasted.toMillis() / 1e3));
        }
      }
    }
  }
}
