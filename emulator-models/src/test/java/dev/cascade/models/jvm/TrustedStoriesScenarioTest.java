package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** A story finds each bug of {@link FaultyServices}, and tells the truth about its cure. */
@OnLinux
@Tag("incident")
class TrustedStoriesScenarioTest extends StoryLaunches {
  private static final String BUGS = "/faulty-services.csv";

  @AfterEach
  void forgetService() {
    System.clearProperty(TrustedStories.SERVICE);
  }

  private String run(String service, String story) {
    System.setProperty(TrustedStories.SERVICE, service);
    return outputOf(TrustedStories.class, story).replaceAll("\\s+", " ");
  }

  private void assertAllHold() {
    assertThat(namesWith(Status.SUCCESSFUL)).containsExactlyElementsOf(results.keySet());
  }

  @ParameterizedTest
  @CsvFileSource(resources = BUGS)
  void defaultPointsHaveOneThatShowsTheBug(String service, String story, String point) {
    System.setProperty(TrustedStories.SERVICE, service + " broken");

    launch(TrustedStories.class, story, point);

    assertThat(messageOf(namesWith(Status.FAILED).get(0))).contains("the story fails");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvFileSource(resources = BUGS)
  void cureHoldsAtAllDefaultPoints(String service, String story) {
    run(service + " cured", story);

    assertAllHold();
    assertThat(results).hasSizeGreaterThan(5);
  }

  @Test
  void lateWorkLengthensTheSettlingAndThePassSaysSo() {
    String printed = run("lease cured", "lostReplies");

    assertAllHold();
    assertThat(printed)
        .containsPattern("settled 4m, as work came after 2m3\\ds: shop-1")
        .startsWith("TrustedStories#lostReplies starts its system")
        .contains("looked 6m ahead", "no faults at the steps of ledger-1", "not called queue-1");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "lease broken, withoutLookingAhead, looked 1m ahead",
    "givesUp broken, briefOutage, 1 of 1 points hold"
  })
  void shorterTimeHasItsEffect(String service, String story, String words) {
    assertThat(run(service, story)).contains(words);

    assertAllHold();
  }

  @ParameterizedTest
  @ValueSource(strings = {"withAToken", "withATokenAndNoFault"})
  void checkThatCannotWaitIsNoFalseAlarm(String story) {
    assertThat(run("report cured", story)).contains("fails if it settles for 6m");

    assertAllHold();
  }

  @Test
  void lateFailureThatOnlyAFaultBringsIsInconclusive() {
    run("givesUp cured", "repeatsWithAToken");

    assertThat(messageOf("loss of 200 to POST /orders"))
        .contains("is inconclusive. It holds after settling for 1m, but fails after 6m");
  }

  @ParameterizedTest
  @ValueSource(strings = {"returnsAnyObject", "assertsItsStatus"})
  void httpErrorIsNoConfirmation(String story) {
    run("status cured", story);

    assertAllHold();
    assertThat(results).containsKey("503 in place of POST /add");
  }

  @ParameterizedTest
  @ValueSource(strings = {"expectsAnotherRefusal", "expectsAConflict"})
  void statusThatNoFaultExplainsFailsItsAssertion(String story) {
    run("status cured", story);

    assertThat(onlyFailure()).contains("Without a fault, the story fails", "500");
  }

  @Test
  void violationThatEndsInSilenceSaysSo() {
    System.setProperty(TrustedStories.SERVICE, "lock broken");

    launch(TrustedStories.class, "takesAnotherOrder", "loss of the reply to POST /add");

    assertThat(messageOf("loss of the reply to POST /add"))
        .contains("the story fails", "It holds after settling for 6m");
  }

  @Test
  void leaseAtOnePointHidesNoLockAtAnother() {
    assertThat(run("leaseAndLock broken", "takesAnotherOrderAfterALease")).contains("settled 4m");

    assertThat(namesWith(Status.FAILED)).containsExactly("503 in place of POST /addOnce");
  }

  @Test
  void writeWithNewBytesIsAStepAlthoughIdleRoundsHaveItsPlace() {
    System.setProperty(TrustedStories.SERVICE, "journal cured");

    launch(TrustedStories.class, "onlyOrders", "kill before 2nd write of");

    assertThat(namesWith(Status.SUCCESSFUL)).singleElement().asString().contains("journal");
  }

  @Test
  void errorThatEitherOfTwoAttemptsMayHaveGotIsInconclusive() {
    System.setProperty(TrustedStories.SERVICE, "status cured");

    launch(TrustedStories.class, "bothPoll", "first attempt: hold at POST /add");

    assertThat(messageOf("first attempt: hold at POST /add"))
        .contains("is inconclusive", "cannot tell which");
  }

  @Test
  void answerToAPollWithANewCursorCanBeDelayed() {
    System.setProperty(TrustedStories.SERVICE, "cursor cured");

    launch(TrustedStories.class, "movesACursor", "delay of the reply to");

    assertThat(namesWith(Status.SUCCESSFUL)).singleElement().asString().contains("GET /get");
  }

  @Test
  void otherAssertionInAnAttemptStillFails() {
    run("status cured", "assertsSomethingElse");

    assertThat(messageOf("503 in place of POST /add"))
        .contains("rude", "has the status 502", "only if its message names that status");
  }

  @Test
  void failureWithoutAFaultShowsTheBodyAndTheException() {
    run("status cured", "asksInVain");

    assertThat(onlyFailure())
        .contains(
            "status 500, and this body: no charge today", "IOException: the books are closed");
  }

  @Test
  void timeoutShowsWhoWaitsAndTheLastErrors() {
    run("permit broken", "servesAgain");

    assertThat(messageOf("503 in place of POST /add"))
        .containsSubsequence("timed out", "Semaphore", "From the log of shop-1", "503");
  }

  @Test
  void failingStartIsToldAfterThreeTries() {
    run("typo broken", "chargesOnce");

    assertThat(onlyFailure()).contains("shop-1 has failed 3 starts", "no setting typo");
  }

  @Test
  void messageOfManyWritesHasThreeCuts() {
    run("upload cured", "uploads");

    assertThat(results.keySet()).filteredOn(name -> name.contains("PUT /files")).hasSize(2 * 3);
  }

  @Test
  void nameThatIdleWorkMakesDoubtfulFailsWithItsNewForm() {
    run("report broken", "namedAsWithoutIdleWork");

    assertThat(onlyFailure()).contains("its name is now one of these: loss of 1st POST /addOnce");
  }

  @Test
  void rerunOfAFailedPointFailsAgainAndKeepsThePage() throws IOException {
    run("status broken", "returnsAnyObject");
    String point = "503 in place of POST /add";
    Path page = Path.of(URI.create(messageOf(point).replaceAll(".* story: (file:\\S+) .*", "$1")));
    String whole = Files.readString(page);
    results.clear();

    launch(
        DiscoverySelectors.selectUniqueId(
            "[engine:junit-jupiter]/[class:%s]/[test-template:returnsAnyObject(dev.cascade.testkit.Story)]/[test-template-invocation:#2]"
                .formatted(TrustedStories.class.getName())));

    assertThat(namesWith(Status.FAILED)).containsExactly(point);
    assertThat(page).hasContent(whole);
  }
}
