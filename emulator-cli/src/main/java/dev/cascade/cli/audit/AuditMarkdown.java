package dev.cascade.cli.audit;

import dev.cascade.cli.report.LineList;
import dev.cascade.cli.text.Figures;
import dev.cascade.run.result.LineLayout;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Remedy;
import java.util.List;

/** An audit as a pull request's comment, in GitHub Flavored Markdown. */
final class AuditMarkdown {
  /*
   * Limits in characters: of one text, the findings in full, a list of findings, and another list.
   * With two lists of findings, four others and five texts they add up to 55,000; GitHub refuses a
   * comment beyond 65,536.
   */
  private static final int TEXT_MAX = 1_000;
  private static final int IN_FULL_MAX = 20_000;
  private static final int FINDINGS_MAX = 9_000;
  private static final int LIST_MAX = 3_000;

  /** An invisible character that keeps a server from reading a mention, reference or emoji. */
  private static final String WORD_JOINER = "\u2060";

  private final AuditReport report;
  private final StringBuilder text = new StringBuilder();

  private AuditMarkdown(AuditReport report) {
    this.report = report;
  }

  static String of(AuditReport report) {
    Comparison comparison = report.comparison();
    return comparison == null
        ? new AuditMarkdown(report).text()
        : new GateComment(report, comparison).markdown();
  }

  private String text() {
    text.append("## Audit of ").append(escaped(report.name())).append("\n\n");
    text.append(paragraph(AuditWords.verdict(report)));
    text.append(paragraph(AuditWords.reservation(report)));
    findings();
    fold("Headroom", report.headroom().stream().map(AuditReport.Room::words).toList());
    fold("Timeouts shorter than those nested in them", report.timeouts());
    fold("Unconfirmed", report.unconfirmed());
    fold("Not tried", report.notTried());
    text.append(escaped(AuditWords.effort(report)));
    text.append(" Details are in `%s`.\n".formatted(AuditFolder.PAGE));
    return text.toString();
  }

  private void findings() {
    List<Integer> ranks = AuditWords.ranks(report);
    int unfolded = AuditWords.unfolded(report);
    int end = text.length() + IN_FULL_MAX;
    int inFull = 0;
    for (; inFull < unfolded; inFull++) {
      String finding = inFull(ranks.get(inFull));
      if (text.length() + finding.length() > end) {
        break;
      }
      text.append(finding);
    }
    list(ranks.subList(inFull, unfolded).stream().map(this::inBrief).toList(), FINDINGS_MAX);
    List<Integer> folded = ranks.subList(unfolded, ranks.size());
    boolean areKnown = folded.stream().allMatch(rank -> AuditWords.isKnown(report, finding(rank)));
    fold(
        Figures.count(folded.size(), areKnown ? "known finding" : "more finding"),
        folded.stream().map(this::inBrief).toList(),
        FINDINGS_MAX);
  }

  private Finding finding(int rank) {
    return report.findings().get(rank - 1);
  }

  private String heading(int rank) {
    Finding finding = finding(rank);
    String standing = AuditWords.standing(report, finding);
    return "Finding %d%s: %s (%s)"
        .formatted(
            rank,
            standing.isEmpty() ? "" : ", " + standing,
            finding.title(),
            finding.kind().label());
  }

  private String inBrief(int rank) {
    return heading(rank) + ". " + finding(rank).sentences().stream().findFirst().orElse("");
  }

  private String inFull(int rank) {
    Finding finding = finding(rank);
    StringBuilder block = new StringBuilder("### " + escaped(heading(rank)) + "\n\n");
    String sentences = paragraph(String.join(" ", finding.sentences()));
    String rows =
        String.join("\n", LineLayout.UNICODE.rows(LineList.mainLines(finding.lines()), 0));
    if (rows.isEmpty() || rows.length() > LIST_MAX) {
      block.append(sentences);
    } else {
      block.append(code("text", rows));
      block
          .append("<details><summary>In sentences</summary>\n\n")
          .append(sentences)
          .append("</details>\n\n");
    }

    for (Remedy remedy : finding.remedies()) {
      block.append("**Remedy:** ").append(paragraph(AuditWords.remedy(remedy)));
      if (remedy.valuesText().length() <= TEXT_MAX) {
        block.append(code("yaml", remedy.valuesText()));
      }
      if (remedy.patch() != null && !remedy.patch().byHand().isEmpty()) {
        block.append("**By hand:** ").append(paragraph(String.join(" ", remedy.patch().byHand())));
      }
    }
    if (finding.remedies().isEmpty()) {
      block.append(paragraph(finding.remedyNote()));
    }
    block.append(
        "Repeat it in the audit's folder: `cascade run %s`\n\n"
            .formatted(AuditFolder.scenarioName(rank)));
    return block.toString();
  }

  private void fold(String title, List<String> lines) {
    fold("%s (%d)".formatted(title, lines.size()), lines, LIST_MAX);
  }

  private void fold(String title, List<String> lines, int charactersMax) {
    if (!lines.isEmpty()) {
      text.append("<details><summary>").append(title).append("</summary>\n\n");
      list(lines, charactersMax);
      text.append("</details>\n\n");
    }
  }

  /** Appends as many items as fit, and the number of the others. */
  private void list(List<String> lines, int charactersMax) {
    int end = text.length() + charactersMax;
    for (int i = 0; i < lines.size(); i++) {
      String item = "- " + escaped(lines.get(i)) + "\n";
      if (text.length() + item.length() > end) {
        text.append("- … and %d more.\n".formatted(lines.size() - i));
        break;
      }
      text.append(item);
    }
    text.append(lines.isEmpty() ? "" : "\n");
  }

  private static String paragraph(String words) {
    return words.isEmpty() ? "" : escaped(words) + "\n\n";
  }

  /** A block of code, whose fence is longer than any run of backticks in it. */
  private static String code(String language, String code) {
    String lines = code.strip().replaceAll("[\\p{C}&&[^\\n]]", "?");
    String fence = "```";
    while (lines.contains(fence)) {
      fence += "`";
    }
    return fence + language + "\n" + lines + "\n" + fence + "\n\n";
  }

  /** One line of limited length that renders as these words and nothing else. */
  static String escaped(String words) {
    String line =
        words
            .replaceAll("\\s+", " ")
            .replaceAll("\\p{C}", "?")
            .strip()
            .replaceAll("[\\\\`*_\\[\\]<>&|~$#!]|:(?=//)|(?<=www)\\.|^[-+/]", "\\\\$0")
            .replaceFirst("^(\\d+)([.)])", "$1\\\\$2")
            .replaceAll("@|#(?=\\d)|:(?=[\\w\\\\+-]+:)", "$0" + WORD_JOINER);
    return line.length() <= TEXT_MAX
        ? line
        : line.substring(0, line.offsetByCodePoints(TEXT_MAX, -1)) + "…";
  }
}
