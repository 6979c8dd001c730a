package dev.cascade.cli.incidents;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A generated table of {@code docs/incidents}; {@code tables.yaml} explains its fields. */
record Table(
    String name,
    String page,
    String run,
    List<Long> seeds,
    Map<String, Measure> measures,
    String head,
    List<Row> rows) {
  private static final Pattern FIGURE = Pattern.compile("\\{(.+?)}");
  private static final Pattern COMPARISON =
      Pattern.compile("(\\S+) ([<=>]) (\\S+)(?: \\* (\\S+))?");
  private static final String BASE = "base.";

  record Row(@Nullable String variant, String text, @Nullable List<String> requires) {}

  /** Gives a measure's value by the arguments of {@code cascade run} and the measure's name. */
  interface Values extends ToDoubleBiFunction<String, String> {}

  Measure measure(String measure) {
    return requireNonNull(measures.get(measure), () -> name + " has no measure " + measure);
  }

  /** Returns the page's text with this table between its markers. */
  String writtenInto(String text, Values values) {
    String marker = "<!-- measured: " + name + " -->\n";
    int start = text.indexOf(marker);
    int end = text.indexOf("<!-- end -->", start);
    if (start < 0 || end < 0) {
      throw new IllegalStateException(page + " lacks the marker " + marker);
    }
    return text.substring(0, start) + marker + markdown(values) + text.substring(end);
  }

  String markdown(Values values) {
    return "\n    ./cascade run %s %s %s\n\n| %s |\n|%s\n%s\n"
        .formatted(
            run,
            seeds.size() == 1 ? "--seed" : "--seeds",
            seeds.stream().map(String::valueOf).collect(joining(",")),
            head,
            "---|".repeat(head.split("\\|", -1).length),
            rows.stream().map(row -> line(row, values)).collect(joining()));
  }

  /** Returns the conditions that the values do not meet, each with its row. */
  List<String> contradictions(Values values) {
    return rows.stream()
        .flatMap(
            row ->
                (row.requires() == null ? List.<String>of() : row.requires())
                    .stream()
                        .filter(condition -> !holds(row, condition, values))
                        .map(condition -> name + " needs " + condition + ": " + line(row, values)))
        .toList();
  }

  private String line(Row row, Values values) {
    String cells = FIGURE.matcher(row.text()).replaceAll(at -> figure(row, at.group(1), values));
    return "| " + cells + " |\n";
  }

  private String figure(Row row, String term, Values values) {
    if (term.equals("variant")) {
      return "`" + row.variant() + "`";
    }
    if (COMPARISON.matcher(term).matches()) {
      return count(row, term, values) + " of " + seeds.size();
    }
    DoubleSummaryStatistics all =
        seeds.stream().mapToDouble(seed -> value(row, term, seed, values)).summaryStatistics();
    Measure measure = measure(term.replace(BASE, ""));
    String min = measure.format(all.getMin());
    String max = measure.format(all.getMax());
    return min.equals(max) ? min : min + " to " + max;
  }

  private boolean holds(Row row, String condition, Values values) {
    String[] parts = condition.split(" ", 2);
    long count = count(row, parts[1], values);
    return switch (parts[0]) {
      case "all" -> count == seeds.size();
      case "most" -> 2 * count > seeds.size();
      case "some" -> count > 0;
      default -> throw new IllegalArgumentException("Begin with all, most or some: " + condition);
    };
  }

  private long count(Row row, String comparison, Values values) {
    Matcher parts = COMPARISON.matcher(comparison);
    if (!parts.matches()) {
      throw new IllegalArgumentException("This is no comparison: " + comparison);
    }
    int sign = "<=>".indexOf(parts.group(2)) - 1;
    double factor = parts.group(4) == null ? 1 : Double.parseDouble(parts.group(4));
    return seeds.stream()
        .map(
            seed ->
                Double.compare(
                    value(row, parts.group(1), seed, values),
                    value(row, parts.group(3), seed, values) * factor))
        .filter(order -> Integer.signum(order) == sign)
        .count();
  }

  private double value(Row row, String term, long seed, Values values) {
    if (Character.isDigit(term.charAt(0))) {
      return Double.parseDouble(term);
    }
    String variant = term.startsWith(BASE) ? null : row.variant();
    String options =
        variant == null ? "" : (variant.startsWith("--") ? " " : " --mitigation ") + variant;
    return values.applyAsDouble(run + options + " --seed " + seed, term.replace(BASE, ""));
  }
}
