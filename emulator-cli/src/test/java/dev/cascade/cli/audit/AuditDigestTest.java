package dev.cascade.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.Paint;
import dev.cascade.run.result.Line;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Lint;
import dev.cascade.study.audit.result.MessageLoss;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyCopy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Audits of any size on one screen. */
@Tag("incident")
class AuditDigestTest {
  private static final String DOUBT = "The model of db is too fast.";

  private static String words(SampleAudits audit) {
    List<String> lines = AuditDigest.of(audit.report(), new Paint(false)).fit(21);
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
    audit.caveats = List.of("No request reaches 61 of 64 parts.");

    assertThat(words(audit)).contains(audit.caveats.get(0));
  }

  @Test
  void knownErrorOfTheModelOutranksTheMechanism() {
    SampleAudits audit = new SampleAudits();
    audit.findings =
        List.of(
            FindingCopy.of(SampleAudits.finding("db", null))
                .lines(
                    List.of(
                        Line.of(Line.Label.OUTAGE, Line.Rank.ESSENTIAL, "/ fails"),
                        Line.of(Line.Label.CHAIN, Line.Rank.MAJOR, "Threads wait ".repeat(120)),
                        Line.of(Line.Label.NOTE, Line.Rank.CAVEAT, DOUBT)))
                .build());

    assertThat(words(audit)).contains("/ fails", DOUBT, "1 line").doesNotContain("Threads");
  }

  @Test
  void optionalPartIsMarked() {
    Finding cache = FindingCopy.of(SampleAudits.plain("cache")).isOptional(true).build();

    assertThat(AuditWords.plain(List.of(SampleAudits.plain("db"), cache)))
        .isEqualTo("Requests suffer without db, cache (optional, but they wait for it).");
  }

  @Test
  void singleNeedIsNotCounted() {
    Finding db = FindingCopy.of(SampleAudits.plain("db")).isUncertain(true).build();

    assertThat(AuditWords.plain(List.of(db))).endsWith("db; that is an assumption.");
    assertThat(AuditWords.plain(List.of(db, SampleAudits.plain("web"))))
        .endsWith("web; for 1 of these, that is an assumption.");
  }

  @Test
  void foldedWorstFindingTellsWhyItHasNoRemedy() {
    String note = "The budget ran out.";
    SampleAudits audit = new SampleAudits();
    audit.findings = List.of(FindingCopy.of(SampleAudits.plain("db")).remedyNote(note).build());

    assertThat(words(audit)).contains(note, "-v");
    assertThat(AuditText.of(audit.report(), new Paint(false), false)).contains(note, "-v");
  }

  @Test
  void findingsOfALinterShareOneRow() {
    SampleAudits audit = new SampleAudits();
    audit.findings =
        IntStream.range(0, 31)
            .mapToObj(
                i ->
                    FindingCopy.of(SampleAudits.finding("part-" + i, null))
                        .lint(i == 0 ? null : List.of(Lint.values()).get(i % 3))
                        .build())
            .toList();

    assertThat(AuditDigest.of(audit.report(), new Paint(false)).fit(21))
        .contains("  lint     no preStop (10), no app readiness probe (10), single replica (10)")
        .noneMatch(row -> row.contains("part-1"));
  }
}
