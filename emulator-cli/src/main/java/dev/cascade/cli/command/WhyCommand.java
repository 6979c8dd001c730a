package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunArgument;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.CheckText;
import dev.cascade.cli.text.WhyText;
import dev.cascade.run.Checks;
import dev.cascade.run.diagram.MessageLines;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.run.folder.HistoryCheck;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.RunJson;
import dev.cascade.run.why.Why;
import dev.cascade.run.why.WhyJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Explains the causes of a property's first violation. */
@Command(
    name = "why",
    description =
        "Repeats a run up to the first violation of a property, and explains what led to it.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class WhyCommand implements Callable<Integer> {

  @Mixin RunArgument run = new RunArgument();

  @Parameters(
      index = "1",
      paramLabel = "PROPERTY",
      description = "A property or check that was violated.")
  String property = "";

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    RunFolder folder = run.folder();
    for (Checks.Check check : folder.results().checks()) {
      if (check.name().equals(property) && !folder.firstViolations().containsKey(property)) {
        print(check, ReportCommand.around(folder, property));
        return ExitCode.AS_EXPECTED.code;
      }
    }
    Why why = of(folder, property);
    Answer answer = folder.results().answer();
    if (output.isText()) {
      PrintWriter out = output.screen().out();
      WhyText.lines(why, answer, output.paint()).forEach(out::println);
      out.flush();
    } else {
      output.print(WhyJson.of(why, answer));
    }
    return ExitCode.AS_EXPECTED.code;
  }

  /** A check has no metrics to follow, so its explanation is that of a failed test. */
  private void print(Checks.Check check, SpaceTime seen) {
    List<String> steps = seen.faults().stream().map(SpaceTime.Band::label).toList();
    if (output.isText()) {
      PrintWriter out = output.screen().out();
      CheckText.lines(check, 0, output.paint()).forEach(out::println);
      out.println(steps.isEmpty() ? "No step had an effect before it." : "Steps before it:");
      steps.forEach(step -> Wrapping.ofLines("  " + step).forEach(out::println));
      MessageLines.of(seen).forEach(out::println);
      out.flush();
      return;
    }
    ObjectNode json = RunJson.MAPPER.createObjectNode().put("check", check.name());
    json.put("firstViolation", seen.violation() / 1e9).put("reason", check.reason());
    steps.forEach(json.putArray("faults")::add);
    json.put("tracesCauses", seen.tracesCauses());
    ArrayNode messages = json.putArray("messages");
    for (SpaceTime.Arrow arrow : seen.decisive()) {
      messages
          .addObject()
          .put("time", arrow.first().sentNanos() / 1e9)
          .put("from", arrow.from())
          .put("to", arrow.to())
          .put("content", arrow.first().content())
          .put("count", arrow.count())
          .put("dropped", arrow.first().loss());
    }
    output.print(json);
  }

  /** Why a property of a run was violated. */
  static Why of(RunFolder folder, String property) {
    Duration first = folder.firstViolations().get(property);
    if (first != null) {
      return Objects.requireNonNull(explain(folder, Map.of(property, first)).get(property));
    }
    for (PropertyReport one : folder.results().properties()) {
      if (one.name().equals(property)) {
        throw new UsageException(
            "The property (%s) %s; there is no violation to explain."
                .formatted(property, one.result().word()));
      }
    }
    throw new UsageException(
        "The run has no property (%s). It has: %s."
            .formatted(property, String.join(", ", names(folder))));
  }

  /** Explains violations of a saved run, unless its repeat has another history. */
  static Map<String, Why> explain(RunFolder folder, Map<String, Duration> firstViolations) {
    Scenario scenario = ReplayCommand.scenario(folder);
    return Why.ofAll(scenario, firstViolations, HistoryCheck.of(folder, scenario));
  }

  private static List<String> names(RunFolder folder) {
    return Stream.concat(
            folder.results().properties().stream().map(PropertyReport::name),
            folder.results().checks().stream().map(Checks.Check::name))
        .toList();
  }
}
