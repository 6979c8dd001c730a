package dev.cascade.cli;


import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.random.DurationText;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.RunJson;
import dev.cascade.run.Shell;
import dev.cascade.run.folder.HistoryCheck;
import dev.cascade.run.folder.RunFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shrinks the scenario of a run that violated a property. */
@Command(
    name = "shrink",
    description = {
      "Looks for a smaller scenario in which the property of a run is violated, too:",
      "fewer faults, weaker, earlier; fewer entries and replicas; shorter."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class ShrinkCommand implements Callable<Integer> {
  @Mixin RunArgument run = new RunArgument();

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Output file for the smaller scenario; never overwrites a file.")
  Path file = Path.of("");

  @Option(
      names = "--property",
      paramLabel = "NAME",
      description = "The property that must stay violated; the first that was violated if absent.")
  @Nullable String property;

  @Mixin ShrinkOptions how = new ShrinkOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    Shrinking.checkUnused(file);
    RunFolder folder = run.folder();
    Shrinking.Shrunk shrunk = shrink(folder, property, file, how.budget(), output);
    if (output.isText()) {
      print(shrunk, output);
    } else {
      output.print(json(shrunk));
    }
    return ExitCode.AS_EXPECTED.code;
  }

  /** Shrinks a run that is kept. */
  static Shrinking.Shrunk shrink(
      RunFolder folder,
      @Nullable String property,
      Path file,
      Shrinking.Budget budget,
      OutputOptions output) {
    HistoryCheck.require(folder, ReplayCommand.scenario(folder));
    PropertyReport violated = violated(folder, property);
    
    String name = violated.name();
    return new Shrinking(file, name, budget, output)
        .shrink(text(folder), folder.about().command(), Objects.requireNonNull(violated.firstViolation()));
  }

  /**
   * Returns the result of the named violated property, or of the first violated one if none is
   * named.
   */
  static PropertyReport violated(RunFolder folder, @Nullable String property) {
    for (PropertyReport one : folder.results().properties()) {
      boolean isMeant = property == null || property.equals(one.name());
      if (isMeant && one.firstViolation() != null) {
        return one;
      }
    }
    throw new UsageException(
        property == null
            ? "The run violated no property."
            : "The run has no violation of the property (%s).".formatted(property));
  }

  private static String text(RunFolder folder) {
    try {
      return Files.readString(folder.scenarioFile());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static void print(Shrinking.Shrunk shrunk, OutputOptions output) {
    PrintWriter out = output.screen().out();
    out.println(
        "  %s  %s, in %s"
            .formatted(
                output.paint().bold("SHRUNK"),
                shrunk.gone().isEmpty() ? "nothing could be left out" : "removed or reduced",
                Figures.count(shrunk.runs(), "run")));
    shrunk.gone().forEach(line -> out.println("    " + line));
    out.println("    violated     at " + DurationText.format(shrunk.violation()));
    out.println("    run          ./cascade run " + Shell.quoted(shrunk.file().toString()));
    out.flush();
  }

  static ObjectNode json(Shrinking.Shrunk shrunk) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("file", shrunk.file().toString());
    shrunk.gone().forEach(json.putArray("gone")::add);
    json.put("violation", shrunk.violation().toNanos() / 1e9);
    json.put("runs", shrunk.runs());
    return json;
  }
}
