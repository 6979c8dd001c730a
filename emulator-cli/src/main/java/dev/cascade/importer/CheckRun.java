package dev.cascade.importer;

import dev.cascade.importer.Importer.Plan;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.importer.fit.Fit;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.node.Presets;
import dev.cascade.run.WholeFiles;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the scenario of a plan, and runs it to set its limits and to see how good it is. */
record CheckRun(
    Path out,
    ScenarioReader reader,
    StackTable table,
    ValuesFile corrections,
    Consumer<String> progress) {
  private static final int MANY_THREADS = 1000;

  private record Health(long requests, long failed, List<String> restarted) {
    Health(Trial trial) {
      this(trial.requests(null), trial.failed(null), trial.restarted());
    }
  }

  private Path scenarioFile() {
    return out.resolve(Importer.SCENARIO);
  }

  Imported written(Plan plan) {
    Draft draft = plan.merge().draft();
    Demand demand = plan.demand();
    List<Load> loads = plan.loads();
    Loads.requireAny(loads, scenarioFile());
    Placement placement = plan.placement();
    ScenarioText text = plan.text();
    double rate = loads.stream().mapToDouble(Load::perSecond).sum();
    String unchecked = text.with(List.of());
    ScenarioFile file = checked(unchecked);
    List<Draft.Note> warnings = new ArrayList<>(plan.facts().warnings());
    warnings.addAll(text.warnings());
    warnings.addAll(
        ValueEffects.movedGuesses(ValuesFile.text(scenarioFile()), unchecked, corrections));
    warnings.addAll(ValueEffects.ambiguousGuesses(unchecked, corrections));
    Path values = out.resolve(ValuesFile.NAME);
    WholeFiles files = new WholeFiles(WholeFiles.OTHER_OUT).makingFolders();
    if (!Files.exists(values)) {
      files.add(values, ValuesFile.template(draft, placement, loads, table));
    }
    Path starter = out.resolve(FactsFile.NAME);
    if (Files.exists(starter, LinkOption.NOFOLLOW_LINKS)
        ? Starter.isUnedited(Objects.toString(ValuesFile.text(starter), ""))
        : plan.facts().source == null) {
      files.add(starter, Starter.text(draft, loads));
    }
    if (corrections.committed != null || Files.exists(out.resolve(ValuesFile.COPY))) {
      files.add(
          out.resolve(ValuesFile.COPY),
          corrections.committed == null
              ? "# The repository has no values.\n"
              : FormerParts.without(
                  plan.former().gone(unchecked), corrections.committed, warnings::add));
    }
    // The run only adds the properties. If it is ended, a first import has a file, and a later one
    // leaves the old file with its properties.
    if (!Files.exists(scenarioFile())) {
      files.add(scenarioFile(), unchecked).write();
      files = new WholeFiles(WholeFiles.OTHER_OUT);
    }

    progress.accept("running the scenario");
    List<String> properties;
    Health health;
    List<String> kept = corrections.appliedTo(unchecked).names(Section.LOAD);
    try (Trial trial = Trial.brief(file, rate * demand.visits())) {
      properties = Limits.of(draft, loads, kept, trial, demand);
      health = new Health(trial);
    }
    String scenario = text.with(properties);
    files.add(scenarioFile(), scenario).write();

    ScenarioDocument document = ScenarioDocument.parse(Importer.SCENARIO, scenario);
    List<Accuracy> accuracy = List.of();
    List<Prediction> predictions = List.of();
    List<ScenarioProblem> problems = List.of();
    try {
      ScenarioFile corrected = reader.read(scenarioFile());
      if (!corrections.patch.equals(ScenarioPatch.EMPTY)) {
        ScenarioDocument plain = document;
        document = corrections.appliedTo(scenario);
        ValueEffects effects = new ValueEffects(plain, document);
        warnings.addAll(effects.warnings());
        if (effects.changesDiagram()) {
          draft.notes.add(
              0,
              Draft.Note.of(
                  Draft.Note.Kind.GAP,
                  "",
                  "The diagram and the notes lack the changes of %s; the run has them.",
                  ValuesFile.NAME));
        }
        draft.notes.addAll(0, warnings);
        health = undisturbed(corrected, Math.max(rate, effects.rate()) * demand.visits());
      }
      corrected.warnings().forEach(warning -> note(draft, warning));
      accuracy =
          accuracy(
              corrected,
              withoutEntryQueues(draft, loads, placement),
              plan.fit(),
              plan.merge(),
              loads,
              demand);
      predictions = predictions(corrected, plan);
    } catch (ScenarioException invalid) {
      problems = invalid.problems();
    }
    if (predictions.stream().anyMatch(one -> !one.doubt().isEmpty())) {
      new WholeFiles(WholeFiles.OTHER_OUT)
          .add(scenarioFile(), text.with(properties, predictions))
          .write();
    }
    List<Imported.Setting> settings = ImportedSettings.of(document, draft, table);
    ImportedSettings.noteThreads(settings, draft);
    List<Imported.Edge> calls =
        draft.services.values().stream()
            .filter(service -> service.keptIn == null)
            .flatMap(one -> edges(draft, one))
            .toList();
    Origins origins = text.origins();
    ScenarioSource facts = plan.facts().source;
    return new Imported(
        scenarioFile(),
        values,
        facts == null ? null : facts.name(),
        warnings,
        draft.services.values().stream()
            .filter(one -> one.keptIn == null)
            .map(one -> one.name)
            .toList(),
        calls,
        settings,
        draft.notes.stream().distinct().sorted(Comparator.comparing(Draft.Note::kind)).toList(),
        origins.guessed().size(),
        health.requests(),
        health.failed(),
        health.restarted(),
        health.requests() > 0
            && demand.explains(health.failed(), health.requests())
            && health.restarted().isEmpty(),
        new Coverage(draft, loads).doubts(),
        accuracy,
        predictions,
        draft.measuredBy,
        problems,
        Diagram.of(draft, loads),
        Known.of(draft, loads, settings, origins, document.spec()));
  }

  /** Runs a scenario without the faults and checks that the user's values may add. */
  private Health undisturbed(ScenarioFile file, double visitsPerSecond) {
    Section[] later = EnumSet.range(Section.STEADY_STATE, Section.EXPECT).toArray(Section[]::new);
    String text = ScenarioDocument.parse(Importer.SCENARIO, file.text()).without(later).text();
    try (Trial trial = Trial.brief(checked(text), visitsPerSecond)) {
      return new Health(trial);
    }
  }

  /** Runs the scenario at the observed peak, whatever rates the user's values give. */
  private List<Prediction> predictions(ScenarioFile file, Plan plan) {
    Set<String> running = entries(file);
    Map<Load, Double> rates = new LinkedHashMap<>();
    plan.loads().stream()
        .filter(load -> running.contains(load.name()))
        .forEach(load -> rates.put(load, load.observed()));
    if (plan.busiest().isEmpty() || rates.isEmpty()) {
      return List.of();
    }
    progress.accept("predicting the busiest period");
    try (Trial trial = Trial.at(file, rates, plan.demand().visits())) {
      return plan.busiest().stream()
          .filter(one -> !plan.merge().draft().behind(one.service()).isEmpty())
          .map(new Predictions(plan.merge().draft(), plan.loads(), trial)::of)
          .toList();
    }
  }

  private static Set<String> entries(ScenarioFile file) {
    return file.scenario().topology().stream().map(TopologyEntry::name).collect(Collectors.toSet());
  }

  /** Passes on a warning of the scenario's checks, which quote only the scenario and the values. */
  private static void note(Draft draft, ScenarioProblem warning) {
    String place = warning.location().source() + ":" + warning.location().line();
    draft.notes.add(
        0, Draft.Note.of(Draft.Note.Kind.GAP, place, "%s", Shown.trusted(warning.message())));
  }

  /** Reads the text, and quotes the line that the scenario's checks refuse. */
  private ScenarioFile checked(String text) {
    try {
      return reader.read(new ScenarioSource(Importer.SCENARIO, text), Overrides.NONE);
    } catch (ScenarioException invalid) {
      List<String> lines = text.lines().toList();
      ScenarioProblem first =
          invalid.problems().stream()
              .filter(problem -> problem.severity() == ScenarioProblem.Severity.ERROR)
              .findFirst()
              .orElseThrow();
      String line =
          lines.get(Math.max(0, Math.min(lines.size(), first.location().line()) - 1)).strip();
      throw new ImportException(
          scenarioFile().toString(),
          "Not written, since a value cannot be emulated. %s\n  %s",
          Shown.trusted(first.message()),
          Shown.trusted(line));
    }
  }

  /**
   * A root span begins when a thread takes its request, so the wait for one must not be compared.
   */
  private static ScenarioPatch withoutEntryQueues(
      Draft draft, List<Load> loads, Placement placement) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (Load load : loads) {
      for (Service service : Calls.behind(draft, load.target())) {
        String path = placement.settingsPath(service);
        if (isMeasured(service, "maxInFlight")) {
          patch = patch.set(path + ".maxInFlight", Presets.NO_LIMIT);
        } else if (isMeasured(service, "workers")) {
          patch = patch.set(path + ".workers", 1).set(path + ".threads", MANY_THREADS);
        } else if (isMeasured(service, "threads")) {
          patch = patch.set(path + ".threads", MANY_THREADS);
        }
      }
    }
    return patch;
  }

  private static boolean isMeasured(Service service, String key) {
    Keys.Setting setting = service.config.get(key);
    return setting != null
        && setting.origin().kind() == Origin.Kind.MEASURED
        && Model.of(service) == Model.SERVICE;
  }

  private List<Accuracy> accuracy(
      ScenarioFile file,
      ScenarioPatch unlimited,
      Fit fit,
      Merge merge,
      List<Load> loads,
      Demand demand) {
    List<Accuracy> accuracy = new ArrayList<>();
    Set<String> running = entries(file);
    for (Fit.Level level : fit.levels()) {
      Map<Load, Fit.HeldOut> measured = new LinkedHashMap<>();
      Map<Load, Double> rates = new LinkedHashMap<>();
      for (Load load : loads.stream().filter(one -> running.contains(one.name())).toList()) {
        Optional<Fit.HeldOut> entry =
            level.entries().stream()
                .filter(
                    one ->
                        merge.tracedName(one.service()).equals(load.target())
                            && one.path().equals(load.path()))
                .findFirst();
        entry.ifPresent(one -> measured.put(load, one));
        rates.put(
            load,
            entry
                .map(one -> Objects.requireNonNullElse(one.perSecond(), load.observed()))
                .orElse(0.0));
      }
      if (measured.values().stream()
          .allMatch(entry -> entry.micros().size() < Accuracy.MIN_REQUESTS)) {
        measured.forEach(
            (load, entry) ->
                accuracy.add(
                    new Accuracy(
                        load.target(),
                        load.path(),
                        entry.perSecond(),
                        entry.micros().size(),
                        List.of())));
        continue;
      }
      progress.accept("comparing with the traces");
      try (Trial trial = Trial.at(file.patched(unlimited), rates, demand.visits())) {
        measured.forEach((load, entry) -> accuracy.add(Accuracy.of(entry, load, trial)));
      }
    }
    return accuracy;
  }

  /** A queue that import put beside a store counts as that store. */
  private static Stream<Imported.Edge> edges(Draft draft, Service caller) {
    Map<String, Boolean> assumed = new LinkedHashMap<>();
    Calls.callees(draft, caller).stream()
        .map(draft::service)
        .forEach(
            callee ->
                assumed.merge(
                    Objects.requireNonNullElse(callee.keptIn, callee).name,
                    Calls.assumed(draft, caller, callee).isPresent(),
                    Boolean::logicalAnd));
    assumed.remove(caller.name);
    return assumed.entrySet().stream()
        .map(one -> new Imported.Edge(caller.name, one.getKey(), one.getValue()));
  }
}
