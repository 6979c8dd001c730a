package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunOptions;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A batch of runs neither loses nor duplicates a run. */
class CrewTest {
  private static final int RUNS = 100;

  private static Emulation emulation(long seed) {
    return Emulation.of(Scenario.named("empty").duration(Duration.ofSeconds(1))).withSeed(seed);
  }

  @Test
  void resultsComeInTheOrderOfTheJobs() {
    try (Crew crew = new Crew(RunOptions.DEFAULT)) {
      List<Long> seeds =
          crew.run(
              LongStream.range(0, RUNS)
                  .mapToObj(
                      seed ->
                          new Crew.Job<>(
                              () -> emulation(seed), run -> run.scenario().timing().seed()))
                  .toList());

      assertThat(seeds).isEqualTo(LongStream.range(0, RUNS).boxed().toList());
    }
  }

  /** Local runs wait for the first remote run, so that both JVMs take part. */
  @Test
  void otherJvmsChangeNeitherResultsNorTheirOrder() {
    CountDownLatch elsewhere = new CountDownLatch(1);
    List<Emulation> emulations = LongStream.range(0, RUNS).mapToObj(CrewTest::emulation).toList();
    RunPool pool = RunPool.of(RunOptions.DEFAULT, Jvms.threads(2), RunPool.Listener.NONE);
    List<Crew.Job<Long>> jobs =
        emulations.stream()
            .map(
                emulation ->
                    new Crew.Job<>(
                        () -> emulation,
                        run -> {
                          if (!emulation.isStarted()) {
                            elsewhere.countDown();
                          }
                          await(elsewhere);
                          return run.scenario().timing().seed();
                        }))
            .toList();
    List<Long> seeds = new ArrayList<>();

    try (Crew crew = new Crew(RunOptions.DEFAULT, pool)) {
      assertThat(crew.stream(jobs.iterator(), Long.MAX_VALUE, seeds::add)).isTrue();
    }

    assertThat(seeds).isEqualTo(LongStream.range(0, RUNS).boxed().toList());
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  @Test
  void stoppedItKeepsWhatIsDoneAndBeginsNoOther() {
    try (Crew crew = new Crew(RunOptions.DEFAULT)) {
      List<Long> seeds =
          crew.run(
              LongStream.range(0, RUNS)
                  .mapToObj(
                      seed ->
                          new Crew.Job<>(
                              () -> emulation(seed),
                              run -> {
                                crew.stop(); // same as Ctrl-C
                                return run.scenario().timing().seed();
                              }))
                  .toList());

      // Runs in progress may still finish; no new run starts.
      int threads = Runtime.getRuntime().availableProcessors();
      assertThat(seeds).hasSizeBetween(1, threads);
      assertThat(crew.isStopped()).isTrue();
    }
  }

  @Test
  void defectEndsThemAll() {
    try (Crew crew = new Crew(RunOptions.DEFAULT)) {
      List<Crew.Job<Object>> jobs =
          List.of(
              new Crew.Job<>(
                  () -> {
                    throw new IllegalStateException("third time unlucky");
                  },
                  run -> run));

      assertThatIllegalStateException()
          .isThrownBy(() -> crew.run(jobs))
          .withMessage("third time unlucky");
      assertThat(crew.isStopped()).isTrue();
    }
  }
}
