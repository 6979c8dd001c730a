package dev.cascade.models.planted.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Harmless changes pass an audit against their baseline, and harmful ones fail it. The system
 * property {@code cascade.changes} chooses among {@code 1..40}.
 */
@Slow
class BaselineChangesScenarioTest {
  static LongStream numbers() {
    return Sample.of("cascade.changes", "15,33");
  }

  @ParameterizedTest
  @MethodSource("numbers")
  void handMadeExperimentsConfirmTheLabel(long number) {
    Change change = Change.ALL.get((int) number - 1);

    assertThat(change.worsensAProbe()).as(change.name()).isEqualTo(change.isHarmful());
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("numbers")
  void onlyHarmfulChangesAreRegressions(long number) {
    Change change = Change.ALL.get((int) number - 1);
    String before = Audits.file(change.before().spec());
    String after = Audits.file(change.after().spec());
    Audits.keep("change-%d-old.yaml".formatted(number), before);
    Audits.keep("change-%d-new.yaml".formatted(number), after);

    AuditReport report;
    try (Runner runner = Runner.onAllCores()) {
      report = Audit.of(Audits.read(after)).against(Audits.read(before)).remedies(0).run(runner);
    }
    Audits.keep("change-%d.txt".formatted(number), Audits.describe(report));
    System.out.printf(
        "change %d, %s: %d runs, regressions %s%n",
        number,
        change.name(),
        report.runs(),
        report.regressions().stream().map(Finding::title).toList());

    assertThat(report.inconclusive()).as(change.name()).isNull();
    assertThat(!report.regressions().isEmpty()).as(change.name()).isEqualTo(change.isHarmful());
  }
}
