package dev.cascade.cli.option;

import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.Models;
import dev.cascade.run.Shell;
import dev.cascade.scenario.ComposeReader;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that select a scenario and override its values. */
public final class ScenarioOptions {
  @Parameters(
      index = "0",
      paramLabel = "SCENARIO",
      completionCandidates = ScenarioNames.class,
      description = "A file, or the name of a scenario in config/scenarios.")
  String scenario = "";

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "Replaces a value: configuration.rate=200/s, topology.edge.replicas=3.")
  public List<String> settings = new ArrayList<>();

  @Option(
      names = "--values",
      paramLabel = "FILE",
      description = "Merges a file of values into the scenario's spec.")
  List<Path> values = new ArrayList<>();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "Length of the run in emulated time, such as 6m.")
  public @Nullable String duration;

  @Option(
      names = "--experiment",
      paramLabel = "NAME",
      completionCandidates = ExperimentNames.class,
      description = "One of the scenario's experiments; run executes all of them by default.")
  public @Nullable String experiment;

  /** The file that was read last, with all its experiments. */
  private @Nullable ScenarioFile whole;

  /** The file with the user's changes, checked. */
  public ScenarioFile read(OutputOptions output) {
    return read(output, List.of());
  }

  /** The file with the user's changes and some more. */
  public ScenarioFile read(OutputOptions output, List<String> moreSettings) {
    return warned(read(moreSettings), output);
  }

  /** The file with the user's changes; a mitigation is checked when it is switched on. */
  public ScenarioFile readToRun(OutputOptions output, String... moreSettings) {
    ScenarioReader reader = new ScenarioReader(Models.catalog());
    return chosen(warned(reader.readToRun(source(), overrides(List.of(moreSettings))), output));
  }

  private static ScenarioFile warned(ScenarioFile file, OutputOptions output) {
    if (output.verbose) {
      for (ScenarioProblem warning : file.warnings()) {
        output.screen().err().println(warning);
      }
    } else {
      print(file.notices(), output);
    }
    return file;
  }

  /** Reads the file with overrides, without printing warnings. */
  public ScenarioFile read(List<String> moreSettings) {
    return chosen(new ScenarioReader(Models.catalog()).read(source(), overrides(moreSettings)));
  }

  /** The experiment that was asked for; the file itself if none was. */
  private ScenarioFile chosen(ScenarioFile file) {
    whole = file;
    return experiment == null ? file : file.experiment(experiment);
  }

  /**
   * Warns of typed values that the experiment or these mitigations override; call after reading.
   */
  public void warnOfOverridden(List<String> mitigations, OutputOptions output) {
    print(
        Objects.requireNonNull(whole).overridden(typedSettings(), experiment, mitigations), output);
  }

  private static void print(List<ScenarioProblem> warnings, OutputOptions output) {
    for (ScenarioProblem warning : warnings) {
      Wrapping.of(warning.toString(), 2, 80).forEach(output.screen().err()::println);
    }
  }

  /** Whether the scenario is a compose file. */
  public boolean isComposeFile() {
    return ComposeReader.isComposeFile(source());
  }

  /** The scenario's file. */
  public Path file() {
    return Home.find(scenario);
  }

  private ScenarioSource source() {
    return ScenarioSource.file(file());
  }

  /** The user's changes. */
  public Overrides overrides() {
    return overrides(List.of());
  }

  private List<String> typedSettings() {
    List<String> all = new ArrayList<>(settings);
    if (duration != null) {
      all.add("duration=" + duration);
    }
    return all;
  }

  private Overrides overrides(List<String> moreSettings) {
    List<String> all = typedSettings();
    all.addAll(moreSettings);
    List<ScenarioSource> sources = values.stream().map(ScenarioSource::file).toList();
    return new Overrides(sources, all);
  }

  /** The same scenario with other settings than were typed. */
  public ScenarioOptions with(List<String> otherSettings) {
    ScenarioOptions other = new ScenarioOptions();
    other.scenario = scenario;
    other.settings = List.copyOf(otherSettings);
    other.values = values;
    other.whole = whole;
    other.duration = duration;
    other.experiment = experiment;
    return other;
  }

  /** The same options for one experiment of the scenario. */
  public ScenarioOptions experiment(String name) {
    ScenarioOptions other = with(settings);
    other.experiment = name;
    return other;
  }

  /** The options as they were typed, for a command that is saved: without programs' values. */
  public String typed() {
    return typedShowing(_ -> false);
  }

  /** The same with the values of some settings. */
  public String typedShowing(Predicate<String> isShown) {
    return typed((file, setting) -> !isShown.test(setting) && file.isForProgram(setting));
  }

  /** Puts those values back into a command for the terminal, unless they have a secret. */
  public String printed(String command) {
    return command.replace(typed(), typed(ScenarioFile::isSecret));
  }

  private String typed(BiPredicate<ScenarioFile, String> isWithheld) {
    StringBuilder text = new StringBuilder(Shell.quoted(scenario));
    for (String setting : settings) {
      boolean hasMask = // within a value, it would let the command run with another one
          !Masking.masked(setting).equals(setting);
      String shown =
          hasMask || (whole != null && isWithheld.test(whole, setting))
              ? PatchFormat.masked(setting)
              : setting;
      text.append(" --set ").append(Shell.quoted(shown));
    }
    values.forEach(file -> text.append(" --values ").append(Shell.quoted(file.toString())));
    if (duration != null) {
      text.append(" --duration ").append(Shell.quoted(duration));
    }
    if (experiment != null) {
      text.append(" --experiment ").append(Shell.quoted(experiment));
    }
    return text.toString();
  }
}
