package dev.cascade.run.why;

import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.WorkCounts;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Run;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Explains a property's violation by the causes of the last changes to its series. It is built by
 * replaying the run up to the violation on one shard, with causality recorded.
 *
 * @param property the violated property
 * @param violation time of the first violation
 * @param seed the series, or event, whose changes are explained; empty if none changed
 * @param changes number of changes explained
 * @param perSecondBefore how often it changed before the first step; null if there was none
 * @param perSecondAfter how often it changed after the first step
 * @param deeds the method steps executed until the violation, in order
 * @param steps the causal chain, from its triggers and roots to the changes
 * @param path numbers of the steps on one path from a trigger to the changes; may be empty
 * @param events counts of state changes since the first method step, by name
 * @param drops messages dropped since the first method step
 * @param inHandBefore requests in progress before the first method step, by place
 * @param inHand requests in progress at the violation, by place
 * @param work work done since the first method step
 * @param workBefore work done before the first method step
 * @param forgotten number of early turns missing from the chain because the log was full
 */
public record Why(
    PropertySpec property,
    Duration violation,
    String seed,
    int changes,
    @Nullable Double perSecondBefore,
    double perSecondAfter,
    List<Deed> deeds,
    List<WhyChain.Step> steps,
    List<Integer> path,
    Map<String, Long> events,
    Map<MessageCounts.Drop, Long> drops,
    Map<String, Long> inHandBefore,
    Map<String, Long> inHand,
    WorkCounts work,
    WorkCounts workBefore,
    int forgotten) {

  /**
   * An executed method step and its links to the causal chain.
   *
   * @param at time of the step
   * @param name name of the step
   * @param what its action and target
   * @param number its own step number in the chain if it is linked through state only; otherwise 0
   * @param leadsTo steps of the chain that its messages led to
   * @param strikes steps of the chain that ran at its targets; empty if {@code touches} is not
   * @param touches steps of the chain at processes that its messages had reached before
   */
  public record Deed(
      Duration at,
      String name,
      String what,
      int number,
      List<Integer> leadsTo,
      List<Integer> strikes,
      List<Integer> touches) {}

  /**
   * Repeats a run up to the first violation of a property.
   *
   * @throws UnsupportedScenarioException if there is no such property
   */
  public static Why of(Scenario scenario, String property, Duration firstViolation) {
    return Objects.requireNonNull(ofAll(scenario, Map.of(property, firstViolation)).get(property));
  }

  /**
   * Repeats a run once for several properties, up to the last of their first violations.
   *
   * @param firstViolations when each was violated first, by name
   * @return the reasons by name
   * @throws UnsupportedScenarioException if there is no such property
   */
  public static Map<String, Why> ofAll(Scenario scenario, Map<String, Duration> firstViolations) {
    return ofAll(scenario, firstViolations, Run.Check.NONE);
  }

  /** As {@link #ofAll(Scenario, Map)}, checking that the repeat is the run to be explained. */
  public static Map<String, Why> ofAll(
      Scenario scenario, Map<String, Duration> firstViolations, Run.Check check) {
    return new WhyRun(scenario, firstViolations).explain(check);
  }
}
