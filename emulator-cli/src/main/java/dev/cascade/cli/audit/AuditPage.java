package dev.cascade.cli.audit;

import dev.cascade.cli.report.ChainDrawing;
import dev.cascade.cli.report.GraphDrawing;
import dev.cascade.cli.report.Html;
import dev.cascade.cli.report.LineList;
import dev.cascade.cli.report.ShareCharts;
import dev.cascade.cli.report.ShareCharts.Curve;
import dev.cascade.cli.text.Figures;
import dev.cascade.run.folder.JunitXml;
import dev.cascade.run.result.Line;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.Assumption;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyPatch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code audit.html}: the verdict, the findings and questions, and the matrix of faults. */
final class AuditPage {
  /** A finding's longer lists are folded. */
  private static final int ITEMS_MAX = 4;

  private final AuditFolder folder;
  private final List<ChaosMesh> chaosExperiments;
  private final AuditReport report;
  private final Html html = new Html();
  private final ShareCharts charts = new ShareCharts(html, Finding.SHARE_SECONDS);

  private AuditPage(AuditFolder folder) {
    this.folder = folder;
    this.chaosExperiments = ChaosMesh.of(folder.report());
    this.report = folder.report();
  }

  /** The page of a folder that already has the files of its findings. */
  static String of(AuditFolder folder) {
    return new AuditPage(folder).text();
  }

  private String text() {
    header();
    findings();
    sentences(
        "not-judged",
        "Not judged",
        "No run shows the effect of these changes.",
        AuditWords.notJudged(report));
    questions();
    sentences(
        "unused-acceptances",
        "Unused acceptances",
        "These entries of the file of accepted findings silence nothing.",
        report.unusedAcceptances().stream().map(AuditReport.UnusedAcceptance::words).toList());
    AuditMap.overview(html, report);
    FaultMatrix.write(html, report);
    sentences(
        "headroom",
        "Headroom",
        "",
        report.headroom().stream().map(AuditReport.Room::words).toList());
    sentences(
        "timeouts",
        "Nested timeouts",
        "A caller may give up while the call behind it still runs. Read from the settings, not measured.",
        report.timeouts());
    sentences(
        "unconfirmed",
        "Unconfirmed",
        "These experiments affected users, but are not proved.",
        report.unconfirmed());
    sentences("not-tried", "Not tried", "", report.notTried());
    html.section("files", "Files");
    html.open("ul", "class", "files");
    file(AuditFolder.JSON, "all results; serves as a later --baseline");
    file(AuditFolder.MARKDOWN, "for a pull request's comment");
    file(AuditFolder.SARIF, "findings with file and line, for code scanning");
    file(JunitXml.FILE, "findings as tests, for build servers");
    html.close("ul").close("section").close("main");
    return charts.page(report.name() + " · audited");
  }

  private void header() {
    html.open("header").open("p", "class", "verdict");
    if (!report.regressions().isEmpty()) {
      badge("bad", "worse than the baseline");
    } else if (report.inconclusive() != null) {
      badge("open", "inconclusive");
    } else if (!AuditWords.notJudged(report).isEmpty()) {
      badge("open", Figures.count(AuditWords.notJudged(report).size(), "change") + " not judged");
    } else if (report.hasBaseline()) {
      badge("good", "no worse than the baseline");
    } else if (report.findings().isEmpty()) {
      badge("good", "no finding");
    } else {
      badge("outage", Figures.count(report.findings().size(), "finding"));
    }
    html.element("span", AuditWords.effort(report), "class", "reason").close("p");
    html.element("h1", "Audit of " + report.name());
    html.element("p", AuditWords.verdict(report), "class", "answer");
    paragraph(AuditWords.reservation(report), "notice");
    html.close("header").open("main", "class", "audit");
  }

  private void badge(String style, String words) {
    html.element("strong", words, "class", "badge " + style).text(" ");
  }

  private void paragraph(String words, String style) {
    if (!words.isEmpty()) {
      html.element("p", words, "class", style);
    }
  }

  private void findings() {
    List<Integer> ranks = AuditWords.ranks(report);
    if (ranks.isEmpty()) {
      return;
    }
    html.section("findings", "Findings");
    charts.controls();
    List<Integer> accepted = ranks.stream().filter(rank -> at(rank).accepted() != null).toList();
    List<Integer> folded =
        ranks.stream()
            .filter(rank -> AuditWords.isFolded(at(rank)))
            .filter(rank -> !accepted.contains(rank))
            .toList();
    List<Integer> others =
        ranks.stream().filter(rank -> !accepted.contains(rank) && !folded.contains(rank)).toList();
    for (int i = 0; i < others.size(); i++) {
      finding(
          others.get(i),
          i < AuditWords.unfolded(report) && AuditWords.leads(report, at(others.get(i))));
    }
    List<Integer> plain = folded.stream().filter(rank -> at(rank).lint() == null).toList();
    List<Integer> lint = folded.stream().filter(rank -> !plain.contains(rank)).toList();
    together("plain", AuditWords.plain(plain.stream().map(this::at).toList()), plain);
    together("lint", "Lint: " + AuditWords.lint(lint.stream().map(this::at).toList()) + ".", lint);
    String ids = accepted.stream().map(rank -> at(rank).id()).collect(Collectors.joining(", "));
    together("accepted", "Accepted: " + ids + ".", accepted);
    html.close("section");
  }

