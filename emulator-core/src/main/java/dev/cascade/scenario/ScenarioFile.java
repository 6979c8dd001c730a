package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scenario file with the user's changes, from which the scenario and its variants are made: one
 * for each choice of mitigations.
 */
public final class ScenarioFile {
  private static final int VARIANTS_KEPT = 32;

  private final ScenarioDocument given;
  private final ScenarioDocument document; // without experiments
  private final Experiments experiments;
  private final @Nullable Tree also;
  private final ModelCatalog catalog;
  private final Map<String, Forms.Overlay> overlays = new LinkedHashMap<>();
  private final Map<String, ScenarioPatch> patches = new LinkedHashMap<>();
  private final List<Mitigation> mitigations = new ArrayList<>();
  private final List<ScenarioProblem> warnings;
  private final List<ScenarioProblem> notices;
  private final List<String> contained;
  private @Nullable Origin origin; // set once, before the file is handed out

  // Many runs differ in nothing but their seed, and to read a variant takes longer than some runs.
  private final Latest<List<String>, Scenario> scenarios = new Latest<>(VARIANTS_KEPT);
  private final Latest<List<String>, Map<String, Scenario>> controls = new Latest<>(VARIANTS_KEPT);
  private final Latest<Boolean, String> texts = new Latest<>(1);

  /**
   * The scenario of which a file was made.
   *
   * @param obstacles why the file does not read back to it; empty if it does
   */
  private record Origin(Scenario scenario, List<ScenarioProblem> obstacles) {}

  /**
   * Reads the scenario without mitigations.
   *
   * @param checksAll whether to check each mitigation and the control runs now, not when they are
   *     asked for
   */
  ScenarioFile(
      ScenarioDocument document, ModelCatalog catalog, Problems problems, boolean checksAll) {
    this(document, null, List.of(), catalog, problems, checksAll);
  }

  /**
   * Reads a scenario that was made of another file.
   *
   * @param also part of that file, whose references to the configuration count as uses
   * @param contained mitigations that are merged into the document already
   */
  private ScenarioFile(
      ScenarioDocument given,
      @Nullable Tree also,
      List<String> contained,
      ModelCatalog catalog,
      Problems problems,
      boolean checksAll) {
    this.given = given;
    this.contained = contained;
    this.experiments = new Experiments(given, catalog, problems);
    this.document = experiments.without();
    this.also = also == null ? given.get(Section.EXPERIMENTS) : also;
    this.catalog = catalog;
    readMitigations(problems);
    Problems base = new Problems();
    keep(List.of(), interpret(List.of(), base, true));
    problems.addAll(base);
    if (checksAll) {
      checkVariants(problems);
    }
    this.warnings = problems.warnings();
    this.notices = Stream.concat(experiments.notices().stream(), base.notices().stream()).toList();
  }

  /**
   * The file of a scenario that was built or changed in Java, or taken from another file.
   * Mitigations that are active in the scenario are part of the file's base, as in a run folder.
   *
   * <p>A scenario whose settings YAML cannot express has a file too, but no variants.
   *
   * @param catalog provides the engine's metrics; models are taken from the scenario, then from the
   *     catalog, then from the class path
   */
  public static ScenarioFile of(Scenario scenario, ModelCatalog catalog) {
    ModelCatalog models = catalog.including(scenario);
    ScenarioDocument old;
    try {
      old = scenario.document();
      ScenarioFile file = of(scenario, old, models);
      if (Objects.requireNonNull(file.origin).obstacles().isEmpty()) {
        return file;
      }
    } catch (ScenarioException unreadable) { // the scenario's constructor accepts any text
      old = new ScenarioDocument(Rendering.document(scenario));
    }
    ScenarioDocument written = Rewriting.whole(old, scenario);
    return of(scenario.with(scenario.timing(), written), written, models);
  }

  private static ScenarioFile of(Scenario scenario, ScenarioDocument written, ModelCatalog models) {
    Problems problems = new Problems();
    ScenarioFile file = new ScenarioFile(written, null, scenario.active(), models, problems, false);
    Location at = Location.of("scenario " + scenario.metadata().name());
    if (problems.errors().isEmpty()
        && !Rewriting.isSame(file.scenario(scenario.active()), scenario)) {
      problems.error(at, "Its settings do not read back from YAML.");
    }
    for (TopologyEntry<?> entry : scenario.topology()) {
      if (!models.standsFor(entry.model())) {
        problems.error(
            at,
            "Its entries use different models of one name (%s). Maybe name them apart?"
                .formatted(entry.model().name()));
      }
    }
    if (!problems.errors().isEmpty()) {
      problems.error(at, "The scenario cannot be patched, as it cannot be written as a file.");
    }
    file.origin = new Origin(scenario, problems.errors());
    return file;
  }

