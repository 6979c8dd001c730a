package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunArgument;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.RunJson;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Exports a run's series in formats that other tools read. */
@Command(
    name = "export",
    description =
        "Writes a run's metrics.csv and metrics.om (for Prometheus) with every tick, also after --no-metric-files.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ExportCommand implements Callable<Integer> {
  @Mixin RunArgument run = new RunArgument();

  @Option(
      names = "--dated",
      description =
          "Starts the timestamps of metrics.om at the time of the run, not in 1970, so that Prometheus's retention does not delete them.")
  boolean dated;

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    RunFolder folder = run.folder();
    List<Path> files = dated ? folder.export(folder.start()) : folder.export();
    if (output.isText()) {
      files.forEach(output.screen().out()::println);
      output.screen().out().flush();
    } else {
      ObjectNode json = RunJson.MAPPER.createObjectNode();
      files.forEach(file -> json.withArray("files").add(file.toString()));
      output.print(json);
    }
    return ExitCode.AS_EXPECTED.code;
  }
}
