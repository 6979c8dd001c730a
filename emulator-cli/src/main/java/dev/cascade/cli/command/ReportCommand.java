package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.batch.Violations;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.report.GrafanaDashboard;
import dev.cascade.cli.report.RunPage;
import dev.cascade.cli.text.WhyText;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.node.MetricInfo;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.diagram.MessagesSvg;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.run.folder.HistoryCheck;
import dev.cascade.run.folder.OtherHistoryException;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolders;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes the page of a finished run again, from its folder alone. */
@Command(
    name = "report",
    description = "Regenerates a run's HTML report from its folder.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ReportCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "RUN",
      description = "A run's folder, or a scenario's name for its latest.")
  String run = "";

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Output file; report.html in the run's folder if absent.")
  @Nullable Path file;

  @Option(
      names = "--runs",
      defaultValue = "runs",
      paramLabel = "DIR",
      description = "Folder of saved runs. Default: ${DEFAULT-VALUE}.")
  Path runs = Path.of("runs");

  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--why",
      description =
          "Repeats the run for each property that was violated, and explains what led to it.")
  boolean why;

  @Option(
      names = "--no-why",
      description = "Doesn't repeat the run to explain what led to a violation.")
  boolean noWhy;

  @Option(
      names = "--messages",
      description =
          "Repeats the run up to the first violation, and draws the messages around it:"
              + " messages.svg, and in the page.")
  boolean messages;

  @Option(
      names = "--property",
      paramLabel = "NAME",
      description =
          "The property or check whose violation --messages draws; the first that has one if absent.")
  @Nullable String property;

  @Option(
      names = "--grafana",
      paramLabel = "FILE",
      description = "Writes a Grafana dashboard too, with a panel for each metric of the run.")
  @Nullable Path dashboard;

  @Override
  public Integer call() {
    RunFolder folder = RunFolders.find(runs, run);
    Path svg = null;
    Path page = file == null ? folder.path().resolve(RunPage.FILE) : file;
    SeriesFile.Content series = folder.series();
    SpaceTime around = messages ? around(folder, property) : null;
    WholeFiles files = new WholeFiles(wayOut());
    if (around != null) {
      svg = folder.path().resolve(MessagesSvg.FILE);
      files.add(svg, MessagesSvg.file(around));
    }
    files.add(page, RunPage.of(folder, series, page, whys(folder), around));
    if (dashboard != null) {
      files.add(dashboard, RunJson.text(dashboard(folder, series)));
    }
    files.write();
    if (output.isText()) {
      if (svg != null) {
        output.screen().out().println(svg);
      }
      output.screen().out().println(page);
      output.screen().out().flush();
    } else {
      ObjectNode json = RunJson.MAPPER.createObjectNode().put("report", page.toString());
      if (svg != null) {
        json.put("messages", svg.toString());
      }
      output.print(json);
    }
    return ExitCode.AS_EXPECTED.code;
  }

  private String wayOut() {
    return "choose another place with --out"
        + (dashboard == null ? "" : " and --grafana")
        + (messages ? ", and leave out --messages" : "");
  }

  private Map<String, List<String>> whys(RunFolder folder) {
    PageKind page = why ? PageKind.EXPLAINED : noWhy ? PageKind.PLAIN : PageKind.FITTING;
    Violations violations = Violations.of(folder);
    if (violations.first().isEmpty() || !violations.areExplainedOn(page)) {
      return Map.of();
    }
    try {
      return WhyText.lines(
          WhyCommand.explain(folder, violations.first()), folder.results().answer());
    } catch (OtherHistoryException | ScenarioException unrepeatable) {
      if (why) {
        throw unrepeatable;
      }
      // Nobody asked for explanations, and the rest of the page comes from the folder alone.
      output.screen().err().println("cascade: " + unrepeatable.getMessage());
      output.screen().err().println("  The page explains no violation.");
      output.screen().err().flush();
      return Map.of();
    }
  }

  /** The messages around the first violation of a property or check. */
  static SpaceTime around(RunFolder folder, @Nullable String property) {
    Violations.Violation violated = Violations.first(folder, property);

    Scenario scenario = ReplayCommand.scenario(folder);
    return SpaceTime.of(
        scenario, violated.name(), violated.at(), HistoryCheck.of(folder, scenario));
  }

  /** Writes the message diagram and the page to the run folder; returns the diagram's path. */
  static Path draw(RunFolder folder, SpaceTime around) {
    Path svg = folder.path().resolve(MessagesSvg.FILE);
    Path page = folder.path().resolve(RunPage.FILE);
    new WholeFiles(WholeFiles.OTHER_OUT)
        .add(svg, MessagesSvg.file(around))
        .add(page, RunPage.of(folder, folder.series(), page, Map.of(), around))
        .write();
    return svg;
  }

  private static ObjectNode dashboard(RunFolder folder, SeriesFile.Content series) {
    List<MetricInfo> kept =
        series.infos().stream()
            .filter(info -> series.store().names().contains(info.name()))
            .toList();
    Results results = folder.results();
    return GrafanaDashboard.of(results.heading(), kept, results.virtualTime().toNanos() / 1e9);
  }
}
