package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.YamlWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A scenario file with the user's changes, from which the scenario and its variants are made: one
 * for each choice of mitigations.
 */
public final class ScenarioFile {
  private static final int VARIANTS_KEPT = 32;

  private final Mapping document;
  private final Experiments experiments;
  private final @Nullable Tree also;
  private final ModelCatalog catalog;
  private final Map<String, Forms.Overlay> overlays = new LinkedHashMap<>();
  private final List<Mitigation> mitigations = new ArrayList<>();
  private final List<ScenarioProblem> warnings;

  // Many runs differ in nothing but their seed, and to read a variant takes longer than some runs.
  private final Latest<List<String>, Scenario> scenarios = new Latest<>(VARIANTS_KEPT);
  private final Latest<List<String>, Map<String, Scenario>> controls = new Latest<>(VARIANTS_KEPT);
  private final Latest<Mapping, String> texts = new Latest<>(1);

  /**
   * Reads the scenario without mitigations.
   *
   * @param checksAll whether to check each mitigation and the control runs now, not when they are
   *     asked for
   */
  ScenarioFile(Mapping document, ModelCatalog catalog, Problems problems, boolean checksAll) {
    this(document, null, catalog, problems, checksAll);
  }

  /**
   * Reads a scenario that was made of another file.
   *
   * @param also part of that file, whose references to the configuration count as uses
   */
  private ScenarioFile(
      Mapping given,
      @Nullable Tree also,
      ModelCatalog catalog,
      Problems problems,
      boolean checksAll) {
    this.experiments = Experiments.of(given, catalog, problems);
    this.document = experiments.without();
    this.also = also == null ? section(given, Section.EXPERIMENTS) : also;
    this.catalog = catalog;
    readMitigations(problems);
    Problems base = new Problems();
    keep(List.of(), interpret(List.of(), base, true));
    problems.addAll(base);
    if (checksAll) {
      checkVariants(problems);
    }
    this.warnings = problems.warnings();
  }

  private static @Nullable Tree section(Mapping document, Section section) {
    return document.get("spec") instanceof Mapping spec ? spec.get(section.key) : null;
  }

  private void checkVariants(Problems problems) {
    Problems ofControls = new Problems();
    Map<String, Scenario> found = Collections.unmodifiableMap(controls(List.of(), ofControls));
    controls.get(List.of(), any -> found);
    problems.addErrorsElsewhere(ofControls);
    for (String name : overlays.keySet()) {
      Problems variant = new Problems();
      keep(List.of(name), interpret(List.of(name), variant, false));
      problems.addErrorsElsewhere(variant);
    }
    for (Experiment experiment : experiments.all()) {
      Problems own = new Problems();
      experiment(experiment.name(), own);
      problems.addElsewhere(own);
    }
  }

  private ScenarioFile experiment(String name, Problems problems) {
    return new ScenarioFile(experiments.file(name, problems), also, catalog, problems, false);
  }

  /** Caches a variant. Invalid ones are never served, because reading a file with errors fails. */
  private void keep(List<String> active, Optional<Scenario> scenario) {
    scenario.ifPresent(found -> scenarios.get(active, any -> found));
  }

  /**
   * The file as YAML, including the user's changes and measured data. Reading it gives the same
   * scenarios.
   */
  public String text() {
    return texts.get(document, YamlWriter::write);
  }

  /** The mitigations that can be switched on. */
  public List<Mitigation> mitigations() {
    return List.copyOf(mitigations);
  }

  /** The file's experiments; empty for most files. */
  public List<Experiment> experiments() {
    return experiments.all();
  }

  /**
   * An experiment as a scenario file of its own, which has the same mitigations.
   *
   * @throws ScenarioException if it does not exist, or cannot be run
   */
  public ScenarioFile experiment(String name) {
    Problems problems = new Problems();
    experiments.check(name, problems);
    problems.throwIfAny();
    ScenarioFile file = experiment(name, problems);
    problems.throwIfAny();
    return file;
  }

