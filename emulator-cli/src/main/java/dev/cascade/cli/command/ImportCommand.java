package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.importing.ImportSummary;
import dev.cascade.cli.option.BinariesOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Screen;
import dev.cascade.importer.Imported;
import dev.cascade.importer.Importer;
import dev.cascade.importer.MetricSources;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a scenario of the files that describe a system. */
@Command(
    name = "import",
    description = "Writes a scenario from Kubernetes manifests, compose files, traces and metrics.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  ./cascade import .",
      "  ./cascade import k8s/ traces.json --out shop/",
      "  ./cascade import k8s/ --prometheus http://localhost:9090 --range 7d",
      "  helm template shop ./chart | ./cascade import - --out shop/"
    })
public final class ImportCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "SOURCE",
      arity = "0..*",
      description = "Files or folders; - is the standard input. Their content tells what they are.")
  List<Path> sources = new ArrayList<>();

  @Option(
      names = "--out",
      defaultValue = "imported",
      paramLabel = "DIR",
      description = "Folder for scenario.yaml and values.yaml; ${DEFAULT-VALUE} by default.")
  Path out = Path.of("imported");

  @Option(
      names = "--deployment",
      paramLabel = "NAME",
      description = "Which deployment of a folder to take; by default, production.")
  List<String> deployments = new ArrayList<>();

  @Option(
      names = "--force",
      description = "Replaces scenario.yaml. Your values.yaml and system.yaml are kept.")
  boolean force;

  @Option(
      names = "--stacks",
      paramLabel = "FILE",
      description = "Your own rows for the table of stacks; the scenario gets those that it uses.")
  @Nullable Path stacks;

  @Mixin PrometheusOptions prometheus = new PrometheusOptions();

  @Mixin BinariesOption binaries = new BinariesOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    MetricSources metrics = prometheus.sources();
    if (sources.isEmpty() && metrics.server() == null) {
      throw new UsageException(
          "There is no SOURCE to import. Maybe ./cascade import . or --prometheus URL?");
    }
    Screen screen = output.screen();
    Importer importer =
        new Importer(
            out,
            new ScenarioReader(Models.catalog()),
            stacks == null ? StackTable.BUNDLED : StackTable.with(stacks),
            stage -> {
              if (!output.quiet && screen.errIsTerminal()) {
                screen.err().println("  " + stage + " …");
              }
            });
    if (Files.exists(importer.scenarioFile()) && !force) {
      throw new UsageException(
          "The file (%s) already exists. Maybe --force? It keeps values.yaml."
              .formatted(importer.scenarioFile()));
    }
    importer.choose(deployments);
    importer.measureBy(metrics);
    Imported imported = importer.run(sources, System.in);
    new WholeFiles(WholeFiles.OTHER_OUT)
        .add(imported.notesFile(), ImportSummary.of(imported, true))
        .write();
    if (output.isText()) {
      screen.out().print(ImportSummary.of(imported, output.verbose));
      screen.out().flush();
    } else {
      output.print(json(imported));
    }
    Path here = Path.of(FactsFile.COMMITTED);
    if (imported.facts() == null && here.toFile().length() > 0) {
      screen
          .err()
          .println(
              "cascade: No fact of %s was applied. Maybe name it as a SOURCE?".formatted(here));
    }
    if (!imported.valuesProblems().isEmpty()) {
      screen.err().println("cascade: The scenario was written, but your values no longer fit it.");
      screen
          .err()
          .println("Correct or remove these values, or state their parts in %s:".formatted(here));
      throw new ScenarioException(imported.valuesProblems());
    }
    return ExitCode.AS_EXPECTED.code;
  }

  private static ObjectNode json(Imported imported) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("scenario", imported.scenario().toString())
        .put("values", imported.values().toString())
        .put("facts", imported.facts());
    json.set("services", RunJson.MAPPER.valueToTree(imported.services()));
    json.set("calls", RunJson.MAPPER.valueToTree(imported.calls()));
    json.set("settings", RunJson.MAPPER.valueToTree(imported.settings()));
    json.set("notes", RunJson.MAPPER.valueToTree(imported.notes()));
    json.put("guesses", imported.guesses()).put("healthy", imported.isHealthy());
    json.set("incomplete", RunJson.MAPPER.valueToTree(imported.incomplete()));
    json.put("requests", imported.requests()).put("failed", imported.failed());
    json.put("notesFile", imported.notesFile().toString());
    json.set("known", RunJson.MAPPER.valueToTree(imported.known()));
    json.set("latency", RunJson.MAPPER.valueToTree(imported.accuracy()));
    json.set("prediction", RunJson.MAPPER.valueToTree(imported.predictions()));
    return json;
  }
}
