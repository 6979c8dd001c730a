package dev.cascade.models.jvm;

import dev.cascade.engine.RunFailure;
import dev.cascade.jvm.Installation;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks by a tiny program that the hooks work in this JVM. */
@SuppressWarnings("StaticAssignmentOfThrowable") // the cause of each later refusal
final class SelfTest {
  /** Also while it runs, as its own runs ask for it too. */
  private static boolean isTried;

  private static @Nullable LinkageError problem;

  private SelfTest() {}

  /**
   * Runs the test, unless that is done.
   *
   * @throws IllegalStateException if this JVM does not fit
   */
  static synchronized void require() {
    if (!isTried) {
      isTried = true;
      problem = null;
      boolean isJudged = false;
      try {
        var missingHooks = Installation.watchHooks();
        problem = findProblem();
        if (problem != null && missingHooks.get().isPresent()) {
          problem = findProblem(); // the transformers have now loaded what they need
        }
        isJudged = problem == null || !Thread.currentThread().isInterrupted();
      } finally {
        isTried = isJudged;
      }
    }
    if (problem != null) {
      throw Installation.unfit(problem);
    }
  }

  private static LinkageError failure(String reason, @Nullable Throwable cause) {
    return new LinkageError("It fails the self-test (%s)".formatted(reason), cause);
  }

  private static @Nullable LinkageError findProblem() {
    List<List<String>> logs = new ArrayList<>();
    while (logs.size() < 2) {
      RunResult run = run(logs.isEmpty() ? JvmConfig.Classes.FRESH : JvmConfig.Classes.SHARED);
      RunFailure failed = run.end().failure();
      if (failed != null) {
        return failure(failed.message().lines().findFirst().orElse(""), failed.cause());
      }
      logs.add(run.recording().log());
      if (run.recording().log().stream().noneMatch(line -> line.endsWith(SelfTestProgram.DONE))) {
        return failure("its program does not end", null);
      }
    }
    return logs.get(0).equals(logs.get(1))
        ? null
        : failure("clocks, identity hashes or ports differ between two runs", null);
  }

  private static RunResult run(JvmConfig.Classes classes) {
    JvmConfig config =
        JvmProgram.of("self-test", 1)
            .main(SelfTestProgram.class)
            .classes(classes)
            .file(SelfTestProgram.FILE, "given")
            .entry()
            .config();
    JvmModel model = new JvmModel("jvm-self-test", any -> Jars.ofOnly(SelfTestProgram.class), null);
    try (Emulation emulation =
        Emulation.of(
            Scenario.named("self-test")
                .duration(Duration.ofSeconds(2))
                .entry(
                    new TopologyEntry<>(
                        "self-test", model, config, 1, List.of(), new TreeMap<>())))) {
      return emulation.run();
    }
  }
}
