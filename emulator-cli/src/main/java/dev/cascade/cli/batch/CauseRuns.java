package dev.cascade.cli.batch;

import dev.cascade.cli.option.OutputOptions;
import dev.cascade.random.DurationText;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.remote.RunPool;
import dev.cascade.run.result.Answer;
import dev.cascade.study.cause.Ablation;
import java.time.Duration;

/**
 * Proves the causes of a single run on all cores. Ctrl-C leaves the untested ones as candidates.
 */
public final class CauseRuns {
  /** A wait of this length is announced. */
  private static final Duration LONG = Duration.ofSeconds(20);

  private CauseRuns() {}

  /**
   * The run's answer, with the causes that a budget of events can prove.
   *
   * @param makeRoom ends other progress, before a long wait is announced
   */
  public static Answer answer(
      RunResult result, long budget, OutputOptions output, Runnable makeRoom) {
    Ablation ablation =
        budget == Ablation.UNLIMITED ? Ablation.thorough(result) : Ablation.quick(result, budget);
    if (ablation.leastRuns() == 0) {
      return ablation.answer(Runner.inCallingThread());
    }
    RunPool pool = RunPool.of(RunOptions.DEFAULT, null, RunPool.Listener.NONE);
    try (CommandRunner runs = new CommandRunner(pool, output)) {
      Duration least =
          result.end().wallTime().multipliedBy(ablation.leastRuns()).dividedBy(pool.size());
      // Real programs take long for few events, so a budget does not keep the wait short.
      if (!output.quiet && least.compareTo(LONG) >= 0) {
        makeRoom.run();
        output.progress(
            "Testing causes takes %d runs or more, some %s. Ctrl-C ends it earlier."
                .formatted(ablation.leastRuns(), DurationText.rounded(least)));
      }
      return runs.run(ablation::answer);
    }
  }
}