  /**
   * Converts a mitigation to a remedy that is applied at run time. If that is impossible and the
   * mitigations it combines only select the run, such as a shorter one, the remedy consists of its
   * changes on top of those.
   *
   * @throws ScenarioException if it does not exist
   */
  public Remedy remedy(String mitigation) {
    Scenario with = scenario(mitigation);
    Remedy whole = Remedy.of(mitigation, scenario(), scenario(), with);
    List<String> combine = Objects.requireNonNull(overlays.get(mitigation)).combine();
    if (whole.obstacles().isEmpty() || combine.isEmpty()) {
      return whole;
    }
    Scenario combined = scenario(combine);
    return Remedy.isOnlyAnotherRun(scenario(), combined)
        ? Remedy.of(mitigation, scenario(), combined, with)
        : whole;
  }

  /**
   * A run of the scenario in which a remedy is applied.
   *
   * @param remedy the remedy to apply
   * @param at when it begins
   * @param duration length of the whole run
   */
  public Scenario applied(Remedy remedy, Duration at, Duration duration) {
    List<Tree> steps = new ArrayList<>();
    if (spec().get(Section.METHOD.key) instanceof Tree.Sequence method) {
      steps.addAll(method.items());
    }
    List<Mapping> done = remedy.at(at);
    TreeSet<String> names = new TreeSet<>();
    done.forEach(step -> names.add(String.valueOf(step.text("name"))));
    // A step that the mitigation switches on is there already, switched off.
    steps.removeIf(step -> step instanceof Mapping m && names.contains(m.text("name")));
    steps.addAll(done);
    Location here = document.location();
    Mapping changed =
        spec()
            .without(List.of(Section.MITIGATIONS.key, Section.EXPECT.key, Section.TIMELINE.key))
            .with(Section.METHOD.key, here, new Tree.Sequence(here, steps))
            .with(
                "duration",
                here,
                Tree.Scalar.of(here, DurationText.format(duration), Tree.Kind.TEXT));
    Problems problems = new Problems();
    ScenarioFile file =
        new ScenarioFile(document.with("spec", here, changed), also, catalog, problems, false);
    problems.throwIfAny();
    return file.scenario();
  }

  /** Problems that do not prevent a run. */
  public List<ScenarioProblem> warnings() {
    return warnings;
  }

  /**
   * The scenario with these mitigations switched on, in this order.
   *
   * @throws ScenarioException if one does not exist, or they do not go together
   */
  public Scenario scenario(String... active) {
    return scenario(List.of(active));
  }

  /**
   * The scenario with these mitigations switched on, in this order.
   *
   * @throws ScenarioException if one does not exist, or they do not go together
   */
  public Scenario scenario(List<String> active) {
    return scenarios.get(List.copyOf(active), this::read);
  }

  private Scenario read(List<String> active) {
    Problems problems = new Problems();
    for (String name : active) {
      if (!overlays.containsKey(name)) {
        problems.error(
            document.location(),
            "The mitigation (%s) does not exist.%s"
                .formatted(name, Suggestion.maybe(name, overlays.keySet())));
      }
    }
    problems.throwIfAny();
    Optional<Scenario> scenario = interpret(active, problems, false);
    problems.throwIfAny();
    return scenario.orElseThrow();
  }

  private void readMitigations(Problems problems) {
    if (!(document.get("spec") instanceof Mapping spec)) {
      return;
    }
    SpecReader reader = new SpecReader(spec, catalog, problems);
    for (Mapping item : reader.items(Section.MITIGATIONS)) {
      reader
          .binder()
          .bind(item, Forms.Overlay.class)
          .ifPresent(overlay -> add(overlay, item, problems));
    }
    for (Forms.Overlay overlay : overlays.values()) {
      for (String part : overlay.combine()) {
        if (!overlays.containsKey(part)) {
          problems.error(
              SourceLocations.in(spec)
                  .ofWord(part, Section.MITIGATIONS.key, overlay.name(), "combine"),
              "The mitigation (%s) does not exist.%s"
                  .formatted(part, Suggestion.maybe(part, overlays.keySet())));
        }
      }
    }
  }

  private void add(Forms.Overlay overlay, Mapping item, Problems problems) {
    if (overlays.putIfAbsent(overlay.name(), overlay) != null) {
      problems.error(
          item.valueLocation("name"),
          "The name (%s) is taken by another mitigation.".formatted(overlay.name()));
      return;
    }
    mitigations.add(
        new Mitigation(
            overlay.name(),
            overlay.description(),
            List.copyOf(overlay.set().keySet()),
            overlay.combine()));
  }

