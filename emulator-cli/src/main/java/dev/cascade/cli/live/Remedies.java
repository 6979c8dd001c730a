package dev.cascade.cli.live;

import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The scenario's mitigations as steps of a running system, derived as for {@code rescue} and for a
 * drill's comparison.
 */
final class Remedies {
  private final ScenarioFile file;
  private final Map<String, Remedy> known = new LinkedHashMap<>();

  /** Derives the remedies of a scenario in which nothing was done by hand. */
  Remedies(ScenarioFile file) {
    this.file = file;
    for (Mitigation mitigation : file.mitigations()) {
      try {
        known.put(mitigation.name(), file.remedy(mitigation.name()));
      } catch (ScenarioException invalid) {
        // It is not offered; switching it on from the start reports the error.
      }
    }
  }

  /** The remedy of a mitigation; null if the mitigation is invalid or does not exist. */
  @Nullable Remedy find(String name) {
    return known.get(name);
  }

  /** Whether a running system can take a mitigation. */
  boolean isPossible(String name) {
    Remedy remedy = find(name);
    return remedy != null && remedy.obstacles().isEmpty();
  }

  /** The mitigations that a scenario applies by steps, in the order of these steps. */
  List<String> appliedIn(Scenario scenario) {
    List<String> original = file.scenario().method().stream().map(MethodStep::name).toList();
    return scenario.method().stream()
        .map(MethodStep::name)
        .filter(step -> !original.contains(step))
        .flatMap(
            step ->
                known.values().stream()
                    .filter(remedy -> remedy.obstacles().isEmpty() && remedy.steps().contains(step))
                    .map(Remedy::name)
                    .limit(1))
        .distinct()
        .filter(name -> !scenario.active().contains(name))
        .toList();
  }

  /**
   * The steps that add a mitigation to those that a scenario has already.
   *
   * @throws RefusedException if the running system cannot take it
   */
  Remedy next(String name, Scenario scenario) {
    List<String> earlier = new ArrayList<>(scenario.active());
    earlier.addAll(appliedIn(scenario));
    if (earlier.contains(name)) {
      throw new RefusedException(400, "The mitigation (%s) is applied already.".formatted(name));
    }
    Remedy remedy = earlier.isEmpty() ? file.remedy(name) : file.remedy(name, earlier);
    if (!remedy.obstacles().isEmpty()) {
      throw new RefusedException(
          400,
          "The mitigation (%s) cannot be applied now: %s."
              .formatted(name, String.join("; ", remedy.obstacles())));
    }
    return remedy;
  }
}