  /**
   * The file with a patch applied. As with {@code --set}, mitigations are applied afterwards and so
   * override it; each is checked when it is switched on.
   *
   * @throws ScenarioException if a path cannot be resolved, or the result cannot be run
   */
  public ScenarioFile patched(ScenarioPatch patch) {
    checkWritten();
    return derived(given.patched(patch));
  }

  /**
   * Returns a warning for each setting that a later one, the experiment or a mitigation overrides.
   *
   * @param settings {@code path=value}, as of {@code --set}
   * @param experiment one of this file's; null for none
   */
  public List<ScenarioProblem> overridden(
      List<String> settings, @Nullable String experiment, List<String> active) {
    if (settings.isEmpty()) {
      return List.of();
    }
    Problems ignored = new Problems(); // reading the variant reports them
    OverriddenValues values = new OverriddenValues(given, settings, this::isSecret);
    if (experiment != null) {
      values.then(
          "experiment (%s)".formatted(experiment),
          old -> new Experiments(old, catalog, ignored).file(experiment, ignored));
    }
    for (String name : active) {
      if (!contained.contains(name)) {
        values.then(
            "mitigation (%s)".formatted(name), old -> mitigated(old, name, List.of(), ignored));
      }
    }
    return values.warnings();
  }

  /**
   * The file with an entry whose model it need not know, in place of any of the same name.
   *
   * @throws ScenarioException if the result cannot be run
   */
  public ScenarioFile with(TopologyEntry<?> entry) {
    checkWritten();
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (Section section : List.of(Section.TOPOLOGY, Section.LOAD)) {
      if (given.names(section).contains(entry.name())) {
        patch = patch.remove(section.key + "." + entry.name());
      }
    }
    patch = patch.add(Section.TOPOLOGY.key, Rendering.value(entry));
    List<String> zones = scenario().entry(entry.name()).map(TopologyEntry::zones).orElse(List.of());
    if (entry.zones().isEmpty() && !zones.isEmpty()) {
      patch = patch.set("topology." + entry.name() + ".zones", zones);
    }
    return derived(given.patched(patch), catalog.with(entry.model()));
  }

  private ScenarioFile derived(ScenarioDocument changed) {
    return derived(changed, catalog);
  }

  private ScenarioFile derived(ScenarioDocument changed, ModelCatalog models) {
    Problems problems = new Problems();
    Tree uses = given.get(Section.EXPERIMENTS) == null ? also : null;
    ScenarioFile file = new ScenarioFile(changed, uses, contained, models, problems, false);
    problems.throwIfAny();
    return file;
  }

