package dev.cascade.cli.audit;

import dev.cascade.cli.text.Digest;
import dev.cascade.cli.text.Digest.Priority;
import dev.cascade.cli.text.Digest.Section;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.run.result.Line;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyPatch;
import java.util.ArrayList;
import java.util.List;

/**
 * Ranks an audit for one screen: the worst finding with its remedy, and the titles of the others.
 */
public final class AuditDigest {
  /** Titles that get room before the worst finding's mechanism does. */
  private static final int FIRST_TITLES = 5;

  private final Digest digest = new Digest();
  private final AuditReport report;

  private final Paint paint;

  private AuditDigest(AuditReport report, Paint paint) {
    this.report = report;

    this.paint = paint;
  }

  public static Digest of(AuditReport report, Paint paint) {
    AuditDigest audit = new AuditDigest(report, paint);
    audit.findings();
    audit.notes();
    Comparison comparison = report.comparison();
    audit.digest.omit("details");
    audit.digest.verdict(
        printable(
            comparison == null
                ? AuditWords.verdict(report)
                : new GateComment(report, comparison).verdict()));
    return audit.digest;
  }

  private void findings() {
    List<Finding> open =
        report.hasBaseline() && (report.inconclusive() == null || !report.regressions().isEmpty())
            ? report.regressions()
            : report.findings().stream().filter(finding -> finding.accepted() == null).toList();
    long accepted = report.findings().stream().filter(one -> one.accepted() != null).count();
    omit(accepted, "accepted finding");
    omit(report.findings().size() - accepted - open.size(), "other finding");
    List<Finding> first = open.stream().filter(one -> AuditWords.leads(report, one)).toList();
    omit(
        open.stream().skip(first.size()).filter(one -> !AuditWords.isFolded(one)).count(),
        "possible finding");
    if (!first.isEmpty()) {
      list(first);
    }
    Section folded = digest.section(2);
    for (boolean isLint : List.of(false, true)) {
      List<String> rows =
          AuditText.folded(open.stream().filter(one -> (one.lint() != null) == isLint).toList());
      if (!rows.isEmpty()) {
        folded.lines(
            isLint ? Priority.ANSWER : Priority.RESULT,
            "list",
            rows.stream().map(AuditDigest::printable).toList());
      }
    }
    List<String> note =
        AuditText.missingRemedy(report).stream().map(AuditDigest::printable).toList();
    if (!note.isEmpty()) {
      folded.lines(Priority.EXPLANATION, "note", note);
    }
  }

  private void list(List<Finding> open) {
    worst(open.get(0));
    Section others = digest.section(2);
    others.attach();
    for (int i = 1; i < open.size(); i++) {
      Finding finding = open.get(i);
      if (finding.change() != null) {
        others.lines(Priority.DEVIATION, "new or worse finding", title(finding));
      } else {
        others.lines(
            i < FIRST_TITLES ? Priority.RESULT : Priority.DETAIL, "finding", title(finding));
      }
    }
  }

  private void omit(long count, String noun) {
    if (count > 0) {
      digest.omit(Figures.count(count, noun));
    }
  }

  private List<String> title(Finding finding) {
    String title = AuditText.heading(rank(finding), finding);
    return Digest.wrapped(printable(title), 5).stream().map(paint::bold).toList();
  }

  private int rank(Finding finding) {
    return report.findings().indexOf(finding) + 1;
  }

  private void worst(Finding finding) {
    Section section = digest.section(5);
    section.lines(Priority.ALWAYS, "finding", title(finding));
    if (finding.lines().isEmpty()) {
      finding.sentences().forEach(one -> section.sentence(Priority.ANSWER, printable(one)));
    }
    digest.section(5, finding.lines(), AuditDigest::priority, paint).attach();
    Section help = digest.section(5);
    help.attach();

    for (Remedy remedy : finding.remedies()) {
      Line fix = Line.of(Line.Label.FIX, Line.Rank.ESSENTIAL, AuditWords.remedy(remedy));
      help.lines(Priority.ANSWER, "remedy", paint.rows(List.of(fix), 5));
      RemedyPatch patch = remedy.patch();
      if (patch != null && !patch.diff().isEmpty()) {
        String words =
            "Patch: %s, beside the report. %s %s"
                .formatted(
                    AuditFolder.patchName(rank(finding)),
                    patch.note(),
                    patch.byHand().isEmpty() ? "" : "It needs further edits by hand.");
        help.sentence(Priority.RESULT, printable(words).replace("  ", " ").strip());
      }
    }
    if (finding.change() != null) {
      help.row(Priority.RESULT, "id", printable("     id: " + finding.id()));
    }
    if (finding.remedies().isEmpty()) {
      help.sentence(Priority.EXPLANATION, printable(finding.remedyNote()));
    }
  }

  /** The next titles get room before the mechanism, but not before its loop. */
  private static Priority priority(Line line) {
    return line.rank() == Line.Rank.MAJOR ? Priority.EXPLANATION : Digest.priority(line);
  }

  private void notes() {
    Section notes = digest.section(2);
    notes.sentence(Priority.DOUBT, printable(AuditWords.reservation(report)));
    AuditWords.notJudged(report)
        .forEach(words -> note(notes, Priority.DEVIATION, "unjudged change", "unjudged", words));
    for (AuditReport.UnusedAcceptance unused : report.unusedAcceptances()) {
      String label = unused.isExpired() ? "expired" : "unused";
      note(notes, Priority.RESULT, label + " acceptance", label, unused.words());
    }
    Comparison comparison = report.comparison();
    if (comparison != null) {
      comparison.changes().stream()
          .filter(change -> change.verdict() == Comparison.Verdict.PASSED)
          .forEach(one -> note(notes, Priority.DETAIL, "passed change", "passed", one.words()));
    }
    for (int i = 0; i < report.questions().size(); i++) {
      Question question = report.questions().get(i);
      List<String> rows = new ArrayList<>(Digest.labelled("question", printable(question.text())));
      if (question.fact() != null) { // YAML in braces may be wrapped
        rows.addAll(Digest.labelled("fact", printable(question.fact())));
      }
      notes.lines(i == 0 ? Priority.RESULT : Priority.DETAIL, "question", rows);
    }
    report
        .unconfirmed()
        .forEach(words -> note(notes, Priority.DETAIL, "unproved finding", "unproved", words));
    report
        .notTried()
        .forEach(words -> note(notes, Priority.DETAIL, "coverage gap", "untried", words));
    report
        .headroom()
        .forEach(room -> note(notes, Priority.DETAIL, "headroom figure", "headroom", room.words()));
    report
        .timeouts()
        .forEach(words -> note(notes, Priority.DETAIL, "short timeout", "timeout", words));
  }

  private static void note(
      Section notes, Priority priority, String noun, String label, String words) {
    notes.lines(priority, noun, Digest.labelled(label, printable(words)));
  }

  /** Names come from files that others wrote, so not even a colour passes. */
  private static String printable(String words) {
    return words.replaceAll("\\p{C}", "?");
  }
}