  /** The document with a mitigation, and those it combines, laid over it. */
  private Mapping laidOver(Mapping under, String name, List<String> open, Problems problems) {
    Forms.Overlay overlay = overlays.get(name);
    if (overlay == null) {
      return under; // reported when the file was read
    }
    List<String> opened = new ArrayList<>(open);
    opened.add(name);
    Mapping changed = under;
    for (String part : overlay.combine()) {
      if (opened.contains(part)) {
        problems.error(
            SourceLocations.in(spec()).ofWord(part, Section.MITIGATIONS.key, name, "combine"),
            "The mitigation (%s) includes itself through (%s).".formatted(part, name));
      } else {
        changed = laidOver(changed, part, opened, problems);
      }
    }
    for (Map.Entry<String, Tree> setting : overlay.set().entrySet()) {
      Location at =
          SourceLocations.in(spec()).keyOf(setting.getKey(), Section.MITIGATIONS.key, name, "set");
      changed = new Overlay(problems).set(changed, setting.getKey(), setting.getValue(), at);
    }
    return changed;
  }

  private Mapping spec() {
    return document.get("spec") instanceof Mapping spec
        ? spec
        : Tree.emptyMapping(document.location());
  }

  /**
   * The control scenario of each relative measurement: the same mitigations, plus the changes that
   * the measurement specifies.
   *
   * @throws ScenarioException if these changes make the scenario invalid
   */
  public Map<String, Scenario> controls(List<String> active) {
    return controls.get(List.copyOf(active), this::readControls);
  }

  private Map<String, Scenario> readControls(List<String> active) {
    Problems problems = new Problems();
    Map<String, Scenario> found = controls(active, problems);
    problems.throwIfAny();
    return Collections.unmodifiableMap(found);
  }

  private Map<String, Scenario> controls(List<String> active, Problems problems) {
    Map<String, Scenario> controls = new LinkedHashMap<>();
    if (!(spec().get(Section.MEASUREMENTS.key) instanceof Mapping measurements)) {
      return controls;
    }
    measurements
        .entries()
        .forEach(
            (name, entry) -> {
              if (entry.value() instanceof Mapping own
                  && own.get("minus") instanceof Mapping minus) {
                control(active, minus, problems).ifPresent(found -> controls.put(name, found));
              }
            });
    return controls;
  }

  private Optional<Scenario> control(List<String> active, Mapping minus, Problems problems) {
    Mapping changed = laidOver(active, problems);
    for (Map.Entry<String, Mapping.Entry> change : minus.entries().entrySet()) {
      Mapping.Entry value = change.getValue();
      changed = new Overlay(problems).set(changed, change.getKey(), value.value(), value.key());
    }
    return interpret(changed, active, problems, false);
  }

  private Mapping laidOver(List<String> active, Problems problems) {
    Mapping changed = document;
    for (String name : active) {
      changed = laidOver(changed, name, List.of(), problems);
    }
    return changed;
  }

  private Optional<Scenario> interpret(List<String> active, Problems problems, boolean warnings) {
    return interpret(laidOver(active, problems), active, problems, warnings);
  }

  private Optional<Scenario> interpret(
      Mapping changed, List<String> active, Problems problems, boolean warnings) {
    if (!(changed.get("spec") instanceof Mapping given)) {
      return Optional.empty();
    }
    SpecReader raw = new SpecReader(given, catalog, problems);
    Substitution substitution = new Substitution(raw.mapping(Section.CONFIGURATION), problems);
    Mapping spec =
        (Mapping)
            substitution.in(
                given.without(List.of(Section.CONFIGURATION.key, Section.MITIGATIONS.key)));
    if (warnings) {
      overlays.values().forEach(overlay -> overlay.set().values().forEach(substitution::in));
      if (also != null) {
        substitution.in(also);
      }
      substitution.warnOfUnused();
    }
    return new ScenarioParts(changed, spec, catalog, problems).scenario(mitigations, active);
  }
}
