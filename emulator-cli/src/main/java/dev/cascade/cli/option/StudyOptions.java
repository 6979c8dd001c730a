package dev.cascade.cli.option;

import dev.cascade.run.Emulation;
import dev.cascade.run.Pace;
import dev.cascade.run.RunOptions;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.ScenarioFile;
import picocli.CommandLine.Mixin;

/** Options shared by commands that need many runs. */
public class StudyOptions {
  @Mixin public MitigationsOption mitigations = new MitigationsOption();

  @Mixin private EachRun each = new EachRun();

  @Mixin public ResumeOption resume = new ResumeOption();

  @Mixin public RunsOption runs = new RunsOption();

  /** An emulation of a file with these mitigations and options. */
  public Emulation emulation(ScenarioFile file) {
    return Emulation.of(file, mitigations.names, file.scenario().timing().seed())
        .options(options());
  }

  private RunOptions options() {
    return each.options(Pace.MAX, false, false);
  }

  /** Returns a run pool that includes any requested JVMs. The caller must close it. */
  public RunPool pool(OutputOptions output) {
    return each.jvms().pool(options(), output);
  }
}
