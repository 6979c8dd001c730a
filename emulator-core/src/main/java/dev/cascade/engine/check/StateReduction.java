package dev.cascade.engine.check;

import dev.cascade.node.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes states while a condition stays false for the same reason.
 *
 * <p>A removal can cause a violation of its own: "each ack is stored" is false for any ack once its
 * store is gone. So a type stays whole if the condition is false without it. Among the others, it
 * first finds a cure: a few states without which the condition holds. A removal counts only if the
 * same cure still works. The result is dropped if a removed state would make it hold again.
 */
final class StateReduction {
  /** Tests for one reduction: enough to find a dozen states among a million by halving. */
  private static final int TRIALS_MAX = 600;

  /** States that those tests may get together; a guess at a second of work. */
  private static final int STATES_MAX = 5_000_000;

  /** The latest removed states that are put back, one at a time, to check the result. */
  private static final int RETURNED_MAX = 64;

  /** States of context for each type: the current ones of a small cluster, or two past ones. */
  private static final int CURRENT_MAX = 5;

  private static final int PAST_MAX = 2;

  private final Predicate<World> condition;
  private final Reading reading;
  private final Object failure;
  private final Set<PublishedState> fixed = setOf(List.of());
  private final int trialsMax;
  private int trials;

  private enum Result {
    HOLDS,
    FALSE,
    BROKEN
  }

  StateReduction(Predicate<World> condition, Reading reading) {
    this.condition = condition;
    this.reading = reading;
    int states = reading.answers().values().stream().mapToInt(List::size).sum();
    this.trialsMax = Math.min(TRIALS_MAX, STATES_MAX / Math.max(1, states));
    this.failure = test(any -> true);
  }

  /**
   * Returns the evidence; empty if no states can be singled out.
   *
   * @param trigger the state whose publish made the condition false, if one did
   */
  Optional<Evidence> evidence(@Nullable PublishedState trigger) {
    if (failure == Result.HOLDS || failure == Result.BROKEN) {
      return Optional.empty();
    }
    List<PublishedState> context = fixContext();
    List<PublishedState> read = byTime(reading.answers().values().stream().flatMap(List::stream));
    List<PublishedState> all = without(read, fixed);
    Predicate<List<PublishedState>> cures = some -> testWith(without(all, some)) == Result.HOLDS;
    List<PublishedState> cure = reduced(all, cures);
    if (!cures.test(cure)) {
      return Optional.empty();
    }
    List<PublishedState> core =
        reduced(all, some -> failsWith(some) && testWith(without(some, cure)) == Result.HOLDS);
    if (!failsWith(core)
        || !latest(without(all, core), Math.min(RETURNED_MAX, trialsMax)).stream()
            .allMatch(one -> failsWith(Stream.concat(core.stream(), Stream.of(one)).toList()))) {
      return Optional.empty();
    }
    List<PublishedState> guilty =
        byTime(
            Stream.concat(core.stream(), Stream.ofNullable(trigger).filter(setOf(read)::contains)));
    List<PublishedState> shown = latest(guilty, PublishedStates.SHOWN_MAX);
    return Optional.of(
        new Evidence(
            shown,
            guilty.size() - shown.size(),
            latest(without(context, guilty), PublishedStates.SHOWN_MAX)));
  }

  /** Fixes the types that the condition is false without, and returns their latest states. */
  private List<PublishedState> fixContext() {
    List<PublishedState> context = new ArrayList<>();
    reading
        .answers()
        .forEach(
            (query, states) -> {
              if (test(Predicate.not(setOf(states)::contains)).equals(failure)) {
                fixed.addAll(states);
                context.addAll(latest(states, query.isCurrent() ? CURRENT_MAX : PAST_MAX));
              }
            });
    return byTime(context.stream());
  }

  /** Removes ever smaller chunks, the oldest first, while the rest suffices. */
  private List<PublishedState> reduced(
      List<PublishedState> all, Predicate<List<PublishedState>> suffices) {
    List<PublishedState> kept = all;
    trials = 0;
    for (int chunk = Integer.highestOneBit(all.size()); chunk > 0; chunk /= 2) {
      int from = 0;
      while (from < kept.size() && trials < trialsMax) {
        List<PublishedState> fewer = new ArrayList<>(kept);
        fewer.subList(from, Math.min(kept.size(), from + chunk)).clear();
        if (suffices.test(fewer)) {
          kept = fewer;
        } else {
          from += chunk;
        }
      }
    }
    return kept;
  }

  private boolean failsWith(List<PublishedState> states) {
    return testWith(states).equals(failure);
  }

  private Object testWith(List<PublishedState> states) {
    Set<PublishedState> kept = setOf(states);
    return test(state -> kept.contains(state) || fixed.contains(state));
  }

  /** Returns a {@link Result}, or the place of the assertion that failed. */
  private Object test(Predicate<PublishedState> isKept) {
    trials++;
    try {
      return condition.test(reading.keeping(isKept)) ? Result.HOLDS : Result.FALSE;
    } catch (Reading.Unasked passed) {
      return Result.HOLDS;
    } catch (AssertionError refuted) {
      return Stream.of(refuted.getStackTrace())
          .takeWhile(frame -> !frame.getClassName().equals(StateReduction.class.getName()))
          .toList();
    } catch (RuntimeException | StackOverflowError unprepared) {
      return Result.BROKEN;
    }
  }

  /** Two publishes of one turn can be equal. */
  private static Set<PublishedState> setOf(Collection<PublishedState> states) {
    Set<PublishedState> set = Collections.newSetFromMap(new IdentityHashMap<>());
    set.addAll(states);
    return set;
  }

  private static List<PublishedState> without(
      List<PublishedState> all, Collection<PublishedState> some) {
    return all.stream().filter(Predicate.not(setOf(some)::contains)).toList();
  }

  private static List<PublishedState> byTime(Stream<PublishedState> states) {
    return states
        .filter(setOf(List.of())::add)
        .sorted(Comparator.comparingLong(PublishedState::timeNanos))
        .toList();
  }

  private static List<PublishedState> latest(List<PublishedState> all, int count) {
    return all.subList(Math.max(0, all.size() - count), all.size());
  }
}
