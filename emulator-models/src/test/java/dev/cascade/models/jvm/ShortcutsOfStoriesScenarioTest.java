package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.postgres.Postgres;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult.Status;

/** Equal points, chains and a prepared start give each point the verdict that it gets alone. */
@EnabledIf("hasPostgres")
@Tag("incident")
class ShortcutsOfStoriesScenarioTest extends StoryLaunches {
  static boolean hasPostgres() {
    return Postgres.isAvailable();
  }

  @AfterEach
  void forgetQuirks() {
    System.clearProperty(CheckoutStories.QUIRKS);
  }

  private String launch(String story, String quirks) {
    System.setProperty(CheckoutStories.QUIRKS, quirks);
    results.clear();
    ways.clear();
    return outputOf(CheckoutStories.class, story).replaceAll("\\s+", " ");
  }

  private Map<String, Status> statuses() {
    Map<String, Status> all = new LinkedHashMap<>();
    results.forEach((name, result) -> all.put(name, result.getStatus()));
    return all;
  }

  @Test
  void swallowedFailureRunsAloneAndTheOtherPointsShareRuns() {
    String printed = launch("order", "swallows migrates");

    assertThat(namesWith(Status.FAILED))
        .containsExactly("loss of SELECT prices #3", "loss of the reply to SELECT prices #3");
    assertThat(ways)
        .containsEntry("kill before 200 to POST /orders", "alone")
        .containsEntry("kill before COMMIT", "alone from the prepared start")
        .containsEntry("loss of SELECT prices #2", "in a chain")
        .containsEntry("loss of SELECT prices #3", "alone")
        .containsEntry("loss of SELECT prices #4", "in a chain")
        .hasEntrySatisfying(
            "kill before INSERT receipts", way -> assertThat(way).startsWith("as equal to point"));
    assertThat(messageOf("loss of SELECT prices #3")).contains("FAULT: loss of", "run: ");
    assertThat(results.get("loss of SELECT prices #3").getThrowable().orElseThrow())
        .hasMessageMatching(
            "Point .* fails:\n  .total. Expecting actual: 50 .*\\(CheckoutStories.java:\\d+\\)");
    assertThat(messageOf("loss of the reply to SELECT prices #3"))
        .matches("Point \\d+, .* fails as point \\d+ does.");
    assertThat(printed)
        .containsSubsequence(
            "the story fails", "leaks none in 29 faults", "2 points fail in 1 way");
  }

