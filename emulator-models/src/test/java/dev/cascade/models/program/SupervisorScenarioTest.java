package dev.cascade.models.program;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.rollingRestarts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.ProgramMishaps;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.EmulationAssertions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A kind of program that is no JVM gets the whole life cycle. */
class SupervisorScenarioTest {
  private static ScenarioBuilder database(FakeModel.Flaw flaw, int hosts) {
    return Scenario.named("fakes")
        .duration(Duration.ofSeconds(60))
        .entry("db", FakeModel.INSTANCE, new FakeModel.Config(true, flaw, List.of()), hosts);
  }

  private static RunResult run(ScenarioBuilder scenario, String... steps) {
    RunResult run = Emulation.of(scenario).with(DrawnSteps.adding(List.of(steps))).run();
    assertThat(run.end().failure()).isNull();
    return run;
  }

  private static List<String> log(RunResult run) {
    return run.recording().log().stream().map(line -> line.split("s ", 2)[1]).toList();
  }

  private static ScenarioBuilder threeTiers() {
    return database(FakeModel.Flaw.NONE, 1)
        .entry("api", FakeModel.INSTANCE, FakeModel.server("index"), 1)
        .entry("index", FakeModel.INSTANCE, FakeModel.server(), 1);
  }

  @Test
  void programsStartByRankAndByDependsOn() {
    assertThat(log(run(threeTiers())))
        .startsWith(
            "db-1 === starts its set-up",
            "db-1 syncs",
            "db-1 === starts fake",
            "db-1 finds [data]",
            "db-1 === is ready",
            "db-1 syncs",
            "index-1 === starts its set-up")
        .containsSubsequence("index-1 === is ready", "api-1 === starts its set-up");
  }

  @Test
  void cycleIsRefused() {
    assertThatThrownBy(
            () ->
                run(
                    database(FakeModel.Flaw.NONE, 1)
                        .entry("a", FakeModel.INSTANCE, FakeModel.server("a"), 1)))
        .hasMessageContaining("a -> a");
  }

  /** The set-up begins within the first second, and takes one. */
  @Test
  void setUpThatWasCutShortIsRepeatedOnAnEmptyDisk() {
    RunResult run =
        run(
            database(FakeModel.Flaw.NONE, 1),
            "{at: 1s, action: crash, target: db, duration: 1s}",
            "{at: 20s, action: crash, target: db, duration: 1s}");

    assertThat(log(run))
        .filteredOn(line -> line.contains("set-up") || line.contains("finds"))
        .containsExactly(
            "db-1 === starts its set-up",
            "db-1 === starts its set-up",
            "db-1 finds [data]",
            "db-1 finds [data, lock]");
  }

  @Test
  void rollingRestartKillsAfterTheGraceAndWaitsForReadiness() {
    RunResult run =
        run(
            database(FakeModel.Flaw.IGNORES_SIGNAL, 2),
            "{at: 10s, action: rolling-restart, target: db, order: [db-2, db-1]}");

    assertThat(log(run))
        .containsSubsequence(
            "db-2 === gets SIGINT",
            "db-2 === exits with status 137",
            "db-2 === is ready",
            "db-1 === gets SIGINT",
            "db-1 === is ready");
    assertThat(run.recording().journal())
        .extracting(JournalEntry::name)
        .contains("fake-started", "fake-exited");
    assertThat(ProgramMishaps.countsOf(run))
        .map(ProgramMishaps::warning)
        .anyMatch(warning -> warning.endsWith("It still ran 3s after SIGINT."));
  }

  @Test
  void soundProgramRecoversFromDrawnFaults() {
    EmulationAssertions.assertThat(Emulation.of(database(FakeModel.Flaw.NONE, 2)))
        .under(kills(), crashes(), rollingRestarts())
        .holdsIn(20);
  }

  @Test
  void programThatFailsAtEachRestartIsAFind() {
    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(
                        Emulation.of(database(FakeModel.Flaw.STARTS_ONCE, 1)))
                    .under(kills())
                    .shrinkingIn(0)
                    .holdsIn(20))
        .hasMessageContainingAll("programs recover", "exited with status 1", "finds [data, lock]");
  }
}
