package dev.cascade.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Env;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.Deadline;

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

  private static final class InLambda {
    static final long START = LongStream.generate(() -> System.nanoTime()).limit(1).sum();
  }

  private static long millisAtDepth(int calls) {
    return calls == 0
        ? System.currentTimeMillis()
        : LongStream.of(0).map(unused -> millisAtDepth(calls - 1)).sum();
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
        .contains("Uptime.isLong", "(OutsideReadingsScenarioTest.java:")
        .isEqualTo(warnings(env -> Uptime.isLong()));
    assertThat(warnings(env -> inAMinute())).doesNotContain("clock");
  }

  @Test
  void deadlineOfTheTestWarnsUnlessAllowed() {
    Instant deadline = inAMinute();
    String method = getClass().getName() + ".deadlineOfTheTestWarnsUnlessAllowed";

    assertThat(warnings(env -> Instant.now().isAfter(deadline))).contains(method);
    assertThat(warnings(env -> deadline)).doesNotContain(method);
    assertThat(
            warnings(
                env -> {
                  env.allow(method);
                  return Instant.now().isAfter(deadline);
                }))
        .doesNotContain(method);
  }

  @Test
  void staticReadingInALambdaWarns() {
    assertThat(warnings(env -> System.nanoTime() - InLambda.START)).contains("real time");
  }

  @Test
  void deepReadingWarnsWhenAnotherThreadRunsTheSearch() {
    long deadline = millisAtDepth(4) + 5000;

    assertThat(
            CompletableFuture.supplyAsync(
                    () -> warnings(env -> deadline < System.currentTimeMillis()))
                .join())
        .contains("real time");
  }

  @Test
  void readingWarnsInOtherTypesAndUnits() {
    long nanos = System.nanoTime();
    Instant instant = Instant.now();
    ZonedDateTime zoned = ZonedDateTime.now(ZoneOffset.UTC);
    Deadline deadline = Deadline.now();
    List<Function<Env<Object>, Object>> uses =
        List.of(
            env -> Long.compare(nanos, System.nanoTime()),
            env -> System.nanoTime() / 1e9 - nanos / 1e9,
            env -> System.currentTimeMillis() / 1000 > instant.getEpochSecond(),
            env -> System.nanoTime() / 1_000_000_000 - nanos / 1_000_000_000,
            env -> Duration.between(instant, Instant.now()),
            env -> ChronoUnit.SECONDS.between(instant, Instant.now()),
            env -> zoned.until(ZonedDateTime.now(ZoneOffset.UTC), ChronoUnit.SECONDS),
            env -> deadline.isOverdue(),
            env -> deadline.timeLeft());

    assertThat(uses).allSatisfy(use -> assertThat(warnings(use)).contains("real time"));
  }

  @Test
  void stopwatchOfTheTestAndSoundTimeoutsDoNotWarn() {
    long stopwatch = System.nanoTime();
    long timeoutLikeUptime = ofSeconds(stopwatch / 1_000_000_000).toNanos();

    assertThat(
            warnings(
                env ->
                    List.of(
                        stopwatch > 0,
                        System.nanoTime() - timeoutLikeUptime,
                        System.nanoTime() < Long.MAX_VALUE,
                        Instant.now().isAfter(Instant.MIN),
                        Instant.now().isBefore(inAMinute()))))
        .doesNotContain("clock");
  }

  @Test
  void queueWarnsOnlyWhileARealThreadWaits() throws InterruptedException {
    BlockingQueue<String> jobs = new LinkedBlockingQueue<>();
    Thread worker =
        new Thread(
            () -> {
              try {
                jobs.take();
              } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
              }
            });
    worker.setDaemon(true);
    worker.start();
    while (LockSupport.getBlocker(worker) == null) {
      Thread.onSpinWait();
    }

    assertThat(warnings(env -> jobs.add("job"))).contains("real thread");
    worker.join();
    assertThat(warnings(env -> jobs.add("job"))).doesNotContain("real thread");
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
      assertThat(warnings(env -> System.currentTimeMillis() - startMillis)).contains("real time");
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
