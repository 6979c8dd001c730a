package dev.cascade.history;

import dev.cascade.history.Linearizability.Outcome;
import dev.cascade.history.RecordedOperation.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a violation to a core: completed calls that have no order, whichever of the other calls
 * took effect. Each reduction is proved by a search, so no omitted call can resolve the conflict.
 */
final class Conflict {
  /** Operations to show: as many as a reader can order by hand. */
  private static final int SHOWN_MAX = 8;

  /**
   * The operations to show, by their start.
   *
   * @param complete whether they include the whole core
   */
  record Selection(List<RecordedOperation> operations, boolean complete) {}

  private final List<Call> all;
  private final List<Call> calls;
  private final Call culprit;
  private final Budget budget;
  private final boolean general;

  Conflict(List<RecordedOperation> history, Call culprit, Budget budget) {
    this.culprit = culprit;
    this.budget = budget;
    all = history.stream().map(Call::of).toList();
    calls =
        all.stream()
            .filter(
                call -> call.recorded().status() != Status.FAILED && call.start() < culprit.end())
            .toList();
    general = calls.stream().anyMatch(call -> call.effect().shape() == Effect.Shape.GENERAL);
  }

  Selection select() {
    List<Call> core = core();
    Set<Call> shown = new LinkedHashSet<>();
    shown.add(culprit);
    writers(culprit).stream().limit(2).forEach(shown::add);
    shown.addAll(core);
    boolean complete = shown.size() <= SHOWN_MAX;
    core.stream()
        .limit(SHOWN_MAX)
        .flatMap(call -> writers(call).stream().limit(2))
        .forEach(shown::add);
    if (general) {
      // Any of these may have contributed to a value.
      calls.stream()
          .filter(call -> !call.effect().isReadOnly())
          .sorted(Comparator.comparingLong(Call::start).reversed())
          .forEach(shown::add);
      complete = shown.size() <= SHOWN_MAX;
    }
    return new Selection(
        shown.stream()
            .limit(SHOWN_MAX)
            .sorted(Comparator.comparingLong(Call::start))
            .map(Call::recorded)
            .toList(),
        complete);
  }

  /** Returns the core without the culprit, latest first. It is minimal if the budget suffices. */
  private List<Call> core() {
    List<Call> core =
        calls.stream()
            .filter(call -> call.required() && call.start() != culprit.start())
            .sorted(Comparator.comparingLong(Call::end).reversed())
            .toList();
    for (int size = 0; size < core.size(); size = 2 * size + 1) {
      if (conflicts(core.subList(0, size))) {
        core = core.subList(0, size);
      }
    }
    for (int chunk = Integer.highestOneBit(core.size()); chunk > 0; chunk /= 2) {
      for (int to = core.size(); to > 0 && !budget.isSpent(); to -= chunk) {
        List<Call> fewer = new ArrayList<>(core);
        fewer.subList(Math.max(0, to - chunk), to).clear();
        if (conflicts(fewer)) {
          core = fewer;
        }
      }
    }
    return core;
  }

  private boolean conflicts(List<Call> core) {
    if (budget.isSpent()) {
      return false;
    }
    budget.spendWords(calls.size());
    return new ObjectSearch(relaxedExcept(core), budget).decide() == Outcome.VIOLATED;
  }

  /** Drops the other reads, and makes the other completed writes optional and unconditional. */
  private Timeline relaxedExcept(List<Call> core) {
    Set<Long> kept = new LinkedHashSet<>();
    kept.add(culprit.start());
    core.forEach(call -> kept.add(call.start()));
    long first = Collections.min(kept);
    List<@Nullable Object> initials = new ArrayList<>();
    initials.add(culprit.recorded().operation().initial());
    List<Call> relaxed = new ArrayList<>();
    for (Call call : calls) {
      Effect effect = call.effect();
      if (call.isUnknown() || kept.contains(call.start())) {
        relaxed.add(call);
      } else if (!effect.isReadOnly()) {
        if (general) {
          relaxed.add(new Call(call.recorded(), effect, false));
        } else if (call.end() < first) {
          initials.add(effect.value());
        } else {
          relaxed.add(
              new Call(
                  call.recorded(),
                  new Effect(Effect.Shape.SET, null, effect.value(), null),
                  false));
        }
      }
    }
    return new Timeline(relaxed, initials, culprit.end());
  }

  /**
   * Returns the sources of the value that a call saw: the last completed one, then the unknown
   * ones. Without any, it returns those that were refused or came too late.
   */
  private List<Call> writers(Call reader) {
    Effect seen = reader.effect();
    if (seen.shape() != Effect.Shape.IS && seen.shape() != Effect.Shape.SWAP) {
      return List.of();
    }
    Predicate<Call> writes =
        call ->
            call.start() != reader.start()
                && call.effect().shape() != Effect.Shape.IS
                && call.effect().shape() != Effect.Shape.GENERAL
                && Objects.equals(call.effect().value(), seen.expected());
    List<Call> possible =
        calls.stream()
            .filter(writes)
            .filter(call -> call.start() < reader.end() && !call.effect().isReadOnly())
            .sorted(Comparator.comparingLong(Call::end).thenComparingLong(Call::start).reversed())
            .toList();
    if (possible.isEmpty()
        && !Objects.equals(seen.expected(), reader.recorded().operation().initial())) {
      return all.stream().filter(writes).toList();
    }
    List<Call> writers = new ArrayList<>();
    possible.stream().filter(Call::required).limit(1).forEach(writers::add);
    possible.stream().filter(Call::isUnknown).forEach(writers::add);
    return writers;
  }
}
