package dev.cascade.run.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.Stage;
import dev.cascade.run.Verdict;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch neither loses nor repeats a run, and keeps nothing of those that have ended. */
class RunnerTest {
  private static final int SEEDS = 50;
  private static final Scenario EMPTY =
      Emulation.of(Scenario.named("empty").duration(Duration.ofSeconds(1))).scenario();

  private static Variant variant(String name) {
    return Variant.of(name, Emulation.of(EMPTY));
  }

  private static List<String> names(Batch<?> batch) {
    List<String> names = new ArrayList<>();
    batch.forEach(run -> names.add(run.variant().name() + run.result().scenario().timing().seed()));
    return names;
  }

  private static List<String> expectedNames() {
    return Runner.seeds(1, SEEDS).stream()
        .flatMap(seed -> Stream.of("a" + seed, "b" + seed))
        .toList();
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4})
  void runsGoSeedBySeedAcrossTheVariants(int threads) {
    try (Runner runner =
        threads == 0 ? Runner.inCallingThread() : Runner.on(RunPool.here(threads))) {
      Batch<Verdict> batch =
          runner.start(
              List.of(variant("a"), variant("b")), Runner.seeds(1, SEEDS), Evaluation.VERDICT);

      assertThat(names(batch)).isEqualTo(expectedNames());
    }
  }

  /** Local runs wait for the first remote run, so that both JVMs take part. */
  @Test
  void otherJvmsChangeNeitherResultsNorTheirOrder() {
    Map<Long, Emulation> made = new ConcurrentHashMap<>();
    CompletableFuture<Boolean> elsewhere = new CompletableFuture<>();
    Variant variant =
        new Variant("a", seed -> made.computeIfAbsent(seed, key -> Emulation.of(EMPTY.seed(key))));
    Evaluation<Long> seed =
        Evaluation.of(
            Long.class,
            (any, result) -> {
              long own = result.scenario().timing().seed();
              if (!Objects.requireNonNull(made.get(own)).isStarted()) {
                elsewhere.complete(true);
              }
              return elsewhere.join() ? own : -1;
            });

    try (Runner runner = Runner.on(Jvms.threads(2))) {
      assertThat(runner.run(List.of(variant), Runner.seeds(1, SEEDS), seed, Finished::value))
          .containsExactly(Runner.seeds(1, SEEDS));
    }
  }

  @Test
  void stopKeepsFinishedRunsAndBeginsNoOthers() {
    int threads = 2;
    try (Runner runner = Runner.on(RunPool.here(threads))) {
      Evaluation<Boolean> stopping =
          Evaluation.of(
              Boolean.class,
              (variant, result) -> {
                runner.stop();
                return true;
              });

      List<String> names =
          names(runner.start(List.of(variant("a")), Runner.seeds(1, SEEDS), stopping));

      assertThat(names).hasSizeBetween(1, threads);
    }
  }

  @Test
  void runWhoseControlWasStoppedIsLeftOut() {
    ScenarioFile file =
        Stage.file(
            "measurements: {more: {expr: \"total('pings_total')\", minus: {topology.a.replicas: 1}}}");
    try (Runner runner = Runner.inCallingThread()) {
      RunListener stopsInControl =
          new RunListener() {
            @Override
            public void onProgress(Progress progress) {
              if (progress.control()) {
                runner.stop();
              }
            }
          };
      Variant variant =
          new Variant("a", seed -> Emulation.of(file, List.of(), seed).listener(stopsInControl));

      assertThat(names(runner.start(List.of(variant), List.of(1L), Evaluation.VERDICT))).isEmpty();
      assertThat(runner.isStopped()).isTrue();
    }
  }

  @Test
  void leavingABatchAbandonsItsRunsButNotTheRunner() {
    AtomicInteger made = new AtomicInteger();
    Variant counted =
        new Variant(
            "a",
            seed -> {
              made.incrementAndGet();
              return Emulation.of(EMPTY.seed(seed));
            });
    try (Runner runner = Runner.on(RunPool.here(2))) {
      try (Batch<Verdict> endless =
          runner.start(List.of(counted), Runner.seeds(1, Integer.MAX_VALUE), Evaluation.VERDICT)) {
        assertThat(endless.iterator().next().seed()).isEqualTo(1);
      }

      assertThat(names(runner.start(List.of(variant("b")), List.of(7L), Evaluation.VERDICT)))
          .containsExactly("b7");
      assertThat(made).hasValueLessThanOrEqualTo(2 * Batch.AHEAD);
    }
  }

  @Test
  void passedTimeLimitEndsTheBatch() {
    try (Runner runner = Runner.onAllCores().timeLimit(Duration.ZERO)) {
      assertThat(names(runner.start(List.of(variant("a")), List.of(1L), Evaluation.VERDICT)))
          .isEmpty();
      assertThat(runner.isStopped()).isFalse();
    }
  }

  @Test
  void defectReachesTheCaller() {
    Variant broken =
        new Variant(
            "a",
            seed -> {
              throw new IllegalStateException("no emulation");
            });
    try (Runner runner = Runner.onAllCores()) {
      assertThatIllegalStateException()
          .isThrownBy(() -> names(runner.start(List.of(broken), List.of(1L), Evaluation.VERDICT)))
          .withMessage("no emulation");
    }
  }

  @Test
  void recordingsOfFinishedRunsAreNotKept() {
    List<WeakReference<Object>> recordings = new ArrayList<>();
    Evaluation<Boolean> watching =
        Evaluation.of(
            Boolean.class,
            (variant, result) -> recordings.add(new WeakReference<>(result.recording().series())));
    try (Runner runner = Runner.inCallingThread()) {
      Variant variant = variant("a");
      List<List<Finished<Boolean>>> kept =
          runner.run(List.of(variant), Runner.seeds(1, 5), watching, run -> run);
      System.gc();

      assertThat(kept.get(0)).hasSize(5);
      assertThat(recordings).hasSize(5).allMatch(recording -> recording.get() == null);
    }
  }
}
