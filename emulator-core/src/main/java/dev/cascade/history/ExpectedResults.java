package dev.cascade.history;

import dev.cascade.history.Linearizability.Outcome;
import dev.cascade.history.RecordedOperation.Status;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The results with which some order would reach the end of a violation's culprit.
 *
 * @param complete whether there are no others
 */
record ExpectedResults(List<@Nullable Object> results, boolean complete) {
  /** Results that are shown: about one line. */
  private static final int SHOWN_MAX = 4;

  /** Stands in for the culprit, and notes its result in each state in which a search tries it. */
  private record Probe<S, R>(SequentialOperation<S, R> real, Set<@Nullable Object> results)
      implements SequentialOperation<S, R> {
    @Override
    public Object object() {
      return real.object();
    }

    @Override
    public @Nullable S initial() {
      return real.initial();
    }

    @Override
    public @Nullable S next(@Nullable S state) {
      return state;
    }

    @Override
    public @Nullable R result(@Nullable S state) {
      return null;
    }

    @Override
    public boolean isPossible(@Nullable S state) {
      if (real.isPossible(state)) {
        results.add(real.result(state));
      }
      return false;
    }
  }

  /** Collects candidates, and proves each by a search. Both parts may take the given steps. */
  static ExpectedResults of(List<RecordedOperation> history, Call culprit, long steps) {
    RecordedOperation seen = culprit.recorded();
    Set<@Nullable Object> candidates = new LinkedHashSet<>();
    List<@Nullable Object> proved = new ArrayList<>();
    Budget budget = new Budget(steps);
    try {
      boolean complete =
          judge(
                  history,
                  replaced(seen, new Probe<>(seen.operation(), candidates), null),
                  new Budget(steps))
              == Outcome.VIOLATED;
      for (Object result : candidates) {
        if (proved.size() == SHOWN_MAX || budget.isSpent()) {
          return new ExpectedResults(proved, false);
        }
        if (judge(history, replaced(seen, seen.operation(), result), budget)
            == Outcome.LINEARIZABLE) {
          proved.add(result);
        }
      }
      return new ExpectedResults(proved, complete && !budget.isSpent());
    } catch (IllegalArgumentException unprepared) { // for a state that the verdict did not need
      return new ExpectedResults(proved, false);
    }
  }

  private static Call replaced(
      RecordedOperation seen, SequentialOperation<?, ?> operation, @Nullable Object result) {
    return Call.of(
        new RecordedOperation(
            seen.client(), operation, seen.invoked(), seen.ended(), Status.OK, result));
  }

  private static Outcome judge(List<RecordedOperation> history, Call last, Budget budget) {
    List<Call> calls =
        history.stream()
            .filter(one -> one.status() != Status.FAILED && one.invoked().order() < last.end())
            .map(one -> one.invoked().order() == last.start() ? last : Call.of(one))
            .toList();
    budget.spendWords(calls.size());
    List<@Nullable Object> initials = new ArrayList<>();
    initials.add(last.recorded().operation().initial());
    return new ObjectSearch(new Timeline(calls, initials, last.end()), budget).decide();
  }
}
