package dev.cascade.cli.sweep;

import dev.cascade.cli.UsageException;
import dev.cascade.cli.report.SweepPage;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.sweep.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** The folder of a sweep. It is created with the first run, and its CSV file grows run by run. */
public final class SweepFolder {
  private static final String CSV = "sweep.csv";

  private final Path runs;
  private final Scenario scenario;
  private @Nullable Path path;

  public SweepFolder(Path runs, Scenario scenario) {
    this.runs = runs;
    this.scenario = scenario;
  }

  /** The folder; null if no run has finished. */
  public @Nullable Path path() {
    return path;
  }

  /** Appends the lines of a sweep of one run. */
  public void append(Sweep run) {
    try {
      if (path == null) {
        path = RunFolderWriter.beside(runs, scenario, "sweep");
        Files.writeString(path.resolve("scenario.yaml"), scenario.merged());
        Files.writeString(path.resolve(CSV), SweepFiles.csvHeading(run));
      }
      Files.writeString(path.resolve(CSV), SweepFiles.csvLines(run), StandardOpenOption.APPEND);
    } catch (IOException failed) {
      throw unwritable();
    }
  }

  /** Writes the whole sweep, its CSV sorted by level; returns its page, or null if it has none. */
  public @Nullable Path finish(Sweep sweep, boolean withPage) {
    if (path == null) {
      return null;
    }
    try {
      Files.writeString(
          path.resolve("sweep.json"), RunJson.text(SweepFiles.json(sweep, path.toString())));
      Files.writeString(
          path.resolve(CSV), SweepFiles.csvHeading(sweep) + SweepFiles.csvLines(sweep));
      Path page = withPage ? path.resolve(SweepPage.FILE) : null;
      if (page != null) {
        SweepPage.write(sweep, page);
      }
      return page;
    } catch (IOException failed) {
      throw unwritable();
    }
  }

  private UsageException unwritable() {
    return new UsageException("The folder (%s) cannot be written.".formatted(path));
  }
}
