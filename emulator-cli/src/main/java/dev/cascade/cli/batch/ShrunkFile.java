package dev.cascade.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.Models;
import dev.cascade.cli.UsageException;
import dev.cascade.cli.option.JvmsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.option.ShrinkOptions;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.SlowProgress;
import dev.cascade.random.DurationText;
import dev.cascade.run.RunOptions;
import dev.cascade.run.Shell;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.explore.Shrinking;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A smaller scenario that was made of a saved run and written to a file.
 *
 * @param file where it is
 * @param shrunk what was removed, and in how many runs
 */
public record ShrunkFile(Path file, Shrinking.Shrunk shrunk) {

  /** Fails before any run if the file exists or an option is invalid. */
  public static void check(Path file, ShrinkOptions how) {
    if (Files.exists(file)) {
      throw taken(file);
    }
    how.budget();
    how.limit();
  }

  private static UsageException taken(Path file) {
    return new UsageException(
        "The file (%s) already exists and is not overwritten. Maybe choose another name?"
            .formatted(file));
  }

  /**
   * Shrinks a saved run and writes the file.
   *
   * @param property the property that must stay violated; null for the first that was
   * @param resume null if the command cannot come back to this run
   */
  public static ShrunkFile of(
      RunFolder folder,
      @Nullable String property,
      Path file,
      ShrinkOptions how,
      JvmsOption jvms,
      @Nullable ResumeOption resume,
      OutputOptions output) {
    PropertyReport violated = Violations.first(folder, property);
    Duration violation = Objects.requireNonNull(violated.firstViolation());
    String name = violated.name();
    String text = ScenarioSource.file(folder.scenarioFile()).text();
    Shrinking.Budget budget = how.budget();
    SlowProgress progress = new SlowProgress(output);
    IntConsumer onRun =
        runs -> progress.print(() -> "shrinking: %d of %d runs".formatted(runs, budget.runs()));
    try (CommandRunner runs = new CommandRunner(jvms.pool(RunOptions.DEFAULT, output), output)) {
      if (resume != null) {
        runs.saveIfPossibleIn(folder.path(), "./cascade shrink " + name, resume);
      }
      Shrinking.Shrunk shrunk =
          runs.run(
              runner ->
                  new Shrinking(runner.timeLimit(how.limit()), Models.catalog(), name, budget)
                      .onProgress(onRun)
                      .shrink(text, violation));
      ShrunkFile written = new ShrunkFile(file, shrunk);
      written.write(folder, name);
      return written;
    }
  }

  private void write(RunFolder original, String property) {
    StringBuilder text = new StringBuilder();
    text.append(
        "# %s, shrunk: %s is violated at %s.\n"
            .formatted(
                original.about().scenario(), property, DurationText.format(shrunk.violation())));
    text.append("# From: %s\n".formatted(original.about().command()));
    text.append(
        shrunk.gone().isEmpty() ? "# Nothing could be left out.\n" : "# Removed or reduced:\n");
    shrunk.gone().forEach(line -> text.append("#   ").append(line).append('\n'));
    try {
      Files.writeString(file, text + shrunk.text(), StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException exists) {
      throw taken(file);
    } catch (IOException failed) {
      throw new UsageException(
          "The file (%s) cannot be written. Maybe choose another place?".formatted(file));
    }
  }

  public void print(OutputOptions output) {
    PrintWriter out = output.screen().out();
    out.println(
        "  %s  %s, in %s"
            .formatted(
                output.paint().bold("SHRUNK"),
                shrunk.gone().isEmpty() ? "nothing could be left out" : "removed or reduced",
                Figures.count(shrunk.runs(), "run")));
    shrunk.gone().forEach(line -> out.println("    " + line));
    out.println("    violated     at " + DurationText.format(shrunk.violation()));
    out.println("    run          ./cascade run " + Shell.quoted(file.toString()));
    out.flush();
  }

  public ObjectNode json() {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("file", file.toString());
    shrunk.gone().forEach(json.putArray("gone")::add);
    json.put("violation", shrunk.violation().toNanos() / 1e9);
    json.put("runs", shrunk.runs());
    return json;
  }
}
