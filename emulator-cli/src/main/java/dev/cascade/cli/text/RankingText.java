package dev.cascade.cli.text;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.property.MeanInterval;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.compare.Ranking;
import dev.cascade.study.compare.Ranking.Row;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Writes a {@link Ranking} as a sentence, a table, a block of a page, or JSON. */
public final class RankingText {
  private static final int NAMED_MAX = 3;
  private static final int COLUMNS = 80;

  private final Ranking ranking;
  private final List<Row> rows;
  private final boolean ofUsers;

  public RankingText(Ranking ranking) {
    this.ranking = ranking;
    this.rows = ranking.rows();
    this.ofUsers = ranking.measure() == Ranking.Measure.FAILED_REQUESTS;
  }

  /** Heading of the column of numbers. */
  public String heading() {
    return ofUsers ? "failed requests" : "time with a violation";
  }

  /**
   * Returns the closing sentence, which names the best mitigations.
   *
   * @param opening start of the sentence, such as {@code What helps most}
   */
  public String sentence(String opening) {
    Row without = ranking.row(Scenario.BASE).orElse(null);
    List<Row> helpful = ranking.helpful();
    if (without == null) {
      return opening + ": unknown, as there is no run without mitigations.";
    }
    if (without.harm().mean() < Ranking.TIE && Duration.ZERO.equals(without.lasted())) {
      return opening + ": nothing is needed.";
    }
    if (helpful.isEmpty()) {
      return opening + ": none of the scenario's mitigations.";
    }
    StringBuilder named = new StringBuilder(opening).append(": ");
    for (int i = 0; i < Math.min(NAMED_MAX, helpful.size()); i++) {
      Row row = helpful.get(i);
      named.append(i == 0 ? "" : ", then ").append(row.variant()).append(" (");
      named.append(percent(row.harm().mean()));
      if (i == 0) {
        named
            .append(ofUsers ? " of the run's requests fail" : " of the time has a violation")
            .append(", without it ")
            .append(percent(without.harm().mean()));
      }
      named.append(')');
    }
    return named.append('.').toString();
  }

  /** Share of requests or time, with its interval where there are several seeds. */
  public static String harm(Row row) {
    MeanInterval harm = row.harm();
    return row.runs() == 1
        ? percent(harm.mean())
        : "%s (%s to %s)"
            .formatted(percent(harm.mean()), percent(harm.low()), percent(harm.high()));
  }

  /** Formats the duration of the incident. */
  public static String lasted(Row row) {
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
  public void print(String opening, Paint paint, String seeds, PrintWriter out) {
    Wrapping.of("  " + sentence(opening), 2, COLUMNS).forEach(out::println);
    out.println();
    out.println("  " + paint.bold("RANKING") + "  (" + seeds + ")");
    Table table = new Table();
    table.row("", "", heading(), "lasted");
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      table.row(i + 1 + ".", row.variant(), harm(row), lasted(row));
    }
    out.println(table.text("    "));
  }

  /** Returns the ranking as a block of the comparison page. */
  public ComparePage.Block block() {
    List<ComparePage.Row> cells = new ArrayList<>();
    for (Row row : rows) {
      cells.add(new ComparePage.Row(row.variant(), List.of(harm(row), lasted(row))));
    }
    return new ComparePage.Block(
        ofUsers ? "What users felt" : "Violated properties",
        "",
        List.of(heading(), "lasted"),
        cells);
  }

  /** Adds its variant's rank to a run's JSON. */
  public void addTo(ObjectNode run, String variant) {
    Row row = ranking.row(variant).orElse(null);
    if (row != null) {
      Duration lasted = row.lasted();
      run.putObject("ranking")
          .put("variant", variant)
          .put("place", rows.indexOf(row) + 1)
          .put("by", ofUsers ? "failedShare" : "violatedShare")
          .put("mean", row.harm().mean())
          .put("low", row.harm().low())
          .put("high", row.harm().high())
          .put("lastedSeconds", lasted == null ? null : (Double) (lasted.toMillis() / 1e3));
    }
  }
}
