package dev.cascade.models.planted.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Scores audits of generated systems against their planted weakness. The system property {@code
 * cascade.weak} chooses the seeds; systems and findings are kept in {@code target/audits}.
 */
@Slow
class PlantedAuditScenarioTest {
  private static final String SEEDS = "cascade.weak";
  private static final String RANDOM_SEEDS = "cascade.randomSearch";

  /** Far from the seeds that an audit of one of the systems takes. */
  private static final long FRESH_SEED = 7_000_000;

  @Tag("long")
  @Test
  void plantedWeaknessIsAmongTheFirstThreeAndEveryFindingRepeats() {
    long[] seeds = Sample.of(SEEDS, "3").toArray();
    List<Long> missed = new ArrayList<>();
    List<String> unrepeated = new ArrayList<>();
    try (Runner runner = Runner.onAllCores()) {
      for (long seed : seeds) {
        WeakSystem system = WeakSystem.of(seed);
        String file = Audits.file(system.spec());
        Audits.keep(seed + ".yaml", file);
        AuditReport report = Audit.of(Audits.read(file)).remedies(0).run(runner);
        Audits.keep(seed + ".txt", system.planted() + "\n" + Audits.describe(report));
        AuditScore score = AuditScore.of(system.planted(), report);
        List<String> failed = unrepeated(seed, report);
        System.out.printf(
            "seed %d, %s on %s: rank %d of %d, exposed by experiment %d of %d, %d runs; not repeated: %s%n",
            seed,
            system.planted().mechanism(),
            file.contains("model: kubernetes") ? "Kubernetes" : "hosts",
            score.rank(),
            report.findings().size(),
            score.exposedAt(),
            report.experiments().size(),
            report.runs(),
            failed);
        unrepeated.addAll(failed);
        if (!score.isAmongFirstThree()) {
          missed.add(seed);
        }
      }
    }

    assertThat(unrepeated).as("findings that do not repeat").isEmpty();
    assertThat(missed).as("-D%s= misses", SEEDS).hasSizeLessThanOrEqualTo(seeds.length / 10);
  }

  @Test
  @EnabledIfSystemProperty(named = RANDOM_SEEDS, matches = ".+")
  void printsTheRunsThatRandomSearchNeeds() {
    for (long seed : Sample.of(RANDOM_SEEDS, "").toArray()) {
      WeakSystem system = WeakSystem.of(seed);
      int run = RandomSearch.exposedAt(system);
      System.out.printf(
          "seed %d, %s: random search %s%n",
          seed,
          system.planted().mechanism(),
          run == 0 ? "fails in " + RandomSearch.MAX_RUNS + " runs" : "exposes it in run " + run);
    }
  }

  /** Runs each finding's scenario, and those of the first three with a fresh seed too. */
  private static List<String> unrepeated(long seed, AuditReport report) {
    List<String> failed = new ArrayList<>();
    for (int rank = 1; rank <= report.findings().size(); rank++) {
      String text = report.findings().get(rank - 1).scenarioText();
      String name = "%d-finding-%d.yaml".formatted(seed, rank);
      Audits.keep(name, text);
      if (!showsViolation(Audits.read(text))) {
        failed.add(name);
      }
      if (rank <= 3 && !repeatsAsClaimed(report.findings().get(rank - 1), FRESH_SEED + seed)) {
        failed.add(name + " --seed " + (FRESH_SEED + seed));
      }
    }
    return failed;
  }

  /**
   * An audit tries consecutive seeds, so a gap in a finding's seeds is a run that recovered.
   * Without one, the first new seed must repeat it. Otherwise as many new seeds must give its
   * count, less three standard deviations of the binomial distribution.
   */
  private static boolean repeatsAsClaimed(Finding finding, long firstSeed) {
    long tried = Collections.max(finding.seeds()) - Collections.min(finding.seeds()) + 1;
    double share = (double) finding.seeds().size() / tried;
    long seeds = finding.kind() == Kind.METASTABLE && share < 1 ? tried : 1;
    double least = Math.max(1, seeds * share - 3 * Math.sqrt(seeds * share * (1 - share)));
    Emulation emulation = Audits.read(finding.scenarioText());
    return LongStream.range(firstSeed, firstSeed + seeds)
            .filter(seed -> showsViolation(emulation.withSeed(seed)))
            .count()
        >= least;
  }

  private static boolean showsViolation(Emulation emulation) {
    RunResult result = emulation.run();
    return result.verdict() == Verdict.PASS
        && result.findings().properties().stream()
            .anyMatch(property -> property.result().result() == Result.VIOLATED);
  }
}
