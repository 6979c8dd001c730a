package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs execute concurrently, and none starts after a stop request. */
class RunBatchTest {
  private static final int RUNS = 20;
  private static final int THREADS = 2;

  private static List<Emulation> emulations() {
    Scenario scenario =
        Emulation.of(Scenario.named("empty").duration(Duration.ofSeconds(1))).scenario();
    return LongStream.range(0, RUNS).mapToObj(seed -> Emulation.of(scenario.seed(seed))).toList();
  }

  private static long seed(Emulation emulation) {
    return emulation.scenario().timing().seed();
  }

  @Test
  void resultsComeInTheOrderOfTheRuns() {
    List<Long> seeds =
        new RunBatch(emulations(), RunPool.here(THREADS)).run((one, turn) -> seed(one));

    assertThat(seeds).isEqualTo(LongStream.range(0, RUNS).boxed().toList());
  }

  @Test
  void stoppedItKeepsWhatIsDoneAndBeginsNoOther() {
    AtomicReference<RunBatch> batch = new AtomicReference<>();
    batch.set(new RunBatch(emulations(), RunPool.here(THREADS)));

    List<Long> seeds =
        batch
            .get()
            .run(
                (emulation, turn) -> {
                  batch.get().stop(); // same as Ctrl-C
                  return seed(emulation);
                });

    // Runs in progress may still finish; no new run starts.
    assertThat(seeds).hasSizeBetween(1, THREADS);
  }
}
