package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import dev.cascade.scenario.Scenario;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Where runs are kept. */
public final class RunsOption {
  @Option(
      names = "--out",
      defaultValue = "runs",
      paramLabel = "DIR",
      description = "Folder of saved runs. Default: ${DEFAULT-VALUE}.")
  private Path out = Path.of("runs");

  /** The folder of a scenario's runs. */
  public Path folder(Scenario scenario) {
    return folder().resolve(scenario.metadata().name());
  }

  public Path folder() {
    if (out.toString().isBlank()) {
      throw new UsageException("The folder (--out) must have a name. Maybe --out runs");
    }
    return out;
  }
}
