package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.StoryPrograms.call;
import static dev.cascade.models.jvm.StoryPrograms.count;
import static dev.cascade.testkit.AtEachStep.Fault.DELAY;
import static dev.cascade.testkit.AtEachStep.Fault.KILL;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REPLY;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The stories that {@link StoryScenarioTest} runs. Many fail on purpose. */
final class Stories {
  private Stories() {}

  abstract static class OfShop {
    static ScenarioBuilder system() {
      return StoryPrograms.system();
    }

    static void chargesOnce(Story story, String path) throws Exception {
      boolean confirmed = story.attempt(() -> call("shop-1" + path));
      story.settle();
      assertThat(count("charges")).isBetween(confirmed ? 1 : 0, 1);
    }
  }

  static class Bugs extends OfShop {
    @AtEachStep(of = "shop", faults = KILL)
    void twoWrites(Story story) throws Exception {
      story.attempt(() -> call("shop-1/twoWrites"));
      story.settle();
      assertThat(count("charges")).isEqualTo(count("orders"));
    }

    @AtEachStep(of = "shop")
    void retry(Story story) throws Exception {
      chargesOnce(story, "/retry");
    }

    @AtEachStep(of = "shop")
    void retryWithKey(Story story) throws Exception {
      chargesOnce(story, "/retryWithKey");
    }

    @AtEachStep(
        of = "shop",
        faults = {LOST_REQUEST, LOST_REPLY})
    void withoutDecoder(Story story) throws Exception {
      chargesOnce(story, "/raw");
    }

    @AtEachStep(
        of = "shop",
        faults = {LOST_REPLY, DELAY})
    void cancelAtTimeout(Story story) throws Exception {
      story.attempt(() -> call("shop-1/cancelAtTimeout"));
      story.settle();
      assertThat(count("charges") + count("cancellations")).isOne();
    }

    @AtEachStep(
        of = "shop",
        faults = {LOST_REQUEST, AtEachStep.Fault.HTTP_503})
    void unreadable(Story story) throws Exception {
      chargesOnce(story, "/raw");
    }

    @AtEachStep(of = "shop", faults = KILL)
    void laterWork(Story story) throws Exception {
      chargesOnce(story, "/later");
    }

    @AtEachStep(of = "shop", faults = KILL)
    void datagrams(Story story) throws Exception {
      story.attempt(() -> call("shop-1/datagrams"));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void lastSeat(Story story) throws Exception {
      var outcomes =
          story.attemptAtOnce(
              () -> call("shop-1/checkThenSell"), () -> call("shop-2/checkThenSell"));
      story.settle();
      assertThat(count("sold")).isOne().isEqualTo(outcomes.successes());
    }

    @AtEachStep(of = "shop")
    void lastSeatInOneStep(Story story) throws Exception {
      var outcomes = story.attemptAtOnce(() -> call("shop-1/sell"), () -> call("shop-1/sell"));
      story.settle(Duration.ofSeconds(1));
      assertThat(count("sold")).isOne().isEqualTo(outcomes.successes());
    }

    @AtEachStep(of = "shop", only = "kill before POST /add #2")
    void byName(Story story) throws Exception {
      twoWrites(story);
    }

    @AtEachStep(
        of = "shop",
        faults = {})
    void ownFaults(Story story) throws Exception {
      story.partition("shop-1", "ledger");
      story.attemptExpectingRefusal(() -> call("shop-1/sell"));
      story.attempt(() -> call("shop-2/retryWithKey"));
      story.heal();
      story.pause("shop-2", Duration.ofSeconds(15));
      story.attemptExpectingRefusal(() -> call("shop-2/retryWithKey"));
      story.settle();
      assertThat(count("charges")).isOne();
      story.kill("ledger");
      story.settle();
      assertThat(count("charges")).as("what the ledger had in memory").isZero();
    }

    static ScenarioBuilder withWorker() {
      return system().entry(JvmProgram.of("worker", 1).main(StoryPrograms.Worker.class).entry());
    }

    @AtEachStep(of = "worker", system = "withWorker", faults = LOST_REPLY)
    void claims(Story story) throws Exception {
      story.attempt(() -> call("ledger/add?jobs"));
      story.settle();
      assertThat(count("charges")).isOne();
    }

    static ScenarioBuilder withRelay() {
      return system()
          .entry(
              JvmProgram.of("relay", 1).main(StoryPrograms.Relay.class).waitingForPort(80).entry());
    }

    @AtEachStep(of = "relay", system = "withRelay", faults = LOST_REQUEST)
    void likeAHeartbeat(Story story) throws Exception {
      story.attempt(() -> call("relay/orders"));
      story.settle();
      assertThat(count("charges")).isOne();
    }

    static ScenarioBuilder withGenerator() {
      return system()
          .entry(
              JvmProgram.of("generator", 1)
                  .main(StoryPrograms.Generator.class)
                  .waitingForPort(80)
                  .entry());
    }

    @AtEachStep(of = "generator", system = "withGenerator", faults = KILL)
    void restartNeedsFreshClasses(Story story) {
      for (int i = 0; i < 3; i++) {
        story.attempt(() -> call("generator/any"));
      }
      story.settle();
    }

    @AtEachStep(of = "shop", timeLimit = "1ms")
    void withoutTime(Story story) throws Exception {
      chargesOnce(story, "/retry");
    }

    @AtEachStep(of = "shop", faults = KILL)
    void refusal(Story story) throws Exception {
      call("shop-1/sell");
      assertThat(story.attemptExpectingRefusal(() -> call("shop-1/sell"))).isFalse();
      story.settle();
    }

    @AtEachStep(of = "shop")
    void assumes(Story story) {
      Assumptions.assumeTrue(false, "not here");
    }
  }

