package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.FaultyServices.statusOf;
import static dev.cascade.models.jvm.StoryPrograms.call;
import static dev.cascade.models.jvm.StoryPrograms.count;
import static dev.cascade.testkit.AtEachStep.Fault.HTTP_503;
import static dev.cascade.testkit.AtEachStep.Fault.KILL;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REPLY;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.time.Duration;
import java.util.List;

/** The stories that {@link TrustedStoriesScenarioTest} runs on {@link FaultyServices}. */
class TrustedStories {
  /** The system property with the service's two arguments. */
  static final String SERVICE = "story.service";

  static ScenarioBuilder system() {
    String[] service = System.getProperty(SERVICE).split(" ", -1);
    return Scenario.named("faulty")
        .entry(
            JvmProgram.of("ledger", 1).main(StoryPrograms.Ledger.class).waitingForPort(80).entry())
        .entry(
            JvmProgram.of("queue", 1).main(FaultyServices.Queue.class).waitingForPort(80).entry())
        .entry(
            JvmProgram.of("shop", 1)
                .main(FaultyServices.class, service)
                .waitingForPort(80)
                .dependsOn("ledger", "queue")
                .entry());
  }

  @AtEachStep(of = "shop")
  void chargesOnce(Story story) throws Exception {
    boolean confirmed = story.attempt(() -> call("shop/orders"));
    story.settle();
    assertThat(count("charges")).isBetween(confirmed ? 1 : 0, 1);
  }

  @AtEachStep(of = "shop")
  void takesItsJob(Story story) throws Exception {
    story.attempt(() -> call("queue/put"));
    story.settle();
    assertThat(count("charges")).isOne();
  }

  @AtEachStep(of = "shop")
  void booksOnce(Story story) throws Exception {
    story.attempt(() -> call("queue/put"));
    story.settle();
    assertThat(call("queue/booked")).isEqualTo("1");
  }

  @AtEachStep(of = "shop")
  void keepsTicking(Story story) throws Exception {
    story.attemptIdleRound();
    story.settle();
    int before = count("ticks");
    Thread.sleep(110_000);
    assertThat(count("ticks")).isGreaterThan(before);
  }

  @AtEachStep(of = "shop", firstStart = true)
  void migrates(Story story) throws Exception {
    assertThat(count("tables")).isOne();
  }

  @AtEachStep(of = "shop", faults = LOST_REPLY)
  void lostReplies(Story story) throws Exception {
    chargesOnce(story);
  }

  @AtEachStep(of = "shop", faults = LOST_REPLY, lookAhead = "0s")
  void withoutLookingAhead(Story story) throws Exception {
    chargesOnce(story);
  }

  @AtEachStep(of = "shop", faults = AtEachStep.Fault.OUTAGE, outageFor = "5s")
  void briefOutage(Story story) throws Exception {
    chargesOnce(story);
  }

  @AtEachStep(of = "shop", only = "kill after 200 to POST /orders")
  void withAToken(Story story) throws Exception {
    long issuedNanos = System.nanoTime();
    chargesOnce(story);
    assertThat(Duration.ofNanos(System.nanoTime() - issuedNanos)).isLessThan(Duration.ofMinutes(2));
  }

  @AtEachStep(of = "shop", only = "loss of 200 to POST /orders")
  void repeatsWithAToken(Story story) {
    long issuedNanos = System.nanoTime();
    boolean confirmed = story.attempt(() -> call("shop/orders"));
    story.settle();
    if (!confirmed) {
      assertThat(Duration.ofNanos(System.nanoTime() - issuedNanos))
          .isLessThan(Duration.ofMinutes(5));
    }
  }

  @AtEachStep(
      of = "shop",
      faults = {})
  void withATokenAndNoFault(Story story) throws Exception {
    withAToken(story);
  }

