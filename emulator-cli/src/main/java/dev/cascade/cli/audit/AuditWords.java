package dev.cascade.cli.audit;

import dev.cascade.cli.text.Digest;
import dev.cascade.cli.text.Figures;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Lint;
import dev.cascade.study.audit.result.MessageLoss;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyPatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sentences about an audit that the terminal, the page, the Markdown and the JUnit XML share. */
public final class AuditWords {
  private static final int UNFOLDED = 3;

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
            .map(kind -> count(report, kind) + " " + kind.label())
            .collect(Collectors.joining(", "));
    String found =
        report.findings().isEmpty()
            ? "No finding"
            : Figures.count(report.findings().size(), "finding") + " (" + tally + ")";
    return "%s in %s%s."
        .formatted(
            found,
            experiments(report),
            report.hasBaseline() ? "; nothing is new or worse than in the baseline" : "");
  }

  /** The number of experiments, and of those planned if it skipped some. */
  public static String experiments(AuditReport report) {
    int done = report.experiments().size();
    return done < report.planned()
        ? done + " of " + report.planned() + " experiments"
        : Figures.count(done, "experiment");
  }

  /** Findings that only say that a needed part is needed, in one sentence. */
  public static String plain(List<Finding> findings) {
    long assumed =
        findings.stream().filter(one -> one.isUncertain() || !one.dependsOn().isEmpty()).count();
    String some = findings.size() == 1 ? "" : "for %d of these, ".formatted(assumed);
    return "Requests suffer without %s%s."
        .formatted(
            findings.stream()
                .map(
                    one ->
                        name(one) + (one.isOptional() ? " (optional, but they wait for it)" : ""))
                .distinct()
                .collect(Collectors.joining(", ")),
            assumed == 0 ? "" : "; " + some + "that is an assumption");
  }

  private static String name(Finding finding) {
    return finding.service() != null
        ? finding.service()
        : finding.part() == null
            ? finding.id().replace("lost-", "a ").replace("drain", "drained nodes")
            : finding.part();
  }

  private static long count(AuditReport report, Kind kind) {
    return report.findings().stream().filter(finding -> finding.kind() == kind).count();
  }

  /** The limits of the whole audit that its verdict does not give; may be empty. */
  static String reservation(AuditReport report) {
    String gap =
        report.inconclusive() == null || report.regressions().isEmpty()
            ? ""
            : "The comparison is incomplete. " + report.inconclusive();
    return Stream.concat(Stream.of(gap, size(report)), report.caveats().stream())
        .filter(one -> !one.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static String size(AuditReport report) {
    int all = report.findings().size();
    long repeated = report.findings().stream().filter(Finding::isFullSize).count();
    return !report.isReduced()
        ? ""
        : "The search ran on smaller systems"
            + (all == 0
                ? "."
                : repeated == all
                    ? ", and each finding at full size."
                    : "; findings run at full size: %d of %d.".formatted(repeated, all));
  }

  /** Whether the baseline has this finding too. An inconclusive comparison does not show that. */
  static boolean isKnown(AuditReport report, Finding finding) {
    return report.hasBaseline() && report.inconclusive() == null && finding.change() == null;
  }

  /** The changes since the baseline whose effect no run has shown. */
  static List<String> notJudged(AuditReport report) {
    return report.comparison() == null ? List.of() : report.comparison().notJudged();
  }

  /** An owner's acceptance, as a sentence. */
  static String accepted(Acceptance acceptance) {
    return "Accepted until %s: %s".formatted(acceptance.until(), acceptance.reason());
  }

  /** Accepted, or beside a baseline new, worse, known or undecided; otherwise empty. */
  static String standing(AuditReport report, Finding finding) {
    if (finding.accepted() != null) {
      return "accepted";
    }
    if (finding.change() != null) {
      return finding.change();
    }
    return !report.hasBaseline() ? "" : isKnown(report, finding) ? "known" : "undecided";
  }

  /** The ranks of all findings, from 1, with those of the new and worse ones first. */
  static List<Integer> ranks(AuditReport report) {
    return IntStream.rangeClosed(1, report.findings().size())
        .boxed()
        .sorted(
            Comparator.comparing(
                rank -> !report.regressions().contains(report.findings().get(rank - 1))))
        .toList();
  }

  /** The number of findings, the first of {@link #ranks}, that a reader sees unfolded. */
  static int unfolded(AuditReport report) {
    if (!report.regressions().isEmpty()) {
      return report.regressions().size();
    }
    return report.hasBaseline() && report.inconclusive() == null
        ? 0
        : Math.min(UNFOLDED, report.findings().size());
  }

  /** The meaning of a kind. */
  static String meaning(Kind kind) {
    return switch (kind) {
      case METASTABLE -> "the outage outlasts its trigger";
      case SPREADS -> "it affects requests that never use the faulty part";
      case DIRECT -> "it affects requests that depend on the faulty part";
    };
  }

  /** The harm to a flow, without the flow's name. */
  static String harm(Harm harm) {
    return "up to %d %% %s, until %ds after the trigger began%s"
        .formatted(
            Math.round(100 * harm.worstShare()),
            harm.flow().hasMessages()
                ? (harm.isFailure() ? "are lost or late" : "are late")
                : harm.isFailure() ? "fail" : "are slow",
            harm.untilSeconds(),
            harm.isBystander() ? "; never uses the faulty part" : "");
  }

  /** The number of runs, and the standard. */
  static String effort(AuditReport report) {
    return "%s, of which %d for remedies%s. %s"
        .formatted(
            Figures.count(report.runs(), "run"),
            report.runs() - report.findingRuns(),
            reused(report),
            standard(report));
  }

  static String reused(AuditReport report) {
    return report.reusedRuns() == 0 ? "" : "; " + report.reusedRuns() + " reused";
  }

  /** The standard by which experiments were judged. */
  public static String standard(AuditReport report) {
    return report.properties().isEmpty()
        ? "Judged against the undisturbed run."
        : "Judged by " + String.join(", ", report.properties()) + ".";
  }

  /** A remedy with its price. */
  public static String remedy(Remedy remedy) {
    if (remedy.faults().isEmpty()) { // it puts a setting back, at the baseline's price
      return String.join("; and ", remedy.changes()) + ".";
    }
    String cores =
        remedy.addedCores() > 0
            ? Figures.of(remedy.addedCores())
                + (remedy.addedCores() == 1 ? " more core" : " more cores")
            : remedy.addedReplicas() > 0
                ? Figures.count(remedy.addedReplicas(), "more replica")
                : "no extra cores";
    String left =
        remedy.remaining().isEmpty()
            ? ""
            : " The finding remains if "
                + remedy.remaining().get(0)
                + (remedy.remaining().size() > 1
                    ? ", and in " + Figures.count(remedy.remaining().size() - 1, "more case")
                    : "")
                + ".";
    return "%s. Cost: %s; %s of requests fail during and after the fault (%s without the remedy).%s"
        .formatted(
            String.join("; and ", remedy.changes()),
            cores,
            percent(remedy.failedShare()),
            percent(remedy.failedShareBefore()),
            messageLoss(remedy)
                + left
                + (remedy.isFullSize()
                    ? ""
                    : " The remedy and these shares are from a smaller system."));
  }

  private static String messageLoss(Remedy remedy) {
    MessageLoss loss = remedy.messageLoss();
    return loss == null
        ? ""
        : " With it, %s loses %s of its messages if %s (%s without it)."
            .formatted(
                loss.part(), percent(loss.share()), loss.trigger(), percent(loss.shareBefore()));
  }

  /** A share in whole percent; one that is not zero never reads as none. */
  static String percent(double share) {
    return share > 0 && Math.round(100 * share) == 0 ? "under 1 %" : Math.round(100 * share) + " %";
  }

  /** The file that takes the answer to a question. */
  static String file(@Nullable String fact) {
    return fact == null ? "values.yaml" : Question.FACTS_FILE;
  }

  /** Whether a finding shares a line with its like: one for a linter's, one for plain ones. */
  static boolean isFolded(Finding finding) {
    return finding.change() == null && (finding.isPlain() || finding.lint() != null);
  }

  /** The findings that a linter would give too, in one row: with names if these fit. */
  static String lint(List<Finding> findings) {
    List<String> named = new ArrayList<>();
    List<String> counted = new ArrayList<>();
    for (Lint lint : Lint.values()) {
      List<String> names =
          findings.stream()
              .filter(one -> one.lint() == lint && one.part() != null)
              .map(AuditWords::name)
              .distinct()
              .toList();
      if (findings.stream().anyMatch(one -> one.lint() == lint)) {
        named.add(lint.words + (names.isEmpty() ? "" : " (" + String.join(", ", names) + ")"));
        counted.add(lint.words + (names.isEmpty() ? "" : " (" + names.size() + ")"));
      }
    }
    return String.join(
        ", ", Digest.labelled("lint", String.join(", ", named)).size() == 1 ? named : counted);
  }

  /** The lines that stand for a patch, whose diff no report may quote. */
  static List<String> edits(RemedyPatch patch) {
    return patch.edits().stream().map(RemedyPatch.Edit::words).toList();
  }

  /** Whether a finding may be told in full; those that rank below a folded one are speculative. */
  static boolean leads(AuditReport report, Finding finding) {
    return finding.change() != null
        || report.findings().stream().takeWhile(one -> !isFolded(one)).anyMatch(finding::equals);
  }
}
