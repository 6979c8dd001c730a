package dev.cascade.cli.text;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.cli.report.Marks;
import dev.cascade.cli.text.Digest.Priority;
import dev.cascade.cli.text.Digest.Section;
import dev.cascade.property.MeanInterval;
import dev.cascade.property.Result;
import dev.cascade.random.DurationText;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Toll;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.compare.Lead;
import dev.cascade.study.compare.Ranking;
import dev.cascade.study.compare.Ranking.Row;
import dev.cascade.study.compare.Score;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a {@link Ranking} as a sentence, a table, a block of a page, or JSON. */
public final class RankingText {
  private static final int COLUMNS = 80;
  private static final int NOTE_INDENT = 10;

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
    return switch (ranking.measure()) {
      case FAILED_REQUESTS -> "not served";
      case VIOLATED_TIME -> "time with a violation";
      case HARM -> "harm";
    };
  }

  /**
   * Returns the closing sentence, which names the best mitigations.
   *
   * @param opening start of the sentence, such as {@code What helps most}
   */
  public String sentence(String opening) {
    return opening
        + ": "
        + ranking
            .row(Scenario.BASE)
            .map(base -> new RankingSentence(ranking, base).text())
            .orElse("unknown, as there is no run without mitigations.");
  }

  /** Returns the best mitigations as labelled lines, each after an opening that may be empty. */
  public List<Line> fixes(String opening) {
    return ranking
        .row(Scenario.BASE)
        .map(base -> new RankingSentence(ranking, base).lines(opening))
        .orElse(List.of());
  }

  /** The sign of a variant's properties, and how many hold in every run; empty without any. */
  public static String holds(Row row) {
    if (row.properties() == 0) {
      return "";
    }
    long open =
        Stream.of(row.violated(), row.evaded(), row.unknown())
            .flatMap(List::stream)
            .distinct()
            .count();
    Result result =
        !row.violated().isEmpty() ? Result.VIOLATED : open > 0 ? Result.UNKNOWN : Result.HOLDS;
    return "%s %d/%d"
        .formatted(Marks.sign(result), Math.max(0, row.properties() - open), row.properties());
  }

  /** A note beside the numbers of a variant: its harm by load, and its costs. */
  public String note(Row row) {
    List<String> notes = new ArrayList<>();
    if (!row.isComparable()) {
      notes.add("not compared: its runs have another length");
    }
    List<String> harmed =
        ranking.loads().stream().filter(load -> row.load(load).unserved() >= Ranking.TIE).toList();
    if (!harmed.isEmpty() && (!ofUsers || ranking.loadsDiffer())) {
      notes.add("not served: " + byLoad(row, ofUsers ? ranking.loads() : harmed));
    }
    Toll.OtherHarm other = row.otherHarm();
    notes.add(share("slow", other.slow()));
    notes.add(share("late messages", other.late()));
    notes.add(share("lost messages", other.lost()));
    notes.add(turnedDown(row, ranking.loads()));
    if (!row.evaded().isEmpty()) {
      notes.add("not judged at the full load: " + String.join(", ", row.evaded()));
    }
    if (!ranking.brokenBy(row).isEmpty()) {
      notes.add("newly violates " + String.join(", ", ranking.brokenBy(row)));
    }
    notes.removeIf(String::isEmpty);
    return String.join("; ", notes);
  }

  private static String share(String what, double share) {
    return share < Ranking.TIE ? "" : what + ": " + percent(share);
  }

  /** The share of messages that a variant loses or moves to dead letters, as a clause. */
  public static String lostMessages(Row row) {
    return percent(row.otherHarm().lost()) + " of messages lost";
  }

  static String byLoad(Row row, List<String> loads) {
    return loads.stream()
        .map(load -> load + " " + percent(row.load(load).unserved()))
        .collect(Collectors.joining(", "));
  }

  /** Says which loads a variant turns down; empty if it turns down none. */
  static String turnedDown(Row row, List<String> loads) {
    String words =
        loads.stream()
            .map(row::load)
            .filter(load -> load.turnedDown() > 0)
            .map(load -> load.load() + " by " + percent(load.turnedDown()))
            .collect(Collectors.joining(", "));
    return words.isEmpty() ? "" : "turns down " + words;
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
    if (row.locksOut()) {
      return "no recovery";
    }
    if (row.scores().stream().anyMatch(Score::throttles)) {
      return "throttled for a time";
    }
    if (lasted != null) {
      boolean isHarmed = row.mean(Lead.Criterion.UNSERVED) >= Ranking.TIE;
      String none = isHarmed ? "no distinct outage" : "no outage";
      return lasted.isZero() ? none : DurationText.rounded(lasted);
    }
    return row.runs() == 1 || row.ended() == 0
        ? "to the end"
        : "to the end in %d of %d".formatted(row.runs() - row.ended(), row.runs());
  }

  /** Formats a share from 0 to 1. */
  public static String percent(double share) {
    double percent = 100 * share;
    if (percent > 0 && percent < 0.05) {
      return "under 0.1 %";
    }
    if (percent > 99.5 && percent < 99.95) {
      return Figures.of(Math.rint(10 * percent) / 10) + " %";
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
    List<String> lines = lines(RankingText::harm);
    boolean isTooWide = lines.stream().anyMatch(line -> line.length() > COLUMNS);
    if (isTooWide) {
      lines = lines(row -> percent(row.harm().mean()));
    }
    out.println(lines.get(0));
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      out.println(lines.get(i + 1));
      String low = percent(row.harm().low());
      String high = percent(row.harm().high());
      String interval = isTooWide && !low.equals(high) ? "interval: " + low + " to " + high : "";
      for (String note : List.of(interval, note(row))) {
        if (!note.isEmpty()) {
          Wrapping.of(" ".repeat(NOTE_INDENT) + note, NOTE_INDENT, COLUMNS)
              .forEach(line -> out.println(paint.dim(line)));
        }
      }
    }
    out.println();
  }

  /** Adds the table and the sentence to a digest. A row is never shown without its note. */
  public void addToDigest(Digest digest, String opening, Paint paint, String seeds) {
    List<String> lines = lines(RankingText::harm);
    if (Wrapping.rows(lines) > lines.size()) {
      lines = lines(row -> percent(row.harm().mean()));
      digest.omit("intervals");
    }
    Section table =
        digest.section(4, "  " + paint.bold("RANKING") + "  (" + seeds + ")", lines.get(0));
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      List<String> item = new ArrayList<>(Digest.wrapped(lines.get(i + 1), NOTE_INDENT));
      if (!note(row).isEmpty()) {
        Digest.wrapped(" ".repeat(NOTE_INDENT) + note(row), NOTE_INDENT)
            .forEach(line -> item.add(paint.dim(line)));
      }
      boolean isBestOrBase = i == 0 || row.variant().equals(Scenario.BASE);
      table.lines(isBestOrBase ? Priority.RESULT : Priority.EXPLANATION, "variant", item);
    }
    addSentences(digest, sentence(opening));
  }

  /**
   * Adds a text that begins with a {@link #sentence}: the best mitigations, then costs and doubts.
   */
  private static void addSentences(Digest digest, String text) {
    Section section = digest.section(2);
    Priority priority = Priority.ANSWER;
    for (String sentence : text.split("(?<=\\.) ", -1)) {
      section.sentence(priority, sentence);
      priority = Priority.DOUBT;
    }
  }

  private List<String> lines(Function<Row, String> harm) {
    Table table = new Table();
    table.row("", "", holdsHeading(), heading(), "lasted");
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      table.row(i + 1 + ".", row.variant(), holds(row), harm.apply(row), lasted(row));
    }
    return table.text("    ").lines().toList();
  }

  private String holdsHeading() {
    return rows.stream().anyMatch(row -> row.properties() > 0) ? "hold" : "";
  }

  /** Returns the ranking as a block of the comparison page. */
  public ComparePage.Block block() {
    List<ComparePage.Row> cells = new ArrayList<>();
    for (Row row : rows) {
      cells.add(
          new ComparePage.Row(
              row.variant(), List.of(holds(row), harm(row), lasted(row), note(row))));
    }
    return new ComparePage.Block(
        ranking.measure() == Ranking.Measure.VIOLATED_TIME
            ? "Violated properties"
            : "What users felt",
        "",
        List.of(holdsHeading(), heading(), "lasted", ""),
        cells);
  }

  /** Adds its variant's rank to a run's JSON. */
  public void addTo(ObjectNode run, String variant) {
    Row row = ranking.row(variant).orElse(null);
    if (row != null) {
      Duration lasted = row.lasted();
      ObjectNode json = run.putObject("ranking");
      json.put("variant", variant)
          .put("place", rows.indexOf(row) + 1)
          .put(
              "by",
              switch (ranking.measure()) {
                case FAILED_REQUESTS -> "failedShare";
                case VIOLATED_TIME -> "violatedShare";
                case HARM -> "harm";
              })
          .put("harm", row.mean(Lead.Criterion.HARM))
          .put("mean", row.harm().mean())
          .put("low", row.harm().low())
          .put("high", row.harm().high())
          .put("lastedSeconds", lasted == null ? null : (Double) (lasted.toMillis() / 1e3));
      json.put("comparable", row.isComparable()).put("locksOut", row.locksOut());
      row.violated().forEach(json.putArray("violated")::add);
      row.evaded().forEach(json.putArray("evaded")::add);
      ranking.harmedBy(row).forEach(json.putArray("shiftsHarmTo")::add);
      ranking.closeTo(row).stream().map(Row::variant).forEach(json.putArray("closeTo")::add);
      ArrayNode loads = json.putArray("loads");
      for (String name : ranking.loads()) {
        loads
            .addObject()
            .put("name", name)
            .put("unserved", row.load(name).unserved())
            .put("turnedDown", row.load(name).turnedDown());
      }
    }
  }
}
