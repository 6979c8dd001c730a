package dev.cascade.run.folder;

import dev.cascade.metrics.SeriesFile;
import dev.cascade.random.Hash64;
import dev.cascade.run.Checkpoints;
import dev.cascade.run.IoReason;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Exposed;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.text.Masking;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the folder of one run: {@code <scenario>/<time>-s<seed>[-<mitigation>]}. Its name ends in
 * {@code .partial} until all files are written, so a folder with the final name is always complete.
 */
public final class RunFolder {
  /** Name suffix of a folder whose run is in progress or crashed. */
  public static final String PARTIAL = ".partial";

  private final Path path;

  private RunFolder(Path path) {
    this.path = path;
  }

  /** Opens an existing run folder. */
  public static RunFolder at(Path path) {
    return new RunFolder(path);
  }

  /** The folder's path. */
  public Path path() {
    return path;
  }

  /**
   * The path as a command-line argument: relative if it is below the working directory, otherwise
   * absolute. For an unfinished run, this is the final path.
   */
  public String argument() {
    Path here = Path.of("").toAbsolutePath();
    Path whole = path.toAbsolutePath().normalize();
    String name = String.valueOf(whole.getFileName());
    if (name.endsWith(PARTIAL)) {
      whole = whole.resolveSibling(name.substring(0, name.length() - PARTIAL.length()));
    }
    return (whole.startsWith(here) ? here.relativize(whole) : whole).toString();
  }

  /** The names of its files, without hidden ones such as those that are being written. */
  public List<String> fileNames() {
    return RunFolders.content(path).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .filter(name -> !name.startsWith("."))
        .toList();
  }

  /** The content of {@code run.json}. */
  public RunInfo about() {
    return read("run.json", file -> ResultMapper.read(Files.readString(file), RunInfo.class));
  }

  /** The version of the build that made the run. */
  public String build() {
    return about().cascade();
  }

  /**
   * Whether {@code scenario.yaml} is known to have changed since the run. False for the folders of
   * builds that kept no hash of the file: their {@code scenarioHash} also covers their defaults.
   */
  public boolean isEdited() {
    String then = about().scenarioFileHash();
    return then != null
        && !then.equals(read("scenario.yaml", file -> hash(Files.readAllBytes(file))));
  }

  static String hash(byte[] file) {
    return HexFormat.of().toHexDigits(Hash64.of(file));
  }

  /**
   * Rejects a run that its folder does not reproduce.
   *
   * @throws RunFolderException if it followed the wall clock, belongs to the command story, or a
   *     real client's path is masked
   */
  public void requireRepeatable() {
    RunInfo about = about();
    if (about.isRealTime()) {
      throw new RunFolderException(
          """
          The run (%s) followed the wall clock (--time real).
            The machine decided the order of its concurrent events, so it cannot be repeated exactly.
            Maybe run it in virtual time first: %s"""
              .formatted(
                  argument(), about.command().replaceFirst(" --time real( --shards \\d+)?", "")));
    }
    if (about.command().startsWith("./cascade story ")) {
      throw new RunFolderException(
          """
          The run (%s) belongs to a story.
            Maybe repeat it with its steps: %s"""
              .formatted(argument(), about.command()));
    }
    if (Files.exists(path.resolve(ArrivalsFile.NAME))
        && read(ArrivalsFile.NAME, ArrivalsFile::lacksSecret)) {
      throw new RunFolderException(
          """
          The run (%s) cannot be repeated.
            A real client had a secret in its path, which is not saved.
            Maybe write it in place of %s in %s?"""
              .formatted(argument(), Masking.MASK, ArrivalsFile.NAME));
    }
  }

  /**
   * Rejects a run that cannot be repeated with changes.
   *
   * @throws RunFolderException if real clients took part
   */
  public void requireEmulatedClients() {
    if (Files.exists(path.resolve(ArrivalsFile.NAME))) {
      throw new RunFolderException(
          ("The run (%s) had real clients. Recorded arrivals cannot react, so no change can be"
                  + " tested on them. Maybe run the clients again, with --mitigation?")
              .formatted(argument()));
    }
  }

  /** When each violated property was first violated, by name. */
  public Map<String, Duration> firstViolations() {
    Map<String, Duration> first = new TreeMap<>();
    for (PropertyReport property : results().properties()) {
      if (property.firstViolation() != null) {
        first.put(property.name(), property.firstViolation());
      }
    }
    return first;
  }

