package dev.cascade.cli.batch;

import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.option.Repeat;
import dev.cascade.cli.report.RunPage;
import dev.cascade.cli.report.TraceFile;
import dev.cascade.cli.text.FolderSize;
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
import dev.cascade.run.diagram.MessagesSvg;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.run.diagram.WaitLines;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.folder.RunLog;
import dev.cascade.run.folder.SideBySide;
import dev.cascade.run.result.Answer;
import dev.cascade.text.Masking;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * @param waits the lines on waiting threads, if its page has them
 */
public record SavedRun(
    RunResult result,
    Answer answer,
    @Nullable String folder,
    @Nullable WriteException problem,
    List<String> waits) {
  /**
   * Saves a finished run. Write errors are returned, not thrown, so results are reported even if
   * the disk is full.
   */
  public static SavedRun of(
      RunFolderWriter begun, RunResult result, Answer answer, String command, PageKind page) {
    Map<String, List<String>> whys = new TreeMap<>();
    List<String> waits = new ArrayList<>();
    SideBySide repetition = new SideBySide();
    Violations violations = Violations.of(result);
    if (violations.areExplainedOn(page)) {
      repetition.begin(
          () -> whys.putAll(WhyText.lines(violations.explain(result.scenario()), answer)));
    }
    try {
      RunResult.Recording seen = result.recording();
      SeriesFile.Content series = new SeriesFile.Content(seen.series(), seen.metrics());
      RunFolderWriter.More more =
          folder -> {
            SideBySide beside = new SideBySide();
            TraceFile.begin(folder, seen.requests(), beside);
            try {
              if (page != PageKind.NONE) {
                repetition.await();
                Path file = folder.path().resolve(RunPage.FILE);
                SpaceTime around = diagram(result, page);
                WholeFiles files = new WholeFiles(WholeFiles.OTHER_OUT);
                if (around != null) {
                  waits.addAll(WaitLines.of(around));
                  files.add(folder.path().resolve(MessagesSvg.FILE), MessagesSvg.file(around));
                }
                files.add(file, RunPage.of(folder, series, file, whys, around)).write();
              }
            } finally {
              beside.end();
            }
            beside.await();
          };
      RunFolder folder = begun.finish(result, answer, saved(command, begun.path(), result), more);
      return new SavedRun(result, answer, folder.path().toString(), null, waits);
    } catch (WriteException full) {
      return new SavedRun(result, answer, null, full, waits);
    } finally {
      repetition.end();
    }
  }

  /** A command that lacks a value gives way to one that takes the values from the folder. */
  private static String saved(String command, Path folder, RunResult result) {
    return command.contains("=" + Masking.MASK) ? Repeat.of(folder, result) : command;
  }

  private static @Nullable SpaceTime diagram(RunResult result, PageKind page) {
    String check = Violations.checkToDraw(result, page);
    try {
      if (check != null) {
        return SpaceTime.of(result, check);
      }
      String property = Violations.of(result).possibleRace(result, page);
      SpaceTime drawn = property == null ? null : SpaceTime.of(result, property);
      return drawn != null && drawn.hasRivals() ? drawn : null;
    } catch (RuntimeException undrawn) {
      return null; // the page then names report --messages, which says why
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

  /** Prints the last lines: where the run and its page are. On one screen, one path suffices. */
  public void printPlaces(PrintWriter out, boolean isOneScreen) {
    String report = report();
    if (folder != null) {
      FolderSize.print(RunFolder.at(Path.of(folder)), isOneScreen, out);
    }
    if (folder != null && (!isOneScreen || report == null)) {
      out.println("  results  " + folder);
    }
    printLog(out);
    if (report != null) {
      out.println("  report   " + report);
    }
    out.flush();
  }

  /** Prints where the merged log of its programs is, if it has one. */
  void printLog(PrintWriter out) {
    if (folder != null && !result.recording().log().isEmpty()) {
      out.println("  log      " + Path.of(folder, RunLog.OF_PROGRAMS));
    }
  }
}
