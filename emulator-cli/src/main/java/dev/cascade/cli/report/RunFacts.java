package dev.cascade.cli.report;

import dev.cascade.run.PortReport;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunInfo;

/** Report section with the scenario's description, the run's parameters and the repeat command. */
final class RunFacts {
  private final Html html;
  private final FinishedRun run;

  RunFacts(Html html, FinishedRun run) {
    this.html = html;
    this.run = run;
  }

  void write() {
    RunInfo about = run.about();
    Results results = run.results();
    html.section("run", "Scenario");
    String description = results.description();
    if (description != null && !description.isBlank()) {
      // Single line breaks are only wrapping; blank lines separate paragraphs.
      for (String paragraph : description.strip().split("\\R\\s*\\R", -1)) {
        html.element("p", paragraph.replaceAll("\\s+", " "), "class", "description");
      }
    }
    html.open("dl", "class", "facts");
    fact("scenario", about.scenario());
    fact("seed", Long.toString(about.seed()));
    fact("mitigations", run.mitigations());
    fact("emulated", Amounts.time(results.virtualTime()));
    fact("messages", Amounts.number(results.messages().sent()));
    if (about.isRealTime()) {
      fact("time", "real, %d threads".formatted(about.shards()));
    } else {
      fact("trace", String.valueOf(about.traceHash()));
    }
    html.close("dl");
    if (about.wallClockLag() != null) {
      html.element(
          "p",
          RealTimeWords.NOTE + " " + RealTimeWords.lag(about.wallClockLag(), about.virtualTime()),
          "class",
          "notice");
    }
    PortReport ports = about.realClients();
    if (ports != null) {
      html.element("p", ports.words(), "class", ports.isTooLate() ? "notice" : "quiet");
    }
    for (String jvm : TeamworkWords.of(about)) {
      html.element("p", jvm, "class", "quiet");
    }
    String again = about.isOpenToTrials() ? "repeat with" : "run again with";
    html.open("p", "class", "repeat").element("span", again, "class", "quiet").text(" ");
    html.element("code", about.command()).close("p").close("section");
  }

  private void fact(String name, String value) {
    html.open("div").element("dt", name).element("dd", value).close("div");
  }
}
