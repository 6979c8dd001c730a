package dev.cascade.run.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links of runs that end on several threads. */
class RunLinkTest {
  private static final int RUNS = 4;
  private static final int ROUNDS = 500;

  @TempDir private Path scenario;

  @Test
  void runsThatFinishAtOnceLeaveBothLinksAtOneRun() throws IOException {
    RunLink.finished(Files.createDirectory(scenario.resolve("first")));
    assumeTrue(Files.isSymbolicLink(RunLink.LATEST.in(scenario)), "no symbolic links here");
    Phaser together = new Phaser(RUNS);
    ExecutorService threads = Executors.newFixedThreadPool(RUNS);

    try {
      for (int round = 0; round < ROUNDS; round++) {
        CompletableFuture.allOf(
                IntStream.range(0, RUNS)
                    .mapToObj(run -> scenario.resolve("run-" + run))
                    .map(run -> CompletableFuture.runAsync(() -> finish(run, together), threads))
                    .toArray(CompletableFuture[]::new))
            .join();

        assertThat(Files.readSymbolicLink(RunLink.CURRENT.in(scenario)))
            .as("current in round %d", round)
            .isEqualTo(Files.readSymbolicLink(RunLink.LATEST.in(scenario)));
      }
    } finally {
      threads.shutdown();
    }
  }

  private static void finish(Path run, Phaser together) {
    together.arriveAndAwaitAdvance();
    RunLink.finished(run);
  }
}
