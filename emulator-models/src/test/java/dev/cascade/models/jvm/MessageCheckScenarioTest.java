package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.pauses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.history.Invocation;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of messages judge what a last check reports. */
@OnLinux
class MessageCheckScenarioTest {
  /**
   * Takes steps: ">a1" sends a1 with the key a, "+a1" confirms it, "?a1" gives up, and "~9" waits 9
   * s.
   */
  static final class Sender {
    public static void main(String[] steps) throws InterruptedException {
      Map<String, Invocation<Object>> open = new TreeMap<>();
      for (String step : steps) {
        String id = step.substring(1);
        switch (step.charAt(0)) {
          case '>' -> open.put(id, Driver.send(id.substring(0, 1), id));
          case '~' -> Thread.sleep(1000 * Long.parseLong(id));
          case '+' -> open.get(id).ok();
          default -> open.get(id).unknown();
        }
      }
    }
  }

  /** Takes the ids that are paid, or a way to fail. */
  static final class Reporter {
    public static void main(String[] steps) throws InterruptedException {
      assert Driver.isEnding();
      for (String step : steps) {
        switch (step) {
          case "hangs" -> Thread.sleep(100_000);
          case "throws" -> throw new IllegalStateException("no such table");
          case "exits" -> System.exit(3);
          case "asserts" -> throw new AssertionError("wrong sum");
          case "misspells" -> Driver.effect("payed", "a1");
          default -> Driver.effect("paid", step);
        }
      }
    }
  }

  private static FaultSearchAssert search(String sends, String reports) {
    return search(sends, reports, 1);
  }

  private static FaultSearchAssert search(String sends, String reports, int audits) {
    return EmulationAssertions.assertThat(
            Programs.emulation(
                    JvmProgram.of("sender", 1)
                        .main(Sender.class, sends.split(" "))
                        .classes(JvmConfig.Classes.SHARED))
                .with(
                    JvmProgram.of("audit", audits)
                        .main(Reporter.class, reports.split(" "))
                        .classes(JvmConfig.Classes.SHARED)
                        .asLastCheck()
                        .entry()))
        .under(pauses("sender"))
        .withoutProgress();
  }

  private static void judge(String sends, String reports) {
    search(sends, reports)
        .checking(
            MessageCheck.noneLost("paid"),
            MessageCheck.noneTwice("paid"),
            MessageCheck.inOrder("paid"))
        .holdsWith(1);
  }

  @ParameterizedTest
  @CsvSource({
    ">a1 +a1 >a2 +a2 >b1 +b1, b1 a1 a2",
    ">a1 +a1 >a2 >a3 +a2 +a3, a1 a3 a2",
    ">a1 +a1 >a2 ?a2 >a3 +a3, a1 a3 a2",
    ">a1 +a1 >a2 ?a2 +a2 >a3 +a3, a1 a3",
    ">a1 +a1 >a2 ?a2 >a3 +a3 >a2 +a2, a1 a2 a3"
  })
  void acceptsWhatNoConfirmationRulesOut(String sends, String reports) {
    judge(sends, reports);
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    a1        | The message a2 is confirmed, but not paid (1 of 2).
    a1 a2 a1  | The message a1 is paid 2 times
    a2 a1     | a1 was confirmed before a2 was sent, but is paid after it
    misspells | No message was paid. Drivers have reported: [sent, confirmed, payed].
    asserts   | wrong sum
    """)
  void violationNamesTheMessage(String reports, String words) {
    assertThat(Programs.failureOf(() -> judge(">a1 +a1 >a2 +a2", reports)))
        .contains("is violated", words);
  }

  @Test
  void repeatedMessageListsBothReports() {
    assertThat(Programs.failureOf(() -> judge(">a1 +a1 >a2 +a2", "a1 a2 a1")))
        .containsSubsequence(
            "paid 2 times", ": a1 confirmed", ": a1 paid", ": a1 paid", "It needs no fault");
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({
    ">a1 +a1, hangs, It has not ended",
    ">a1 +a1, throws, no such table",
    ">a1 +a1, exits, status 3",
    ">a1 ?a1, a1, No message was confirmed",
    ">a1 +a1 >a2 +a2 ~50 >a3 +a3, a1 a2, may still be on its way",
    ">a1 +a1 >a2 +a2 >a3 ~58 +a3, a1 a2, has not stopped",
    ">a1 +a1 ~58 >a2, asserts, has not stopped",
    ">a1 +a1 >b1 +b1, a1 b1, No two messages of one key"
  })
  void checkThatTestedNothingIsInconclusive(String sends, String reports, String words) {
    assertThat(Programs.failureOf(() -> judge(sends, reports)))
        .contains("inconclusive", words)
        .doesNotContain("is violated");
  }

  @ParameterizedTest
  @CsvSource({
    "7 8, 1, pause, No id that is paid was sent",
    "a1, 2, pause, Two last checks report the same",
    "a1 a1, 1, crash, Two JVMs use one id (a1)"
  })
  void mistakeOfTheDriversGivesNoVerdict(String reports, int audits, String action, String words) {
    FaultSearchAssert search =
        search(">a1 +a1", reports, audits).checking(MessageCheck.noneTwice("paid"));
    String step = "{at: 9s, action: %s, target: sender, duration: 1s}".formatted(action);

    assertThat(Programs.failureOf(() -> search.holdsWith(1, step))).contains("inconclusive", words);
  }

  @Test
  void searchRejectsAMisspeltEffectAndAnUnfinishedCheck() {
    assertThat(
            Programs.failureOf(
                () ->
                    search(">a1 +a1", "misspells")
                        .checking(MessageCheck.noneTwice("paid"))
                        .holdsIn(2)))
        .contains("No message was paid");
    assertThat(Programs.failureOf(() -> search(">a1 +a1", "hangs").holdsIn(2)))
        .contains("The last check on audit-1 has no result");
  }
}
