package dev.cascade.cli.command;

import dev.cascade.cli.batch.CommandRunner;
import dev.cascade.cli.option.ManyRuns;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.option.TypedTime;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.sweep.SweepFiles;
import dev.cascade.cli.sweep.SweepFolder;
import dev.cascade.cli.sweep.SweepText;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Screen;
import dev.cascade.run.Emulation;
import dev.cascade.run.Shell;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.sweep.Levels;
import dev.cascade.study.sweep.Sweep;
import dev.cascade.study.sweep.SweepPlan;
import dev.cascade.study.sweep.Sweeper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Runs a scenario over a range of values and reports the best one, curves, their knees, and where
 * property results change.
 */
@Command(
    name = "sweep",
    description = {
      "Tries many values of a setting: finds the best one, and where property results change.",
      "A --set may give a range (4..40:4, 2/s..10/s:1/s, 100ms..1s:100ms, 25..400:x2) or a list"
          + " (fifo,lifo). One makes a curve, two make a map."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class SweepCommand implements Callable<Integer> {
  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin ManyRuns how = new ManyRuns();
  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--measure",
      split = ",",
      paramLabel = "NAME",
      description = "A measurement of the scenario to draw; may be repeated.")
  List<String> measures = new ArrayList<>();

  @Option(
      names = "--property",
      split = ",",
      paramLabel = "NAME",
      description = "A property whose edge (where its result changes) to find; all by default.")
  List<String> chosen = new ArrayList<>();

  @Option(names = "--no-report", description = "Writes no HTML report.")
  boolean noReport;

  @Option(
      names = "--until",
      paramLabel = "NEAR",
      description = "Bisects each edge down to this precision: 1%%, 0.1/s.")
  @Nullable String until;

  @Option(
      names = "--down",
      description = "Steps a load up and down again within each run, to show hysteresis.")
  boolean down;

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      description = "With --down: how long a level lasts; a quarter of the duration by default.")
  @Nullable String hold;

  @Override
  public Integer call() {
    List<Levels> varied = which.settings.stream().flatMap(one -> Levels.of(one).stream()).toList();
    SweepPlan typed = plan(varied);
    ScenarioOptions fixed =
        which.with(which.settings.stream().filter(one -> Levels.of(one).isEmpty()).toList());
    // The file may need a value for what is varied.
    ScenarioFile file = fixed.read(output, typed.settings(typed.first()));
    Emulation base = how.emulation(file);
    SweepPlan plan = plan(varied.stream().map(levels -> levels.withheldIn(file)).toList());
    String command = command(fixed.with(which.settings), plan);
    fixed.warnOfOverridden(how.mitigations.names, output);
    SweepFolder folder = new SweepFolder(how.runs.folder(), base.scenario());
    Sweeper sweeper = new Sweeper(base, plan, command).onRun(folder::append);

    Sweep sweep;
    CommandRunner runs = new CommandRunner(how.pool(output), output);
    try (runs) {
      runs.reportMissedFaults();
      runs.saveIn(how.runs.folder(base.scenario()), command, how.resume);
      runs.reportFailures(run -> down ? command : how.repeat(fixed, run));
      runs.reportProgress(run -> "");
      sweep = runs.run(sweeper::run);
    }

    runs.conclude(() -> printAndSave(sweep, folder, runs));
    return runs.gravest().or(sweep.hasAnswer() ? ExitCode.AS_EXPECTED : ExitCode.INCONCLUSIVE).code;
  }

  private SweepPlan plan(List<Levels> varied) {
    if (down && which.duration != null) {
      throw new UsageException(
          "With --down a run lasts as long as its levels. Maybe --hold in place of --duration?");
    }
    return new SweepPlan(
        varied, how.seeds.all(), measures, chosen, until, down, TypedTime.orNull(hold));
  }

  /** The command has the values that the results show anyway. */
  private String command(ScenarioOptions read, SweepPlan plan) {
    List<String> numbered =
        plan.varied().stream().filter(Levels::isWithheld).map(Levels::path).toList();
    String options =
        read.typedShowing(
            setting ->
                Levels.of(setting).filter(one -> !numbered.contains(one.path())).isPresent());
    StringBuilder text = new StringBuilder("./cascade sweep ").append(options);
    measures.forEach(measure -> text.append(" --measure ").append(Shell.quoted(measure)));
    chosen.forEach(property -> text.append(" --property ").append(Shell.quoted(property)));
    if (until != null) {
      text.append(" --until ").append(Shell.quoted(until));
    }
    text.append(down ? " --down" : "").append(hold == null ? "" : " --hold " + hold);
    return text.append(how.typed()).toString();
  }

  private void printAndSave(Sweep sweep, SweepFolder folder, CommandRunner runs) {
    if (output.isText()) {
      print(sweep, runs);
    } else {
      output.print(SweepFiles.json(sweep, Objects.toString(folder.path(), null)));
    }
    Path page = folder.finish(sweep, !noReport);
    if (output.isText()) {
      printPlaces(folder.path(), page);
    }
  }

  private void print(Sweep sweep, CommandRunner runs) {
    Screen screen = output.screen();
    int columns = screen.outIsTerminal() ? screen.errColumns() : 80;
    new SweepText(sweep, output.paint(), columns, screen.out()).print();
    if (!sweep.isComplete()) {
      boolean byUser = runs.gravest() == ExitCode.INTERRUPTED;
      String done = Figures.count(sweep.runs(), "run") + " done";
      screen.out().println("  ended    early" + (byUser ? ", by Ctrl-C: " : ": ") + done);
    }
    if (!runs.cutShort().isEmpty()) {
      screen.out().println("  left out " + runs.cutShort());
    }
    screen.out().flush();
  }

  private void printPlaces(@Nullable Path folder, @Nullable Path page) {
    Screen screen = output.screen();
    if (folder != null) {
      screen.out().println("  results  " + folder);
    }
    if (page != null) {
      screen.out().println("  report   " + page);
    }
    screen.out().flush();
  }
}
