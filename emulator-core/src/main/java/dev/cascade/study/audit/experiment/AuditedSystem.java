package dev.cascade.study.audit.experiment;

import dev.cascade.property.PropertySpec;
import dev.cascade.property.Severity;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A system under audit: a scenario's topology, load and standing properties, without its steps. */
public final class AuditedSystem {
  public final Outline outline;

  /** The scenario's properties that no run of an audit can judge. */
  public final List<String> unjudged;

  private final Emulation emulation;
  private final ScenarioDocument document;
  private @Nullable SingleExperiments experiments;
  private @Nullable List<GuessedValue> guesses;

  private AuditedSystem(Emulation emulation, List<String> unjudged) {
    this.emulation = emulation;
    this.unjudged = unjudged;
    this.document = ScenarioDocument.parse("the scenario", emulation.scenario().merged());
    this.outline = new Outline(emulation.scenario(), document);
  }

  public static AuditedSystem of(Emulation given) {
    Scenario scenario = given.scenario();
    List<String> unjudged =
        scenario.properties().stream()
            .filter(
                property ->
                    !scenario.thresholds().containsKey(property.name())
                        && !isStanding(property, scenario))
            .map(PropertySpec::name)
            .toList();
    ScenarioDocument whole = ScenarioDocument.parse(scenario.metadata().name(), scenario.merged());
    List<Tree> kept =
        whole.items(Section.PROPERTIES).stream()
            .filter(
                item ->
                    item instanceof Mapping property && !unjudged.contains(property.text("name")))
            .toList();
    String text =
        whole
            .without(
                Section.METHOD,
                Section.ROLLBACKS,
                Section.SURVIVES,
                Section.STEADY_STATE,
                Section.TIMELINE,
                Section.MEASUREMENTS,
                Section.MITIGATIONS,
                Section.EXPERIMENTS,
                Section.EXPECT)
            .withItems(Section.PROPERTIES, kept)
            .scheduled(null)
            .text();
    ScenarioFile file =
        given
            .file()
            .reader()
            .readToRun(new ScenarioSource(scenario.metadata().name(), text), Overrides.NONE);
    return new AuditedSystem(
        Emulation.of(file, List.of(), scenario.timing().seed()).options(given.options()), unjudged);
  }

  /** Whether a property must hold at any time, whatever the scenario's own steps do. */
  private static boolean isStanding(PropertySpec property, Scenario scenario) {
    String condition = property.always() != null ? property.always() : property.never();
    return condition != null
        && property.when() == null
        && property.severity() == Severity.ERROR
        && !condition.contains("seconds()")
        && Stream.concat(
                Stream.concat(scenario.method().stream(), scenario.rollbacks().stream())
                    .map(MethodStep::name),
                scenario.stepsSwitchedOff().stream())
            .noneMatch(
                step ->
                    condition.equals(step)
                        || condition.contains("event('" + step + "'")
                        || condition.contains("event(\"" + step + "\""));
  }

  /**
   * The system with a values file merged in.
   *
   * @throws ScenarioException if that makes it invalid
   */
  public AuditedSystem with(String values) {
    return new AuditedSystem(
        emulation.with(PatchFormat.values(ScenarioDocument.parse("values", values).root())),
        unjudged);
  }

  /**
   * The emulation with other timing and steps.
   *
   * @throws ScenarioException if a step does not fit the system
   */
  public Emulation staged(ScenarioPatch patch) {
    return emulation.with(patch);
  }

  /**
   * Another system, read with the same models.
   *
   * @throws ScenarioException if the text is invalid
   */
  public AuditedSystem other(String text) {
    ScenarioFile file =
        emulation.file().reader().readToRun(new ScenarioSource("bench", text), Overrides.NONE);
    return new AuditedSystem(
        Emulation.of(file, List.of(), 1).options(emulation.options()), List.of());
  }

  /** The single experiments that its outline calls for. */
  public SingleExperiments experiments() {
    if (experiments == null) {
      experiments = new SingleExperiments(outline);
    }
    return experiments;
  }

  /** The scenario's guesses, which are kept because finding them parses its text. */
  public List<GuessedValue> guesses() {
    if (guesses == null) {
      guesses = scenario().guesses();
    }
    return guesses;
  }

  public Scenario scenario() {
    return emulation.scenario();
  }

  public ScenarioDocument document() {
    return document;
  }

  public double cores() {
    return outline.parts.values().stream().mapToDouble(Part::cores).sum();
  }

  public int replicas() {
    return outline.parts.values().stream().mapToInt(Part::replicas).sum();
  }
}
