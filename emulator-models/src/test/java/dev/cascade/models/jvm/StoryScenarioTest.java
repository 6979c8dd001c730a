package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Runs {@link Stories} through JUnit's launcher. */
@OnLinux
@Tag("incident")
class StoryScenarioTest extends StoryLaunches {
  @Test
  void violatedPointLeavesNoThreadOfAnotherProgram() {
    List<Thread> earlier = threadsOfLedgers();

    launch(Stories.Bugs.class, "retry");

    assertThat(namesWith(Status.FAILED)).isNotEmpty();
    assertThat(threadsOfLedgers()).isSubsetOf(earlier);
  }

  private static List<Thread> threadsOfLedgers() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(
            one ->
                Stream.of(one.getValue())
                    .anyMatch(frame -> frame.getClassName().endsWith("StoryPrograms$Ledger")))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void eachFaultAtEachStepIsATestAndHealthChecksAreLeftOut() {
    launch(Stories.Bugs.class, "retryWithKey");

    assertThat(namesWith(Status.SUCCESSFUL))
        .containsExactly(
            "without a fault",
            "kill before 200 to POST /retryWithKey",
            "kill before POST /addOnce",
            "loss of POST /addOnce",
            "loss of the reply to POST /addOnce",
            "kill after 200 to POST /retryWithKey",
            "loss of 200 to POST /retryWithKey",
            "SIGTERM before POST /addOnce",
            "SIGTERM after POST /addOnce",
            "delay of POST /addOnce",
            "503 in place of POST /addOnce",
            "outage from POST /addOnce",
            "SIGTERM after 200 to POST /retryWithKey",
            "delay of 200 to POST /retryWithKey",
            "all 13 points");
  }

  @Test
  void resultNamesThePeersWhoseBytesCannotBeRead() {
    assertThat(outputOf(Stories.Bugs.class, "unreadable").replaceAll("\\s+", " "))
        .contains("each 503 from ledger-1, as its bytes cannot be read");
  }

  @Test
  void localDatagramIsAStepAndALookUpIsCounted() {
    String printed = outputOf(Stories.Bugs.class, "datagrams");

    assertThat(namesWith(Status.SUCCESSFUL))
        .anyMatch(name -> name.startsWith("kill before 2 B to :8125"))
        .noneMatch(name -> name.contains("DNS"));
    assertThat(printed).contains(" 1, as they only look up names");
  }

  @ParameterizedTest
  @CsvSource({
    "retry, loss of the reply to POST /add; delay of POST /add",
    "withoutDecoder, loss of the reply to 1 B to :7 by pool-1-thread-1",
    "cancelAtTimeout, delay of POST /add",
    "likeAHeartbeat, loss of 1st 1 B to :7 by main",
    "laterWork, kill before POST /add; kill after 200 to POST /later",
    "lastSeat, first attempt: hold at POST /add; second attempt: hold at POST /add"
  })
  void bugFailsAtItsPointsAlone(String story, String points) {
    launch(Stories.Bugs.class, story);

    assertThat(namesWith(Status.FAILED)).containsExactly(points.split("; ", -1));
    assertThat(namesWith(Status.ABORTED))
        .singleElement()
        .asString()
        .matches("all \\d+ points|its 1 point");
  }

  @ParameterizedTest
  @CsvSource({"lastSeatInOneStep, 4", "refusal, 2", "restartNeedsFreshClasses, 4"})
  void correctServiceHolds(String story, int points) {
    launch(Stories.Bugs.class, story);

    assertThat(namesWith(Status.SUCCESSFUL))
        .hasSize(points + 2)
        .isEqualTo(List.copyOf(results.keySet()));
  }

  @Test
  void onePointRunsAloneAndItsFailureShowsTheStepsAndAPage() {
    launch(Stories.Bugs.class, "twoWrites", "1");

    assertThat(results).containsOnlyKeys("kill before POST /add #2", "all 4 points");
    String message = messageOf("kill before POST /add #2");
    assertThat(message)
        .containsSubsequence(
            "expected: 1 but was: 0",
            "Stories.java:",
            "story-1 -> shop-1 POST /twoWrites",
            "shop-1 -> ledger-1 POST /add (StoryPrograms.call:",
            "FAULT: kill before POST /add",
            "only = \"kill before POST /add #2\"",
            "-Dtest='Stories$Bugs#twoWrites' -Dcascade.point=1",
            "failure.html");
    assertThat(Path.of(URI.create(message.replaceAll(".* story: (file:\\S+) .*", "$1"))))
        .content()
        .contains(
            "0 of 4 points hold, 1 violated, 3 not tried",
            "href=\"#point-1\"",
            "200 to POST /twoWrites");
  }

