package dev.cascade.cli.command;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.SavedRunsOption;
import dev.cascade.cli.option.ScenarioNames;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Table;
import dev.cascade.fault.Fault;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderException;
import dev.cascade.run.folder.RunFolders;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists what there is. */
@Command(
    name = "list",
    description = "Lists scenarios, models, faults, metrics, mitigations, experiments or runs.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ListCommand implements Callable<Integer> {
  /** The kinds of list. */
  enum Kind {
    scenarios,
    models,
    faults,
    metrics,
    mitigations,
    experiments,
    runs
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      defaultValue = "scenarios",
      paramLabel = "KIND",
      description = "${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} if absent.")
  Kind kind = Kind.scenarios;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SCENARIO",
      completionCandidates = ScenarioNames.class,
      description = "For mitigations and experiments: the scenario.")
  @Nullable String scenario;

  @Mixin SavedRunsOption runs = new SavedRunsOption();

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    List<Map<String, String>> rows =
        switch (kind) {
          case scenarios -> scenarios();
          case models -> models();
          case faults -> faults();
          case metrics -> metrics();
          case mitigations -> mitigations();
          case experiments -> experiments();
          case runs -> runs();
        };
    if (output.isText()) {
      Table table = new Table();
      rows.forEach(row -> table.row(List.copyOf(row.values())));
      // In a pipe each item keeps to one line, for grep.
      boolean wraps = output.screen().outIsTerminal() && kind != Kind.runs;
      int columns = output.screen().errColumns();
      output.screen().out().print(wraps ? table.wrapped("", columns) : table.text(""));
      output.screen().out().flush();
    } else {
      ArrayNode json = RunJson.MAPPER.createArrayNode();
      for (Map<String, String> row : rows) {
        ObjectNode object = json.addObject();
        row.forEach(object::put);
      }
      output.print(json);
    }
    return ExitCode.AS_EXPECTED.code;
  }

  private static Map<String, String> row(String... fields) {
    Map<String, String> row = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      row.put(fields[i], fields[i + 1]);
    }
    return row;
  }

  private static List<Map<String, String>> scenarios() {
    List<Map<String, String>> rows = new ArrayList<>();
    for (String name : Home.scenarioNames()) {
      rows.add(row("name", name, "title", title(name)));
    }
    return rows;
  }

  private static String title(String name) {
    try {
      String title = ScenarioReader.metadata(Home.find(name)).title();
      return plain(title);
    } catch (ScenarioException invalid) {
      return "(invalid: cascade validate " + name + ")";
    }
  }

  /** A text of a scenario without characters that would steer the terminal. */
  private static String plain(@Nullable String text) {
    return text == null ? "" : text.strip().replaceAll("\\p{Cntrl}+", " ");
  }

  private static ScenarioFile read(String name) {
    return new ScenarioReader(Models.catalog()).read(Home.find(name));
  }

  private static List<Map<String, String>> models() {
    List<Map<String, String>> rows = new ArrayList<>();
    for (Model<?> model : Models.catalog().models().values()) {
      rows.add(row("name", model.name(), "summary", model.summary()));
    }
    return rows;
  }

  private static List<Map<String, String>> faults() {
    List<Map<String, String>> rows = new ArrayList<>();
    for (JsonSubTypes.Type type : Fault.class.getAnnotation(JsonSubTypes.class).value()) {
      JsonClassDescription description = type.value().getAnnotation(JsonClassDescription.class);
      rows.add(row("name", type.name(), "summary", description == null ? "" : description.value()));
    }
    return rows;
  }

  private static List<Map<String, String>> metrics() {
    Map<String, Map<String, String>> rows = new TreeMap<>();
    MetricVocabulary.ENGINE_METRICS.forEach(info -> rows.put(info.name(), metric(info, "engine")));
    for (Model<?> model : Models.catalog().models().values()) {
      model.metrics().forEach(info -> rows.putIfAbsent(info.name(), metric(info, model.name())));
    }
    return List.copyOf(rows.values());
  }

  private static Map<String, String> metric(MetricInfo info, String model) {
    return row(
        "name", info.name(),
        "kind", info.kind().name().toLowerCase(Locale.ROOT),
        "model", model,
        "labels", String.join(",", info.labels()),
        "help", info.help());
  }

  private List<Map<String, String>> mitigations() {
    if (scenario == null) {
      throw new UsageException(
          "Listing mitigations needs a scenario. Maybe cascade list mitigations SCENARIO");
    }
    return read(scenario).mitigations().stream()
        .map(
            mitigation ->
                row("name", mitigation.name(), "description", plain(mitigation.description())))
        .toList();
  }

  private List<Map<String, String>> experiments() {
    if (scenario == null) {
      throw new UsageException(
          "Listing experiments needs a scenario. Maybe cascade list experiments SCENARIO");
    }
    return read(scenario).experiments().stream()
        .map(one -> row("name", one.name(), "title", plain(one.title())))
        .toList();
  }

  private static Map<String, String> row(RunFolder run) {
    try {
      RunInfo about = run.about();
      return row(
          "run", run.path().toString(),
          "verdict", about.verdict() == null ? "" : about.verdict().word(),
          "ending", about.ending(),
          "traceHash", Objects.requireNonNullElse(about.traceHash(), ""), // none in real time
          "options", options(about));
    } catch (RunFolderException broken) {
      return row(
          "run", run.path().toString(),
          "verdict", "unreadable",
          "ending", "",
          "traceHash", "",
          "options", "");
    }
  }

  /** How a run was asked for beside its scenario and seed, which its folder is named after. */
  private static String options(RunInfo about) {
    return plain(
        about
            .command()
            .replaceFirst("^\\./cascade run ('[^']*'|\\S+) ?", "")
            .replaceFirst("--seed \\S+ ?", ""));
  }

  private List<Map<String, String>> runs() {
    List<Map<String, String>> rows = new ArrayList<>();
    for (RunFolder run : RunFolders.list(runs.folder())) {
      rows.add(row(run));
    }
    if (rows.isEmpty() && output.isText() && !output.quiet) {
      output
          .screen()
          .err()
          .println(
              "cascade: there are no runs below %s. Maybe make one: cascade run queue"
                  .formatted(runs.folder()));
    }
    return rows;
  }
}
