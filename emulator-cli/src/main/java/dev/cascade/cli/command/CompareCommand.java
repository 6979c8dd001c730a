package dev.cascade.cli.command;

import dev.cascade.cli.batch.VariantRuns;
import dev.cascade.cli.option.BatchOptions;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.UsageException;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the base and each mitigation over the same seeds, and sets them side by side. */
@Command(
    name = "compare",
    description = "Runs the base and each mitigation over several seeds, side by side.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class CompareCommand implements Callable<Integer> {
  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin RunningOptions how = new RunningOptions();
  @Mixin BatchOptions many = new BatchOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    ScenarioFile file = which.read(output); // it tells which values are secret
    if (how.time == RunningOptions.Time.real) {
      throw new UsageException(
          "compare shows what a mitigation changes in the same run, which needs virtual time. Maybe run"
              + " each alone: ./cascade run %s --mitigation NAME --time real"
                  .formatted(which.printed(which.typed())));
    }
    which.warnOfOverridden(List.of(), output); // its mitigations are meant to change the base
    Scenario base = file.scenario();
    List<List<String>> choices = new ArrayList<>();
    choices.add(List.of());
    List<String> names =
        how.mitigations().isEmpty()
            ? file.mitigations().stream().map(Mitigation::name).toList()
            : how.mitigations();
    names.forEach(name -> choices.add(List.of(name)));
    return new VariantRuns(which, how, many, output)
        .run("compare", file, choices, how.seedsOf(base))
        .code;
  }
}