  /** The content of {@code results.json}. */
  public Results results() {
    return read("results.json", file -> ResultMapper.read(Files.readString(file), Results.class));
  }

  /** The entries of {@code journal.jsonl}, one per line. */
  public List<JournalEntry> journal() {
    return read(
        "journal.jsonl",
        file -> {
          List<JournalEntry> entries = new ArrayList<>();
          for (String line : Files.readAllLines(file)) {
            entries.add(RunJson.journalEntry(line));
          }
          return entries;
        });
  }

  /** The scenario as it was run, its mitigations merged in. */
  public Path scenarioFile() {
    return path.resolve("scenario.yaml");
  }

  /**
   * Completes the scenario that was read from {@link #scenarioFile} with the run's other inputs:
   * its seed, and the arrivals of real clients.
   */
  public Scenario asRun(Scenario read) {
    Scenario seeded = read.seed(about().seed());
    if (Exposed.of(seeded).isEmpty()) {
      return seeded;
    }
    return seeded.arrivals(
        read(
            ArrivalsFile.NAME,
            file -> {
              try (BufferedReader in = Files.newBufferedReader(file)) {
                return ArrivalsFile.read(in);
              }
            }));
  }

  /** All series, at full precision. */
  public SeriesFile.Content series() {
    return read(
        "series.bin",
        file -> {
          try (InputStream in = Files.newInputStream(file)) {
            return SeriesFile.read(
                in,
                () -> ModelCatalog.load().allMetrics(),
                store ->
                    PossibleRestarts.mark(store, journal(), ScenarioSource.file(scenarioFile())));
          }
        });
  }

  /** The history hashes for replay. */
  public Checkpoints checkpoints() {
    return read(
        "histories.bin",
        file -> {
          try (InputStream in = Files.newInputStream(file)) {
            return Checkpoints.read(in);
          }
        });
  }

  /**
   * Writes metrics.csv and metrics.om anew, with every tick.
   *
   * @return the paths of the files
   * @throws RunFolderException if the series cannot be read
   * @throws WriteException if the files cannot be written; the earlier ones stay
   */
  public List<Path> export() {
    return export(MetricFile.START);
  }

  /** The size of metrics.csv and metrics.om together; 0 if they were not written. */
  public long metricFilesBytes() {
    return Stream.of(MetricFile.values())
        .mapToLong(table -> path.resolve(table.fileName).toFile().length())
        .sum();
  }

  /** The size of all its files; 0 if the folder is gone. */
  public long bytes() {
    File[] files = path.toFile().listFiles();
    return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
  }

  /** When the run began, by the wall clock. */
  public Instant start() {
    return Instant.parse(String.valueOf(about().start()));
  }

  /**
   * As {@link #export()}, but with a start date.
   *
   * @param start the date that stands for the start of the run in metrics.om
   */
  public List<Path> export(Instant start) {
    SeriesFile.Content series = series();
    WholeFiles tables = new WholeFiles(WholeFiles.COPY_RUN);
    List<Path> files = new ArrayList<>();
    for (MetricFile table : MetricFile.values()) {
      Path file = path.resolve(table.fileName);
      tables.addText(file, out -> table.write(series, Duration.ZERO, start, out));
      files.add(file);
    }
    tables.write();
    return files;
  }

  private interface Reading<T> {
    T of(Path file) throws IOException;
  }

  /** Reads a file. It may be truncated anywhere, so any exception is reported as a damaged file. */
  private <T> T read(String name, Reading<T> reading) {
    Path file = path.resolve(name);
    try {
      return reading.of(file);
    } catch (NoSuchFileException | FileNotFoundException missing) {
      throw new RunFolderException(
          "The file (%s) is missing.%s".formatted(file, repeat(name)), missing);
    } catch (IOException | RuntimeException broken) {
      throw new RunFolderException(
          "The file (%s) cannot be read: %s. It may have been cut off.%s"
              .formatted(file, IoReason.of(broken), repeat(name)),
          broken);
    }
  }

  private String repeat(String broken) {
    try {
      String command = broken.equals("run.json") ? "" : about().command();
      return command.isEmpty() ? "" : " Maybe repeat it with: " + command;
    } catch (RunFolderException alsoBroken) {
      return "";
    }
  }
}
