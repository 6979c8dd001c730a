package dev.cascade.run.folder;

import dev.cascade.metrics.LatencyLog;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.node.RealClients.Arrival;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.Snapshot;
import dev.cascade.run.WallClock;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Withholding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the folder of a run, from the run's start to its end. */
public final class RunFolderWriter {
  /** Limit for the mitigations in a folder's name: file systems allow 255 bytes for all of it. */
  private static final int NAME_BYTES_MAX = 150;

  /**
   * Least time between two snapshots, in multiples of the time that the earlier one took. They take
   * 3 % of a run at most, and a killed run with very many series loses more than ten seconds.
   */
  private static final int SNAPSHOT_SPACING = 30;

  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

  /** Adds files to a run folder after the standard ones. */
  public interface More {
    /** Adds no files. */
    More NONE = folder -> {};

    /** Writes the files; an I/O error fails the whole run folder. */
    void into(RunFolder folder) throws IOException;
  }

  private final Scenario scenario;
  private final Instant start;
  private final Path partial;
  private final Path whole;
  private final SideBySide others = new SideBySide();
  private final WallClock clock = new WallClock();

  /** The text of scenario.yaml at the start. */
  private final String saved;

  private boolean withTables = true;
  private Duration nextSnapshot = Duration.ZERO;

  private RunFolderWriter(Scenario scenario, Instant start, Path partial, Path whole) {
    this.scenario = scenario;
    this.start = start;
    this.partial = partial;
    this.whole = whole;
    this.saved = Withholding.saved(scenario.merged(), whole);
  }

  /** Creates the folder of a run that starts now. */
  public static RunFolderWriter begin(Path runs, Scenario scenario) {
    return begin(runs, scenario, WallClock.date());
  }

  /**
   * Creates the folder of a run.
   *
   * @param runs the folder of all runs
   * @param start wall-clock start time
   * @throws WriteException if no folder can be made there
   */
  public static RunFolderWriter begin(Path runs, Scenario scenario, Instant start) {
    String name = TIME.format(start) + "-s" + scenario.timing().seed();
    if (!scenario.active().isEmpty()) {
      name += "-" + fileName(String.join("+", scenario.active()));
    }
    Path parent = runs.resolve(scenario.metadata().name());
    try {
      Files.createDirectories(parent);
      Path partial = unused(parent, name);
      String taken = String.valueOf(partial.getFileName());
      Path whole = parent.resolve(taken.substring(0, taken.length() - RunFolder.PARTIAL.length()));
      RunFolderWriter begun = new RunFolderWriter(scenario, start, partial, whole);
      try {
        files().add(partial.resolve("scenario.yaml"), begun.saved).write();
        RunLink.begun(partial);
      } catch (WriteException full) {
        begun.discard();
        throw full;
      }
      return begun;
    } catch (IOException failed) {
      throw unwritable(parent, failed);
    }
  }

  /** Sanitizes and truncates a text to a portable file name, which this JVM's locale can spell. */
  public static String fileName(String text) {
    CharsetEncoder locale = Charset.forName(System.getProperty("sun.jnu.encoding")).newEncoder();
    StringBuilder name = new StringBuilder();
    int bytes = 0;
    for (int character : text.codePoints().toArray()) {
      boolean isTaken = character < ' ' || "/\\:*?\"<>|".indexOf(character) >= 0;
      String own = Character.toString(character);
      String next = isTaken || !locale.canEncode(own) ? "_" : own;
      bytes += next.getBytes(StandardCharsets.UTF_8).length;
      if (bytes > NAME_BYTES_MAX) {
        break;
      }
      name.append(next);
    }
    return name.toString();
  }

  /**
   * Says whether to write metrics.csv and metrics.om, which {@link RunFolder#export} can make
   * later.
   */
  public RunFolderWriter withTables(boolean wanted) {
    withTables = wanted;
    return this;
  }

  /** The folder's final path. */
  public Path path() {
    return whole;
  }

  /**
   * Writes the measurements so far to the unfinished folder, unless the last ones took so long that
   * writing would exceed its share of the run's time.
   *
   * @param command the command that reproduces the run
   * @throws WriteException if it cannot be written
   */
  public void keep(Snapshot snapshot, String command) {
    Duration begun = clock.elapsed();
    if (begun.compareTo(nextSnapshot) < 0) {
      return;
    }
    new SnapshotFiles().write(snapshot, partial, scenario, command);
    nextSnapshot = begun.plus(clock.elapsed().minus(begun).multipliedBy(SNAPSHOT_SPACING));
  }

  /**
   * Writes the run's files and renames the folder to its final name.
   *
   * @param command the command that reproduces the run
   * @throws WriteException if it cannot be written; the partial folder is then deleted
   */
  public RunFolder finish(RunResult result, Answer answer, String command) {
    return finish(result, answer, command, More.NONE);
  }

