package dev.cascade.cli.audit;

import dev.cascade.cli.text.Digest;
import dev.cascade.cli.text.Paint;
import dev.cascade.run.Shell;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.LineLayout;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.result.RemedyPatch;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An audit on one screen. */
public final class AuditText {
  /** Findings that are told in full, and further ones that get a line. */
  private static final int IN_FULL = 3;

  private static final int IN_BRIEF = 4;

  /** The edits of a patch that are shown. */
  private static final int PATCH_LINES = 6;

  private final AuditReport report;
  private final Paint paint;
  private final boolean isVerbose;
  private final StringBuilder text = new StringBuilder();

  private AuditText(AuditReport report, Paint paint, boolean isVerbose) {
    this.report = report;
    this.paint = paint;
    this.isVerbose = isVerbose;
  }

  /** The text; a verbose one leaves nothing out. */
  public static String of(AuditReport report, Paint paint, boolean isVerbose) {
    AuditText text = new AuditText(report, paint, isVerbose);
    text.paragraph("  " + AuditWords.verdict(report), 2);
    String reservation = AuditWords.reservation(report);
    if (!reservation.isEmpty()) {
      text.paragraph("  " + reservation, 2);
    }
    text.findings();
    text.questions();
    text.ending();
    return text.text.toString();
  }

  private void paragraph(String words, int hang) {
    Wrapping.of(words.replaceAll("\\p{C}", "?"), hang)
        .forEach(line -> text.append(line).append('\n'));
  }

  private void findings() {
    List<Finding> all = report.findings();
    List<Integer> ranks =
        IntStream.rangeClosed(1, all.size())
            .filter(rank -> isVerbose || all.get(rank - 1).accepted() == null)
            .filter(
                rank ->
                    isVerbose
                        || report.regressions().isEmpty()
                        || all.get(rank - 1).change() != null)
            .boxed()
            .toList();
    list(
        ranks.stream()
            .filter(rank -> isVerbose || !AuditWords.isFolded(all.get(rank - 1)))
            .toList());
    List<String> folded = folded(ranks.stream().map(rank -> all.get(rank - 1)).toList());
    if (!isVerbose && !folded.isEmpty()) {
      text.append('\n');
      folded.forEach(row -> paragraph(row, 0));
      missingRemedy(report).forEach(row -> paragraph(row, 0));
      paragraph("  Add -v to see these findings in full.", 2);
    }
  }

  /** The rows that say why the worst finding has no remedy, if that finding is folded. */
  static List<String> missingRemedy(AuditReport report) {
    return report.findings().stream()
        .filter(one -> one.accepted() == null && !report.hasBaseline())
        .findFirst()
        .filter(one -> AuditWords.isFolded(one) && one.remedies().isEmpty())
        .filter(one -> !one.remedyNote().isEmpty())
        .map(one -> Digest.labelled("remedy", one.id() + ": " + one.remedyNote()))
        .orElse(List.of());
  }

  /** The rows of the plain findings among these, then the one of a linter's findings. */
  static List<String> folded(List<Finding> findings) {
    List<Finding> folded = findings.stream().filter(AuditWords::isFolded).toList();
    List<Finding> plain = folded.stream().filter(one -> one.lint() == null).toList();
    List<String> rows = new ArrayList<>();
    if (!plain.isEmpty()) {
      rows.addAll(Digest.labelled("needed", AuditWords.plain(plain)));
    }
    if (plain.size() < folded.size()) {
      rows.addAll(Digest.labelled("lint", AuditWords.lint(folded)));
    }
    return rows;
  }

  private void questions() {
    text.append(
        report.questions().isEmpty()
            ? ""
            : "\n" + paint.bold("  Questions, each with a line that answers it otherwise") + "\n");
    for (Question question : report.questions()) {
      paragraph("  - " + question.text() + " For " + AuditWords.file(question.fact()) + ":", 4);
      // A line to copy is never broken.
      Objects.requireNonNullElse(question.fact(), question.values())
          .lines()
          .limit(isVerbose ? Long.MAX_VALUE : 1)
          .forEach(line -> text.append("    ").append(line.replaceAll("\\p{C}", "?")).append('\n'));
    }
  }

  private void list(List<Integer> ranks) {
    List<Finding> all = report.findings();
    int inFull =
        isVerbose
            ? all.size()
            : report.hasBaseline() && report.regressions().isEmpty() ? 0 : IN_FULL;
    for (int i = 0; i < Math.min(ranks.size(), inFull + IN_BRIEF); i++) {
      Finding finding = all.get(ranks.get(i) - 1);
      inFull = isVerbose || AuditWords.leads(report, finding) ? inFull : Math.min(i, inFull);
      text.append(i <= inFull ? "\n" : "");
      String heading = heading(ranks.get(i), finding);
      Wrapping.of(heading, 5).forEach(line -> text.append(paint.bold(line)).append('\n'));
      if (i < inFull) {
        details(finding);
      }
    }
    if (ranks.size() > inFull + IN_BRIEF) {
      text.append("  … and %d more.\n".formatted(ranks.size() - inFull - IN_BRIEF));
    }
  }

