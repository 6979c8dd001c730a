package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One series or kind of event that differs from its baseline in an episode, or a step. The facts of
 * a mechanism are listed in the order of time, which claims no cause.
 *
 * @param node the node of the system's graph at which it happened
 * @param name the step, the event, the limited thing, or the subject of the messages
 * @param at when it began
 * @param text a clause in the present tense, without a full stop
 * @param figure its count or its change, such as {@code 151ms → 3s}; may be empty
 * @param causes the facts that led to it
 * @param harmLink the evidence that it led directly to the episode's harm; null if it did not
 * @param minor whether a short account may leave it out; never true in a loop
 * @param place when a screen that lacks room gives it a row, from 1; 0 if it has no such place
 * @param reading null for a step, and in answers of 0.5
 */
public record Fact(
    Kind kind,
    Part part,
    String node,
    String name,
    Duration at,
    String text,
    String figure,
    List<Cause> causes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Evidence harmLink,
    boolean minor,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int place,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Reading reading) {
  public Fact {
    causes = List.copyOf(causes);
  }

  /** Whether it led directly to the episode's harm. */
  public boolean harms() {
    return harmLink != null;
  }

  /**
   * Whether each of its arrows from the shown facts passes one that began after it. A risen rate
   * has only the time of its first bin, so that tells nothing.
   */
  public boolean isFedLater(List<Fact> facts, IntPredicate isShown) {
    IntPredicate isLater = index -> facts.get(index).earliest().minus(at).toSeconds() >= 1;
    return reading != null
        && reading.statistic() != Reading.Statistic.RATE
        && !nearest(causes, facts, isShown).isEmpty()
        && nearest(causes, facts, isShown.or(isLater)).stream()
            .allMatch(cause -> isLater.test(cause.fact));
  }

  /** A sampled change has begun at some time in the tick before its first sample. */
  private Duration earliest() {
    return reading == null || reading.statistic() == Reading.Statistic.COUNT ? at : reading.from();
  }

  /**
   * Replaces each minor cause by the main fact that leads to nearly all of it, or else drops it.
   * The shares of several steps are added up for that.
   */
  public static List<Cause> nearestMain(List<Cause> causes, List<Fact> facts) {
    return nearest(causes, facts, index -> !facts.get(index).minor);
  }

  /** The same for any choice of facts, by their indexes. */
  public static List<Cause> nearest(List<Cause> causes, List<Fact> facts, IntPredicate isShown) {
    Map<Integer, Cause> found = new TreeMap<>();
    for (Deque<Cause> open = new ArrayDeque<>(causes); !open.isEmpty(); ) {
      Cause cause = open.remove();
      // A folder may have been edited, and minor facts may form a cycle.
      if (cause.fact >= 0
          && cause.fact < facts.size()
          && found.putIfAbsent(cause.fact, cause) == null
          && !isShown.test(cause.fact)) {
        List<Cause> own = facts.get(cause.fact).causes;
        List<Cause> steps = own.stream().filter(one -> one.isStepIn(facts)).toList();
        boolean isOfSteps = steps.stream().mapToDouble(Cause::share).sum() >= Cause.NEARLY_ALL;
        for (Cause next : own) {
          if (next.isNearlyAll() || (isOfSteps && steps.contains(next))) {
            open.add(
                next.evidence.compareTo(cause.evidence) > 0
                    ? next
                    : new Cause(next.fact, cause.evidence));
          }
        }
      }
    }
    return found.values().stream().filter(cause -> isShown.test(cause.fact)).toList();
  }

  /** Kinds of facts. */
  public enum Kind {
    /** A step of the method. */
    STEP,
    /** A program decided or noticed something, or its state changed. */
    EVENT,
    /** A limited thing ran out. */
    LIMIT,
    /** Calls failed or were slow. */
    CALL,
    /** Retries, reconnects, or a rate that rose or fell. */
    LOAD
  }

  /** The parts of a mechanism. */
  public enum Part {
    /** A main fact, or one that leads to the harm. */
    CHAIN,
    LOOP,
    /** An effect of the loop, or work that waits for what other work holds. */
    SPREAD,
    /** A further change, from which no link leads to the harm. */
    ALSO
  }

  /** The kinds of evidence for a link. */
  public enum Evidence {
    /** Messages and timers led from the one to the other. */
    MESSAGE,
    /** Work held the limited thing, or waited for it or for the call. */
    WAIT,
    /** A run without the cause lost the effect. */
    CUT,
    /** Only in answers of 0.5: the replicas that the cause named stopped getting requests. */
    REMOVAL,
    /** Only in answers of 0.5: inferred from the order of events about one host or pod. */
    SEQUENCE,
    /** Only in answers of 0.5: inferred from an earlier change of the same program. */
    STATE;

    /** Whether the link was concluded from the order of changes, and not observed. */
    public boolean isInferred() {
      return compareTo(SEQUENCE) >= 0;
    }
  }

  /**
   * A link of the graph.
   *
   * @param fact the cause's index in the mechanism
   * @param share the part of the effect for which it was recorded, 0 to 1; 0 in answers of 0.5
   */
  public record Cause(int fact, Evidence evidence, double share) {
    /** Share from which an effect stands for its cause. */
    public static final double NEARLY_ALL = 0.8;

    public Cause(int fact, Evidence evidence) {
      this(fact, evidence, 0);
    }

    private boolean isStepIn(List<Fact> facts) {
      return fact >= 0 && fact < facts.size() && facts.get(fact).kind == Kind.STEP;
    }

    boolean isNearlyAll() {
      return share == 0 || share >= NEARLY_ALL;
    }
  }
}
