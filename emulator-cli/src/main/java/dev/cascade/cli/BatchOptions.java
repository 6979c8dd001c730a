package dev.cascade.cli;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of {@code run} and {@code compare} for batches of several runs. */
final class BatchOptions {
  @Mixin ResumeOption resume = new ResumeOption();

  @Option(
      names = "--no-run-folders",
      description =
          "With several runs: prints the results and keeps no folder or page, which is faster.")
  boolean noRunFolders;
}
