package dev.cascade.cli.audit;

import dev.cascade.run.folder.JunitXml;
import dev.cascade.run.folder.JunitXml.How;
import dev.cascade.run.folder.JunitXml.TestCase;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * An audit as JUnit XML, which has a failure exactly if a finding is new or worse, and not
 * accepted.
 */
final class AuditJunit {
  private AuditJunit() {}

  static String of(AuditFolder folder) {
    AuditReport report = folder.report();
    List<TestCase> tests = new ArrayList<>();
    // Always there: some servers reject a suite without tests.
    tests.add(conclusiveness(report));
    List<String> open = AuditWords.notJudged(report);
    if (!open.isEmpty()) {
      tests.add(new TestCase("all changes are judged", How.SKIPPED, String.join("\n", open)));
    }
    List<String> names = new ArrayList<>();
    for (int rank = 1; rank <= report.findings().size(); rank++) {
      Finding finding = report.findings().get(rank - 1);
      // Servers follow a test from build to build by its name, so it has no rank and is unique.
      String name = finding.kind().word() + ": " + finding.title();
      names.add(name);
      int count = Collections.frequency(names, name);
      tests.add(
          new TestCase(
              count == 1 ? name : "%s (%d)".formatted(name, count),
              how(report, finding),
              message(folder, rank)));
    }
    return JunitXml.of(report.name() + " audit", tests, BigDecimal.ZERO);
  }

  private static TestCase conclusiveness(AuditReport report) {
    String gap = gap(report);
    return new TestCase(
        "the audit is conclusive",
        gap.isEmpty() ? How.PASSED : How.SKIPPED,
        gap.isEmpty() ? AuditWords.verdict(report) : gap);
  }

  /** Why an audit is inconclusive or incomplete; empty if it is neither. */
  static String gap(AuditReport report) {
    String skipped =
        report.skippedExperiments()
            ? "Only %s have a result.".formatted(AuditWords.experiments(report))
            : "";
    return (skipped + " " + Objects.requireNonNullElse(report.inconclusive(), "")).strip();
  }

  private static How how(AuditReport report, Finding finding) {
    if (finding.accepted() != null) {
      return How.SKIPPED;
    }
    if (finding.change() != null) {
      return How.FAILURE;
    }
    return report.inconclusive() == null ? How.PASSED : How.SKIPPED;
  }

  private static String message(AuditFolder folder, int rank) {
    Finding finding = folder.report().findings().get(rank - 1);
    String standing = AuditWords.standing(folder.report(), finding);
    if (finding.accepted() != null) {
      return "Finding %d (%s). %s"
          .formatted(rank, finding.id(), AuditWords.accepted(finding.accepted()));
    }
    List<String> sentences = new ArrayList<>();
    sentences.add("Finding %d%s.".formatted(rank, standing.isEmpty() ? "" : " is " + standing));
    sentences.addAll(finding.sentences());
    finding.remedies().forEach(remedy -> sentences.add("Remedy: " + AuditWords.remedy(remedy)));
    sentences.add("Id: " + finding.id() + ".");
    sentences.add("Repeat: " + folder.repeat(rank));
    return String.join(" ", sentences);
  }
}
