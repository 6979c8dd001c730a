package dev.cascade.cli;

import dev.cascade.run.Shell;
import dev.cascade.scenario.Scenario;

/** Builds the command line that repeats a run. Real-time runs do not repeat exactly. */
final class Repeat {
  private Repeat() {}

  static String command(ScenarioOptions which, RunningOptions how, Scenario scenario) {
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
