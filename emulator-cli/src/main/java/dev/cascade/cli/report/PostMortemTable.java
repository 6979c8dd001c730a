package dev.cascade.cli.report;

import dev.cascade.property.ClockTime;
import dev.cascade.run.result.TimelineReport;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The timeline of a post-mortem beside the run's: expected, measured, in time or not. */
final class PostMortemTable {
  private PostMortemTable() {}

  /** Writes it. */
  static void write(Html html, List<TimelineReport> timeline) {
    html.open("div", "class", "wide").open("table", "class", "properties");
    html.open("thead").open("tr");
    for (String heading : new String[] {"", "entry", "clock"}) {
      html.element("th", heading, "scope", "col");
    }
    for (String heading : new String[] {"expected", "measured", "off by", "tolerance"}) {
      html.element("th", heading, "scope", "col", "class", "number");
    }
    html.close("tr").close("thead").open("tbody");
    timeline.forEach(entry -> row(html, entry));
    html.close("tbody").close("table").close("div");
  }

  private static void row(Html html, TimelineReport entry) {
    boolean given = entry.kind().equals("given");
    ClockTime clock = ClockTime.of(entry.clock());
    html.open("tr").open("td");
    if (entry.conclusion() != null) {
      Marks.write(html, entry.result(), entry.conclusion());
    }
    html.close("td").open("th", "scope", "row").text(entry.name());
    for (String note : Arrays.asList(entry.description(), given ? "" : entry.reason())) {
      if (note != null && !note.isBlank()) {
        html.element("span", note, "class", "note");
      }
    }
    html.close("th").element("td", entry.clock());
    html.element("td", expected(entry, clock), "class", "number");
    html.element("td", Outcomes.time(entry.measured()), "class", "number");
    html.element("td", given ? "given" : clock.isBound() ? "" : late(entry), "class", "number");
    html.element(
        "td",
        given || clock.isBound() ? "" : "±" + Outcomes.time(entry.tolerance()),
        "class",
        "number");
    html.close("tr");
  }

  private static String expected(TimelineReport entry, ClockTime clock) {
    Duration expected = entry.expected();
    return expected == null
        ? Outcomes.time(expected)
        : clock.expectation(entry.tolerance(), shift -> Outcomes.time(expected.plus(shift)));
  }

  private static String late(TimelineReport entry) {
    if (entry.expected() == null || entry.measured() == null) {
      return "–";
    }
    Duration late = entry.measured().minus(entry.expected());
    return (late.isNegative() ? "−" : "+") + Amounts.time(late.abs());
  }
}