  @AtEachStep(of = "shop")
  void waitsBetweenAttempts(Story story) throws Exception {
    story.attempt(() -> call("shop/orders"));
    story.settle(Duration.ofSeconds(5));
    story.attempt(() -> call("ledger/get?charges"));
    story.settle();
    assertThat(count("charges")).isLessThanOrEqualTo(1);
  }

  @AtEachStep(of = "shop")
  void takesAnotherOrder(Story story) throws Exception {
    story.attempt(() -> call("shop/orders"));
    story.settle();
    assertThat(statusOf("shop/orders")).isEqualTo(200);
  }

  @AtEachStep(
      of = "shop",
      faults = {KILL, HTTP_503})
  void takesAnotherOrderAfterALease(Story story) throws Exception {
    takesAnotherOrder(story);
  }

  @AtEachStep(of = "shop", faults = KILL)
  void onlyOrders(Story story) {
    story.attempt(() -> call("shop/orders"));
    story.settle();
  }

  @AtEachStep(of = "shop")
  void bothPoll(Story story) {
    story.attemptAtOnce(TrustedStories::poll, TrustedStories::poll);
    story.settle();
  }

  /** The later of two gets 404 after a pause. Its result shows no status. */
  private static List<Integer> poll() throws Exception {
    boolean hasWon = Boolean.parseBoolean(call("ledger/addOnce?winner"));
    call("shop/orders");
    Thread.sleep(hasWon ? 20_000 : 10_000);
    return List.of(statusOf(hasWon ? "ledger/get?winner" : "ledger/gone"));
  }

  @AtEachStep(of = "shop", faults = AtEachStep.Fault.DELAY)
  void movesACursor(Story story) throws Exception {
    call("ledger/add?charges");
    story.attempt(() -> call("shop/orders"));
    story.settle();
  }

  @AtEachStep(of = "shop")
  void expectsAnotherRefusal(Story story) {
    story.attemptExpectingRefusal(() -> assertThat(statusOf("shop/closed")).isEqualTo(402));
    story.settle();
  }

  @AtEachStep(of = "shop")
  void expectsAConflict(Story story) {
    story.attemptAtOnce(
        () -> statusOf("shop/orders"), () -> assertThat(statusOf("shop/closed")).isIn(200, 409));
    story.settle();
  }

  @AtEachStep(of = "shop", faults = HTTP_503)
  void returnsAnyObject(Story story) throws Exception {
    boolean confirmed = story.attempt(() -> List.of(statusOf("shop/orders")));
    story.settle();
    assertThat(count("charges")).isEqualTo(confirmed ? 1 : 0);
  }

  @AtEachStep(of = "shop", faults = HTTP_503)
  void assertsItsStatus(Story story) throws Exception {
    boolean confirmed = story.attempt(() -> assertThat(statusOf("shop/orders")).isEqualTo(200));
    story.settle();
    assertThat(count("charges")).isEqualTo(confirmed ? 1 : 0);
  }

  @AtEachStep(of = "shop", faults = HTTP_503)
  void assertsSomethingElse(Story story) {
    story.attempt(
        () -> assertThat(statusOf("shop/orders") == 200 ? "polite" : "rude").isEqualTo("polite"));
    story.settle();
  }

  @AtEachStep(of = "shop")
  void asksInVain(Story story) {
    story.attempt(() -> statusOf("shop/closed"));
    story.settle();
  }

  @AtEachStep(of = "shop", faults = HTTP_503)
  void servesAgain(Story story) throws Exception {
    story.attempt(() -> call("shop/orders"));
    story.settle();
    call("shop/orders");
  }

  @AtEachStep(
      of = "shop",
      faults = {KILL, LOST_REQUEST})
  void uploads(Story story) {
    story.attempt(() -> call("shop/upload?60"));
    story.settle();
  }

  @AtEachStep(of = "shop", only = "loss of POST /addOnce")
  void namedAsWithoutIdleWork(Story story) throws Exception {
    chargesOnce(story);
  }
}
