package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import dev.cascade.run.Pace;
import dev.cascade.run.RunOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Resource options for each run: time limit, threads and JVMs. */
final class EachRun {
  @Option(
      names = "--time-limit",
      paramLabel = "TIME",
      description = "Stops a run after this much time on the wall clock.")
  private @Nullable String timeLimit;

  @Option(
      names = "--shards",
      paramLabel = "N",
      description =
          "Threads that share the hosts of a run; the result is the same. By default a single run"
              + " uses all cores where that is faster, and each of many runs uses one. With --time"
              + " real the default is the number of cores.")
  private @Nullable Integer shards;

  @Mixin private JvmsOption jvms = new JvmsOption();

  /** Other JVMs that take part. */
  JvmsOption jvms() {
    return jvms;
  }

  /** Returns the value of {@code --shards}, or null if absent. */
  @Nullable Integer shards() {
    return shards;
  }

  /** Returns run options with the configured shards and time limit. */
  RunOptions options(Pace pace, boolean checked, boolean failFast) {
    try {
      int count = shards == null ? 1 : shards;
      return new RunOptions(count, checked, pace, TypedTime.orNull(timeLimit), failFast);
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(String.valueOf(wrong.getMessage()));
    }
  }
}
