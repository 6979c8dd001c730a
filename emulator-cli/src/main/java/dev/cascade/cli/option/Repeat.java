package dev.cascade.cli.option;

import dev.cascade.cli.process.Models;
import dev.cascade.run.RunResult;
import dev.cascade.run.Shell;
import dev.cascade.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;

/** Builds the command line that repeats a run. Real-time runs do not repeat exactly. */
public final class Repeat {
  private Repeat() {}

  /** The command that repeats a batch with these seeds. */
  public static String batch(
      String name, ScenarioOptions which, RunningOptions how, List<Long> seeds) {
    StringBuilder command = new StringBuilder("./cascade " + name + " " + which.typed());
    command.append(MitigationsOption.typed(how.mitigations()));
    command
        .append(seeds.size() == 1 ? " --seed " : " --seeds ")
        .append(new SeedList(seeds).typed());
    Models.arguments().forEach(word -> command.append(' ').append(Shell.quoted(word)));
    return command.toString();
  }

  /** The command that repeats a run from its folder. Unlike replay, run takes further options. */
  public static String of(Path folder, RunResult result) {
    StringBuilder command = new StringBuilder("./cascade ");
    if (result.recording().ports() != null) {
      command.append("replay ").append(Shell.quoted(folder.toString()));
    } else {
      command.append("run ").append(Shell.quoted(folder.resolve("scenario.yaml").toString()));
      command.append(" --seed ").append(result.scenario().timing().seed());
      command.append(result.options().isRealTime() ? " --time real" : "");
    }
    Models.arguments().forEach(word -> command.append(' ').append(Shell.quoted(word)));
    return command.toString();
  }

  public static String command(ScenarioOptions which, RunningOptions how, Scenario scenario) {
    StringBuilder command = new StringBuilder("./cascade run ").append(which.typed());
    command.append(" --seed ").append(scenario.timing().seed());
    command.append(MitigationsOption.typed(scenario.active()));
    if (how.schedule != null) {
      command.append(" --schedule ").append(Shell.quoted(how.schedule.toString()));
    }
    boolean realTime = how.time == RunningOptions.Time.real;
    if (realTime) {
      command.append(" --time real");
    }
    Integer shards = how.shards();
    if (shards != null && (shards != 1 || realTime)) {
      command.append(" --shards ").append(shards);
    }
    if (how.check) {
      command.append(" --check");
    }
    Models.arguments().forEach(word -> command.append(' ').append(Shell.quoted(word)));
    return command.toString();
  }
}
