package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.Verdict;
import java.util.ArrayList;
import java.util.List;

/** The report's first screen: a summary and the system map. */
final class Opening {
  private static final int REMEDIES_MAX = 5;

  private final Html html;
  private final FinishedRun run;

  Opening(Html html, FinishedRun run) {
    this.html = html;
    this.run = run;
  }

  /** The verdict in a few words that cannot be misread. */
  static String verdict(FinishedRun run) {
    return switch (run.verdict()) {
      case PASS -> (run.isReproduced() ? reproduced(run) : "no outage") + ", as expected";
      case FAIL -> "not as expected";
      case INCONCLUSIVE -> "inconclusive";
    };
  }

  /** A violation counts as an outage only if users were affected. */
  private static String reproduced(FinishedRun run) {
    JsonNode answer = run.results().path("answer");
    boolean isHarmless = answer.has("harm") && answer.path("harm").isNull();
    return isHarmless ? "violation reproduced" : "outage reproduced";
  }

  void write(SystemMap map) {
    html.open("header").open("p", "class", "verdict");
    Marks.badge(html, style(), verdict(run));
    boolean isPlain = run.verdict() == Verdict.PASS;
    String reason = Reasons.of(run.ending(), run.verdict(), variant());
    html.element("span", isPlain ? mitigated() : reason, "class", "reason").close("p");
    html.element("h1", run.title());
    JsonNode sentences = run.results().path("answer").path("sentences");
    if (!sentences.isEmpty()) {
      html.open("p", "class", "answer");
      for (JsonNode sentence : sentences) {
        sentence(sentence.asText());
      }
      remedies();
      html.close("p");
    }
    failure();
    html.close("header").open("main");
    if (!map.isEmpty()) {
      map.write(html);
    }
  }

  /** Suggests mitigations if something went wrong and none was tried yet. */
  private void remedies() {
    JsonNode answer = run.results().path("answer");
    List<String> untried = new ArrayList<>();
    answer.path("untried").forEach(name -> untried.add("`" + name.asText() + "`"));
    boolean isHurt = answer.hasNonNull("harm") || answer.hasNonNull("violated");
    if (!isHurt || untried.isEmpty() || !answer.path("remedies").isEmpty()) {
      return;
    }
    int more = untried.size() - REMEDIES_MAX;
    sentence(
        "What would have helped? `%s --what-helps` tries %s%s."
            .formatted(
                run.about().path("command").asText(),
                String.join(", ", untried.subList(0, Math.min(REMEDIES_MAX, untried.size()))),
                more > 0 ? " and %d more".formatted(more) : ""));
  }

  /** Writes a sentence, rendering text between backticks as code. */
  private void sentence(String text) {
    String[] parts = text.split("`", -1);
    html.open("span");
    for (int i = 0; i < parts.length; i++) {
      if (i % 2 == 0) {
        html.text(parts[i]);
      } else {
        html.element("code", parts[i]);
      }
    }
    html.close("span");
  }

  private String style() {
    return run.verdict() == Verdict.PASS && run.isReproduced()
        ? Marks.OUTAGE
        : Marks.style(run.verdict());
  }

  private String mitigated() {
    return run.about().path("mitigations").isEmpty()
        ? "without mitigations"
        : "with " + run.mitigations();
  }

  private String variant() {
    return run.about().path("mitigations").isEmpty() ? "the base" : run.mitigations();
  }

  private void failure() {
    JsonNode failure = run.results().path("failure");
    if (failure.isMissingNode()) {
      return;
    }
    html.open("section", "class", "failure").element("h2", "What failed");
    html.element("p", failure.path("message").asText());
    html.element(
        "p",
        "%s, at %s, %s"
            .formatted(
                failure.path("kind").asText(),
                Amounts.time(failure.path("time").decimalValue()),
                failure.path("actor").asText()),
        "class",
        "quiet");
    html.open("pre");
    failure.path("lastEvents").forEach(line -> html.text(line.asText() + "\n"));
    html.close("pre").close("section");
  }
}