  private Finding at(int rank) {
    return report.findings().get(rank - 1);
  }

  /** Writes findings behind one line. */
  private void together(String id, String line, List<Integer> ranks) {
    if (ranks.isEmpty()) {
      return;
    }
    html.open("details", "id", id, "class", "fold together").element("summary", line);
    ranks.forEach(rank -> finding(rank, false));
    html.close("details");
  }

  private void questions() {
    if (report.questions().isEmpty()) {
      return;
    }
    html.section("questions", "Questions");
    paragraph("Each has a line that answers it otherwise. Merge it into its file.", "quiet");
    html.open("ol", "class", "questions");
    for (Question question : report.questions()) {
      html.open("li").open("p").text(question.text());
      for (int rank : question.findings()) {
        html.text(" ").element("a", "finding " + rank, "href", "#finding-" + rank);
      }
      answer(question.fact(), question.values());
      html.close("li");
    }
    html.close("ol").close("section");
  }

  private void answer(@Nullable String fact, String values) {
    html.element("span", " For " + AuditWords.file(fact) + ":", "class", "quiet").close("p");
    html.element("pre", fact == null ? values.strip() : fact);
  }

  private void finding(int rank, boolean isOpen) {
    Finding finding = at(rank);
    html.open("article", "id", "finding-" + rank, "class", "finding");
    if (isOpen) {
      html.open("details", "class", "fold", "open", "");
    } else {
      html.open("details", "class", "fold");
    }
    html.open("summary").element("h3", rank + ". " + finding.title());
    String standing = AuditWords.standing(report, finding);
    if (!standing.isEmpty()) {
      badge(report.regressions().contains(finding) ? "bad" : "plain", standing);
    }
    if (!finding.dependsOn().isEmpty()) {
      badge("open", "a question");
    }
    if (finding.isUncertain()) {
      badge("open", "uncertain");
    }
    String kind = finding.kind().label();
    html.element("span", kind, "class", "badge plain", "title", AuditWords.meaning(finding.kind()));
    html.close("summary");
    if (finding.accepted() != null) {
      paragraph(AuditWords.accepted(finding.accepted()), "notice");
    }
    if (!finding.lines().isEmpty()) {
      List<Line> lines = new ArrayList<>(finding.lines());
      lines.removeIf(
          line -> line.rank() == Line.Rank.MINOR && finding.sentences().contains(line.text()));
      LineList.write(html, lines, finding.mechanism());
    }
    paragraph(String.join(" ", finding.sentences()), "description");
    AuditMap.write(html, report, finding);
    if (!GraphDrawing.isWorthDrawing(finding.mechanism())) {
      ChainDrawing.write(html, List.of(), finding.chain());
    }
    chart(finding);
    html.open("dl");
    if (finding.place() != null) {
      html.element("dt", "Place").open("dd");
      html.element("code", finding.place().file() + ":" + finding.place().line()).close("dd");
    }
    items(
        "Impact",
        "endpoint",
        finding.harms().stream()
            .map(harm -> harm.flow().words(report.flows()) + ": " + AuditWords.harm(harm))
            .toList());
    items("Other triggers", "trigger", finding.otherTriggers());
    assumptions(finding.dependsOn());
    items(
        "Not varied",
        "assumption",
        finding.untestedGuesses().stream().map(AuditPage::guess).toList());
    remedies(finding);
    files(finding, rank);
    id(finding);
    html.close("dl").close("details").close("article");
  }

  /** First the trigger of the text; a remedy may have been tested with a longer or another one. */
  private void chart(Finding finding) {
    List<Remedy> remedies =
        finding.remedies().stream().filter(remedy -> !remedy.harmedShares().isEmpty()).toList();
    if (!finding.harmedShares().isEmpty()
        && remedies.stream().noneMatch(remedy -> remedy.faults().equals(finding.faults()))) {
      boolean isAlternative = finding.dependsOn().stream().anyMatch(Assumption::isAlternative);
      String label = isAlternative ? "with the other answer" : "as it is";
      chart(finding, finding.faults(), List.of(new Curve(label, finding.harmedShares())));
    }
    for (Remedy remedy : remedies) {
      chart(
          finding,
          remedy.faults(),
          List.of(
              new Curve("as it is", remedy.harmedSharesBefore()),
              new Curve("with the remedy", remedy.harmedShares())));
    }
  }

