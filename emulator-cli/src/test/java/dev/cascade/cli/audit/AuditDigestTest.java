package dev.cascade.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.Paint;
import dev.cascade.study.audit.AuditReport;
import dev.cascade.study.audit.FindingCopy;
import dev.cascade.study.audit.MessageLoss;
import dev.cascade.study.audit.Remedy;
import dev.cascade.study.audit.RemedyCopy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Audits of any size on one screen. */
class AuditDigestTest {
  private static final String DOUBT = "The model of db is too fast.";

  private static String words(SampleAudits audit) {
    List<String> lines = AuditDigest.of(audit.report(), List.of(DOUBT), new Paint(false)).fit(21);
    assertThat(lines).hasSizeLessThanOrEqualTo(21).allMatch(line -> line.matches("\\P{C}{0,80}"));
    return String.join(" ", lines).replaceAll(" +", " ");
  }

  @Test
  void largeAndHostileAuditsFit() {
    assertThat(words(SampleAudits.large())).contains(" 1. ", " FIX ", " verdict ");
    assertThat(words(SampleAudits.hostile())).contains(" verdict ");
  }

  @Test
  void remedyNamesLostMessages() {
    Remedy remedy =
        RemedyCopy.of(SampleAudits.finding("web", null).remedies().get(0))
            .messageLoss(new MessageLoss("mails", "smtp hangs", 0.4, 0))
            .build();

    assertThat(AuditWords.remedy(remedy))
        .contains("With it, mails loses 40 % of its messages if smtp hangs (0 % without it).");
  }

  @Test
  void everyRegressionIsShownOrCounted() {
    SampleAudits audit = new SampleAudits();
    audit.hasBaseline = true;
    audit.findings =
        IntStream.range(0, 60)
            .mapToObj(i -> SampleAudits.finding("part-" + i, i < 20 ? null : "new"))
            .toList();

    String words = words(audit);

    int shown = words.split(", new\\)", -1).length - 1;
    assertThat(words)
        .startsWith(" 21. ")
        .contains(
            "a bulkhead for part-20", (40 - shown) + " new or worse findings", "20 other findings");
  }

  @Test
  void aSystemThatRequestsHardlyReachOutranksManyFindings() {
    SampleAudits audit = new SampleAudits();
    audit.findings =
        IntStream.range(0, 60).mapToObj(i -> SampleAudits.finding("part-" + i, null)).toList();
    audit.notes =
        List.of(AuditReport.MOSTLY_UNREACHED + ": no request reaches 61 of its 64 parts.");

    assertThat(words(audit)).contains("untried " + audit.notes.get(0));
  }

  @Test
  void knownErrorOfTheModelOutranksTheMechanism() {
    SampleAudits audit = new SampleAudits();
    audit.findings =
        List.of(
            FindingCopy.of(SampleAudits.finding("db", null))
                .sentences(List.of("If db is down, / fails.", "Threads wait ".repeat(120), DOUBT))
                .build());

    assertThat(words(audit)).contains("/ fails. " + DOUBT, "1 sentence").doesNotContain("Threads");
  }
}
