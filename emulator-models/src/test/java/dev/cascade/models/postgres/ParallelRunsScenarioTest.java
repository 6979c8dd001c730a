package dev.cascade.models.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A seed gives one history of the real server, whatever else runs in the JVM. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
@Tag("incident")
class ParallelRunsScenarioTest {
  private static final Executor OWN_THREAD = task -> new Thread(task).start();

  private static Emulation work() {
    return PostgresScenarioTest.sessions(
        PostgresScenarioTest.DB, Clients.RANDOM_WORK, Clients.RANDOM_WORK);
  }

  private static String historyOf(RunResult run) {
    assertThat(run.end().failure()).isNull();
    return run.recording().traceHash() + run.recording().log();
  }

  @Test
  void runsAtOnceAndOnTwoShardsHaveTheHistoryOfOneAlone() {
    String alone = historyOf(work().run());

    List<CompletableFuture<RunResult>> runs =
        Stream.of(work(), work().options(RunOptions.DEFAULT.shards(2)))
            .map(one -> CompletableFuture.supplyAsync(one::run, OWN_THREAD))
            .toList();

    assertThat(alone).contains("s2> done 100");
    assertThat(runs).map(run -> historyOf(run.join())).containsOnly(alone);
    assertThat(runs.get(1).join().options().shards()).isEqualTo(2);
  }
}
