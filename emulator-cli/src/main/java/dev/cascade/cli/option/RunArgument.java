package dev.cascade.cli.option;

import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolders;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The finished run that a command looks at. */
public final class RunArgument {
  @Parameters(
      index = "0",
      paramLabel = "RUN",
      description = "A run's folder, or a scenario's name for its latest.")
  private String name = "";

  @Mixin private SavedRunsOption runs = new SavedRunsOption();

  /**
   * Its folder.
   *
   * @throws dev.cascade.run.folder.RunFolderException if there is none
   */
  public RunFolder folder() {
    return RunFolders.find(runs.folder(), name);
  }
}
