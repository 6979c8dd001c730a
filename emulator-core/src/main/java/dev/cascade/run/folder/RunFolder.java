package dev.cascade.run.folder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.metrics.LatencyLog;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.Answer;
import dev.cascade.run.Checkpoints;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.JsonNumbers;
import dev.cascade.run.RunJson;
import dev.cascade.run.RunResult;
import dev.cascade.run.Snapshot;
import dev.cascade.run.Version;
import dev.cascade.run.WallClock;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder of one run: {@code <scenario>/<time>-s<seed>[-<mitigation>]}. Its name ends in {@code
 * .partial} until all files are written, so a folder with the final name is always complete.
 */
public final class RunFolder {
  /** Name suffix of a folder whose run is in progress or crashed. */
  public static final String PARTIAL = ".partial";

  /** Limit for the mitigations in a folder's name: file systems allow 255 bytes for all of it. */
  private static final int NAME_BYTES_MAX = 150;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

  private final Path path;

  private RunFolder(Path path) {
    this.path = path;
  }

  /** Opens an existing run folder. */
  public static RunFolder at(Path path) {
    return new RunFolder(path);
  }

  /** Adds files to a run folder after the standard ones. */
  public interface More {
    /** Adds no files. */
    More NONE = folder -> {};

    /** Writes the files; an I/O error fails the whole run folder. */
    void into(RunFolder folder) throws IOException;
  }

  /** The folder of a run in progress. */
  public static final class Begun {
    private final Scenario scenario;
    private final Instant start;
    private final Path partial;
    private final Path whole;
    private final SideBySide others = new SideBySide();
    private boolean withTables = true;
    private @Nullable Answer answer;

    private Begun(Scenario scenario, Instant start, Path partial, Path whole) {
      this.scenario = scenario;
      this.start = start;
      this.partial = partial;
      this.whole = whole;
    }

    /** Says whether to write metrics.csv and metrics.om, which {@link #export} can make later. */
    public Begun withTables(boolean wanted) {
      withTables = wanted;
      return this;
    }

    /** Gives the answer that results.json begins with; without one it is made from the result. */
    public Begun answering(Answer given) {
      answer = given;
      return this;
    }

    /** The folder's final path. */
    public Path path() {
      return whole;
    }

    /**
     * Writes the measurements so far to the unfinished folder.
     *
     * @param command the command that reproduces the run
     * @throws RunFolderException if it cannot be written
     */
    public void keep(Snapshot snapshot, String command) {
      try {
        snapshot.write(partial, scenario, command);
      } catch (IOException failed) {
        throw unwritable(partial, failed);
      }
    }

    /**
     * Writes the run's files and renames the folder to its final name.
     *
     * @param command the command that reproduces the run
     * @throws RunFolderException if it cannot be written; the partial folder is then deleted
     */
    public RunFolder finish(RunResult result, String command) {
      return finish(result, command, More.NONE);
    }

    /**
     * As {@link #finish(RunResult, String)}, with files that are made from the others.
     *
     * @param more writes the derived files before the folder is renamed
     */
    public RunFolder finish(RunResult result, String command, More more) {
      try {
        write(result, command);
        RuntimeException defect = defectOf(more);
        others.await();
        Files.move(partial, whole, StandardCopyOption.ATOMIC_MOVE);
        link(whole, "latest");
        link(whole, "current");
        if (defect != null) {
          throw defect;
        }
      } catch (UncheckedIOException failed) {
        discard();
        throw unwritable(whole, Objects.requireNonNull(failed.getCause()));
      } catch (IOException failed) {
        discard();
        throw unwritable(whole, failed);
      }
      return new RunFolder(whole);
    }

    /**
     * Writes the derived files and returns any runtime exception, so that a bug in them does not
     * lose the run.
     */
    private @Nullable RuntimeException defectOf(More more) throws IOException {
      try {
        more.into(new RunFolder(partial));
        return null;
      } catch (UncheckedIOException unwritten) {
        throw unwritten.getCause();
      } catch (RuntimeException defect) {
        return defect;
      }
    }