  private void checkWritten() {
    if (origin != null && !origin.obstacles().isEmpty()) {
      throw new ScenarioException(origin.obstacles());
    }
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
      ScenarioCheck.warnOfReach(name, variant, problems);
    }
    for (Experiment experiment : experiments.all()) {
      Problems own = new Problems();
      experiment(experiment.name(), own);
      problems.addElsewhere(own);
    }
  }

  private ScenarioFile experiment(String name, Problems problems) {
    return new ScenarioFile(
        experiments.file(name, problems), also, contained, catalog, problems, false);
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
    return texts.get(true, any -> document.text());
  }

  /** Whether {@code path=value} gives a value to a program, or has a secret. */
  public boolean isForProgram(String setting) {
    return reaches(GivenValues.ALL, setting);
  }

  /** Whether {@code path=value} gives a value to a Secret, or has a secret. */
  public boolean isSecret(String setting) {
    return reaches(GivenValues.OF_SECRETS, setting);
  }

  /**
   * Follows the value into the document: its path does not tell the kind of a manifest's object.
   */
  private boolean reaches(Pattern settings, String setting) {
    Problems problems = new Problems();
    Mapping patched = given.patched(PatchFormat.option(setting, problems), problems).root();
    boolean isLost = !problems.errors().isEmpty(); // as below a list that a later one has replaced
    Location option = PatchFormat.locationOf(setting);
    return new GivenValues(patched, settings)
        .all().stream().anyMatch(leaf -> isLost || leaf.value().location().equals(option));
  }

  /** A reader of other files that name the same models. */
  public ScenarioReader reader() {
    return new ScenarioReader(catalog);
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
   * Converts a mitigation to a remedy for a system that has others already, and keeps them.
   *
   * @throws ScenarioException if one does not exist, or they do not go together
   */
  public Remedy remedy(String mitigation, List<String> earlier) {
    List<String> all = new ArrayList<>(earlier);
    all.add(mitigation);
    return Remedy.of(mitigation, scenario(), scenario(earlier), scenario(all));
  }

  /**
   * A run of the scenario in which a remedy is applied.
   *
   * @param remedy the remedy to apply
   * @param at when it begins
   * @param duration length of the whole run
   */
  public Scenario applied(Remedy remedy, Duration at, Duration duration) {
    ScenarioDocument changed =
        document
            .without(Section.MITIGATIONS, Section.EXPECT, Section.TIMELINE)
            .with("duration", duration)
            .patched(remedy.at(at, document.names(Section.METHOD)));
    return derived(changed).scenario();
  }

  /** The warnings that every run shows, because it checks less than the file states. */
  public List<ScenarioProblem> notices() {
    return notices;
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
    if (origin != null && active.equals(contained)) {
      return origin.scenario();
    }
    checkWritten();
    return !contained.isEmpty() && active.equals(contained)
        ? scenario().merged(contained)
        : scenarios.get(List.copyOf(active), this::read);
  }

  private Scenario read(List<String> active) {
    Problems problems = new Problems();
    for (String name : active) {
      if (!contained.isEmpty()) {
        problems.error(
            document.root().location(),
            "The scenario was taken from its file with the mitigations (%s), and has no others. Maybe emulate the file?"
                .formatted(String.join(", ", contained)));
      } else if (!overlays.containsKey(name)) {
        problems.error(
            document.root().location(),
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
    Mapping spec = document.spec();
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
    ScenarioPatch patch = PatchFormat.mitigation(item, problems);
    patches.put(overlay.name(), patch);
    mitigations.add(
        new Mitigation(
            overlay.name(),
            overlay.description(),
            patch.paths(),
            overlay.combine(),
            overlay.recommended()));
  }

  /** The document with a mitigation, and those it combines, applied. */
  private ScenarioDocument mitigated(
      ScenarioDocument under, String name, List<String> open, Problems problems) {
    Forms.Overlay overlay = overlays.get(name);
    if (overlay == null) {
      return under; // reported when the file was read
    }
    List<String> opened = new ArrayList<>(open);
    opened.add(name);
    ScenarioDocument changed = under;
    for (String part : overlay.combine()) {
      if (opened.contains(part)) {
        problems.error(
            SourceLocations.in(document.spec())
                .ofWord(part, Section.MITIGATIONS.key, name, "combine"),
            "The mitigation (%s) includes itself through (%s).".formatted(part, name));
      } else {
        changed = mitigated(changed, part, opened, problems);
      }
    }
    return changed.patched(Objects.requireNonNull(patches.get(name)), problems);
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
    if (!(document.get(Section.MEASUREMENTS) instanceof Mapping measurements)) {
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
    ScenarioDocument changed =
        mitigated(active, problems).patched(PatchFormat.settings(minus), problems);
    return interpret(changed, active, problems, false);
  }

  private ScenarioDocument mitigated(List<String> active, Problems problems) {
    ScenarioDocument changed = document;
    for (String name : active) {
      changed = mitigated(changed, name, List.of(), problems);
    }
    return changed;
  }

  private Optional<Scenario> interpret(List<String> active, Problems problems, boolean warnings) {
    return interpret(mitigated(active, problems), active, problems, warnings);
  }

  private Optional<Scenario> interpret(
      ScenarioDocument changed, List<String> active, Problems problems, boolean warnings) {
    if (!(changed.root().get("spec") instanceof Mapping written)) {
      return Optional.empty();
    }
    SpecReader raw = new SpecReader(written, catalog, problems);
    Substitution substitution = new Substitution(raw.mapping(Section.CONFIGURATION), problems);
    Mapping spec =
        (Mapping)
            substitution.in(
                written.without(List.of(Section.CONFIGURATION.key, Section.MITIGATIONS.key)));
    if (warnings) {
      patches.values().forEach(patch -> PatchFormat.valuesOf(patch).forEach(substitution::in));
      if (also != null) {
        substitution.in(also);
      }
      substitution.warnOfUnused();
    }
    for (Shorthand shorthand : Shorthand.ALL) {
      spec = shorthand.expanded(spec, problems);
    }
    GivenValues.noteSecrets(changed.root().with("spec", written.location(), spec));
    return new ScenarioParts(changed, spec, catalog, problems).scenario(mitigations, active);
  }
}
