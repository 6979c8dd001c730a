package dev.cascade.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.history.Histories.Workload;
import dev.cascade.history.Linearizability.Judgement;
import dev.cascade.history.Linearizability.Outcome;
import dev.cascade.history.RecordedOperation.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GeneratedHistoriesTest {
  private static final boolean FULL = Boolean.getBoolean("cascade.full");

  @Tag("incident")
  @ParameterizedTest
  @EnumSource
  void verdictAndTimeAgreeWithBruteForce(Workload workload) {
    Set<Outcome> outcomes = new LinkedHashSet<>();
    for (int seed = 0; seed < (FULL ? 10_000 : 300); seed++) {
      Recording recording =
          new Histories(workload, seed).generate(6 + seed % 13, 1 + seed % 4, seed % 5 * 0.12, 0.6);
      List<RecordedOperation> history = recording.history;
      long expected =
          history.stream()
              .filter(each -> each.status() == Status.OK)
              .mapToLong(each -> each.ended().timeNanos())
              .sorted()
              .filter(end -> !hasOrder(history, history, end))
              .findFirst()
              .orElse(-1);

      Judgement judgement = recording.check();

      outcomes.add(judgement.outcome());
      assertThat(judgement.outcome())
          .as(repeat(seed))
          .isEqualTo(expected < 0 ? Outcome.LINEARIZABLE : Outcome.VIOLATED);
      assertThat(judgement.violationNanos()).as(repeat(seed)).isEqualTo(expected);
      if (judgement.culprit() != null) {
        assertExpectedResults(history, judgement.culprit(), seed);
      }
      if (judgement.explanation().endsWith("No other operation resolves the conflict.")) {
        assertThat(hasOrder(history, judgement.unexplained(), expected)).as(repeat(seed)).isFalse();
      }
    }
    assertThat(outcomes).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource
  void longHistoriesWithManyTimeOutsAreDecided(Workload workload) {
    for (int seed = 0; seed < (FULL ? 20 : 4); seed++) {
      int clients = 2 + seed % 4;
      assertThat(new Histories(workload, seed).generate(1000, clients, 0.1, 0).check().outcome())
          .as(repeat(seed))
          .isEqualTo(Outcome.LINEARIZABLE);
    }
  }

  @Test
  void staleReadsAmongManyTimeOutsAreFound() {
    for (int seed = 0; seed < (FULL ? 20 : 4); seed++) {
      Judgement judgement =
          new Histories(Workload.UNIQUE_VALUES, seed)
              .generate(3000, 2 + seed % 4, 0.1, 0.05)
              .check();
      assertThat(judgement.outcome()).as(repeat(seed)).isEqualTo(Outcome.VIOLATED);
      assertThat(judgement.unexplained()).contains(judgement.culprit()).hasSizeBetween(2, 8);
    }
  }

  /** Tries the expected results, and if they are complete, those of the other operations. */
  private static void assertExpectedResults(
      List<RecordedOperation> history, RecordedOperation culprit, int seed) {
    List<RecordedOperation> own =
        history.stream()
            .filter(each -> each.operation().object().equals(culprit.operation().object()))
            .sorted(Comparator.comparingLong(each -> each.invoked().order()))
            .toList();
    ExpectedResults expected = ExpectedResults.of(own, Call.of(culprit), 100_000);
    Set<Object> tried = new LinkedHashSet<>(expected.results());
    if (expected.complete()) {
      own.forEach(each -> tried.add(each.result()));
    }
    for (Object result : tried) {
      List<RecordedOperation> changed = new ArrayList<>(own);
      changed.set(
          own.indexOf(culprit),
          new RecordedOperation(
              culprit.client(),
              culprit.operation(),
              culprit.invoked(),
              culprit.ended(),
              Status.OK,
              result));
      assertThat(hasOrder(changed, changed, endNanos(culprit)))
          .as(repeat(seed))
          .isEqualTo(expected.results().contains(result));
    }
  }

  private static String repeat(int seed) {
    return "seed " + seed + "; repeat: .ci/long tests GeneratedHistoriesTest";
  }

  private static boolean hasOrder(
      List<RecordedOperation> history, List<RecordedOperation> required, long untilNanos) {
    List<RecordedOperation> prefix =
        history.stream()
            .filter(
                each -> each.status() != Status.FAILED && each.invoked().timeNanos() < untilNanos)
            .toList();
    int due = 0;
    for (int i = 0; i < prefix.size(); i++) {
      if (required.contains(prefix.get(i)) && endNanos(prefix.get(i)) <= untilNanos) {
        due |= 1 << i;
      }
    }
    return new BruteForce(prefix, due, new LinkedHashSet<>()).extend(0, Map.of());
  }

  private static long endNanos(RecordedOperation recorded) {
    return recorded.status() == Status.OK ? recorded.ended().timeNanos() : Long.MAX_VALUE;
  }

  /** Tries every order of every subset that includes the required operations, over all objects. */
  private record BruteForce(List<RecordedOperation> history, int required, Set<Object> tried) {
    boolean extend(int gone, Map<Object, Object> states) {
      if ((required & ~gone) == 0) {
        return true;
      }
      if (!tried.add(List.of(gone, states))) {
        return false;
      }
      for (int i = 0; i < history.size(); i++) {
        RecordedOperation next = history.get(i);
        int before = endedBefore(next);
        var model = Histories.model(next);
        Object state = states.getOrDefault(model.object(), model.initial());
        if ((gone & (1 << i)) == 0
            && (before & required & ~gone) == 0
            && model.isPossible(state)
            && (next.status() == Status.UNKNOWN
                || Objects.equals(model.result(state), next.result()))) {
          Map<Object, Object> after = new LinkedHashMap<>(states);
          after.put(model.object(), model.next(state));
          if (extend(gone | before | (1 << i), after)) {
            return true;
          }
        }
      }
      return false;
    }

    private int endedBefore(RecordedOperation next) {
      int before = 0;
      for (int i = 0; i < history.size(); i++) {
        if (endNanos(history.get(i)) < next.invoked().timeNanos()) {
          before |= 1 << i;
        }
      }
      return before;
    }
  }
}
