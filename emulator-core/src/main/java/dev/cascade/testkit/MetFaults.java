package dev.cascade.testkit;

import dev.cascade.fault.Fault;
import dev.cascade.run.MissedFault;
import dev.cascade.run.method.RequestRouters;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The check behind {@code metAllFaults()}. */
final class MetFaults {
  private MetFaults() {}

  /**
   * Returns why it is not shown that requests met all faults; null if it is. Warns of the faults
   * that may have been met only at a proxy.
   *
   * @param isDone whether a step was performed
   * @param hasRefused whether a real port has refused connections
   */
  static @Nullable String problem(
      Scenario scenario,
      Predicate<MethodStep> isDone,
      List<MissedFault> unmet,
      boolean hasRefused) {
    List<String> required =
        unmet.stream().filter(fault -> !fault.optional()).map(MissedFault::unmetWords).toList();
    if (!required.isEmpty()) {
      return "Expected requests to meet all faults. " + String.join(" ", required);
    }
    boolean isAnyMet = false;
    RequestRouters routers = new RequestRouters(scenario, new FaultReach(scenario));
    for (MethodStep step : scenario.method()) {
      if (step.deed() instanceof MethodStep.Inject inject && isDone.test(step)) {
        Fault fault = inject.fault();
        if (hasRefused && fault.mayRefuseConnections()) {
          return "It is unknown whether a request met the fault `%s` (%s): the port refused connections, and such attempts are not seen. Maybe assert on the client's exception instead?"
              .formatted(step.name(), fault.describe());
        }
        boolean isMet =
            (!fault.repairs() || fault instanceof Fault.Restart)
                && unmet.stream().noneMatch(one -> one.step().equals(step.name()));
        if (isMet && routers.standBefore(fault)) {
          Warnings.print(
              RunningTest.name(),
              "The fault `%s` counts as met once a request reaches a proxy or cluster before its target, even if it is then routed elsewhere. Maybe assert on the fault's effect too?"
                  .formatted(step.name()));
        }
        isAnyMet |= isMet;
      }
    }
    return isAnyMet
        ? null
        : "Expected requests to meet a fault, but none was injected%s. Maybe inject() one, or assert on the variant that runs?"
            .formatted(unmet.isEmpty() ? "" : " except optional ones that were not met");
  }
}