  static class WithKafka {
    static ScenarioBuilder system() throws Exception {
      String[] jars = RealSystems.classPath("kafka");
      Kafka kafka = Kafka.cluster(1);
      return Scenario.named("charges")
          .entry(kafka.program().jars(jars).entry())
          .entry(
              JvmProgram.of("ledger", 1)
                  .main(StoryPrograms.Ledger.class)
                  .waitingForPort(80)
                  .entry())
          .entry(
              JvmProgram.of("shop", 1)
                  .main("Charger", kafka.address())
                  .jars(jars)
                  .waitingForPort(80)
                  .entry());
    }

    @AtEachStep(of = "shop", faults = KILL)
    void settlesByDefault(Story story) throws Exception {
      OfShop.chargesOnce(story, "/orders");
    }

    @AtEachStep(of = "shop", faults = KILL)
    void settlesBriefly(Story story) throws Exception {
      story.attempt(() -> call("shop-1/orders"));
      story.settle(Duration.ofSeconds(10));
      assertThat(count("charges")).isOne();
    }
  }

  static class Mistakes extends OfShop {
    @AtEachStep(of = "shop")
    void failingAttempt(Story story) throws Exception {
      chargesOnce(story, "/unknown");
    }

    @AtEachStep(of = "shop")
    void attemptReturnsFalse(Story story) {
      story.attempt(() -> false);
      story.settle();
    }

    /** As the clients have that return a refusal. */
    public record Response(int code) {}

