package dev.cascade.run;

import static dev.cascade.run.Stage.at;
import static dev.cascade.run.Stage.method;
import static dev.cascade.run.Stage.pings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Crashes and pauses that overlap last until the last one ends (issue 31). */
class OverlappingFaultsScenarioTest {

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({
    "pause, b, pause, b",
    "crash, b, crash, b",
    "pause, b/main, pause, b/main",
    "crash, b/main, crash, b/main",
    "crash, b, pause, b",
    "crash, b, crash, b/main",
    "crash, b, pause, b/main",
    "crash, b/main, pause, b/main",
    "crash, b/main, crash, b",
    "pause, b, crash, b",
    "pause, b, pause, b/main",
  })
  void shortFaultDoesNotEndALongOne(
      String brief, String ofBrief, String lasting, String ofLasting) {
    for (int start : new int[] {5, 15}) { // the long one begins before the short one, or during it
      RunResult result =
          method(
              "name: short, at: 10s, duration: 10s, action: %s, target: %s"
                  .formatted(brief, ofBrief),
              "name: long, at: %ds, duration: %ds, action: %s, target: %s"
                  .formatted(start, 40 - start, lasting, ofLasting));

      assertSilent(result, 19, 23, 39);
      assertTalking(result, 50);
      assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    }
  }

  @ParameterizedTest
  @CsvSource({"crash, b", "crash, b/main", "pause, b"})
  void faultWithoutADurationOutlastsAnEarlierOne(String action, String target) {
    RunResult result =
        method(
            "name: short, at: 10s, duration: 10s, action: %s, target: %s".formatted(action, target),
            "name: lasting, at: 15s, action: %s, target: %s".formatted(action, target));

    assertSilent(result, 23, 60);
  }

  @ParameterizedTest
  @CsvSource({
    "crash, restart, b",
    "crash, restart, b/main",
    "pause, resume, b",
    "pause, restart, b"
  })
  void repairEndsAFaultWhoseTimeThenEndsNoOther(String fault, String repair, String target) {
    RunResult result =
        method(
            "name: first, at: 10s, duration: 20s, action: %s, target: %s".formatted(fault, target),
            "name: repair, at: 12s, action: %s, target: %s".formatted(repair, target),
            "name: second, at: 20s, duration: 20s, action: %s, target: %s"
                .formatted(fault, target));

    assertTalking(result, 19);
    assertSilent(result, 33, 39);
    assertTalking(result, 50);
  }

  @Test
  void killedProcessReturnsWithItsHost() {
    RunResult result =
        method(
            "name: kill, at: 10s, action: crash, target: b/main",
            "name: reboot, at: 20s, duration: 5s, action: crash, target: b");

    assertTalking(result, 30);
  }

  @Test
  void faultOfHardwareReachesACrashedHostAndHoldsAfterItsBoot() {
    RunResult result =
        method(
            "name: down, at: 10s, duration: 10s, action: crash, target: a-1",
            "name: skew, at: 15s, duration: 20s, action: clock, target: a-1, offset: 5s");
    String ahead =
        "min(gauge('clock_seconds{host=\"a-1\"}')) - min(gauge('clock_seconds{host=\"a-2\"}'))";

    assertThat(at(result, 30, ahead)).isCloseTo(5, within(0.11));
    assertThat(at(result, 40, ahead)).isCloseTo(0, within(0.11));
    assertThat(result.findings().missedFaults()).isEmpty();
  }

  private static void assertSilent(RunResult result, int... seconds) {
    for (int second : seconds) {
      assertThat(pings(result, second, "b-1", "a-1")).as("at %d s", second).isZero();
    }
  }

  /** Ten pings a second, to within one in the window of two seconds. */
  private static void assertTalking(RunResult result, int second) {
    assertThat(pings(result, second, "b-1", "a-1")).isCloseTo(10, within(0.51));
  }
}