  /**
   * As {@link #finish(RunResult, Answer, String)}, with files that are made from the others.
   *
   * @param more writes the derived files before the folder is renamed
   */
  public RunFolder finish(RunResult result, Answer answer, String command, More more) {
    try {
      write(result, answer, command);
      RuntimeException defect = defectOf(more);
      others.await();
      WholeFiles.renameFolder(partial, whole);
      RunLink.finished(whole);
      if (defect != null) {
        throw defect;
      }
    } catch (WriteException failed) {
      discard();
      throw failed;
    } catch (UncheckedIOException failed) {
      discard();
      throw unwritable(whole, Objects.requireNonNull(failed.getCause()));
    } catch (IOException failed) {
      discard();
      throw unwritable(whole, failed);
    }
    return RunFolder.at(whole);
  }

  /**
   * Writes the derived files and returns any runtime exception, so that a bug in them does not lose
   * the run.
   */
  private @Nullable RuntimeException defectOf(More more) throws IOException {
    try {
      more.into(RunFolder.at(partial));
      return null;
    } catch (UncheckedIOException unwritten) {
      throw unwritten.getCause();
    } catch (WriteException unwritten) {
      throw unwritten;
    } catch (RuntimeException defect) {
      return defect;
    }
  }

  /** Removes the folder, as far as it can: there is no run to be kept. */
  public void discard() {
    others.end();
    try {
      for (Path file : RunFolders.content(partial)) {
        Files.delete(file);
      }
      Files.deleteIfExists(partial);
      RunLink.discarded(partial);
      Path parent = partial.resolve("..").normalize();
      if (RunFolders.content(parent).isEmpty()) {
        Files.deleteIfExists(parent);
      }
    } catch (IOException | WriteException | RunFolderException left) {
      // The failure that led here is the one to report, and the name says that it is partial.
    }
  }

  private void write(RunResult result, Answer answer, String command) {
    RunResult.Recording recording = result.recording();
    if (withTables) {
      SeriesFile.Content series = new SeriesFile.Content(recording.series(), recording.metrics());
      Duration step = scenario.timing().exportStep();
      for (MetricFile table : MetricFile.values()) {
        Path file = partial.resolve(table.fileName);
        others.begin(
            file, files().addText(file, out -> table.write(series, step, MetricFile.START, out)));
      }
    }
    Path latencies = partial.resolve("latency.hlog");
    others.begin(
        latencies, files().addBytes(latencies, out -> LatencyLog.write(recording.series(), out)));
    Path counts = partial.resolve(CountsFile.NAME);
    WholeFiles.Bytes census =
        out -> out.write(CountsFile.of(recording.census(), recording.journal()));
    others.begin(counts, files().addBytes(counts, census));
    WholeFiles files = files();
    files.add(
        partial.resolve("results.json"),
        RunJson.text(ResultMapper.tree(Results.of(result, answer))));
    files.addText(partial.resolve("journal.jsonl"), lines(recording.journal()));
    files.addBytes(
        partial.resolve("series.bin"),
        out -> SeriesFile.write(recording.series(), recording.metrics(), out));
    files.addBytes(partial.resolve("histories.bin"), recording.checkpoints()::write);
    List<Arrival> arrivals = result.scenario().arrivals();
    if (arrivals != null) {
      files.addText(partial.resolve(ArrivalsFile.NAME), out -> ArrivalsFile.write(arrivals, out));
    }
    files.add(partial.resolve("cascade.log"), RunLog.of(result));
    if (!recording.log().isEmpty()) {
      files.add(partial.resolve(RunLog.OF_PROGRAMS), String.join("\n", recording.log()) + "\n");
    }
    files.add(partial.resolve(JunitXml.FILE), JunitXml.of(result));
    String kept = saved;
    if (scenario.drawsFaults()) { // they are steps now
      kept = Withholding.saved(result.scenario().merged(), whole);
      files.add(partial.resolve("scenario.yaml"), kept);
    }
    String hash = RunFolder.hash(kept.getBytes(StandardCharsets.UTF_8));
    files.add(
        partial.resolve("run.json"),
        RunJson.text(ResultMapper.tree(RunInfo.of(result, hash, start, command))));
    files.write();
  }

  static WholeFiles.Text lines(List<JournalEntry> journal) {
    return out -> {
      for (JournalEntry entry : journal) {
        out.write(RunJson.line(RunJson.journal(entry)));
      }
    };
  }

  private static WholeFiles files() {
    return new WholeFiles(WholeFiles.OTHER_OUT);
  }

  private static WriteException unwritable(Path folder, IOException failed) {
    return new WriteException("folder", folder, failed, WholeFiles.OTHER_OUT);
  }

  private static Path unused(Path parent, String name) throws IOException {
    for (int number = 1; ; number++) {
      String numbered = number == 1 ? name : name + "." + number;
      try {
        Path partial = Files.createDirectory(parent.resolve(numbered + RunFolder.PARTIAL));
        // Check only after reserving the name: until then another run could have taken it.
        if (!Files.exists(parent.resolve(numbered))) {
          return partial;
        }
        Files.delete(partial);
      } catch (FileAlreadyExistsException taken) {
        // name taken within the same second: try the next number
      }
    }
  }
}
