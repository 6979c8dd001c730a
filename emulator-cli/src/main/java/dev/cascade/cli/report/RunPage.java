package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.Blueprint;
import dev.cascade.run.diagram.MessagesSvg;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.run.diagram.WaitLines;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.graph.SystemGraph;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code report.html}: one run on one page. It is built from the run folder alone, so it can be
 * regenerated at any time. Pages of identical runs differ only in the wall-clock data from {@code
 * run.json} and in the folder's path.
 */
public final class RunPage {
  /** The file's name in the run's folder. */
  public static final String FILE = "report.html";

  private final FinishedRun run;
  private final @Nullable MapPlayer map;
  private final List<String> files;
  private final String prefix;
  private final Map<String, List<String>> whys;
  private final @Nullable SpaceTime around;
  private final Html html = new Html();

  private RunPage(
      RunFolder folder,
      SeriesFile.Content series,
      Path file,
      Map<String, List<String>> whys,
      @Nullable SpaceTime around) {
    this.whys = whys;
    this.around = around;
    this.run = FinishedRun.of(folder, series);
    this.map = map(run, folder);
    this.files = filesOf(folder, around != null);
    this.prefix = prefix(file, folder.path());
  }

  /**
   * The picture of the graph that the run saved. Earlier versions saved none, so today's models
   * declare it for their scenario; null if they cannot read that.
   */
  private static @Nullable MapPlayer map(FinishedRun run, RunFolder folder) {
    Scenario scenario = run.scenario();
    SystemGraph saved = run.results().graph();
    SystemGraph graph = saved != null || scenario == null ? saved : SystemGraph.of(scenario);
    if (graph == null) {
      return null;
    }
    List<History.Step> steps = run.history().steps();
    List<History.Step> marked = steps.stream().filter(step -> step.from() >= run.warmup()).toList();
    MapSource source =
        new MapSource(
            graph,
            scenario == null ? List.of() : Blueprint.of(scenario).hosts(),
            run.series().store(),
            run.metrics(),
            steps,
            MapMark.byBox(
                graph,
                new StepLabels(SavedSpec.read(folder.scenarioFile())),
                marked,
                run::isTrigger),
            run.warmup());
    return new MapPlayer(source, run);
  }

  /** Returns the link prefix from the page to the run folder; usually empty. */
  private static String prefix(Path file, Path folder) {
    Path from = file.toAbsolutePath().normalize().getParent();
    Path to = folder.toAbsolutePath().normalize();
    if (from == null || from.equals(to)) {
      return "";
    }
    boolean sameRoot = Objects.equals(from.getRoot(), to.getRoot());
    return (sameRoot ? from.relativize(to) : to).toString().replace('\\', '/') + "/";
  }

  /** The folder's files; a diagram counts already, as it is saved together with the page. */
  private static List<String> filesOf(RunFolder folder, boolean hasDiagram) {
    return Stream.concat(
            folder.fileNames().stream(), hasDiagram ? Stream.of(MessagesSvg.FILE) : Stream.empty())
        .filter(name -> !name.equals(FILE))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns the page of a run.
   *
   * @param file where it will be saved, for its links
   * @param whys explanation lines by violated property
   * @param around the messages around a violation; null for none
   */
  public static String of(
      RunFolder folder,
      SeriesFile.Content series,
      Path file,
      Map<String, List<String>> whys,
      @Nullable SpaceTime around) {
    return new RunPage(folder, series, file, whys, around).text();
  }

  private String text() {
    ObjectNode numbers = RunJson.MAPPER.createObjectNode();
    new Opening(html, run).write(map);
    new RunFacts(html, run).write();
    boolean isRace = around != null && around.hasRivals();
    if (isRace) {
      messagesAround();
    }
    new RunTimeline(html, run).write();
    new PropertyTable(html, run, whys).write();
    CheckList.write(html, run, around != null);
    if (!isRace) {
      messagesAround();
    }
    new RunCharts(html, run, files.contains("metrics.csv")).write(numbers);
    new RunTables(html, run.results(), run.units()).write(run.history().milestones());
    files();
    html.close("main");
    footer();
    return HtmlPage.of(run.results().heading() + " · " + Opening.verdict(run), html, numbers);
  }

  private void messagesAround() {
    if (around != null) {
      html.section(
          "messages-around",
          "Messages around the first violation of " + around.property(),
          "Message diagram");
      List<String> waits = WaitLines.of(around);
      if (!waits.isEmpty()) {
        html.element("pre", String.join("\n", waits), "class", "wide");
      }
      html.trusted(WaitLines.allThreadsHtml(around));
      html.element("p", MessagesSvg.legend(around), "class", "quiet");
      html.open("div", "class", "wide").trusted(MessagesSvg.inline(around)).close("div");
      html.trusted(around.transcript().html());
      html.close("section");
    }
  }

  private void files() {
    html.fold("files", "Files", files.size() + " in the run's folder");
    html.open("ul", "class", "files");
    for (String file : files) {
      html.open("li").element("a", file, "href", prefix + file);
      html.element("span", FileWords.of(file), "class", "quiet").close("li");
    }
    html.close("ul").endFold();
  }

  private void footer() {
    html.open("footer").open("p", "class", "quiet");
    html.text(
        "cascade %s, Java %s; begun %s, took %s on the wall clock"
            .formatted(
                run.about().cascade(),
                run.about().java(),
                run.about().start(),
                Amounts.span(
                    Objects.requireNonNullElse(run.about().wallSeconds(), BigDecimal.ZERO))));
    html.close("p").close("footer");
  }
}