    /** Removes the folder: there is no run to be kept. */
    public void discard() {
      others.end();
      try {
        for (Path file : content(partial)) {
          Files.delete(file);
        }
        Files.deleteIfExists(partial);
        Path current = partial.resolveSibling("current");
        if (Files.isSymbolicLink(current) && !Files.exists(current)) {
          Files.delete(current);
        }
        Path parent = partial.resolve("..").normalize();
        if (content(parent).isEmpty()) {
          Files.deleteIfExists(parent);
        }
      } catch (IOException failed) {
        throw unwritable(partial, failed);
      }
    }

    private void write(RunResult result, String command) throws IOException {
      RunResult.Recording recording = result.recording();
      if (withTables) {
        SeriesFile.Content series = new SeriesFile.Content(recording.series(), recording.metrics());
        for (MetricFile table : MetricFile.values()) {
          BufferedWriter out = writer(table.fileName);
          others.begin(
              () -> {
                try (out) {
                  table.write(series, MetricFile.START, out);
                }
              });
        }
      }
      OutputStream latencies = stream("latency.hlog");
      others.begin(
          () -> {
            try (latencies) {
              LatencyLog.write(recording.series(), latencies);
            }
          });
      text("results.json", RunJson.text(RunJson.results(result, answerOf(result))));
      try (BufferedWriter out = writer("journal.jsonl")) {
        for (JournalEntry entry : recording.journal()) {
          out.write(RunJson.line(RunJson.journal(entry)));
        }
      }
      try (OutputStream out = stream("series.bin")) {
        SeriesFile.write(recording.series(), recording.metrics(), out);
      }
      try (OutputStream out = stream("histories.bin")) {
        recording.checkpoints().write(out);
      }
      text("cascade.log", RunLog.of(result));
      text("junit.xml", JunitXml.of(result));
      text("run.json", RunJson.text(about(result, command)));
    }

    private Answer answerOf(RunResult result) {
      return answer == null ? Answer.of(result) : answer;
    }

    /** The content of run.json, including values that differ between repetitions of a run. */
    private ObjectNode about(RunResult result, String command) {
      ObjectNode json = RunJson.MAPPER.createObjectNode();
      json.put("cascade", Version.of());
      json.put("java", Runtime.version().toString());
      json.put("scenario", scenario.metadata().name());
      json.put("scenarioHash", scenario.hash());
      json.put("seed", scenario.timing().seed());
      scenario.active().forEach(json.putArray("mitigations")::add);
      Schedule schedule = scenario.timing().schedule();
      json.put("schedule", schedule == null ? null : schedule.toString());
      json.put("shards", result.options().shards());
      json.put("checked", result.options().checked());
      json.put("timeMode", RunJson.timeMode(result));
      json.put("speed", result.options().isRealTime() ? "1x" : result.options().pace().toString());
      json.put("warmupNanos", scenario.timing().warmup().toNanos());
      json.put("start", start.toString());
      json.put("ending", result.end().ending().word());
      json.put("verdict", result.verdict().word());
      json.put("traceHash", RunJson.repeatableHash(result));
      json.put("virtualSeconds", JsonNumbers.seconds(result.end().virtualTime()));
      json.put("wallSeconds", RunJson.wallSeconds(result));
      RunJson.lag(json, result);
      RunJson.teamwork(json, result);
      json.put("events", result.recording().events());
      json.put("command", command);
      return json;
    }

    private void text(String name, String text) throws IOException {
      Files.writeString(partial.resolve(name), text);
    }

    private BufferedWriter writer(String name) throws IOException {
      return Files.newBufferedWriter(partial.resolve(name), StandardCharsets.UTF_8);
    }

    private OutputStream stream(String name) throws IOException {
      return new BufferedOutputStream(Files.newOutputStream(partial.resolve(name)));
    }
  }

  /** Creates the folder of a run that starts now. */
  public static Begun begin(Path runs, Scenario scenario) {
    return begin(runs, scenario, WallClock.date());
  }

