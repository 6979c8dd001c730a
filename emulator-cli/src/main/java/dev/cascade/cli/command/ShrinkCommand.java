package dev.cascade.cli.command;

import dev.cascade.cli.batch.CommandRunner;
import dev.cascade.cli.batch.ShrunkFile;
import dev.cascade.cli.batch.Violations;
import dev.cascade.cli.option.JvmsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.option.RunArgument;
import dev.cascade.cli.option.ShrinkOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.RunOptions;
import dev.cascade.run.folder.HistoryCheck;
import dev.cascade.run.folder.RunFolder;
import java.nio.file.Path;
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
      "Reduces a failing run to a smaller scenario that still fails.",
      "Tries fewer, weaker and earlier faults, fewer entries and replicas, and a shorter duration."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ShrinkCommand implements Callable<Integer> {
  @Mixin RunArgument run = new RunArgument();

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Output file for the smaller scenario; never overwrites a file.")
  Path file = Path.of("");

  @Option(
      names = "--property",
      paramLabel = "NAME",
      description =
          "The property or check that must stay violated; the first that was violated if absent.")
  @Nullable String property;

  @Mixin ShrinkOptions how = new ShrinkOptions();
  @Mixin JvmsOption jvms = new JvmsOption();
  @Mixin ResumeOption resume = new ResumeOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    ShrunkFile.check(file, how);
    RunFolder folder = run.folder();
    folder.requireRepeatable();
    folder.requireEmulatedClients();
    Violations.first(folder, property);
    HistoryCheck.require(folder, ReplayCommand.scenario(folder));
    ShrunkFile shrunk;
    CommandRunner runs = new CommandRunner(jvms.pool(RunOptions.DEFAULT, output), output);
    try (runs) {
      shrunk = ShrunkFile.of(folder, null, property, file, how, runs, resume, output);
    }
    runs.conclude(
        () -> {
          if (!output.isText()) {
            output.print(shrunk.json());
          }
          shrunk.printAndSave(output);
        });
    return ExitCode.AS_EXPECTED.code;
  }
}
