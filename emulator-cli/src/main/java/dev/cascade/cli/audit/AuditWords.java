package dev.cascade.cli.audit;

import dev.cascade.cli.text.Figures;
import dev.cascade.study.audit.AuditReport;
import dev.cascade.study.audit.Finding;
import dev.cascade.study.audit.Kind;
import dev.cascade.study.audit.Remedy;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Sentences about an audit that the terminal, the page and the Markdown share. */
public final class AuditWords {
  private AuditWords() {}

  /** The result in one sentence. */
  public static String verdict(AuditReport report) {
    if (report.hasBaseline() && !report.regressions().isEmpty()) {
      int count = report.regressions().size();
      return "%s new or worse than in the baseline."
          .formatted(count == 1 ? "1 finding is" : count + " findings are");
    }
    if (report.inconclusive() != null) {
      return "Inconclusive. " + report.inconclusive();
    }
    String tally =
        Arrays.stream(Kind.values())
            .filter(kind -> count(report, kind) > 0)
            .map(kind -> count(report, kind) + " " + kind.word())
            .collect(Collectors.joining(", "));
    String found =
        report.findings().isEmpty()
            ? "No finding"
            : Figures.count(report.findings().size(), "finding") + " (" + tally + ")";
    return "%s in %s%s."
        .formatted(
            found,
            Figures.count(report.experiments().size(), "experiment"),
            report.hasBaseline() ? "; nothing is new or worse than in the baseline" : "");
  }

  private static long count(AuditReport report, Kind kind) {
    return report.findings().stream().filter(finding -> finding.kind() == kind).count();
  }

  /** The standard by which experiments were judged. */
  public static String standard(AuditReport report) {
    return report.properties().isEmpty()
        ? "Judged against the undisturbed run."
        : "Judged by " + String.join(", ", report.properties()) + ".";
  }

  /** A remedy with its price. */
  public static String remedy(Remedy remedy) {
    String cores =
        remedy.addedCores() > 0
            ? Figures.of(remedy.addedCores())
                + (remedy.addedCores() == 1 ? " more core" : " more cores")
            : remedy.addedReplicas() > 0
                ? Figures.count(remedy.addedReplicas(), "more replica")
                : "no cores";
    String left =
        remedy.remaining().isEmpty()
            ? ""
            : " It does not help if "
                + remedy.remaining().get(0)
                + (remedy.remaining().size() > 1
                    ? ", and in " + Figures.count(remedy.remaining().size() - 1, "more case")
                    : "")
                + ".";
    return "%s. Price: %s; %d %% of requests fail during the fault (%d %% without).%s"
        .formatted(
            String.join("; and ", remedy.changes()),
            cores,
            Math.round(100 * remedy.failedShare()),
            Math.round(100 * remedy.failedShareBefore()),
            left);
  }

  /** The guesses that a finding rests on; empty if it has none. */
  public static String guesses(Finding finding) {
    String decisive =
        finding.guesses().stream()
            .map(guess -> guess.path() + " (" + guess.value() + ")")
            .collect(Collectors.joining(", "));
    String untested =
        finding.untestedGuesses().isEmpty()
            ? ""
            : Figures.count(finding.untestedGuesses().size(), "guess") + " on its path not varied.";
    return ((decisive.isEmpty() ? "" : "It depends on the guessed " + decisive + ". ") + untested)
        .strip();
  }
}