  /**
   * Creates the folder of a run.
   *
   * @param runs the folder of all runs
   * @param start wall-clock start time
   * @throws RunFolderException if no folder can be made there
   */
  public static Begun begin(Path runs, Scenario scenario, Instant start) {
    String name = TIME.format(start) + "-s" + scenario.timing().seed();
    if (!scenario.active().isEmpty()) {
      name += "-" + fileName(String.join("+", scenario.active()));
    }
    Path parent = runs.resolve(scenario.metadata().name());
    try {
      Files.createDirectories(parent);
      Path partial = unused(parent, name);
      String taken = String.valueOf(partial.getFileName());
      Path whole = parent.resolve(taken.substring(0, taken.length() - PARTIAL.length()));
      Begun begun = new Begun(scenario, start, partial, whole);
      try {
        Files.writeString(partial.resolve("scenario.yaml"), scenario.merged());
        link(partial, "current");
      } catch (IOException full) {
        begun.discard();
        throw full;
      }
      return begun;
    } catch (IOException failed) {
      throw unwritable(parent, failed);
    }
  }

  /** Sanitizes and truncates a text to a portable file name. */
  private static String fileName(String text) {
    StringBuilder name = new StringBuilder();
    int bytes = 0;
    for (int character : text.codePoints().toArray()) {
      boolean isTaken = character < ' ' || "/\\:*?\"<>|".indexOf(character) >= 0;
      String next = isTaken ? "_" : Character.toString(character);
      bytes += next.getBytes(StandardCharsets.UTF_8).length;
      if (bytes > NAME_BYTES_MAX) {
        break;
      }
      name.append(next);
    }
    return name.toString();
  }

  /**
   * Creates a folder next to a scenario's runs for results that span many runs: {@code
   * <scenario>/<time>-<kind>}.
   *
   * @param runs the folder of all runs
   * @param kind the kind of analysis, such as {@code sweep}
   * @throws RunFolderException if no folder can be made there
   */
  public static Path beside(Path runs, Scenario scenario, String kind) {
    String name = TIME.format(WallClock.date()) + "-" + kind;
    Path parent = runs.resolve(scenario.metadata().name());
    try {
      Files.createDirectories(parent);
      for (int number = 1; ; number++) {
        try {
          return Files.createDirectory(parent.resolve(number == 1 ? name : name + "." + number));
        } catch (FileAlreadyExistsException taken) {
          // name taken within the same second: try the next number
        }
      }
    } catch (IOException failed) {
      throw unwritable(parent, failed);
    }
  }

  private static RunFolderException unwritable(Path folder, IOException failed) {
    return new RunFolderException(
        "The run's folder (%s) cannot be written: %s. Maybe choose another with --out?"
            .formatted(folder, reason(failed)),
        failed);
  }

  /** Describes a failure; Java's messages often contain only the path. */
  private static String reason(Exception failed) {
    if (failed instanceof FileSystemException ofFile && ofFile.getReason() != null) {
      return ofFile.getReason();
    }
    String kind = failed.getClass().getSimpleName().replaceFirst("Exception$", "");
    String words = kind.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    String message = failed.getMessage();
    return message == null || failed instanceof FileSystemException
        ? words
        : message.lines().findFirst().orElse(words);
  }

