package dev.cascade.study.audit.execution;

import dev.cascade.analysis.harm.MessageCounts;
import dev.cascade.study.audit.system.Flow;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The harm that a system does to itself as time passes, as by a crash loop or a growing backlog.
 *
 * @param usual its undisturbed run
 * @param control the same, as long as a lengthened experiment
 */
record Drift(Observation usual, Observation control) {
  /**
   * Whether the harm of a lengthened experiment may be drift, and so is worth a control run.
   * Nothing announces a leak, so the first seed always gets one.
   */
  static boolean mayExplain(Effect effect, Observation usual, boolean isFirstSeed) {
    return effect.harms().stream()
        .anyMatch(
            harm -> isFirstSeed || harm.flow().hasMessages() || usual.podEffects().isUnderWay());
  }

  /** The flows of a lengthened run whose late harm is drift. */
  private List<Flow> flowsIn(Observation longer) {
    return longer.all().stream().filter(this::explains).map(Observation.Counts::flow).toList();
  }

  /** Those of them whose requests fail or are slow in the control run, and not just fewer. */
  List<Flow> failingFlowsIn(Observation longer) {
    return flowsIn(longer).stream()
        .filter(flow -> isHarmed(Objects.requireNonNull(control.of(flow)).withoutMissing()))
        .toList();
  }

  /** A lengthened run, in which what the control run also shows is taken from the first run. */
  Observation removedFrom(Observation longer, Observation first) {
    List<Flow> drifting = flowsIn(longer);
    if (drifting.isEmpty() || first.problem() != null) {
      return longer;
    }
    Observation causes =
        longer.all().stream().anyMatch(one -> !drifting.contains(one.flow()) && isHarmed(one))
            ? longer
            : first;
    return new Observation(
        null,
        false,
        longer.flows().stream()
            .map(
                one ->
                    drifting.contains(one.flow())
                        ? Objects.requireNonNullElse(first.of(one.flow()), one)
                        : one)
            .toList(),
        longer.queues().stream()
            .map(
                one -> drifting.contains(Flow.ofMessages(one.node())) ? sameQueue(first, one) : one)
            .toList(),
        longer.violated().stream()
            .filter(name -> first.violated().contains(name) || !control.violated().contains(name))
            .toList(),
        causes.saturated(),
        causes.flooded(),
        causes.resource(),
        causes.chain(),
        causes.mechanism(),
        causes.sustainedBy(),
        longer.callSeconds(),
        causes.events(),
        longer.podEffects(),
        longer.occasions());
  }

  private static MessageCounts sameQueue(Observation run, MessageCounts queue) {
    return run.queues().stream()
        .filter(one -> one.node().equals(queue.node()))
        .findFirst()
        .orElse(queue);
  }

  /** Whether a flow suffers about as much without the trigger, after the usual run's end. */
  private boolean explains(Observation.Counts counts) {
    Observation.Counts before = usual.of(counts.flow());
    Observation.Counts alone = control.of(counts.flow());
    if (before == null || alone == null || !isHarmed(alone)) {
      return false;
    }
    int from = before.ended().size();
    return badFrom(counts, from) <= Effect.WORSE_FACTOR * badFrom(alone, from);
  }

  private boolean isHarmed(Observation.Counts counts) {
    Observation.Counts before = usual.of(counts.flow());
    return before != null && Harm.of(counts, before, false) != null;
  }

  private static int badFrom(Observation.Counts counts, int bucket) {
    return IntStream.range(bucket, counts.ended().size()).map(counts::bad).sum();
  }
}
