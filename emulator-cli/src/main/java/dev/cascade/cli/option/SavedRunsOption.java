package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Option for the folder of saved runs. Also accepts {@code --out}, the option that saved them. */
public final class SavedRunsOption {
  @Option(
      names = {"--runs", "--out"},
      defaultValue = "runs",
      paramLabel = "DIR",
      description = "Folder of saved runs. Default: ${DEFAULT-VALUE}.")
  private Path runs = Path.of("runs");

  public Path folder() {
    if (runs.toString().isBlank()) {
      throw new UsageException("The folder (--runs) must have a name. Maybe --runs runs");
    }
    return runs;
  }
}
