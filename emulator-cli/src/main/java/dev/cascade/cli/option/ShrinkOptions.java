package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import dev.cascade.study.explore.FaultShrinker;
import dev.cascade.study.explore.RunShrinker;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Budget options for shrinking. */
public final class ShrinkOptions {
  private static final int RUNS = 500;

  @Option(
      names = "--shrink-runs",
      paramLabel = "N",
      description =
          "Shrinking ends after this number of runs. Default: "
              + RUNS
              + ", and "
              + FaultShrinker.PROGRAM_RUNS
              + " with JVM programs.")
  @Nullable Integer givenRuns;

  @Option(
      names = "--shrink-attempts",
      defaultValue = "8",
      paramLabel = "N",
      description =
          "Seeds with which a smaller scenario is tried until it fails. Default: ${DEFAULT-VALUE}.")
  int attempts = 8;

  @Option(
      names = "--shrink-time",
      paramLabel = "TIME",
      description = "Shrinking ends after this much wall-clock time: 10m.")
  @Nullable String time;

  public RunShrinker.Budget budget(boolean hasPrograms) {
    int runs =
        Objects.requireNonNullElse(givenRuns, hasPrograms ? FaultShrinker.PROGRAM_RUNS : RUNS);
    if (runs < 1 || attempts < 1) {
      throw new UsageException(
          "The --shrink-runs (%d) and --shrink-attempts (%d) must be at least 1."
              .formatted(runs, attempts));
    }
    return new RunShrinker.Budget(runs, attempts);
  }

  /** How long it may take on the wall clock; null for no limit. */
  public @Nullable Duration limit() {
    return TypedTime.orNull(time);
  }
}