  @Test
  void serviceThatLosesAConnectionAtEachFailureFailsAfterItsPointsHaveHeld() {
    settings.put("cascade.short", "true");
    launch("losses", "leaks");

    assertThat(namesWith(Status.FAILED)).containsExactly("all 10 points");
    assertThat(messageOf("all 10 points"))
        .contains(
            "After %d faults in a row, the service does not recover"
                .formatted(Checkout.CONNECTIONS),
            "run: ");
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"leaks tokens", "leaks maps", "leaks maps narrow"})
  void leakIsFoundAlsoIfNoTryOfTheChainCounts(String variant) {
    launch("losses", variant);

    assertThat(messageOf(namesWith(Status.FAILED).getLast())).contains("does not recover");
  }

  @Test
  @Tag("long")
  void leakThatARestartCannotConfirmIsNoPass() {
    launch("losses", "leaks maps forgets");

    assertThat(messageOf(namesWith(Status.FAILED).getLast())).contains("stays stuck after 10");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"leaks", "leaks swallows"})
  void leakIsFoundAlsoIfTheRequestIsRepeatable(String quirks) {
    launch("repeatedLosses", quirks);

    assertThat(messageOf(namesWith(Status.FAILED).getLast())).contains("does not recover");
    assertThat(ways).doesNotContainValue("in a chain");
  }

  @Test
  @Tag("long")
  void breakerThatLetsGoAgainIsNoLeak() {
    launch("losses", "breaker");

    assertThat(statuses().values()).containsOnly(Status.SUCCESSFUL);
    assertThat(ways).containsValue("in a chain");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"none", "impatient"})
  void delaysShareRunsWithAndWithoutATimeout(String quirks) {
    launch("delays", quirks);

    assertThat(ways).containsEntry("delay of SELECT prices #4", "in a chain");
  }

  @Test
  @Tag("long")
  void shortStoryPassesAndSaysWhatItLeftOut() {
    settings.put("cascade.short", "true");
    String printed = launch("order", "swallows");

    assertThat(statuses().values()).containsOnly(Status.SUCCESSFUL);
    assertThat(ways.keySet()).allMatch(name -> name.matches(".*(COMMIT|200 to POST).*"));
    assertThat(printed).containsPattern("6 of \\d+ points hold, \\d+ left out.* short The points");
  }

  @Test
  @Tag("long")
  void stubThatForgetsKeepsEachRunAtZero() {
    String printed = launch("ofKnownClient", "migrates registers");

    assertThat(statuses().values()).containsOnly(Status.SUCCESSFUL);
    assertThat(ways).doesNotContainValue("alone from the prepared start");
    assertThat(printed).contains("from zero in each run", "Maybe a stub forgets");
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"delays, delay", "losses, loss"})
  void jobThatTheFirstRequestBeginsBreaksNoChain(String story, String fault) {
    launch(story, "polls");

    assertThat(ways).containsEntry(fault + " of SELECT prices #4", "in a chain");
  }

  @Test
  @Tag("long")
  void rareQueryThatFindsNothingIsNoLateWorkAfterARestart() {
    assertThat(launch("kills", "sweeps")).contains("settled 1m looked");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"remembers", "maps counts"})
  void failureThatIsStoredAndRepeatedIsNoLeak(String quirks) {
    launch("losses", quirks);

    assertThat(statuses().values()).containsOnly(Status.SUCCESSFUL);
  }

  @Test
  @Tag("long")
  void notificationLasts() {
    launch("order", "notifies");

    assertThat(ways)
        .containsEntry("loss of SELECT prices #6", "in a chain")
        .containsEntry("loss of the reply to SELECT announced", "alone")
        .containsEntry("kill before BEGIN", "alone")
        .containsEntry("loss of INSERT orders", "alone");
  }

  @Test
  @Tag("long")
  void delaysAfterALastingChangeShareATry() {
    launch("delays", "hides");

    assertThat(ways).containsEntry("delay of SELECT prices #8", "in a chain");
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "allFaults, migrates, ",
    "delays, none, ",
    "delays, impatient, ",
    "delays, expires, delay of SELECT prices #4",
    "delays, hides reaps, delay of SELECT prices #8",
    "order, swallows, loss of SELECT prices #3",
    "order, undoes, loss of SELECT prices #3",
    "patient, undoes slowly, loss of SELECT prices #3",
    "order, maps, kill before SELECT prices #3",
    "order, hides, kill before SELECT prices #8",
    "order, hides async, kill before SELECT prices #8",
    "order, hides unlogged, kill before SELECT prices #8",
    "order, links async, kill before SELECT prices #8",
    "order, foreign, kill before SELECT prices #8",
    "cart, caches, ",
    "cart, caches poisons, loss of SELECT prices #3",
    "cart, jams, loss of SELECT prices #3",
    "slowCart, sulks, delay of SELECT prices #3",
    "health, jams, loss of SELECT prices #3",
    "healthBeforeSettling, jams, loss of SELECT prices #3",
    "excuse, blames, loss of SELECT prices #3",
    "locks, locks jams, loss of SELECT prices #3",
    "key, migrates hoards, kill before COMMIT",
    "countsItsCalls, none, "
  })
  void eachPointHasTheVerdictThatItGetsAlone(String story, String quirks, String failing) {
    launch(story, quirks);
    Map<String, Status> shared = statuses();
    settings.put("cascade.alone", "true");
    launch(story, quirks);

    assertThat(ways.values()).containsOnly("alone");
    assertThat(shared).containsExactlyEntriesOf(statuses());
    if (failing == null) {
      assertThat(namesWith(Status.FAILED)).isEmpty();
    } else {
      assertThat(namesWith(Status.FAILED)).contains(failing);
    }
  }
}