  static String heading(int rank, Finding finding) {
    return "  %d. %s (%s%s)"
        .formatted(
            rank,
            finding.title(),
            finding.kind().label(),
            (finding.change() == null ? "" : ", " + finding.change())
                + (finding.accepted() != null
                    ? ", accepted"
                    : finding.dependsOn().isEmpty() ? "" : ", a question")
                + (finding.isUncertain() ? ", uncertain" : ""));
  }

  private void details(Finding finding) {
    LineLayout.UNICODE
        .rows(Line.besides(finding.sentences(), finding.lines()), 5)
        .forEach(row -> text.append(row).append('\n'));
    paragraph("     " + String.join(" ", finding.sentences()), 5);
    finding.remedies().forEach(remedy -> paragraph("     Remedy: " + AuditWords.remedy(remedy), 5));
    finding.remedies().stream()
        .flatMap(remedy -> Stream.ofNullable(remedy.patch()))
        .forEach(patch -> patch(patch, report.findings().indexOf(finding) + 1));
    if (!finding.remedyNote().isEmpty() && (finding.remedies().isEmpty() || isVerbose)) {
      paragraph("     " + finding.remedyNote(), 5);
    }
    if (finding.accepted() != null) {
      paragraph("     " + AuditWords.accepted(finding.accepted()), 5);
    }
    paragraph("     id: " + finding.id(), 5);
  }

  private void patch(RemedyPatch patch, int rank) {
    if (!patch.diff().isEmpty()) {
      paragraph(
          "     Patch: %s changes %s. %s"
              .formatted(
                  AuditFolder.patchName(rank), String.join(", ", patch.files()), patch.note()),
          5);
      List<String> changed = AuditWords.edits(patch);
      int shown = isVerbose ? changed.size() : Math.min(changed.size(), PATCH_LINES);
      changed.subList(0, shown).forEach(edit -> paragraph("     - " + edit, 7));
      text.append(shown < changed.size() ? "       …\n" : "");
    } else if (!patch.note().isEmpty()) {
      paragraph("     " + patch.note(), 5);
    }
    patch.byHand().forEach(sentence -> paragraph("     By hand: " + sentence, 5));
  }

  private void ending() {
    text.append('\n');
    if (!report.headroom().isEmpty()) {
      paragraph(
          "  headroom   "
              + report.headroom().stream()
                  .map(AuditReport.Room::words)
                  .collect(Collectors.joining(" ")),
          13);
    }
    acceptances();
    some("time-outs", report.timeouts());
    some("unproved", report.unconfirmed());
    some("not tried", report.notTried());
    paragraph(
        "  runs       %d, of which %d for remedies%s. %s"
            .formatted(
                report.runs(),
                report.runs() - report.findingRuns(),
                AuditWords.reused(report),
                AuditWords.standard(report)),
        13);
  }

  private void acceptances() {
    String accepted =
        report.findings().stream()
            .flatMap(
                finding ->
                    Stream.ofNullable(finding.accepted())
                        .map(one -> "%s (until %s)".formatted(finding.id(), one.until())))
            .collect(Collectors.joining(", "));
    if (!accepted.isEmpty()) {
      paragraph("  accepted   " + accepted, 13);
    }
    for (AuditReport.UnusedAcceptance unused : report.unusedAcceptances()) {
      paragraph(
          "  %-10s %s".formatted(unused.isExpired() ? "expired" : "unmatched", unused.words()), 13);
    }
  }

  /** The lines that follow the text once the files are written. */
  public static String places(AuditFolder saved) {
    AuditReport report = saved.report();
    Path folder = saved.path();
    StringBuilder text = new StringBuilder();
    text.append("  results    ").append(folder).append('\n');
    int rank =
        1
            + (report.regressions().isEmpty()
                ? 0
                : report.findings().indexOf(report.regressions().get(0)));
    if (!report.findings().isEmpty()) {
      text.append("  repeat     ./cascade run ")
          .append(Shell.quoted(folder.resolve(AuditFolder.scenarioName(rank)).toString()))
          .append('\n');
    }
    text.append("  report     ").append(folder.resolve(AuditFolder.PAGE)).append('\n');
    return text.toString();
  }

  private void some(String label, List<String> sentences) {
    for (int i = 0; i < (isVerbose ? sentences.size() : Math.min(1, sentences.size())); i++) {
      paragraph(
          "  %-10s %s%s"
              .formatted(
                  i == 0 ? label : "",
                  sentences.get(i),
                  isVerbose || sentences.size() == 1
                      ? ""
                      : " (And %d more.)".formatted(sentences.size() - 1)),
          13);
    }
  }
}