    @AtEachStep(of = "shop")
    void refusedResponse(Story story) {
      story.attempt(() -> new Response(404));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void returnedStatus(Story story) {
      story.attempt(() -> 401);
      story.settle();
    }

    @AtEachStep(of = "shop")
    void refusedConnection(Story story) {
      story.attempt(() -> URI.create("http://ledger/gone").toURL().openConnection());
      story.settle();
    }

    record DefaultResponseSpec() {}

    @AtEachStep(of = "shop")
    void unreadResponse(Story story) {
      story.attempt(() -> new DefaultResponseSpec());
      story.settle();
    }

    @AtEachStep(of = "shop")
    void failedFuture(Story story) {
      story.attempt(() -> CompletableFuture.failedFuture(new IllegalStateException("no broker")));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void unexpectedSuccess(Story story) {
      story.attemptExpectingRefusal(() -> call("shop-1/sell"));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void noAttempt(Story story) {
      story.settle();
    }

    @AtEachStep(of = "shop")
    void noSettling(Story story) {
      story.attempt(() -> call("shop-1/sell"));
    }

    @AtEachStep(of = "shop")
    void noStep(Story story) {
      story.attempt(() -> count("sold"));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void shortSettling(Story story) throws Exception {
      story.attempt(() -> call("shop-1/later"));
      story.settle(Duration.ofSeconds(5));
      assertThat(count("charges")).isOne();
    }

    @AtEachStep(of = "shop")
    void assertionInAttempt(Story story) {
      story.attempt(() -> CompletableFuture.runAsync(() -> assertThat("paid").isEmpty()).get());
      story.settle();
    }

    @AtEachStep(of = "shop")
    void endless(Story story) throws InterruptedException {
      new CountDownLatch(1).await();
    }

    @AtEachStep(of = "shop")
    void exits(Story story) {
      System.exit(0);
    }

    static ScenarioBuilder withLastCheck() {
      return system()
          .entry(JvmProgram.of("audit", 1).main(StoryPrograms.Ledger.class).asLastCheck().entry());
    }

    @AtEachStep(of = "shop", system = "withLastCheck")
    void lastCheck(Story story) {}

    @AtEachStep(of = "shop")
    void needsItsOrder(Story story) {
      var outcomes = story.attemptAtOnce(() -> call("shop-1/sell"), () -> call("shop-2/sell"));
      story.settle();
      assertThat(outcomes.first()).isTrue();
    }

    @AtEachStep(of = "ledger")
    void droppedResponse(Story story) {
      story.attempt(
          () -> {
            var unused =
                ((HttpURLConnection) URI.create("http://ledger/gone").toURL().openConnection())
                    .getResponseCode();
          });
      story.settle();
    }

    @AtEachStep(of = "shop")
    void secondNeverWorks(Story story) {
      story.attemptAtOnce(() -> call("shop-1/sell"), () -> call("shop-9/sell"));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void lateWorkDuringTheCheck(Story story) throws Exception {
      story.attempt(() -> call("shop-1/later"));
      story.settle(Duration.ofSeconds(1));
      while (count("charges") == 0) {
        Thread.sleep(100);
      }
    }

    @AtEachStep(of = "shop", only = "kill before POST /add #3")
    void goneStep(Story story) {
      story.attempt(() -> call("shop-1/twoWrites"));
      story.settle();
    }

    @AtEachStep(of = "shop")
    void killsAStranger(Story story) {
      story.kill("shpo");
    }

    @AtEachStep(of = "shpo")
    void unknownProgram(Story story) {}

    @AtEachStep(of = "shop", system = "other")
    void unknownSystem(Story story) {}

    @AtEachStep(of = "shop", delayUpTo = "long")
    void badTime(Story story) {}

    @AtEachStep(of = "shop")
    void furtherParameter(Story story, TestInfo info) {}
  }

  /** Outside the emulation, each of its members would throw. */
  static class Fixtures extends OfShop {
    private static final List<String> calls = new ArrayList<>();

    @BeforeEach
    void outerBefore() {
      calls.add(Driver.host() + " outer");
    }

    @AfterEach
    void outerAfter() {
      assertThat(calls).containsExactly("story-1 outer", "story-1", "story", "inner after");
    }

    @Nested
    class Inner {
      private final String host = Driver.host();

      @BeforeEach
      void before() {
        calls.add(host);
      }

      @AtEachStep(of = "shop-1", faults = LOST_REQUEST)
      void runsInside(Story story) throws Exception {
        chargesOnce(story, "/retry");
        calls.add("story");
      }

      @AfterEach
      void after() {
        calls.add("inner after");
      }
    }
  }

  static class WithBeforeAll extends OfShop {
    @BeforeAll
    static void prepare() {}

    @AtEachStep(of = "shop")
    void story(Story story) {}
  }

  static class WithOuterField extends OfShop {
    final Object client = new Object();

    @Nested
    class Inner {
      @AtEachStep(of = "shop")
      void story(Story story) {}
    }
  }

  static class InheritedFixtures extends Fixtures {}

  static class WithTempDir extends OfShop {
    @TempDir Path folder;

    @AtEachStep(of = "shop")
    void story(Story story) {}
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static class WithOneInstance extends OfShop {
    @AtEachStep(of = "shop")
    void story(Story story) {}
  }
}
