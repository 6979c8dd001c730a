package dev.cascade.run.why;

import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.WorkCounts;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why a property was violated: what led to the last changes of its series before the violation. It
 * repeats the run up to there, on one shard, and writes down what caused what.
 *
 * @param property that was violated
 * @param violation when first
 * @param seed the series, or event, whose changes are explained; empty if none changed
 * @param changes how many of its changes are
 * @param perSecondBefore how often it changed before the first step; null if there was none
 * @param perSecondAfter how often since
 * @param deeds what the method did until then, in order
 * @param steps the chain, from its triggers and beginnings to the changes
 * @param path numbers of the steps on one path from a trigger to the changes; may be empty
 * @param events state changes since the first deed, by name
 * @param drops what fell since
 * @param inHandBefore requests that processes had before the first deed, by place
 * @param inHand the same at the violation
 * @param work of the time since the first deed
 * @param workBefore of the time before
 * @param forgotten turns at the beginning that are not in the chain, as there were too many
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
   * What the method did.
   *
   * @param at when
   * @param name of the step
   * @param what it did, and to whom
   * @param number its own step of the chain, if it reached that by state alone; else 0
   * @param leadsTo steps of the chain that its messages led to
   * @param strikes steps of the chain that ran at what it struck; none of one that sends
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
    return new WhyRun(scenario, firstViolations).explain();
  }
}
