package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import dev.cascade.os.fs.ResultFolders;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Where runs are kept. */
public final class RunsOption {
  private static final Path DEFAULT = Path.of("runs");

  @Option(
      names = "--out",
      defaultValue = "runs",
      paramLabel = "DIR",
      description = "Folder of saved runs. Default: ${DEFAULT-VALUE}.")
  private Path out = DEFAULT;

  /** The folder of a scenario's runs. */
  public Path folder(Scenario scenario) {
    return folder().resolve(scenario.metadata().name());
  }

  /** The folder of all runs, for a command that saves there. */
  public Path folder() {
    if (out.equals(DEFAULT)) {
      createIgnoredByGit(out);
    }
    return path();
  }

  /** Creates a folder with a {@code .gitignore}. One that exists may be the user's, and stays. */
  static void createIgnoredByGit(Path folder) {
    try {
      if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
        new WholeFiles(WholeFiles.OTHER_OUT)
            .makingFolders()
            .add(folder.resolve(".gitignore"), ResultFolders.MARK)
            .write();
      }
    } catch (WriteException unwritable) {
      // The command reports this when it saves its results.
    }
  }

  /** The folder of all runs, which need not exist. */
  public Path path() {
    if (out.toString().isBlank()) {
      throw new UsageException("The folder (--out) must have a name. Maybe --out runs");
    }
    return out;
  }
}
