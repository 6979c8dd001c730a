package dev.cascade.study.rescue;

import dev.cascade.node.MetricInfo;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.property.PropertySpec;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.StudyException;
import dev.cascade.study.sweep.Staircase;
import java.time.Duration;
import java.util.List;

/**
 * The question how late each mitigation would still have ended an outage.
 *
 * @param file the scenario of the run that went wrong
 * @param mitigations the mitigations to apply; empty for all
 * @param from the first moment to try
 * @param until the last moment to try
 * @param within how long the system has to recover after a remedy
 * @param violated the names of the properties that the run violated
 */
public record RescuePlan(
    ScenarioFile file,
    List<String> mitigations,
    Duration from,
    Duration until,
    Duration within,
    List<String> violated) {

  /** The system must be healthy for the last quarter of the time that it has to recover. */
  private static final int CALM_PART = 4;

  /** Checks the moments, and throws a {@link StudyException} if they are out of order. */
  public RescuePlan {
    mitigations = List.copyOf(mitigations);
    violated = List.copyOf(violated);
    if (until.compareTo(from) < 0) {
      throw new StudyException(
          "The --until (%s) is before the --from (%s)."
              .formatted(DurationText.format(until), DurationText.format(from)));
    }
  }

  /** The test of whether a run has recovered. */
  public RecoveryCheck recovery() {
    List<PropertySpec> properties =
        Staircase.judged(file.scenario()).stream()
            .filter(property -> violated.contains(property.name()))
            .toList();
    return new RecoveryCheck(properties, within.dividedBy(CALM_PART));
  }

  /** The scenario in which a remedy is applied at a moment. */
  public Scenario applied(Remedy remedy, Duration at) {
    return file.applied(remedy, at, at.plus(within));
  }

  /** Whether a remedy does more than configure entries that are no loads. */
  boolean mayChangeDemand(Remedy remedy) {
    List<MethodStep> before = file.scenario().method();
    return applied(remedy, from).method().stream()
        .filter(step -> before.stream().noneMatch(step::isSameAs))
        .anyMatch(
            step ->
                !(step.deed() instanceof MethodStep.Configure configure)
                    || configure.entry().model().metrics().stream()
                        .map(MetricInfo::role)
                        .anyMatch(role -> role == Role.USER_REQUESTS || role == Role.USER_DATA));
  }

  List<Remedy> remedies() {
    List<String> names =
        mitigations.isEmpty()
            ? file.mitigations().stream().map(Mitigation::name).toList()
            : mitigations;
    if (names.isEmpty()) {
      throw new StudyException(
          "The run's scenario has no mitigations to apply. Maybe it was run with --mitigation,"
              + " which are merged into it? Then rescue a run without.");
    }
    return names.stream().distinct().map(file::remedy).toList();
  }
}
