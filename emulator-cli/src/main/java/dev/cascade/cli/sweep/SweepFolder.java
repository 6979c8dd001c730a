package dev.cascade.cli.sweep;

import dev.cascade.cli.report.SweepPage;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.StudyFolder;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Withholding;
import dev.cascade.study.sweep.Sweep;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The folder of a sweep. It is created with the first run, and its CSV file grows run by run. */
public final class SweepFolder {
  private static final String CSV = "sweep.csv";

  private final Path runs;
  private final Scenario scenario;
  private @Nullable StudyFolder folder;
  private boolean isGrowing = true;

  public SweepFolder(Path runs, Scenario scenario) {
    this.runs = runs;
    this.scenario = scenario;
  }

  /** The folder; null if no run has finished. */
  public @Nullable Path path() {
    return folder == null ? null : folder.path();
  }

  /** Appends the lines of a sweep of one run, until a write fails. */
  public void append(Sweep run) {
    try {
      if (folder == null) {
        folder = StudyFolder.reserve(runs, scenario, "sweep");
        folder.write(scenarioAndCsv(folder.path(), run));
      } else if (isGrowing) {
        WholeFiles.append(folder.path().resolve(CSV), SweepFiles.csvLines(run));
      }
    } catch (IOException | WriteException failed) {
      isGrowing = false; // the sweep goes on: finish writes all files again, and reports errors
    }
  }

  /**
   * Writes the whole sweep, its CSV sorted by level.
   *
   * @return its page; null if it has none
   * @throws WriteException if the files cannot be written
   */
  public @Nullable Path finish(Sweep sweep, boolean withPage) {
    if (folder == null) {
      return null;
    }
    Path path = folder.path();
    WholeFiles files = scenarioAndCsv(path, sweep);
    files.add(path.resolve("sweep.json"), RunJson.text(SweepFiles.json(sweep, path.toString())));
    Path page = withPage ? path.resolve(SweepPage.FILE) : null;
    if (page != null) {
      files.add(page, SweepPage.of(sweep, BestSentences.of(sweep)));
    }
    folder.write(files);
    return page;
  }

  private WholeFiles scenarioAndCsv(Path path, Sweep sweep) {
    return new WholeFiles(WholeFiles.OTHER_OUT)
        .add(path.resolve("scenario.yaml"), Withholding.saved(scenario.merged(), path))
        .add(path.resolve(CSV), SweepFiles.csvHeading(sweep) + SweepFiles.csvLines(sweep));
  }
}
