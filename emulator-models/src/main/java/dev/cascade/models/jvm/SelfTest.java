package dev.cascade.models.jvm;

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
final class SelfTest {
  /** Also while it runs, as its own runs ask for it too. */
  private static boolean isTried;

  private static @Nullable String problem;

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

      throw Installation.unfit(new LinkageError("It fails the self-test (%s)".formatted(problem)));
    }
  }

  private static @Nullable String findProblem() {
    List<List<String>> logs = new ArrayList<>();
    while (logs.size() < 2) {
      RunResult run = run(logs.isEmpty() ? JvmConfig.Classes.FRESH : JvmConfig.Classes.SHARED);
      if (run.end().failure() != null) {
        return run.end().failure().message().lines().findFirst().orElse("");
      }
      logs.add(run.recording().log());
      if (run.recording().log().stream().noneMatch(line -> line.endsWith(SelfTestProgram.DONE))) {
        return "its program does not end";
      }
    }
    return logs.get(0).equals(logs.get(1))
        ? null
        : "clocks, identity hashes or ports differ between two runs";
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
