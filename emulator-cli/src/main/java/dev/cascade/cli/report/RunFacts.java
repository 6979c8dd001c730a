package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;

/** Report section with the scenario's description, the run's parameters and the repeat command. */
final class RunFacts {
  private final Html html;
  private final FinishedRun run;

  RunFacts(Html html, FinishedRun run) {
    this.html = html;
    this.run = run;
  }

  void write() {
    JsonNode about = run.about();
    JsonNode results = run.results();
    html.section("run", "What was run");
    String description = results.path("description").asText("");
    if (!description.isBlank() && !description.equals("null")) {
      // Single line breaks are only wrapping; blank lines separate paragraphs.
      for (String paragraph : description.strip().split("\\R\\s*\\R", -1)) {
        html.element("p", paragraph.replaceAll("\\s+", " "), "class", "description");
      }
    }
    html.open("dl", "class", "facts");
    fact("scenario", about.path("scenario").asText());
    fact("seed", about.path("seed").asText());
    fact("mitigations", run.mitigations());
    fact("emulated", Amounts.time(results.path("virtualSeconds").decimalValue()));
    fact("messages", Amounts.number(results.path("messages").path("sent").decimalValue()));
    if (run.isRealTime()) {
      fact("time", "real, %d threads".formatted(about.path("shards").asInt()));
    } else {
      fact("trace", about.path("traceHash").asText());
    }
    html.close("dl");
    if (run.isRealTime()) {
      html.element("p", RealTimeWords.NOTE + " " + RealTimeWords.lag(about), "class", "notice");
    }
    for (String jvm : TeamworkWords.of(about)) {
      html.element("p", jvm, "class", "quiet");
    }
    String again = run.isRealTime() ? "run again with" : "repeat with";
    html.open("p", "class", "repeat").element("span", again, "class", "quiet").text(" ");
    html.element("code", about.path("command").asText()).close("p").close("section");
  }

  private void fact(String name, String value) {
    html.open("div").element("dt", name).element("dd", value).close("div");
  }
}
