package dev.cascade.cli.report;

import dev.cascade.property.Conclusion.Match;
import dev.cascade.run.Shell;
import dev.cascade.run.result.PropertyReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The property table: each property's rule, result and worst value, and the causes of violations.
 */
final class PropertyTable {
  private static final List<String> HEADINGS =
      List.of("", "property", "result", "expected", "=measured", "=first violation", "=longest");

  private final Html html;
  private final FinishedRun run;
  private final Map<String, List<String>> whys;

  /**
   * Writes into a page.
   *
   * @param whys explanation lines by violated property
   */
  PropertyTable(Html html, FinishedRun run, Map<String, List<String>> whys) {
    this.html = html;
    this.run = run;
    this.whys = whys;
  }

  void write() {
    html.section("properties", "Properties");
    if (run.properties().isEmpty()) {
      html.element("p", "The scenario has none.", "class", "quiet").close("section");
      return;
    }
    html.open("div", "class", "wide").open("table", "class", "properties");
    html.head(HEADINGS.toArray(String[]::new));
    for (PropertyReport property : run.properties()) {
      html.open("tr").open("td");
      Marks.write(html, property.result(), property.conclusion());
      html.close("td").open("th", "scope", "row").text(property.name());
      html.element("code", JudgedCharts.rule(property), "class", "rule");
      notes(property);
      askWhy(property);
      html.close("th");
      html.open("td", "data-head", "result").text(Outcomes.result(property));
      html.element(
          "span", Marks.words(property.conclusion()), "class", "note " + Marks.style(property));
      html.close("td");
      cell("expected", Outcomes.expected(property), "");
      cell("measured", Outcomes.measured(property, run.units()), "number");
      cell("first violation", Outcomes.time(property.firstViolation()), "number");
      cell("longest", Outcomes.longest(property), "number");
      html.close("tr");
      why(property.name());
    }
    html.close("tbody").close("table").close("div").close("section");
  }

  /** Writes a cell that carries its own heading for narrow screens. */
  private void cell(String heading, String text, String style) {
    html.element(
        "td",
        text,
        "class",
        text.equals(Outcomes.NOTHING) ? style + " none" : style,
        "data-head",
        heading);
  }

  /** Writes the command that explains the first violation, if the run can be repeated. */
  private void askWhy(PropertyReport property) {
    String name = property.name();
    if (!run.about().isRealTime() && property.firstViolation() != null && !whys.containsKey(name)) {
      String command = "./cascade why %s %s".formatted(run.argument(), Shell.quoted(name));
      html.open("span", "class", "note").text("why: ").element("code", command).close("span");
    }
  }

  /** Writes the explanation of the first violation in its own row. */
  private void why(String property) {
    List<String> lines = whys.get(property);
    if (lines != null) {
      html.open("tr", "class", "why")
          .open("td")
          .close("td")
          .open("td", "colspan", Integer.toString(HEADINGS.size() - 1));
      html.open("details").element("summary", "why " + property);
      html.element("pre", String.join("\n", lines)).close("details").close("td").close("tr");
    }
  }

  private void notes(PropertyReport property) {
    List<String> notes = new ArrayList<>();
    notes.add(property.rule().getOrDefault("description", ""));
    if (property.conclusion() != Match.MET) {
      notes.add(property.reasoning());
    }
    notes.add(Objects.requireNonNullElse(property.reason(), ""));
    for (PropertyReport.Threshold threshold : property.thresholds()) {
      notes.add(Outcomes.threshold(threshold));
    }
    notes.addAll(property.notes());
    for (String note : notes) {
      if (!note.isBlank()) {
        html.element("span", note, "class", "note");
      }
    }
  }
}
