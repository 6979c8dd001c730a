package dev.cascade.scenario;

import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.FaultSpaceCopy;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Branch;
import dev.cascade.schedule.Schedule;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts drawn faults into a scenario as ordinary steps, and takes them out again. */
public final class DrawnSteps {
  /** Begins the names of these steps; a scenario that draws faults may have no such name. */
  static final String PREFIX = "drawn-";

  private DrawnSteps() {}

  /** The name of the step of a run's fault, counted from 0. */
  public static String name(int index) {
    return PREFIX + (index + 1);
  }

  /** The drawn faults in a scenario's method. */
  public static List<DrawnFault> of(Scenario scenario) {
    return scenario.method().stream().flatMap(step -> drawn(step).stream()).toList();
  }

  /** The moments from which a run of a scenario draws its faults anew. */
  public static List<Branch> branches(Scenario scenario) {
    Schedule schedule = scenario.timing().schedule();
    return schedule == null ? List.of() : schedule.branches();
  }

  /**
   * The scenario of one run of a search. Its text is written once, which is a tenth of a small run.
   */
  public static Scenario seeded(Scenario scenario, long seed, Schedule schedule) {
    return scenario.with(
        scenario.timing().seed(seed).schedule(schedule),
        scenario.document().with("seed", seed).scheduled(schedule));
  }

  /** The fault of a step; empty if it was not drawn. */
  public static Optional<DrawnFault> drawn(MethodStep step) {
    return step.name().startsWith(PREFIX) ? DrawnFault.of(step) : Optional.empty();
  }

  /** The scenario with these in place of its drawn faults. It draws no others. */
  public static Scenario fixed(Scenario scenario, List<DrawnFault> faults) {
    FaultSpace space = Objects.requireNonNull(scenario.faults());
    return with(
        scenario,
        FaultSpaceCopy.of(space)
            .draw(false)
            .progressWithin(space.progressBound(scenario.timing().measured()))
            .build(),
        faults);
  }

  /** The scenario without its drawn faults, and with this space of faults. */
  public static Scenario drawing(Scenario scenario, FaultSpace space) {
    return with(scenario, space, List.of());
  }

  private static Scenario with(Scenario scenario, FaultSpace space, List<DrawnFault> faults) {
    Schedule schedule = scenario.timing().schedule();
    if (schedule != null && !schedule.branches().isEmpty()) {
      return with(scenario.schedule(schedule.branches(List.of())), space, faults);
    }
    ScenarioDocument document = scenario.document();
    List<MethodStep> steps = new ArrayList<>(scenario.method());
    List<Tree> items = new ArrayList<>(document.items(Section.METHOD));
    List<String> old =
        steps.stream().filter(step -> drawn(step).isPresent()).map(MethodStep::name).toList();
    steps.removeIf(step -> old.contains(step.name()));
    items.removeIf(
        item ->
            item instanceof Tree.Mapping step && old.contains(String.valueOf(step.text("name"))));
    List<String> taken =
        steps.stream().map(MethodStep::name).toList(); // such as one edited by hand
    Iterator<String> names =
        Stream.iterate(0, i -> i + 1)
            .map(DrawnSteps::name)
            .filter(name -> !taken.contains(name))
            .iterator();
    for (DrawnFault fault : faults) {
      MethodStep step = fault.step(names.next(), scenario);
      steps.add(step);
      items.add(item(step.name(), fault.keys()));
    }
    return ScenarioCopy.of(scenario)
        .faults(space)
        .method(steps)
        .merged(document.with(Section.SURVIVES.key, space).withItems(Section.METHOD, items).text())
        .build();
  }

  /**
   * The patch that adds faults as {@link DrawnFault#yaml} writes them.
   *
   * @throws ScenarioException if one is no mapping in YAML
   */
  public static ScenarioPatch adding(List<String> faults) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (int i = 0; i < faults.size(); i++) {
      patch =
          patch.add(
              Section.METHOD.key,
              item(name(i), ScenarioDocument.parse("fault " + (i + 1), faults.get(i)).root()));
    }
    return patch;
  }

  private static Tree item(String name, Tree.Mapping fault) {
    Map<String, @Nullable Object> keys = new LinkedHashMap<>();
    keys.put("name", name);
    fault.entries().forEach((key, entry) -> keys.put(key, entry.value()));
    keys.put("optional", true);
    return RecordWriter.mapping(keys);
  }
}
