package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No operation may take longer than a limit, also during a fault that later heals. */
@OnLinux
@Tag("incident")
class TimeLimitScenarioTest {
  private static final String SERVER_PAUSE =
      "{at: 5s, action: pause, target: server, duration: 6s}";

  private static FaultSearchAssert within(Duration limit, String client, FaultKind... kinds) {
    return EmulationAssertions.assertThat(
            EverydayPrograms.system(
                EverydayPrograms.server("echo"), EverydayPrograms.program("app", 1, client)))
        .under(kinds)
        .operationsWithin(limit);
  }

  private static FaultSearchAssert withinTwoSeconds(String client, FaultKind... kinds) {
    return within(Duration.ofSeconds(2), client, kinds);
  }

  @Test
  void showsTheStackAtADeadlineBetweenTwoTicks() {
    String failure =
        Programs.failureOf(
            () -> within(Duration.ofMillis(20), "askWithoutATimeout").holdsWith(1, SERVER_PAUSE));
    String deadline = failure.replaceFirst("\"time limit\" is violated at (\\S+)\\. .*", "$1");

    assertThat(failure)
        .contains(
            "call by app-1/app takes longer than 20ms",
            "and ended at 11",
            "Waiting at " + deadline + ":",
            "thread \"request-0\" waits for server-1:7000",
            "EverydayPrograms$Client.ask");
  }

  @Test
  void findsAMissingTimeoutAlthoughAllRecovers() {
    assertThat(
            withinTwoSeconds("askWithoutATimeout", FaultKind.pauses("server"))
                .failsIn(10)
                .violated())
        .isEqualTo("time limit");
    withinTwoSeconds("askWithATimeout", FaultKind.pauses(), FaultKind.kills(), FaultKind.stalls())
        .holdsIn(20);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{at: 5s, afterEffects: 0, action: pause, target: app, duration: 6s}",
        "{at: 5s, action: thread-stall, target: app, place: 'dev.cascade.models.jvm.EverydayPrograms$Client.ask', hold: 6s}"
      })
  void leavesOutThePausesAndStallsOfTheClient(String step) {
    withinTwoSeconds("askWithoutATimeout").holdsWith(1, step);
  }

  @Test
  void countsTheTimeBeforeAndAfterAPauseOfTheClient() {
    assertThat(
            Programs.failureOf(
                () ->
                    withinTwoSeconds("askWithoutATimeout")
                        .holdsWith(
                            1,
                            SERVER_PAUSE,
                            "{at: 6s500ms, action: pause, target: app-1/app, duration: 1s}")))
        .contains("takes longer than 2s, beside 1s of its client's pauses and stalls");
  }

  @Test
  void operationEndsWithItsClient() {
    withinTwoSeconds("askWithoutATimeout")
        .holdsWith(1, SERVER_PAUSE, "{at: 6s500ms, action: crash, target: app, duration: 5s}");
    assertThat(
            Programs.failureOf(
                () ->
                    withinTwoSeconds("askWithoutATimeout")
                        .holdsWith(
                            1, SERVER_PAUSE, "{at: 9s, action: crash, target: app, duration: 3s}")))
        .contains("takes longer than 2s");
  }

  @Test
  void showsTheClientOfAnOperationThatNoThreadHoldsAndNoWithdrawalEnds() {
    assertThat(Programs.failureOf(() -> withinTwoSeconds("loseAnOperation").holdsWith(1)))
        .contains("lost by app-1/app takes longer than 2s", "EverydayPrograms.loseAnOperation");
  }

  @Test
  void isInconclusiveWithoutOperations() {
    assertThat(
            Programs.failureOf(
                () -> withinTwoSeconds("askThreeTimes", FaultKind.pauses()).holdsIn(1)))
        .contains("No run has shown \"time limit\". No operation was recorded.");
  }
}
