package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.FaultSpaceCopy;
import dev.cascade.models.jvm.JvmConfig.Classes;
import dev.cascade.models.program.ReadyWhen;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.study.explore.Search;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pauses and crashes before a program's effects. */
@OnLinux
@Tag("incident")
class EffectsScenarioTest {
  private static final String PAUSE =
      "{at: 5s, afterEffects: 0, action: pause, target: app, duration: 3s}";

  private static final JvmProgram CARELESS =
      JvmProgram.of("server", 1)
          .main(EverydayPrograms.CarelessInstaller.class)
          .waitingForPort(7000);

  private static Emulation system(String server, int hosts, String client) {
    return EverydayPrograms.system(
        EverydayPrograms.server(server), EverydayPrograms.program("app", hosts, client));
  }

  private static List<String> logWith(String... steps) {
    return system("echo", 1, "askThreeTimes")
        .with(DrawnSteps.adding(List.of(steps)))
        .run()
        .recording()
        .log();
  }

  @Test
  void pauseDelaysTheSendAndItsThread() {
    assertThat(logWith(PAUSE))
        .filteredOn(line -> line.endsWith(" b"))
        .hasSize(2)
        .allMatch(line -> line.strip().startsWith("8.00"));
  }

  @Test
  void killDuringThatPausePreventsTheSend() {
    assertThat(logWith(PAUSE, "{at: 7s, action: crash, target: app-1/app}"))
        .anyMatch(line -> line.endsWith("got a"))
        .noneMatch(line -> line.endsWith("got b"));
  }

  @Test
  void pauseMayBeginUnderAMonitorOfTheJdk() {
    for (int seed = 1; seed <= 3; seed++) {
      EmulationAssertions.assertThat(system("echo", 1, "shareAStream"))
          .under()
          .holdsWith(seed, PAUSE);
    }
  }

  @Test
  void findsALeaseWithoutFencing() {
    assertThat(
            Programs.failureOf(
                () ->
                    EmulationAssertions.assertThat(system("store", 2, "writeWhileLeased"))
                        .under(FaultKind.pauses("app"))
                        .holdsIn(50)))
        .contains("overwrites its successor")
        .containsPattern("pause of app-. inside a turn, just before app-. sends");
    EmulationAssertions.assertThat(system("fencedStore", 2, "writeWhileLeased"))
        .under(FaultKind.pauses("app"))
        .holdsIn(20);
  }

  private static List<String> plansOf(String method, int runs, List<String> summary) {
    FaultSpace space = FaultSpaceCopy.of(FaultSpace.of(FaultKind.kills("app"))).perRun(1).build();
    Scenario scenario =
        EverydayPrograms.system(
                EverydayPrograms.server("echo").classes(Classes.SHARED),
                EverydayPrograms.program("app", 1, method).classes(Classes.SHARED))
            .with(ScenarioPatch.EMPTY.set("survives", space))
            .scenario();
    List<String> plans = new ArrayList<>();
    try (Runner runner = Runner.inCallingThread()) {
      runner.listener(
          new Runner.Listener() {
            @Override
            public void onFinished(Finished<?> run) {
              RunResult result = run.result();
              plans.add(
                  DrawnSteps.branches(result.scenario()).size()
                      + " branches, "
                      + result.findings().checks().drawn().size()
                      + " faults");
            }
          });
      new Search(scenario, Schedule.RANDOM, List.of(), null)
              .run(runner, new Search.Terms(1, runs, 1, () -> false, null), tally -> {})
              .coverage()
              .lines()
              .stream()
              .filter(line -> line.label().equals("crash points"))
              .forEach(line -> summary.add(line.text()));
    }
    return plans;
  }

  @Test
  void listsPointsInARunWithoutFaultsAndTriesOneInEverySecondRun() {
    List<String> summary = new ArrayList<>();

    assertThat(plansOf("commitInFourPlaces", 6, summary))
        .containsExactly(
            "0 branches, 1 faults",
            "1 branches, 0 faults",
            "2 branches, 1 faults",
            "0 branches, 1 faults",
            "2 branches, 1 faults",
            "0 branches, 1 faults");
    assertThat(summary).containsExactly("2 of 4 were tried");
  }

  @Test
  void keepsPointsOfOneNameApartByTheirCode() {
    List<String> summary = new ArrayList<>();

    assertThat(plansOf("commitInFourPlaces", 9, summary))
        .filteredOn("2 branches, 1 faults"::equals)
        .hasSize(4);
    assertThat(summary).containsExactly("4 of 4 were tried");
  }

  private static FaultSearchAssert starts(JvmProgram server, FaultKind kills) {
    return EmulationAssertions.assertThat(
            EverydayPrograms.system(
                server, EverydayPrograms.program("app", 1, "askWithATimeout").dependsOn(server)))
        .under(kills);
  }

  @Test
  void includesAFirstStartOnRequest() {

    FaultKind kills = FaultKind.kills("server");

    starts(CARELESS, kills).holdsIn(10);
    assertThat(Programs.failureOf(() -> starts(CARELESS, kills.withFirstStart()).holdsIn(10)))
        .contains("server-1 does not come back", "just before server-1 writes /data/version");
    starts(EverydayPrograms.server("installAgain"), kills.withFirstStart()).holdsIn(10);
  }

  @Test
  void sparesTheFirstStartOfAReadyMadeServer() {
    JvmProgram readyMade = CARELESS.waitingFor(new ReadyWhen(7000, null, true));

    starts(readyMade, FaultKind.kills("server").withFirstStart()).holdsIn(10);
  }

  @Test
  void saysThatAFirstStartWasLeftOut() {
    Scenario scenario =
        EverydayPrograms.system(CARELESS)
            .with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(FaultKind.kills("server"))))
            .scenario();

    assertThat(
            new Search(scenario, Schedule.RANDOM, List.of(), null)
                .run(
                    Runner.inCallingThread(),
                    new Search.Terms(1, 2, 1, () -> false, null),
                    tally -> {})
                .coverage()
                .lines())
        .anyMatch(line -> line.text().contains("those of a first start are left out"));
  }

  @Test
  void rejectsAFirstStartBeforeTheWarmUpEnds() {
    ScenarioPatch patch =
        ScenarioPatch.EMPTY
            .set("warmup", "5s")
            .set("survives", "{kinds: [{kind: kill, firstStart: true}]}");

    assertThatThrownBy(() -> system("echo", 1, "askWithATimeout").with(patch))
        .hasMessageContaining("Maybe leave out the warmup");
  }
}
