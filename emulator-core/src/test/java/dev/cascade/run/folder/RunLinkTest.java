package dev.cascade.run.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    assumeTrue(scenario.getFileSystem().supportedFileAttributeViews().contains("posix"));
    Phaser together = new Phaser(RUNS);
    ExecutorService threads = Executors.newFixedThreadPool(RUNS);

    try {
      for (int round = 0; round < ROUNDS; round++) {
        List<Path> runs =
            IntStream.range(round * RUNS, (round + 1) * RUNS)
                .mapToObj(run -> scenario.resolve("run-" + run))
                .toList();
        CompletableFuture.allOf(
                runs.stream()
                    .map(run -> CompletableFuture.runAsync(() -> finish(run, together), threads))
                    .toArray(CompletableFuture[]::new))
            .join();

        assertThat(target(RunLink.CURRENT))
            .as("current in round %d", round)
            .isIn(runs)
            .isEqualTo(target(RunLink.LATEST));
      }
    } finally {
      threads.shutdown();
    }
  }

  private Path target(RunLink link) throws IOException {
    return scenario.resolve(Files.readSymbolicLink(link.in(scenario)));
  }

  private static void finish(Path run, Phaser together) {
    together.arriveAndAwaitAdvance();
    RunLink.finished(run);
  }
}
