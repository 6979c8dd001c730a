package dev.cascade.testkit;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.property.PropertySpec;
import dev.cascade.random.RandomStream;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.Worlds.Beat;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the kit's assertions with regular expressions. A process plays a drawn history, one
 * letter a second: a Success, a Failure, or nothing, as when it is dead.
 */
class AssertionsByDefinitionScenarioTest {
  private static final int SECONDS = 14;
  private static final int STEP_AT = 5;
  private static final String SHARE = "ratio('good_total', 'all_total', '1s')";

  @TempDir Path runs;

  @BeforeEach
  void keepRunsApart() {
    System.setProperty("cascade.runs", runs.toString());
  }

  @AfterEach
  void forgetThem() {
    System.clearProperty("cascade.runs");
  }

  static Stream<String> histories() {
    RandomStream random = RandomStream.of(62);
    return Stream.concat(
        Stream.of(
            "SSSSSSSSSSSSSS",
            "SSSSS---------",
            "SSSSSF--------",
            "SSSSSSSSSSSSSF",
            "SSSSSF-SSSSSSS"),
        Stream.generate(() -> draw(random)).limit(Boolean.getBoolean("cascade.full") ? 500 : 5));
  }

  private static String draw(RandomStream random) {
    StringBuilder history = new StringBuilder();
    while (history.length() < SECONDS) {
      history.append(
          String.valueOf("SSSF-".charAt(random.nextInt(5))).repeat(1 + random.nextInt(4)));
    }
    return history.substring(0, SECONDS);
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("histories")
  void assertionsOnARun(String history) {
    var run =
        Emulation.of(
                playing(history)
                    .property(PropertySpec.always("up", SHARE + " > 0.5"))
                    .property(PropertySpec.never("down", SHARE + " < 0.5"))
                    .property(PropertySpec.eventually("starts", SHARE + " > 0.5", ofSeconds(4))))
            .run();

    agree(history, "S*", () -> assertThat(run).passes());
    for (String name : new String[] {"up", "down"}) {
      agree(history, "S*", () -> assertThat(run).holds(name));
      agree(
          history,
          "[^F]{2,5}F.*",
          () -> assertThat(run).violates(name, ofSeconds(3), ofSeconds(6)));
      agree(
          history,
          "[^F]*(F[^S]{0,2}S[^F]*)+",
          () -> assertThat(run).violates(name).recoversWithin(ofSeconds(2)));
    }
    agree(history, ".?S.*", () -> assertThat(run).holds("starts").recoversWithin(ofSeconds(2)));
    agree(history, "FFFF.*", () -> assertThat(run).violates("starts"));
    agree(history, "", () -> assertThat(run).violates("starts").recoversWithin(ofSeconds(99)));
  }

  @ParameterizedTest
  @MethodSource("histories")
  void awaitNeedsDataFromAfterTheStep(String history) {
    try (Emulation emulation = Emulation.of(playing(history)).start()) {
      emulation.advanceTo("step");

      // A success in the first second alone may have been under way, if there were some before.
      agree(
          history,
          ".{6,10}S.*|..[^S]{3}S.*",
          () ->
              emulation
                  .await("back", ofSeconds(6))
                  .until(() -> emulation.value("increase('good_total', '3s')") > 0));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SSSSSSSSSSSSSS", "SSSSSS--FFFFFF"})
  void awaitWatchesAnAverageOfTheWholeRunUntilItsLimit(String history) {
    try (Emulation emulation = Emulation.of(playing(history)).start()) {
      emulation.advanceTo("step");

      agree(
          history,
          "S*",
          () ->
              emulation
                  .await("back", ofSeconds(6))
                  .until(() -> emulation.value("ratio('good_total', 'all_total')") > 0.9));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"FFSSSSSSSSSSSS", "FFSSS---------", "FFSSSS--------", "FFSSS---SSSSSS"})
  void awaitIsNotEndedByFailuresThatLeaveTheWindow(String history) {
    for (String share :
        List.of(
            "orElse(ratio('good_total', 'all_total', '5s'), 0)",
            "increase('good_total', '5s') / max(1, increase('all_total', '5s'))")) {
      try (Emulation emulation = Emulation.of(playing(history)).start()) {
        emulation.advanceTo("step");

        agree(
            history,
            ".*S",
            () -> emulation.await("back", ofSeconds(6)).until(() -> emulation.value(share) > 0.9));
      }
    }
  }

  @Test
  void assertionsWarnOfAPropertyThatHoldsByRepliesUnderWay() {
    Emulation dead =
        Emulation.of(
            playing("SSSSSS--------")
                .property(
                    PropertySpec.eventually(
                            "back", "ratio('good_total', 'all_total') > 0.9", ofSeconds(6))
                        .when("event('step')")));
    List<Runnable> assertions =
        List.of(
            () -> assertThat(dead.withSeed(1).run()).passes(),
            () -> assertThat(dead.withSeed(1).run()).holds("back"),
            () -> assertThat(dead).property("back").holdsInAtLeast(0.3).withConfidence(0.8));

    for (Runnable assertion : assertions) {
      PrintStream before = System.err;
      ByteArrayOutputStream printed = new ByteArrayOutputStream();
      System.setErr(new PrintStream(printed, true, UTF_8));
      try {
        assertion.run();
      } finally {
        System.setErr(before);
      }
      assertThat(printed.toString(UTF_8))
          .containsOnlyOnce("RepliesUnderWay: back: Without a window");
    }
  }

  private static void agree(String history, String definition, Runnable assertion) {
    boolean passes = true;
    try {
      assertion.run();
    } catch (AssertionError | ConditionTimeoutException failed) {
      passes = false;
    }
    assertThat(passes)
        .as(
            "%s by %s; repeat: .ci/long tests AssertionsByDefinitionScenarioTest",
            history, definition)
        .isEqualTo(history.matches(definition));
  }

  private static ScenarioBuilder playing(String history) {
    return Scenario.named("player")
        .duration(ofSeconds(SECONDS))
        .entry(
            Processes.<Beat>process(
                "player",
                env -> play(env, history),
                MetricInfo.counter("good_total", "Successes."),
                MetricInfo.counter("all_total", "Requests.")))
        .entry(Processes.<Beat>process("other", env -> Behaviors.ignore()))
        .at(ofSeconds(STEP_AT), "step", new Fault.Crash(Target.of("other"), ofSeconds(99)));
  }

  private static Behavior<Beat> play(Env<Beat> env, String history) {
    return Behaviors.withTimers(
        timers -> {
          IntStream.range(0, SECONDS)
              .forEach(
                  second ->
                      timers.startSingleTimer(new Beat(second), ofMillis(1000L * second + 500)));
          return Behaviors.receiveMessage(
              beat -> {
                char letter = history.charAt((int) beat.number());
                env.metrics().counter("good_total").add(letter == 'S' ? 1 : 0);
                env.metrics().counter("all_total").add(letter == '-' ? 0 : 1);
                return Behaviors.same();
              });
        });
  }
}
