package dev.cascade.testkit;

import dev.cascade.engine.RunFailure;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.UnmatchedCosts;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How the assertions on one emulation do their runs.
 *
 * @param emulation the emulation that they vary
 * @param seeds the seeds of each variant
 * @param runner the test's own runner; null to have one made for each assertion
 */
record Studies(Emulation emulation, List<Long> seeds, @Nullable Runner runner) {
  private static final Runner.Listener REFUSE_FAILED =
      new Runner.Listener() {
        @Override
        public void onFinished(Finished<?> run) {
          RunFailure failure = run.result().end().failure();
          if (failure != null) {
            throw new AssertionError(
                "The run with seed %d failed in %s: %s"
                    .formatted(run.seed(), failure.actor(), failure.message()),
                Masking.shown(failure.cause()));
          }
        }
      };

  /**
   * Runs a study. Behaviors and predicates of a test may share its fields, so unless the test has
   * chosen a runner, they run in its thread; so do runs that use all cores themselves.
   *
   * @param callsTest whether the study calls code of the test
   */
  <T> T run(boolean callsTest, Function<Runner, T> study) {
    UnmatchedCosts costs = new UnmatchedCosts();
    T result = onRunner(callsTest, on -> on.followedBy(costs, study));
    if (!costs.problems().isEmpty()) {
      throw new AssertionError(String.join("\n", Wrapping.ofLines(costs.problems().get(0))));
    }
    return result;
  }

  private <T> T onRunner(boolean callsTest, Function<Runner, T> study) {
    if (runner != null) {
      return runner.followedBy(Warnings.ofStudy(), study);
    }
    boolean isSerial =
        callsTest
            || emulation.options().isRealTime()
            || emulation.hasJvms()
            || !emulation.scenario().topology().stream()
                .map(TopologyEntry::model)
                .allMatch(Repeating::isOwn);
    try (Runner own = isSerial ? Runner.inCallingThread() : Runner.onAllCores()) {
      return own.listener(REFUSE_FAILED).followedBy(Warnings.ofStudy(), study);
    }
  }

  /** A failure that shows one run, which is repeated for it: a batch keeps no recordings. */
  static AssertionError failure(Emulation example, String message) {
    try (example) {
      return new FailedRun(example.run()).failure(message);
    }
  }
}
