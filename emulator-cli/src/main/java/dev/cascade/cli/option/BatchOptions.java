package dev.cascade.cli.option;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of {@code run} and {@code compare} for batches of several runs. */
public final class BatchOptions {
  @Mixin public ResumeOption resume = new ResumeOption();

  @Option(
      names = "--no-run-folders",
      description =
          "With several runs: prints the results and keeps no folder or page, which is faster.")
  public boolean noRunFolders;
}
