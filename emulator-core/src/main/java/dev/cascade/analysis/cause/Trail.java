package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.run.result.Fact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Follows the recorded links of a change back, towards a trigger. It adds no link.
 *
 * @param open the changes that it may pass
 */
record Trail(Predicate<Change> isTrigger, List<Change> open) {
  boolean reachesTrigger(Change change) {
    return isTrigger.test(change) || change.ancestors().stream().anyMatch(isTrigger);
  }

  /** The changes that lead to one by their strongest links, the first first; it is the last. */
  List<Change> to(Change end) {
    List<Change> way = new ArrayList<>();
    for (Optional<Change> at = Optional.of(end); at.isPresent(); at = before(at.get(), way)) {
      way.addFirst(at.get());
    }
    return way;
  }

  private Optional<Change> before(Change effect, List<Change> later) {
    return effect.causes.keySet().stream()
        .filter(cause -> open.contains(cause) && !later.contains(cause))
        .max(
            Comparator.comparing((Change cause) -> reachesTriggerWithout(cause, later))
                .thenComparingDouble(cause -> effect.shareOf(cause)));
  }

  /** In a loop, only some members have a way out. */
  private boolean reachesTriggerWithout(Change start, List<Change> closed) {
    List<Change> found = new ArrayList<>(List.of(start));
    for (int i = 0; i < found.size(); i++) {
      found.get(i).causes.keySet().stream()
          .filter(cause -> !closed.contains(cause) && !found.contains(cause))
          .forEach(found::add);
    }
    return found.stream().anyMatch(isTrigger);
  }

  /**
   * Whether an arrow passes a change of a way that has no row, as one cause made nearly all of it.
   */
  static boolean isPassed(Change change, List<Change> way) {
    int index = way.indexOf(change);
    if (index <= 0) {
      return false;
    }
    Change before = way.get(index - 1);
    return change.causes.keySet().stream()
            .filter(one -> one.equals(before) || (one.is(Sort.STEP) && before.is(Sort.STEP)))
            .mapToDouble(change::shareOf)
            .sum()
        >= Fact.Cause.NEARLY_ALL;
  }

  /** The changes that an arrow to one passes on its way, and the one at which it begins. */
  List<Change> standingFor(Change effect) {
    List<Change> way = to(effect);
    int first = way.size() - 2;
    while (first > 0 && isPassed(way.get(first), way)) {
      first--;
    }
    return way.subList(Math.max(0, first), way.size());
  }
}
