package dev.cascade.cli.audit;

import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.Comparison.Margin;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyPatch;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The short comment on a comparison with a baseline, as Markdown and for the terminal. */
public final class GateComment {
  /**
   * Findings in full, and items of a list. With texts of at most 1,000 characters, the comment
   * stays below GitHub's 65,536.
   */
  private static final int IN_FULL = 3;

  private static final int ITEMS = 8;

  /** The edits of a patch that are listed. */
  private static final int EDITS = 3;

  private enum Form {
    HEADING,
    TEXT,
    ITEM,
    EDIT
  }

  private record Block(Form form, String text) {}

  private final AuditReport report;
  private final Comparison comparison;
  private final List<Block> blocks = new ArrayList<>();

  /** The comment on a report with its comparison. */
  public GateComment(AuditReport report, Comparison comparison) {
    this.report = report;
    this.comparison = comparison;
    add(Form.TEXT, verdict());
    add(Form.TEXT, AuditWords.reservation(report));
    List<Finding> regressions = report.regressions();
    regressions.stream().limit(IN_FULL).forEach(this::inFull);
    list("Also worse", regressions.stream().skip(IN_FULL).map(this::heading));
    list(
        "Accepted",
        report.findings().stream()
            .filter(finding -> finding.change() != null && finding.accepted() != null)
            .map(this::heading));
    list(
        "No longer accepted",
        report.unusedAcceptances().stream()
            .filter(unused -> regressions.stream().anyMatch(one -> one.id().equals(unused.id())))
            .map(unused -> unused.words()));
    headroom();
    list("Tighter, without objection", passed(Margin.LESS));
    list("Changed, and not worse", Stream.concat(passed(Margin.KEPT), passed(Margin.MORE)));
    list("Not judged", comparison.notJudged().stream());
  }

  private Stream<String> passed(Margin margin) {
    return comparison.changes().stream()
        .filter(
            change -> change.verdict() == Comparison.Verdict.PASSED && change.margin() == margin)
        .map(
            change ->
                change.words()
                    + (change.shown().isEmpty() ? "" : ". " + String.join(" ", change.shown())));
  }

  private boolean isOnlyRoomier() {
    return !comparison.changes().isEmpty()
        && passed(Margin.MORE).count() == comparison.changes().size()
        && comparison.notJudged().isEmpty()
        && report.findings().stream().allMatch(finding -> finding.change() == null);
  }

  private boolean isSilent() {
    return comparison.hasNoChange() && report.runs() == 0 && report.inconclusive() == null;
  }

  String verdict() {
    if (isSilent()) {
      return "No setting that matters differs from the baseline.";
    }
    if (!report.regressions().isEmpty() || report.inconclusive() != null) {
      return AuditWords.verdict(report);
    }
    int open = comparison.notJudged().size();
    if (open == 0 && report.findings().stream().anyMatch(finding -> finding.change() != null)) {
      return "No objection: all that is new or worse is accepted.";
    }
    String unjudged = Figures.count(open, "change") + " could not be judged";
    if (comparison.changes().stream().anyMatch(change -> change.margin() == Margin.LESS)) {
      return "No objection, but the system tolerates less than before%s."
          .formatted(open == 0 ? "" : ", and " + unjudged);
    }
    if (open == 0) {
      return report.experiments().isEmpty()
          ? "Nothing is new or worse than in the baseline."
          : AuditWords.verdict(report);
    }
    return "No objection, but %s.".formatted(unjudged);
  }

  private void add(Form form, String text) {
    if (!text.isBlank()) {
      blocks.add(new Block(form, text));
    }
  }

  private void list(String title, Stream<String> items) {
    List<String> all = items.toList();
    if (!all.isEmpty()) {
      add(Form.HEADING, title);
      items(Form.ITEM, all, ITEMS);
    }
  }

  private void items(Form form, List<String> all, int most) {
    all.stream().limit(most).forEach(item -> add(form, item));
    if (all.size() > most) {
      add(form, "… and %d more in %s.".formatted(all.size() - most, AuditFolder.JSON));
    }
  }

  private String heading(Finding finding) {
    return "%d. %s (%s, %s)%s"
        .formatted(
            report.findings().indexOf(finding) + 1,
            finding.title(),
            finding.kind().label(),
            finding.change(),
            finding.accepted() == null ? "" : ". " + AuditWords.accepted(finding.accepted()));
  }

  private void inFull(Finding finding) {
    add(Form.HEADING, heading(finding));
    add(Form.TEXT, String.join(" ", finding.sentences()));
    for (Remedy remedy : finding.remedies()) {
      RemedyPatch patch = remedy.patch();
      add(Form.TEXT, "Remedy: " + AuditWords.remedy(remedy));
      if (patch != null && !patch.edits().isEmpty()) {
        items(Form.EDIT, AuditWords.edits(patch), EDITS);
        add(Form.TEXT, String.join(" ", patch.byHand()));
        add(
            Form.TEXT,
            "An audit in your checkout writes %s, for git apply."
                .formatted(AuditFolder.patchName(report.findings().indexOf(finding) + 1)));
      }
    }
    String advice =
        finding.id().equals(Finding.FAILS_BY_ITSELF)
            ? "The id %s cannot be accepted: a failing system cannot be audited."
            : "If this is intended, accept the id %s.";
    add(Form.TEXT, advice.formatted(finding.id()));
  }

  private void headroom() {
    if (!comparison.headroomBefore().isEmpty() && !report.headroom().isEmpty()) {
      list(
          "Headroom",
          Stream.of(
              "Before: " + comparison.headroomBefore().get(0).words(),
              "After: " + report.headroom().get(0).words()));
    }
  }

  /** Empty if nothing has changed, or only CPU and memory have grown. */
  String markdown() {
    if (isSilent() || isOnlyRoomier()) {
      return "";
    }
    StringBuilder text =
        new StringBuilder("## Audit of " + AuditMarkdown.escaped(report.name()) + "\n");
    for (Block block : blocks) {
      String words = AuditMarkdown.escaped(block.text());
      text.append(
          switch (block.form()) {
            case HEADING -> "\n### " + words + "\n";
            case TEXT -> "\n" + words + "\n";
            case ITEM, EDIT -> "- " + words + "\n";
          });
    }
    return text.toString();
  }

  /** The same words in lines of a terminal. */
  public String text(Paint paint) {
    StringBuilder text = new StringBuilder();
    for (Block block : blocks) {
      String line = block.text().replaceAll("\\s", " ").replaceAll("\\p{C}", "?");
      int indent = text.isEmpty() ? 2 : 5;
      Stream<String> lines =
          switch (block.form()) {
            case HEADING ->
                Stream.concat(Stream.of(""), Wrapping.of("  " + line, 5).stream().map(paint::bold));
            case TEXT -> Wrapping.of(" ".repeat(indent) + line, indent).stream();
            case ITEM -> Wrapping.of("  - " + line, 4).stream();
            case EDIT -> Wrapping.of("     - " + line, 7).stream();
          };
      text.append(lines.collect(Collectors.joining("\n", "", "\n")));
    }
    return text.append('\n').toString();
  }
}