  private static Path unused(Path parent, String name) throws IOException {
    for (int number = 1; ; number++) {
      String numbered = number == 1 ? name : name + "." + number;
      try {
        Path partial = Files.createDirectory(parent.resolve(numbered + PARTIAL));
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

  /** Points a sibling symlink at the folder; does nothing if symlinks are unsupported. */
  private static void link(Path folder, String name) throws IOException {
    Path link = folder.resolveSibling(name);
    Path fresh = folder.resolveSibling("." + name + "-" + folder.getFileName());
    try {
      Files.deleteIfExists(fresh);
      Files.createSymbolicLink(fresh, folder.getFileName());
      Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE);
    } catch (UnsupportedOperationException noLinks) {
      // the timestamp in the folder's name still identifies the latest run
    }
  }

  // ---- reading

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

  /**
   * Finds a run by its path, or by {@code scenario} or {@code scenario/name} below the folder of
   * all runs; a scenario name alone selects its latest run.
   *
   * @throws RunFolderException if there is none
   */
  public static RunFolder find(Path runs, String name) {
    for (Path candidate : List.of(Path.of(name), runs.resolve(name))) {
      for (Path folder : List.of(candidate, candidate.resolve("latest"))) {
        if (Files.isRegularFile(folder.resolve("run.json"))) {
          try {
            return new RunFolder(folder.toRealPath());
          } catch (IOException failed) {
            throw new RunFolderException(
                "The folder (%s) cannot be read: %s.".formatted(folder, reason(failed)), failed);
          }
        }
      }
    }
    throw new RunFolderException(
        "There is no run (%s), neither as a folder nor below %s. Maybe see: ./cascade list runs --runs %s"
            .formatted(name, runs, runs));
  }

  /** All run folders that have a {@code run.json}, sorted by path. */
  public static List<RunFolder> list(Path runs) {
    List<RunFolder> found = new ArrayList<>();
    for (Path scenario : children(runs)) {
      for (Path run : children(scenario)) {
        if (!Files.isSymbolicLink(run) && Files.isRegularFile(run.resolve("run.json"))) {
          found.add(new RunFolder(run));
        }
      }
    }
    return found;
  }

  private static List<Path> children(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return content(folder).stream().filter(Files::isDirectory).toList();
  }

  private static List<Path> content(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (NoSuchFileException gone) {
      return List.of();
    } catch (IOException failed) {
      throw new RunFolderException(
          "The folder (%s) cannot be read: %s.".formatted(folder, reason(failed)), failed);
    }
  }

  /** The content of {@code run.json}. */
  public JsonNode about() {
    JsonNode about = read("run.json", file -> RunJson.MAPPER.readTree(file.toFile()));
    if (!about.path("scenario").isTextual() || !about.path("seed").isIntegralNumber()) {
      throw new RunFolderException(
          "The file (%s) names no scenario and seed. Maybe this is no run's folder?"
              .formatted(path.resolve("run.json")));
    }
    return about;
  }

  /** The content of {@code results.json}. */
  public JsonNode results() {
    return read("results.json", file -> RunJson.MAPPER.readTree(file.toFile()));
  }

  /** The entries of {@code journal.jsonl}, one per line. */
  public List<JsonNode> journal() {
    return read(
        "journal.jsonl",
        file -> {
          List<JsonNode> entries = new ArrayList<>();
          for (String line : Files.readAllLines(file)) {
            entries.add(RunJson.MAPPER.readTree(line));
          }
          return entries;
        });
  }

  /** The scenario as it was run, its mitigations merged in. */
  public Path scenarioFile() {
    return path.resolve("scenario.yaml");
  }

  /** All series, at full precision. */
  public SeriesFile.Content series() {
    return read(
        "series.bin",
        file -> {
          try (InputStream in = Files.newInputStream(file)) {
            return SeriesFile.read(in);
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
   * Writes metrics.csv and metrics.om anew, as the run did or would have done.
   *
   * @return the paths of the files
   * @throws RunFolderException if the series cannot be read or the files not be written
   */
  public List<Path> export() {
    return export(MetricFile.START);
  }

  /** When the run began, by the wall clock. */
  public Instant start() {
    return Instant.parse(about().path("start").asText());
  }

  /**
   * As {@link #export()}, but with a start date.
   *
   * @param start the date that stands for the start of the run in metrics.om
   */
  public List<Path> export(Instant start) {
    SeriesFile.Content series = series();
    List<Path> files = new ArrayList<>();
    for (MetricFile table : MetricFile.values()) {
      Path file = path.resolve(table.fileName);
      try {
        table.replace(file, series, start);
      } catch (IOException failed) {
        throw new RunFolderException(
            "The file (%s) cannot be written: %s. Maybe copy the run's folder to another place?"
                .formatted(file, reason(failed)),
            failed);
      }
      files.add(file);
    }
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
              .formatted(file, reason(broken), repeat(name)),
          broken);
    }
  }

  private String repeat(String broken) {
    try {
      String command =
          broken.equals("run.json")
              ? ""
              : RunJson.MAPPER.readTree(path.resolve("run.json").toFile()).path("command").asText();
      return command.isEmpty() ? "" : " Maybe repeat it with: " + command;
    } catch (IOException alsoBroken) {
      return "";
    }
  }
}
