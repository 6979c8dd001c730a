package dev.cascade.models.planted.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Audits generated systems with two weaknesses behind one entry service (issue 68). The system
 * property {@code cascade.pairs} chooses the seeds; systems and findings are kept in {@code
 * target/audits}.
 */
@Slow
class PlantedPairsScenarioTest {
  private static final String SEEDS = "cascade.pairs";

  @Tag("long")
  @Test
  void eachWeaknessHasOneFindingOfItsOwn() {
    long[] seeds =
        Sample.of(SEEDS, Boolean.getBoolean("cascade.full") ? "0,4,9,40" : "4").toArray();
    List<Long> missed = new ArrayList<>();
    try (Runner runner = Runner.onAllCores()) {
      for (long seed : seeds) {
        WeakSystem system = new WeakSystemBuilder(seed, true).buildPair();
        Weakness other = Objects.requireNonNull(system.smaller());
        String file = Audits.file(system.spec());
        AuditReport report = Audit.of(Audits.read(file)).remedies(0).run(runner);
        Audits.keep("pair-" + seed + ".yaml", file);
        Audits.keep(
            "pair-" + seed + ".txt",
            system.planted() + "\n" + other + "\n" + Audits.describe(report));
        List<String> first = AuditScore.ids(system.planted(), report);
        List<String> second = AuditScore.ids(other, report);
        System.out.printf(
            "seed %d: %s is %s, %s is %s, among %s; %d runs%n",
            seed,
            system.planted().mechanism(),
            first,
            other.mechanism(),
            second,
            report.findings().stream()
                .filter(it -> it.kind() != Kind.DIRECT)
                .map(Finding::id)
                .toList(),
            report.runs());
        if (first.size() != 1 || second.size() != 1 || first.equals(second)) {
          missed.add(seed);
        }
      }
    }

    assertThat(missed).as("-D%s= misses", SEEDS).hasSizeLessThanOrEqualTo(seeds.length / 10);
  }
}
