package dev.cascade.cli.audit;

import dev.cascade.cli.report.Html;
import dev.cascade.cli.text.Figures;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReport.Row;
import dev.cascade.study.audit.system.Flow;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The table of an audit's experiments by its flows, grouped by the faulty part. */
final class FaultMatrix {
  /** With more columns their headings are turned upright. */
  private static final int LEVEL_COLUMNS_MAX = 6;

  /** Cells are shaded from this share on. */
  private static final double MOST = 0.5;

  /** In a metastable experiment, harm that lasts this long after the fault's end is marked. */
  private static final int OUTLASTING_SECONDS = 45;

  private static final String BYSTANDER = "◆";
  private static final String OUTLASTS = "►";

  private final Html html;
  private final AuditReport report;

  private FaultMatrix(Html html, AuditReport report) {
    this.html = html;
    this.report = report;
  }

  /** Writes the section, unless there was no experiment. */
  static void write(Html html, AuditReport report) {
    if (!report.experiments().isEmpty()) {
      new FaultMatrix(html, report).section();
    }
  }

  private void section() {
    html.section("matrix", "Faults by endpoints");
    html.element(
        "p",
        "%s by %s. A cell has the share of requests that fail or are slow in the worst 10 s, beyond the undisturbed run, and says which prevails."
            .formatted(
                Figures.count(report.experiments().size(), "experiment"),
                Figures.count(
                    report.flows().stream().filter(flow -> !flow.hasMessages()).count(),
                    "endpoint")),
        "class",
        "quiet");
    html.open("ul", "class", "legend");
    html.element("li", "empty: no impact beyond chance");
    html.element("li", BYSTANDER + " bystander: never uses the faulty part");
    html.element(
        "li",
        "%s outlasts: still affected %d s after the fault, in a metastable run"
            .formatted(OUTLASTS, OUTLASTING_SECONDS));
    html.close("ul");
    html.open(
        "div", "class", "matrix", "tabindex", "0", "role", "region", "aria-label", "Experiments");
    html.open("table", "class", report.flows().size() > LEVEL_COLUMNS_MAX ? "upright" : "level");
    html.open("thead").open("tr").element("th", "Fault", "scope", "col");
    for (Flow flow : report.flows()) {
      html.open("th", "scope", "col").open("span");
      Pattern.compile("(?=/)")
          .splitAsStream(flow.words(report.flows()))
          .forEach(segment -> html.text(segment).open("wbr"));
      html.close("span").close("th");
    }
    html.close("tr").close("thead");
    report.experiments().stream()
        .collect(Collectors.groupingBy(FaultMatrix::part, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .sorted(Comparator.comparingInt(group -> firstRank(group.getValue())))
        .forEach(this::group);
    html.close("table").close("div").close("section");
  }

  /** The heading of an experiment's group. */
  private static String part(Row row) {
    List<String> parts = row.faults().stream().map(FaultMatrix::part).distinct().toList();
    return parts.size() == 1 ? parts.get(0) : "Two faults at once";
  }

  private static String part(Trigger fault) {
    if (fault.action().equals("change-rate")) {
      return "More load";
    }
    return fault.target().startsWith("zone:")
        ? "Lost zones"
        : fault.target().replaceFirst("/writer$", "");
  }

  private static int firstRank(List<Row> rows) {
    return rows.stream()
        .mapToInt(row -> Objects.requireNonNullElse(row.finding(), Integer.MAX_VALUE))
        .min()
        .orElseThrow();
  }

  private void group(Map.Entry<String, List<Row>> group) {
    html.open("tbody").open("tr", "class", "part");
    html.element("th", group.getKey(), "scope", "rowgroup");
    html.element("td", "", "colspan", String.valueOf(report.flows().size())).close("tr");
    group.getValue().forEach(this::row);
    html.close("tbody");
  }

  private void row(Row row) {
    html.open("tr").open("th", "scope", "row").text(row.words() + " ");
    if (row.finding() != null) {
      html.element("a", "finding " + row.finding(), "href", "#finding-" + row.finding());
    } else if (row.kind() != null) {
      html.element("span", row.kind().label() + ", in no finding", "class", "quiet");
    } else if (!row.harms().isEmpty()) {
      html.element(
          "span",
          report.properties().isEmpty() ? "no finding" : "properties hold",
          "class",
          "quiet");
    }
    html.close("th");
    for (Flow flow : report.flows()) {
      row.harms().stream()
          .filter(harm -> harm.flow().equals(flow))
          .findFirst()
          .ifPresentOrElse(harm -> cell(row, harm), () -> html.element("td", ""));
    }
    html.close("tr");
  }

  private void cell(Row row, Harm harm) {
    int seconds = row.faults().stream().mapToInt(Trigger::seconds).max().orElse(0);
    boolean outlasts =
        row.kind() == Kind.METASTABLE && harm.untilSeconds() >= seconds + OUTLASTING_SECONDS;
    String how = harm.isFailure() ? "fail" : "slow";
    html.open(
        "td",
        "class",
        how
            + (harm.worstShare() >= MOST ? " most" : "")
            + (harm.isBystander() || outlasts ? " surprise" : ""),
        "title",
        harm.flow().words(report.flows()) + ": " + AuditWords.harm(harm));
    html.element("b", Math.round(100 * harm.worstShare()) + "%").text(" " + how);
    if (harm.isBystander()) {
      html.element("i", BYSTANDER, "role", "img", "aria-label", "bystander");
    }
    if (outlasts) {
      html.element("i", OUTLASTS, "role", "img", "aria-label", "outlasts");
    }
    html.close("td");
  }
}
