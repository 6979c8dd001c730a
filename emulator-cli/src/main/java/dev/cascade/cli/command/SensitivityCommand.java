package dev.cascade.cli.command;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.batch.CommandRunner;
import dev.cascade.cli.option.ManyRuns;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.sweep.SweepFiles;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Table;
import dev.cascade.run.Emulation;
import dev.cascade.run.Shell;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.folder.StudyFolder;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.sensitivity.Effect;
import dev.cascade.study.sensitivity.Sensitivity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Tries the alternatives of every guessed value of a scenario and reports which ones matter. */
@Command(
    name = "sensitivity",
    description = {
      "Varies each assumption of a scenario; reports which change a verdict.",
      "An assumption is an unmeasured default. It takes its realistic alternatives, or else half and twice its value."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class SensitivityCommand implements Callable<Integer> {
  private static final String NO_GUESS =
      "  Nothing was run: the scenario uses no assumed defaults.\n  Maybe --vary"
          + " topology.shop.threads=4 varies a value of your own.";

  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin ManyRuns how = new ManyRuns();
  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--vary",
      paramLabel = "PATH=VALUE",
      description = "A value of your own to halve and double too: topology.shop.threads=4.")
  List<String> more = new ArrayList<>();

  @Override
  public Integer call() {
    Emulation base = how.emulation(which.read(output));
    which.warnOfOverridden(how.mitigations.names, output);
    Scenario scenario = base.scenario();
    List<GuessedValue> values = new ArrayList<>(scenario.guesses());
    List<GuessedValue> own = more.stream().map(this::own).toList();
    values.addAll(own);
    if (values.isEmpty() && output.isText()) {
      output.screen().out().println(NO_GUESS);
      output.screen().out().flush();
      return ExitCode.AS_EXPECTED.code;
    }

    Sensitivity found;
    CommandRunner runs = new CommandRunner(how.pool(output), output);
    try (runs) {
      runs.reportMissedFaults();
      runs.saveIn(how.runs.folder(scenario), command(), how.resume);
      runs.reportFailures(run -> how.repeat(which, run));
      runs.reportProgress(run -> "");
      found = runs.run(runner -> Sensitivity.of(runner, base, values, how.seeds.all()));
    }

    runs.conclude(() -> printAndSave(scenario, own, found, runs));
    return runs.gravest().code;
  }

  private String command() {
    String varied = more.stream().map(each -> " --vary " + Shell.quoted(each)).collect(joining());
    return "./cascade sensitivity " + which.typed() + how.typed() + varied;
  }

  /** Parses a {@code --vary} setting and validates it against the scenario. */
  private GuessedValue own(String setting) {
    int equals = setting.indexOf('=');
    GuessedValue value =
        equals < 1
            ? null
            : GuessedValue.own(setting.substring(0, equals), setting.substring(equals + 1));
    if (value == null || value.alternatives().isEmpty()) {
      throw new UsageException(
          "The --vary (%s) must be a path and its number. Maybe topology.shop.threads=4?"
              .formatted(setting));
    }
    how.emulation(which.read(List.of(setting)));
    return value;
  }

  /** Summarizes how many values change a verdict, counting guesses and user values separately. */
  private static String tally(
      List<GuessedValue> guesses, List<GuessedValue> own, Sensitivity found) {
    String said =
        "%d of %s".formatted(found.turning(guesses), Figures.count(guesses.size(), "assumption"));
    return own.isEmpty()
        ? said + " change a verdict"
        : "%s and %d of %s change a verdict"
            .formatted(
                said,
                found.turning(own),
                own.size() == 1 ? "1 value of your own" : own.size() + " values of your own");
  }

  /** Without results there is no folder. */
  private void printAndSave(
      Scenario scenario, List<GuessedValue> own, Sensitivity found, CommandRunner runs) {
    StudyFolder folder =
        found.effects().isEmpty()
            ? null
            : StudyFolder.reserve(how.runs.folder(), scenario, "sensitivity");
    ObjectNode json = json(scenario, found, folder == null ? null : folder.path());
    if (output.isText()) {
      print(found, runs, tally(scenario.guesses(), own, found));
    } else {
      output.print(json);
    }
    if (folder != null) {
      Path file = folder.path().resolve("sensitivity.json");
      folder.write(new WholeFiles(WholeFiles.OTHER_OUT).add(file, RunJson.text(json)));
      if (output.isText()) {
        output.screen().out().println("  results  " + folder.path());
        output.screen().out().flush();
      }
    }
  }

  private ObjectNode json(Scenario scenario, Sensitivity found, @Nullable Path folder) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("scenario", scenario.metadata().name());
    json.put("command", command());
    how.seeds.all().forEach(json.putArray("seeds")::add);
    json.put("runs", found.runs());
    ArrayNode all = json.putArray("effects");
    for (Effect effect : found.effects()) {
      ObjectNode node = all.addObject();
      node.put("path", effect.path()).put("value", effect.before()).put("change", effect.change());
      node.put("changed", effect.after()).put("note", effect.note());
      if (effect.problem() != null) {
        node.put("problem", effect.problem());
        continue;
      }
      ObjectNode turned = node.putObject("turned");
      effect
          .turned()
          .forEach(
              (property, turn) -> {
                ObjectNode own = turned.putObject(property);
                own.set("from", SweepFiles.votes(turn.from()));
                own.set("to", SweepFiles.votes(turn.to()));
              });
      ObjectNode moved = node.putObject("moved");
      effect
          .moved()
          .forEach(
              (measure, move) ->
                  moved
                      .putObject(measure)
                      .put("base", SweepFiles.number(move.base()))
                      .put("difference", SweepFiles.number(move.difference()))
                      .put("low", SweepFiles.number(move.low()))
                      .put("high", SweepFiles.number(move.high()))
                      .put("noise", move.isNoise()));
    }
    json.put("runFolder", folder == null ? null : folder.toString());
    return json;
  }

  private void print(Sensitivity found, CommandRunner runs, String tally) {
    PrintWriter out = output.screen().out();
    List<Effect> effects = found.effects();
    String extent =
        found.runs() < found.planned()
            ? "%d of %d runs".formatted(found.runs(), found.planned())
            : Figures.count(how.seeds.all().size(), "seed") + " each";
    out.println("  %s  (%s)".formatted(output.paint().bold("GUESSES"), extent));
    Table table = new Table();
    table.row("", "", "value", "", "turns", "moves most");
    Set<String> idle = new LinkedHashSet<>(effects.stream().map(Effect::path).toList());
    for (Effect effect : effects) {
      if (effect.isFelt()) {
        idle.remove(effect.path());
        table.row(
            effect.turned().isEmpty() ? "" : "!",
            effect.path(),
            effect.before().startsWith("{") ? "" : effect.before(),
            effect.change().startsWith("other") ? "to " + effect.after() : effect.change(),
            effect.problem() == null ? turns(effect) : "cannot be: " + effect.problem(),
            effect.problem() == null ? moves(effect) : "");
      }
    }
    if (effects.stream().anyMatch(Effect::isFelt)) {
      out.print(table.text("    "));
      out.println();
    }
    if (!idle.isEmpty()) {
      out.println("    No effect beyond noise when varied:");
      idle.forEach(path -> out.println("      " + path));
      out.println();
    }
    out.println("  %s; %s".formatted(tally, Figures.count(found.runs(), "run")));
    if (runs.gravest() == ExitCode.INTERRUPTED) {
      out.println("  ended    early, by Ctrl-C");
    }
    if (!runs.cutShort().isEmpty()) {
      out.println("  left out " + runs.cutShort());
    }
    out.flush();
  }

  private static String turns(Effect effect) {
    List<String> words = new ArrayList<>();
    effect
        .turned()
        .forEach(
            (property, turn) ->
                words.add(
                    "%s: %s, was %s"
                        .formatted(
                            property, turn.to().majority().word(), turn.from().majority().word())));
    return words.isEmpty() ? "" : String.join("; ", words);
  }

  private static String moves(Effect effect) {
    String name = null;
    for (Map.Entry<String, Effect.Move> entry : effect.moved().entrySet()) {
      boolean most =
          !entry.getValue().isNoise() && entry.getValue().relative() == effect.greatest();
      name = most && name == null ? entry.getKey() : name;
    }
    Effect.Move move = name == null ? null : effect.moved().get(name);
    if (move == null || effect.greatest() == 0) {
      return "";
    }
    return move.base() == 0
        ? "%s 0 to %s".formatted(name, Figures.of(move.difference()))
        : "%s %s%s %%"
            .formatted(
                name,
                move.difference() / move.base() > 0 ? "+" : "-",
                Figures.of(100 * move.relative()));
  }
}
