package dev.cascade.models;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.StudyException;
import dev.cascade.testkit.EmulationAssert;
import dev.cascade.testkit.EmulationTest;
import dev.cascade.testkit.TippingPointAssert;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A test can ask where a system tips over and which mitigation is better. One thread serves a
 * request in 100 ms and evenly spaced requests never wait, so the capacity is exactly 10/s.
 */
@EmulationTest("dev/cascade/models/one-thread.yaml")
class StudyAssertionsScenarioTest {
  private static final String RATES = "load.users.rate=2/s..20/s";

  @TempDir Path runs;

  @BeforeEach
  void keepRunsApart() {
    System.setProperty("cascade.runs", runs.toString());
  }

  @AfterEach
  void forgetThem() {
    System.clearProperty("cascade.runs");
  }

  /** At 11/s the queue of 5 is full after 5 s, and then 1 of 11 requests is rejected. */
  @Test
  void tippingPointIsTheCapacity(Emulation emulation) {
    assertThat(emulation).withSeeds(2).tipsOver("works", RATES).above("9.9/s").atOrBelow("11/s");
  }

  @Test
  void wrongTippingPointFailsWithTheRealOne(Emulation emulation) {
    TippingPointAssert found =
        assertThat(emulation).withSeeds(1).tipsOver("works", "load.users.rate=4/s,16/s");

    found.above("9/s").atOrBelow("12/s"); // between the levels, so they are run
    assertThatThrownBy(() -> found.above("12/s"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("to tip over above 12/s", "between 4/s and 16/s")
        .hasMessageContaining("repeat: ./cascade run ");
    assertThatThrownBy(() -> found.atOrBelow("9/s")).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> found.above("9")).isInstanceOf(StudyException.class);
  }

  @Test
  void rangeWithoutTippingPointFails(Emulation emulation) {
    assertThatThrownBy(
            () -> assertThat(emulation).withSeeds(1).tipsOver("works", "load.users.rate=1/s,2/s"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("1/s holds, 2/s holds");
  }

  /** At 25/s, one thread rejects 15 a second, two reject 5, and three none. */
  @Test
  void moreThreadsBeatFewer(Emulation emulation) {
    EmulationAssert seeds = assertThat(emulation).withSeeds(3);

    seeds.mitigation("three-threads").beats("two-threads").beats("base");
    assertThatThrownBy(() -> seeds.mitigation("two-threads").beats("three-threads"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("Expected (two-threads) to beat (three-threads)");
  }

  @Test
  void tieIsNoWin(Emulation emulation) {
    assertThatThrownBy(
            () ->
                assertThat(emulation)
                    .withSeeds(2)
                    .mitigation("four-threads")
                    .beats("three-threads"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("0.00 % against 0.00 %");
  }

  @Test
  void rejectsRunsOfDifferentLengths(Emulation emulation) {
    assertThatThrownBy(() -> assertThat(emulation).mitigation("shorter").beats("base"))
        .isInstanceOf(StudyException.class)
        .hasMessageContaining("differ in length");
  }

  @Test
  void runnerOfTheTestDoesTheRuns(Emulation emulation) {
    AtomicInteger finished = new AtomicInteger();
    Runner.Listener counting =
        new Runner.Listener() {
          @Override
          public void onFinished(Finished<?> run) {
            finished.incrementAndGet();
          }
        };
    try (Runner runner = Runner.on(Jvms.threads(2)).listener(counting)) {
      assertThat(emulation).on(runner).withSeeds(2).mitigation("two-threads").beats("base");
    }

    assertThat(finished).hasValue(4);
  }
}
