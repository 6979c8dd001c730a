package dev.cascade.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.option.ShrinkOptions;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.SlowProgress;
import dev.cascade.random.DurationText;
import dev.cascade.run.RunResult;
import dev.cascade.run.Shell;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunLog;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Withholding;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.study.explore.RunShrinker;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A smaller scenario that was made of a saved run, and its file.
 *
 * @param file where it is saved
 * @param text the content of the file
 * @param shrunk what was removed, and in how many runs
 */
public record ShrunkFile(Path file, String text, RunShrinker.Shrunk shrunk) {

  /** Fails before any run if the file exists or an option is invalid. */
  public static void check(Path file, ShrinkOptions how) {
    if (Files.exists(file)) {
      throw new UsageException(
          "The file (%s) already exists and is not overwritten. Maybe choose another name?"
              .formatted(file));
    }
    how.budget(false);
    how.limit();
  }

  /**
   * Shrinks a saved run; {@link #printAndSave} writes the file.
   *
   * @param known its result; null if this JVM has not made it
   * @param property the property that must stay violated; null for the first that was
   * @param resume null if the command cannot come back to this run
   */
  public static ShrunkFile of(
      RunFolder folder,
      @Nullable RunResult known,
      @Nullable String property,
      Path file,
      ShrinkOptions how,
      CommandRunner runs,
      @Nullable ResumeOption resume,
      OutputOptions output) {
    Violations.Violation violated = Violations.first(folder, property);
    Duration violation = violated.at();
    String name = violated.name();
    String text = Withholding.restored(ScenarioSource.file(folder.scenarioFile()));
    RunShrinker.Budget budget = how.budget(Files.exists(folder.path().resolve(RunLog.OF_PROGRAMS)));
    SlowProgress progress = new SlowProgress(output.screen(), output.quiet);
    IntConsumer onRun =
        done -> progress.print(() -> "shrinking: %d of %d runs".formatted(done, budget.runs()));
    if (resume != null) {
      runs.saveIfPossibleIn(folder.path(), "./cascade shrink " + name, resume);
    }
    RunShrinker.Shrunk shrunk =
        runs.run(
            runner ->
                new RunShrinker(runner.timeLimit(how.limit()), Models.catalog(), name, budget)
                    .onProgress(onRun)
                    .shrink(text, violation, known));
    return new ShrunkFile(
        file, Withholding.saved(heading(folder, name, shrunk) + shrunk.text(), file), shrunk);
  }

  private static String heading(RunFolder original, String property, RunShrinker.Shrunk shrunk) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s, shrunk: %s is violated at %s."
            .formatted(
                original.about().scenario(), property, DurationText.format(shrunk.violation())));
    lines.add("From: " + original.about().command());
    lines.add(shrunk.gone().isEmpty() ? "Nothing could be left out." : "Removed or reduced:");
    shrunk.gone().forEach(line -> lines.add("  " + line));
    return lines.stream().map(YamlWriter::comment).collect(Collectors.joining());
  }

  /**
   * Prints the result, if the output is text, and then writes the file.
   *
   * @throws WriteException if it cannot be written, or exists by now
   */
  public void printAndSave(OutputOptions output) {
    if (output.isText()) {
      print(output);
    }
    new WholeFiles("choose another name").neverReplacing().add(file, text).write();
    if (output.isText()) {
      PrintWriter out = output.screen().out();
      out.println("    run          " + command());
      out.flush();
    }
  }

  /** Returns the command that runs the file. */
  public String command() {
    return Stream.concat(Stream.of(file.toString()), Models.arguments().stream())
        .map(Shell::quoted)
        .collect(Collectors.joining(" ", "./cascade run ", ""));
  }

  private void print(OutputOptions output) {
    PrintWriter out = output.screen().out();
    out.println(
        "  %s  %s, in %s"
            .formatted(
                output.paint().bold("SHRUNK"),
                shrunk.gone().isEmpty() ? "nothing could be left out" : "removed or reduced",
                Figures.count(shrunk.runs(), "run")));
    shrunk.gone().forEach(line -> Wrapping.ofLines("    " + line).forEach(out::println));
    out.println("    violated     at " + DurationText.format(shrunk.violation()));
    if (shrunk.isCutShort()) {
      out.println("    It stopped at its limit, so a smaller scenario may fail too.");
      out.println("    Maybe raise --shrink-runs or --shrink-time?");
    }
    out.flush();
  }

  public ObjectNode json() {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("file", file.toString());
    shrunk.gone().forEach(json.putArray("gone")::add);
    json.put("violation", shrunk.violation().toNanos() / 1e9);
    json.put("runs", shrunk.runs());
    json.put("isCutShort", shrunk.isCutShort());
    json.put("command", command());
    return json;
  }
}
