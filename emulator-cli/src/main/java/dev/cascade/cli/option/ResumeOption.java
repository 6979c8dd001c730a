package dev.cascade.cli.option;

import picocli.CommandLine.Option;

/** Whether a command continues the runs of an earlier attempt. */
public final class ResumeOption {
  @Option(
      names = "--resume",
      description =
          "Continues the same command after it was interrupted or killed: runs that had"
              + " finished are not repeated.")
  public boolean isGiven;
}
