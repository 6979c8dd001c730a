package dev.cascade.cli.report;

import dev.cascade.run.Verdict;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Results;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
    return switch (run.results().verdict()) {
      case PASS -> (run.isReproduced() ? reproduced(run) : "no outage") + ", as expected";
      case FAIL -> "not as expected";
      case INCONCLUSIVE -> "inconclusive";
    };
  }

  /** A violation counts as an outage only if users were affected. */
  private static String reproduced(FinishedRun run) {
    Answer answer = run.results().answer();
    boolean isHarmless = answer != null && answer.harm() == null;
    return isHarmless ? "violation reproduced" : "outage reproduced";
  }

  void write(@Nullable MapPlayer map) {
    html.open("header").open("p", "class", "verdict");
    Marks.badge(html, style(), verdict(run));
    boolean isPlain = run.results().verdict() == Verdict.PASS;
    String reason = Reasons.of(run.results());
    html.element("span", isPlain ? mitigated() : reason, "class", "reason").close("p");
    html.element("h1", run.results().heading());
    Answer answer = run.results().answer();
    if (answer != null && !answer.sentences().isEmpty()) {
      html.open("p", "class", "answer");
      answer.sentences().forEach(this::sentence);
      remedies(answer);
      html.close("p");
    }
    failure();
    html.close("header").open("main");
    if (map == null) {
      html.element(
          "p",
          "There is no map: the run saved none, and its scenario.yaml cannot be read. Maybe name its models with --models?",
          "class",
          "notice");
    } else {
      map.write(html);
    }
  }

  /** Suggests mitigations if something went wrong and none was tried yet. */
  private void remedies(Answer answer) {
    List<String> untried = answer.untried().stream().map(name -> "`" + name + "`").toList();
    boolean isHurt = answer.harm() != null || answer.violated() != null;
    if (!isHurt || untried.isEmpty() || !answer.remedies().isEmpty()) {
      return;
    }
    int more = untried.size() - REMEDIES_MAX;
    sentence(
        "What would have helped? `%s --what-helps` tries %s%s."
            .formatted(
                run.about().command(),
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
    return run.results().verdict() == Verdict.PASS && run.isReproduced()
        ? Marks.OUTAGE
        : Marks.style(run.results().verdict());
  }

  private String mitigated() {
    return run.about().mitigations().isEmpty()
        ? "without mitigations"
        : "with " + run.mitigations();
  }

  private void failure() {
    Results.Failure failure = run.results().failure();
    if (failure == null) {
      return;
    }
    html.open("section", "class", "failure").element("h2", "What failed");
    html.element("p", failure.message());
    html.element(
        "p",
        "%s, at %s, %s".formatted(failure.kind(), Amounts.time(failure.time()), failure.actor()),
        "class",
        "quiet");
    html.open("pre");
    failure.lastEvents().forEach(line -> html.text(line + "\n"));
    html.close("pre").close("section");
  }
}