  /** The repeated delivery waits for the dead member's session timeout. */
  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "settlesByDefault | Expecting actual: 2",
        "settlesBriefly | is inconclusive. The story settles for 10s, but at"
      })
  void secondDeliveryOfKafkaIsNeverMissed(String story, String words) {
    launch(Stories.WithKafka.class, story, "kill before OffsetCommit");

    assertThat(namesWith(Status.FAILED)).hasSize(1);
    assertThat(messageOf(namesWith(Status.FAILED).get(0))).contains(words);
  }

  @Test
  void failureShowsWhenADelayedRequestArrives() {
    launch(Stories.Bugs.class, "cancelAtTimeout", "delay of POST /add");

    assertThat(messageOf("delay of POST /add"))
        .containsSubsequence("FAULT: delay", "POST /clear", "Only now");
  }

  @Test
  void regressionTestTriesItsOnePoint() {
    launch(Stories.Bugs.class, "byName");

    assertThat(results)
        .containsOnlyKeys("without a fault", "kill before POST /add #2", "its 1 point");
    assertThat(namesWith(Status.FAILED)).containsExactly("kill before POST /add #2");
  }

  @Test
  void storyCanMakeItsOwnFaults() {
    launch(Stories.Bugs.class, "ownFaults");

    assertThat(namesWith(Status.SUCCESSFUL)).hasSize(1).isEqualTo(List.copyOf(results.keySet()));
  }

  @Test
  void pollThatFindsWorkIsAStep() {
    launch(Stories.Bugs.class, "claims");

    assertThat(namesWith(Status.FAILED)).containsExactly("loss of the reply to 1st POST /clear");
  }

  @Test
  void unknownPointGetsTheListOfPoints() {
    launch(Stories.Bugs.class, "twoWrites", "COMMIT");

    assertThat(onlyFailure()).contains("no point (COMMIT)", "4 kill after 200");
  }

  @Test
  void storyThatItsTimeLimitCutsShortFails() {
    launch(Stories.Bugs.class, "withoutTime");

    assertThat(namesWith(Status.SUCCESSFUL)).containsExactly("without a fault");
    assertThat(namesWith(Status.FAILED)).containsExactly("all 13 points");
    assertThat(messageOf("all 13 points"))
        .contains("inconclusive. 0 of 13 points hold, 13 not tried", "-Dcascade.point=1-13");
  }

  @Test
  void assumptionSkipsTheStory() {
    launch(Stories.Bugs.class, "assumes");

    assertThat(results).containsOnlyKeys(namesWith(Status.ABORTED)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(classes = {Stories.Fixtures.class, Stories.InheritedFixtures.class})
  void fieldsAndFixturesRunOnlyInsideTheEmulation(Class<?> type) {
    launch(DiscoverySelectors.selectClass(type));

    assertThat(namesWith(Status.SUCCESSFUL)).hasSize(3).isEqualTo(List.copyOf(results.keySet()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "failingAttempt | fails even without a fault, so faults would test nothing. It threw java.net",
        "attemptReturnsFalse | It returned false.",
        "refusedResponse | Its response has the status 404.",
        "returnedStatus | It returned 401, which counts as an HTTP status.",
        "refusedConnection | Its response has the status 404.",
        "unreadResponse | which shows no status",
        "failedFuture | IllegalStateException: no broker",
        "unexpectedSuccess | expects a refusal succeeds",
        "noAttempt | makes no attempt",
        "noSettling | does not settle after its last attempt",
        "noStep | has no step",
        "shortSettling | is inconclusive. The story settles for 5s, but at 32.075s comes work that an idle system does not have: shop-1 -> ledger-1 POST /add",
        "assertionInAttempt | Expecting empty but was",
        "endless | apart from its settling. at Stories$Mistakes.endless(",
        "lastCheck | \"the last check\" has no verdict",
        "needsItsOrder | With its second attempt before the first",
        "droppedResponse | Its response has the status 404.",
        "secondNeverWorks | fails in both orders",
        "lateWorkDuringTheCheck | The story settles for 1s, but at 32.074s comes work",
        "goneStep | (kill before POST /add #3). Unless its step is gone, its name is now one of these: kill before POST /add",
        "killsAStranger | no program (shpo)",
        "exits | System.exit",
        "unknownProgram | no program (shpo). Maybe \"shop\"?",
        "unknownSystem | static ScenarioBuilder other()",
        "badTime | Its delayUpTo (long) must be a time",
        "furtherParameter | only parameter must be a Story"
      })
  void mistakeInAStoryIsAnError(String story, String words) {
    launch(Stories.Mistakes.class, story);

    assertThat(onlyFailure()).contains(words);
  }

  @ParameterizedTest
  @CsvSource({
    "WithBeforeAll, @BeforeAll",
    "WithTempDir, @TempDir on folder",
    "WithOneInstance, @TestInstance(PER_METHOD)",
    "WithOuterField, the field client"
  })
  void refusesWhatJunitDoesOutside(String type, String words) {
    launch(DiscoverySelectors.selectClass(Stories.class.getName() + "$" + type));

    assertThat(onlyFailure()).contains("cannot run", words);
  }
}
