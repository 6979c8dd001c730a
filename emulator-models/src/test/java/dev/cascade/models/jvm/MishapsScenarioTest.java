package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@OnLinux
@Isolated("replaces the standard streams")
class MishapsScenarioTest {
  static final class Apps {
    static void healthy() throws Exception {
      while (!Driver.isEnding()) {
        Driver.invoke("tick").ok();
        Thread.sleep(1000);
      }
    }

    static void losesAThread() throws Exception {
      new Thread(List.of().iterator()::next, "sweeper").start();
      healthy();
    }

    static void losesTwoThreads() throws Exception {
      new Thread(List.of()::clear).start();
      losesAThread();
    }

    static void exitsOnce() throws Exception {
      if (new File("/started").mkdir()) {
        System.exit(3);
      }
      healthy();
    }

    static void hangsInItsHook() throws Exception {
      Runtime.getRuntime().addShutdownHook(new Thread(LockSupport::park));
      healthy();
    }
  }

  private static FaultSearchAssert search(String name) {
    return EmulationAssertions.assertThat(Programs.emulation(Programs.of(2, Apps.class, name)))
        .under(FaultKind.rollingRestarts("app"));
  }

  private static String outputOf(Runnable test) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    System.setOut(new PrintStream(bytes, true));
    System.setErr(System.out);
    try {
      test.run();
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    return bytes.toString();
  }

  private static void assertWarns(String output, String warning, String logged) {
    assertThat(output.replaceAll("\\s+", " ")).containsOnlyOnce(warning).containsOnlyOnce(" log: ");
    assertThat(Path.of(output.split(" log: ")[1].lines().findFirst().orElseThrow()))
        .content()
        .contains(logged);
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({
    "losesAThread, Threads that died, NoSuchElementException",
    "exitsOnce, 'Unplanned exits: 6, in 3 of 3 runs', status 3",
    "hangsInItsHook, Shutdowns that needed SIGKILL, status 137"
  })
  void searchCountsThemAndKeepsOneLog(String name, String warning, String logged) {
    assertWarns(outputOf(() -> search(name).holdsIn(3)), warning, logged);
  }

  @Tag("incident")
  @Test
  void singleRunCountsThemAndKeepsItsLog() {
    RunResult run = Programs.emulation(Programs.of(2, Apps.class, "losesAThread")).run();

    assertWarns(
        outputOf(() -> EmulationAssertions.assertThat(run).passes()),
        "of NoSuchElementException: 2.",
        "sweeper");
    assertWarns(
        outputOf(() -> search("exitsOnce").holdsWith(1)), "Unplanned exits: 2.", "status 3");
  }

  @Test
  void unfinishedRunCountsEachExceptionApart() {
    var emulation = Programs.emulation(Programs.of(2, Apps.class, "losesTwoThreads")).start();
    emulation.advanceTo(Duration.ofSeconds(3));

    assertThat(outputOf(emulation::close))
        .contains("of NoSuchElementException: 2.", "of UnsupportedOperationException: 2.");
  }

  @Tag("incident")
  @Test
  void studyNamesThemOnce() {
    var emulation =
        Emulation.of(
            Scenario.named("study")
                .duration(Duration.ofSeconds(3))
                .entry(Programs.of(1, Apps.class, "losesAThread").entry())
                .property(PropertySpec.always("runs", "total('jvm_starts_total') < 2")));

    assertThat(
            outputOf(
                    () ->
                        EmulationAssertions.assertThat(emulation)
                            .property("runs")
                            .holdsInAtLeast(0.5)
                            .withConfidence(0.8))
                .replaceAll("\\s+", " "))
        .containsOnlyOnce("Threads that died");
  }

  @Test
  void faultsAndPlannedExitsAreNotCounted() {
    assertThat(outputOf(() -> search("healthy").holdsIn(3))).doesNotContain("warning", "log:");
    assertThat(
            outputOf(
                () ->
                    search("healthy")
                        .holdsWith(1, "{at: 5s, action: crash, target: app, duration: 1s}")))
        .doesNotContain("warning", "log:");
  }
}