  private void chart(Finding finding, List<Trigger> faults, List<Curve> curves) {
    String trigger = faults.stream().map(Trigger::words).collect(Collectors.joining(", and "));
    // An objection of the gate comes from an experiment of its own, which has no harmed paths.
    String title =
        finding.harms().isEmpty() && faults.isEmpty()
            ? "Requests of its experiment: failed"
            : victims(finding.kind()) + ": failed or slow";
    int seconds = faults.stream().mapToInt(Trigger::seconds).max().orElse(0);
    String lead = faults.equals(finding.faults()) ? "From" : "The remedy's own test: from";
    charts.write(
        "%s, in each %ds".formatted(title, Finding.SHARE_SECONDS),
        faults.isEmpty()
            ? ""
            : lead + (seconds == 0 ? " 0s on, " : " 0s to " + seconds + "s, ") + trigger + ".",
        seconds,
        curves);
  }

  private static String victims(Kind kind) {
    return switch (kind) {
      case METASTABLE -> "Requests for the paths that stay down";
      case SPREADS -> "Bystanders' requests";
      case DIRECT -> "Requests for the affected paths";
    };
  }

  private void assumptions(List<Assumption> assumptions) {
    if (assumptions.isEmpty()) {
      return;
    }
    html.element("dt", "Depends on").open("dd");
    for (Assumption one : assumptions) {
      html.open("p").text(one.question() + " ");
      html.element(
          "span",
          "Seen with %s, not with %s.".formatted(one.value(), one.otherwise()),
          "class",
          "quiet");
      answer(one.fact(), one.values());
    }
    html.close("dd");
  }

  private void id(Finding finding) {
    html.element("dt", "Id").open("dd").element("code", finding.id());
    if (finding.accepted() == null) {
      html.open("details", "class", "accept").element("summary", "Accept it");
      paragraph("Add this to .cascade/accepted.yaml, and fill it in.", "quiet");
      html.element(
          "pre",
          "- id: %s\n  reason: # why it may stay\n  until: # its last day, as YYYY-MM-DD"
              .formatted(finding.id()));
      html.close("details");
    }
    html.close("dd");
  }

  private static String guess(GuessedValue guess) {
    return "%s, assumed to be %s".formatted(guess.path(), guess.value());
  }

  private void items(String term, String noun, List<String> items) {
    if (items.isEmpty()) {
      return;
    }
    html.element("dt", term).open("dd");
    if (items.size() > ITEMS_MAX) {
      html.open("details").element("summary", Figures.count(items.size(), noun));
      list(items);
      html.close("details");
    } else {
      list(items);
    }
    html.close("dd");
  }

  private void list(List<String> items) {
    html.open("ul");
    items.forEach(item -> html.element("li", item));
    html.close("ul");
  }

  private void remedies(Finding finding) {
    if (finding.remedies().isEmpty() && finding.remedyNote().isEmpty()) {
      return;
    }
    html.element("dt", "Remedy").open("dd");
    for (Remedy remedy : finding.remedies()) {
      html.element("p", AuditWords.remedy(remedy)).element("pre", remedy.valuesText().strip());
      if (!remedy.faults().isEmpty()) { // else it only puts back the baseline
        paragraph(
            "Confirmed with %s, and checked against %s."
                .formatted(
                    Figures.count(remedy.seeds().size(), "fresh seed"),
                    Figures.count(remedy.experiments(), "experiment")),
            "quiet");
      }
      if (remedy.patch() != null) {
        patch(remedy.patch());
      }
    }
    paragraph(finding.remedyNote(), finding.remedies().isEmpty() ? "" : "quiet");
    html.close("dd");
    finding.remedies().stream()
        .filter(remedy -> remedy.remaining().size() > 1)
        .forEach(remedy -> items("No help if", "trigger", remedy.remaining()));
  }

  private void patch(RemedyPatch patch) {
    if (!patch.edits().isEmpty()) {
      html.element("p", "In your files:").open("ul", "class", "edits");
      AuditWords.edits(patch).forEach(edit -> html.open("li").element("code", edit).close("li"));
      html.close("ul");
    }
    patch.byHand().forEach(change -> html.element("p", change));
    paragraph(patch.note(), "quiet");
  }

  private void files(Finding finding, int rank) {
    html.element("dt", "Files").open("dd").open("ul");
    file(AuditFolder.scenarioName(rank), "the scenario that repeats it");
    if (!finding.remedies().isEmpty()) {
      file(AuditFolder.remedyName(rank), "the remedy, for --values");
    }
    if (finding.remedies().stream().anyMatch(remedy -> !AuditFolder.diff(remedy).isEmpty())) {
      file(
          AuditFolder.patchName(rank),
          "the remedy in your files, for git apply; not among the reports of CI");
    }
    if (chaosExperiments.get(rank - 1).text() != null) {
      file(AuditFolder.chaosName(rank), "the Chaos Mesh experiment that tests it for real");
    }
    html.close("ul").close("dd").element("dt", "Repeat").open("dd", "class", "repeat");
    html.element("code", folder.repeat(rank)).close("dd");
  }

  private void file(String name, String words) {
    html.open("li").element("a", name, "href", name).text(" ");
    html.element("span", words, "class", "quiet").close("li");
  }

  private void sentences(String id, String title, String note, List<String> sentences) {
    if (!sentences.isEmpty()) {
      html.section(id, title);
      paragraph(note, "quiet");
      list(sentences);
      html.close("section");
    }
  }
}
