package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The account of failures that form no episode. They have no baseline, so it holds only the events
 * and failures that their messages link them with.
 */
final class SteadyFacts {
  /** Facts that are not minor; half of an episode's rows, as these failures are few. */
  private static final int MAIN = 7;

  private SteadyFacts() {}

  /** Returns the facts by time; none if no cause was recorded. */
  static List<Fact> of(Records records, List<Signal> signals, List<String> loads, Window window) {
    List<Change> changes = new ArrayList<>();
    for (Signal signal : signals) {
      if ((signal.sort() == Sort.EVENT || signal.sort() == Sort.FAILURE)
          && window.count(signal.rows()) > 0) {
        Change change = count(signal, records, window);
        if (change.is(Sort.FAILURE) && loads.contains(signal.node())) {
          change.harmLink = Fact.Evidence.MESSAGE;
        }
        changes.add(change);
      }
    }
    changes.forEach(new MessageLinks(records, changes, window)::link);
    changes.forEach(MessageLinks::dropNextAttempts);
    for (Change effect : changes) {
      effect.causes.keySet().removeIf(one -> !MessageLinks.accountsFor(one.signal, effect, window));
    }
    Set<Change> harming = Change.harming(changes);
    changes.removeIf(
        one ->
            !harming.contains(one)
                && (!one.is(Sort.EVENT) || Collections.disjoint(one.causes.keySet(), harming)));
    if (harming.stream().allMatch(one -> one.causes.isEmpty())) {
      return List.of();
    }
    Map<Change, Integer> depths = new LinkedHashMap<>();
    changes.forEach(one -> depths.put(one, one.ancestors().size()));
    changes.sort(
        Comparator.comparingLong((Change one) -> one.atNanos)
            .thenComparing(one -> depths.getOrDefault(one, 0)));
    List<Change> main =
        changes.stream()
            .sorted(
                Comparator.comparing((Change one) -> !harming.contains(one))
                    .thenComparing(one -> -window.count(one.signal.rows())))
            .limit(MAIN)
            .toList();
    return changes.stream().map(one -> fact(one, changes, !main.contains(one))).toList();
  }

  private static Change count(Signal signal, Records records, Window window) {
    Course course = signal.course().apply(records);
    Window period = Objects.requireNonNull(course.where(window, value -> value > 0));
    Reading reading =
        new Reading(
            signal.series(),
            signal.labels(),
            Reading.Statistic.COUNT,
            period.from(),
            period.to(),
            course.read(Reading.Statistic.COUNT, period),
            null,
            null);
    Change change = new Change(signal, period, course.firstNanos[course.first(period)], reading);
    change.figure = ReadingWords.of(reading, window);
    return change;
  }

  private static Fact fact(Change change, List<Change> all, boolean isMinor) {
    List<Fact.Cause> causes = new ArrayList<>();
    change.causes.forEach(
        (cause, link) -> {
          if (all.contains(cause)) {
            causes.add(new Fact.Cause(all.indexOf(cause), link.evidence(), link.share()));
          }
        });
    return new Fact(
        change.signal.sort().kind,
        Fact.Part.CHAIN,
        change.signal.node(),
        change.signal.name(),
        Duration.ofNanos(change.atNanos),
        change.text(),
        change.figure,
        causes,
        change.harmLink,
        isMinor,
        0,
        change.reading);
  }
}
