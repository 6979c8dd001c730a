package dev.cascade.run;

import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.OperationLog;
import dev.cascade.history.RecordedOperation;
import dev.cascade.random.DurationText;
import dev.cascade.run.Checks.Check;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * Judges whether each operation ends within a limit, also during faults. The pauses and stalls of
 * its own client do not count.
 */
record TimeLimit(Duration limit, long endNanos) {
  Check of(Inspection inspection) {
    OperationLog operations = inspection.operations();
    Map<String, LongUnaryOperator> deadlines = new TreeMap<>();
    RecordedOperation first = null;
    long firstDeadline = Long.MAX_VALUE;
    for (RecordedOperation one : operations.history()) {
      long deadline =
          deadlines
              .computeIfAbsent(
                  one.client(), client -> inspection.holdups().deadlines(client, limit.toNanos()))
              .applyAsLong(one.invoked().timeNanos());
      if (deadline < Math.min(firstDeadline, Math.min(endNanos, operations.awaitedUntil(one)))) {
        first = one;
        firstDeadline = deadline;
      }
    }
    if (first != null) {
      operations.overdue(first);
      return Check.violated(Checks.TIME_LIMIT, firstDeadline, words(first, firstDeadline));
    } else if (operations.isEmpty()) {
      return Check.untested(
          Checks.TIME_LIMIT,
          "No operation was recorded. Maybe Driver.invoke or env.invoke is missing?");
    }
    return limit.toNanos() < endNanos
        ? Check.holds(Checks.TIME_LIMIT)
        : Check.untested(
            Checks.TIME_LIMIT, "The run is not longer than the limit. Maybe run longer?");
  }

  private String words(RecordedOperation one, long deadlineNanos) {
    long heldNanos = deadlineNanos - one.invoked().timeNanos() - limit.toNanos();
    RecordedOperation.Point ended = one.ended();
    return "%s by %s takes longer than %s%s. It began at %s, and %s"
        .formatted(
            one.operation(),
            one.client(),
            DurationText.format(limit),
            heldNanos == 0
                ? ""
                : ", beside %s of its client's pauses and stalls"
                    .formatted(DurationText.brief(Duration.ofNanos(heldNanos))),
            instant(one.invoked().timeNanos()),
            ended == null
                ? "never ended. If no thread waits for it any more, call unknown()."
                : "ended at " + instant(ended.timeNanos()) + ".");
  }

  private static String instant(long timeNanos) {
    return DurationText.instant(Duration.ofNanos(timeNanos));
  }
}
