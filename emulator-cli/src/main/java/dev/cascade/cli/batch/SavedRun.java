package dev.cascade.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.report.RunPage;
import dev.cascade.cli.report.TraceFile;
import dev.cascade.cli.text.CorrectedDefaults;
import dev.cascade.cli.text.WhyText;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunResult;
import dev.cascade.run.Slowdown;
import dev.cascade.run.Snapshot;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.folder.SideBySide;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.RunJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A finished run and its folder.
 *
 * @param result the run's result
 * @param answer a summary in a few sentences
 * @param folder the folder's path; null if it could not be written
 * @param problem the write error; null if there was none
 */
public record SavedRun(
    RunResult result, Answer answer, @Nullable String folder, @Nullable WriteException problem) {
  /** Type of report page. */
  public enum Page {
    NONE,
    PLAIN,
    /** Explains each violation if repeating the run takes a few seconds at most. */
    FITTING,
    /** Explains each violation by repeating the run. */
    EXPLAINED;

    /** Whether the page explains these violations. */
    public boolean explains(Violations violations) {
      return this == EXPLAINED || (this == FITTING && violations.areCheap());
    }
  }

  /**
   * Saves a finished run. Write errors are returned, not thrown, so results are reported even if
   * the disk is full.
   */
  public static SavedRun of(
      RunFolderWriter begun, RunResult result, Answer answer, String command, Page page) {
    Map<String, List<String>> whys = new TreeMap<>();
    SideBySide repetition = new SideBySide();
    Violations violations = Violations.of(result);
    if (page.explains(violations)) {
      repetition.begin(() -> whys.putAll(WhyText.lines(violations.explain(result.scenario()))));
    }
    try {
      RunResult.Recording seen = result.recording();
      SeriesFile.Content series = new SeriesFile.Content(seen.series(), seen.metrics());
      RunFolderWriter.More more =
          folder -> {
            SideBySide beside = new SideBySide();
            TraceFile.begin(folder, seen.requests(), beside);
            try {
              if (page != Page.NONE) {
                repetition.await();
                Path file = folder.path().resolve(RunPage.FILE);
                new WholeFiles(WholeFiles.OTHER_OUT)
                    .add(file, RunPage.of(folder, series, file, whys, null))
                    .write();
              }
            } finally {
              beside.end();
            }
            beside.await();
          };
      RunFolder folder = begun.finish(result, answer, command, more);
      return new SavedRun(result, answer, folder.path().toString(), null);
    } catch (WriteException full) {
      return new SavedRun(result, answer, null, full);
    } finally {
      repetition.end();
    }
  }

  /** Wraps a listener so that snapshots are saved to the run folder during the run. */
  public static RunListener keeping(RunFolderWriter begun, String command, RunListener listener) {
    return new RunListener() {
      @Override
      public void onProgress(Progress progress) {
        listener.onProgress(progress);
      }

      @Override
      public void onSlowdown(Slowdown slowdown) {
        listener.onSlowdown(slowdown);
      }

      @Override
      public void onJournal(JournalEntry entry) {
        listener.onJournal(entry);
      }

      @Override
      public void onSnapshot(Snapshot snapshot) {
        try {
          begun.keep(snapshot, command);
        } catch (WriteException full) {
          // Let the run finish: the folder is written again then, and any error reported.
        }
      }
    };
  }

  /** Where its page is; null if there is none. */
  public @Nullable String report() {
    Path page = folder == null ? null : Path.of(folder, RunPage.FILE);
    return page != null && Files.exists(page) ? page.toString() : null;
  }

  /** Throws the write error, if there was one; call it after printing all results. */
  public void requireSaved() {
    if (problem != null) {
      throw problem;
    }
  }

  /** Runs the action and discards the run folder if it throws. */
  public static <T> T orDiscard(RunFolderWriter begun, Supplier<T> deed) {
    boolean done = false;
    try {
      T result = deed.get();
      done = true;
      return result;
    } finally {
      if (!done) {
        begun.discard();
      }
    }
  }

  /** A run's summary, as {@code -o json} prints it. */
  public static ObjectNode json(RunResult result, Answer answer, @Nullable String folder) {
    return CorrectedDefaults.addTo(RunJson.summary(result, answer, folder), result);
  }
}
