package dev.cascade.study.audit.gate;

import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An experiment between an old limit and a new one, on a bench for each side. Arithmetic only
 * chooses it; its runs decide.
 *
 * @param id that of its finding, such as {@code shorter-timeout/web/db}
 * @param causes the changed settings that it tries
 * @param condition what it assumes, as a clause after "If"
 * @param seconds the length of its runs, from the start of the triggers
 * @param rates null unless it compares capacities
 * @param objects whether a worse run is an objection; if not, its loss is only told
 */
public record Challenge(
    String id,
    String title,
    List<Difference> causes,
    String condition,
    Bench before,
    Bench after,
    List<Trigger> triggers,
    int seconds,
    @Nullable Rates rates,
    boolean objects) {
  /**
   * The requests a second of a comparison of capacities.
   *
   * @param between those of both benches
   * @param lighter the new side with a rate below its capacity
   * @param hasAllPods whether the headroom of the system shows this capacity
   */
  public record Rates(double between, double below, Bench lighter, boolean hasAllPods) {}

  public Part part() {
    return causes.get(0).part();
  }

  Experiment experiment() {
    return new Experiment(Experiment.Family.BETWEEN_LIMITS, List.of(), triggers);
  }
}
