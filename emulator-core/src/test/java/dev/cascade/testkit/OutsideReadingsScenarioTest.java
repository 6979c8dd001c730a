package dev.cascade.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.SettableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.cascade.engine.agent.RealThreads;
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
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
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
    return warningsOf(search(code));
  }

  private static String warningsOf(FaultSearchAssert search) {
    return String.join("\n", search.passing(3).coverage().warnings());
  }

  private static FaultSearchAssert search(Function<Env<Object>, Object> code) {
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
    return EmulationAssertions.assertThat(Emulation.of(scenario))
        .under(FaultKind.crashes("node"))
        .eventually("runs", world -> !world.current(Seen.class).isEmpty());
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

  @Test
  void queueOfALibrarysThreadWarns() throws InterruptedException {
    BlockingQueue<String> jobs = new LinkedBlockingQueue<>();
    Thread worker =
        new Thread(
            () -> {
              var unused = Uninterruptibles.takeUninterruptibly(jobs);
            });
    worker.setDaemon(true);
    worker.start();
    while (LockSupport.getBlocker(worker) == null) {
      Thread.onSpinWait();
    }

    assertThat(warnings(env -> jobs.add("job"))).contains("adds to a queue");
    worker.join();
  }

  @Test
  void hiddenComparisonWarnsUnlessAllowed() {
    Instant deadline = inAMinute();
    String text = deadline.toString();
    int seconds = (int) deadline.getEpochSecond();
    long nanos = System.nanoTime();
    long farNanos = nanos + Duration.ofDays(2).toNanos();
    List<Function<Env<Object>, Object>> uses =
        List.of(
            env -> new TreeSet<>(List.of(deadline)).headSet(Instant.now()).size(),
            env -> new PriorityQueue<>(List.of(nanos, System.nanoTime())).element().equals(nanos),
            env -> Instant.now().toString().compareTo(text) > 0,
            env -> (int) Instant.now().getEpochSecond() > seconds,
            env -> Instant.now().isAfter(deadline.plus(Duration.ofDays(30))),
            env -> System.nanoTime() > farNanos);

    assertThat(uses)
        .allSatisfy(
            use ->
                assertThat(warnings(use))
                    .contains("other states", "real time", "(OutsideReadingsScenarioTest.java:"));
    assertThat(
            warnings(
                env -> {
                  env.allow("clocks");
                  return System.nanoTime() > farNanos;
                }))
        .isEmpty();
  }

  @Test
  void comparisonInAnInvariantWarns() {
    String deadline = inAMinute().toString();

    assertThat(
            warningsOf(
                search(env -> Instant.now())
                    .always(
                        "in time",
                        world ->
                            world.ever(Seen.class).stream()
                                .allMatch(seen -> seen.value().compareTo(deadline) < 0))))
        .contains("another verdict");
  }

  @Test
  void stampsSeedsAndZeroForNeverDoNotWarn() {
    List<Function<Env<Object>, Object>> uses =
        List.of(
            env -> new Random(System.nanoTime()).nextInt(),
            env -> new Random(System.currentTimeMillis()).nextBoolean(),
            env -> ZonedDateTime.now(ZoneOffset.UTC).getDayOfWeek(),
            env -> System.nanoTime() > 0);

    assertThat(uses).allSatisfy(use -> assertThat(warnings(use)).isEmpty());
    assertThat(search(env -> Instant.now()).passing(3).coverage().lines().toString())
        .contains("3 of 3 runs that read them", "whether a real time affects the states");
  }

  /** Takes its work from a field. */
  private static final class Poller {
    volatile boolean hasJob;
    volatile boolean isClosed;

    void take() {
      hasJob = false;
    }

    void loop() {
      while (!isClosed) {
        take();
        LockSupport.parkNanos(1_000_000);
      }
    }

    /** The second job shows that the first task has ended. */
    boolean feed() {
      for (int job = 0; job < 2; job++) {
        hasJob = true;
        while (hasJob) {
          Thread.onSpinWait();
        }
      }
      return true;
    }
  }

  @Test
  void threadThatPollsAFieldWarnsUnlessAllowed() throws InterruptedException {
    Poller poller = new Poller();
    Thread worker = new Thread(poller::loop);
    worker.start();
    try {
      assertThat(warnings(env -> poller.feed()))
          .contains("real thread", "(OutsideReadingsScenarioTest.java:", "Poller.loop");
      assertThat(
              warnings(
                  env -> {
                    env.allow(Poller.class.getName() + ".loop");
                    return poller.feed();
                  }))
          .isEmpty();
    } finally {
      poller.isClosed = true;
      worker.join();
    }
  }

  @Test
  void periodicTaskWarnsOnlyTheTestThatRefersToIt() throws Exception {
    Poller poller = new Poller();
    var pool = Executors.newSingleThreadScheduledExecutor();
    try {
      var task = pool.scheduleWithFixedDelay(poller::take, 0, 1, TimeUnit.MILLISECONDS);
      assertThat(warnings(env -> poller.feed())).contains("real thread", "Poller.take");

      // A stack without this class stands for a parallel test.
      try (RealThreads other =
          CompletableFuture.completedFuture(List.<Class<?>>of(ProgressScenarioTest.class))
              .thenApplyAsync(RealThreads::watch)
              .get()) {
        poller.feed();
        assertThat(other.places()).isEmpty();
      }
      task.cancel(false);
    } finally {
      pool.shutdownNow();
      pool.awaitTermination(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void taskThatIsNotYetDueWarnsIfItSharesAnObject() {
    Poller poller = new Poller();
    var pool = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused = pool.schedule(poller::take, 1, TimeUnit.DAYS);
      boolean[] isExpired = {false};
      unused = pool.schedule(() -> Arrays.fill(isExpired, true), 1, TimeUnit.DAYS);

      assertThat(warnings(env -> poller.hasJob)).contains("shares a " + Poller.class.getName());
      assertThat(warnings(env -> isExpired[0])).contains("shares a boolean[]");
      assertThat(warnings(env -> pool.isShutdown())).isEmpty();
      assertThat(
              warnings(
                  env -> {
                    env.allow(Poller.class.getName());
                    return poller.hasJob;
                  }))
          .isEmpty();
    } finally {
      pool.shutdownNow();
    }
  }

  @Test
  void threadWithoutOwnCodeWarnsIfItSharesAnObject() throws InterruptedException {
    SettableFuture<String> job = SettableFuture.create();
    Thread worker = new Thread(new FutureTask<>(job::get), "library");
    worker.start();
    try {
      assertThat(warnings(env -> job.isDone())).contains("(library) shares a", "SettableFuture");
    } finally {
      job.set("done");
      worker.join();
    }
  }

  @Test
  void singleRunNamesTheReadingThatItCannotCheck() {
    String deadline = inAMinute().toString();

    assertThat(search(env -> Instant.now().toString().compareTo(deadline) > 0).passingWith(1))
        .singleElement()
        .asString()
        .contains("(OutsideReadingsScenarioTest.java:", "holdsIn");
    assertThat(search(env -> deadline).passingWith(1)).isEmpty();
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
