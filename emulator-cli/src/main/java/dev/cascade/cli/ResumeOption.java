package dev.cascade.cli;

import picocli.CommandLine.Option;

/** Whether a command continues the runs of an earlier attempt. */
final class ResumeOption {
  @Option(
      names = "--resume",
      description =
          "Continues the same command after it was interrupted or killed: runs that had"
              + " finished are not repeated.")
  boolean isGiven;
}
