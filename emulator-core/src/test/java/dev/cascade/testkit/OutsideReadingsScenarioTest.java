package dev.cascade.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Env;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Times, generators and threads that a plain process has from outside its run. */
class OutsideReadingsScenarioTest {
  private static final Random RANDOM = new Random();
  private static final Executor POOL = Executors.newCachedThreadPool();

  record Seen(String value) {}

  private static final class Uptime {
    static final long START = System.nanoTime();

    static boolean isLong() {
      return System.nanoTime() - START > ofSeconds(5).toNanos();
    }
  }

  private static final class Background {
    static final Object TASK = CompletableFuture.runAsync(() -> {});
  }

  private static String warnings(Function<Env<Object>, Object> code) {
    var scenario =
        Scenario.named("outside")
            .duration(ofSeconds(20))
            .entry(
                Processes.<Object>process(
                    "node",
                    env -> {
                      env.publish(new Seen(code.apply(env).toString()));
                      return Behaviors.ignore();
                    }));
    return String.join(
        "\n",
        EmulationAssertions.assertThat(Emulation.of(scenario))
            .under(FaultKind.crashes("node"))
            .eventually("runs", world -> !world.current(Seen.class).isEmpty())
            .passing(3)
            .coverage()
            .warnings());
  }

  private static Instant inAMinute() {
    return Instant.now().plusSeconds(60);
  }

  @Test
  void staticReadingWarnsInEachSearchThatUsesItAndInNoOther() {
    assertThat(warnings(env -> Uptime.isLong()))
        .contains("Uptime.<clinit>", "(OutsideReadingsScenarioTest.java:")
        .isEqualTo(warnings(env -> Uptime.isLong()));
    assertThat(warnings(env -> inAMinute())).doesNotContain("clock");
  }

  @Test
  void deadlineOfTheTestWarnsIfAProcessReadsTheClockUnlessAllowed() {
    Instant deadline = inAMinute();
    String method = getClass().getName() + ".inAMinute";

    assertThat(warnings(env -> Instant.now().isAfter(deadline))).contains(method);
    assertThat(warnings(env -> deadline)).doesNotContain(method);
    assertThat(
            warnings(
                env -> {
                  env.allow(method);
                  return Instant.now();
                }))
        .doesNotContain(method);
  }

  @Nested
  class WithSetup {
    private long startMillis;

    @BeforeEach
    void begin() {
      startMillis = System.currentTimeMillis();
    }

    @Test
    void readingInTheSetupWarns() {
      assertThat(warnings(env -> System.currentTimeMillis() - startMillis)).contains(".begin");
    }
  }

  @Test
  void staticGeneratorFollowsTheSeed() {
    List<Long> first = new ArrayList<>();
    List<Long> second = new ArrayList<>();

    warnings(env -> first.add(RANDOM.nextLong()));
    warnings(env -> second.add(RANDOM.nextLong()));

    assertThat(first).isNotEmpty().isEqualTo(second);
  }

  @Test
  void staticPoolIsRefusedInWrappedLines() {
    assertThatThrownBy(() -> warnings(env -> CompletableFuture.runAsync(() -> {}, POOL)))
        .satisfies(
            refusal ->
                assertThat(refusal.getMessage().lines().takeWhile(line -> !line.contains("seed:")))
                    .anyMatch(line -> line.contains("CompletableFuture.runAsync"))
                    .allMatch(line -> line.length() <= 80 || !line.strip().contains(" ")));
  }

  @Test
  void threadOfAStaticInitializerWarns() {
    assertThat(warnings(env -> Background.TASK != null))
        .contains("Background.<clinit>", "real thread");
  }
}
