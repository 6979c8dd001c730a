package dev.cascade.study.audit;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses pairs of harmless experiments that may be harmful together. */
final class Pairs {
  private static final int MAX_PAIRS = 24;

  private Pairs() {}

  /** The pairs, the likeliest first; each part takes part with at most two of its experiments. */
  static List<Disturbance> of(List<Disturbance> harmless, Outline outline, List<String> notTried) {
    Map<String, Disturbance> chosen = new LinkedHashMap<>();
    harmless.forEach(
        one -> chosen.putIfAbsent(one.family() + " " + one.parts() + " " + isSlow(one), one));
    List<Disturbance> singles = List.copyOf(chosen.values());
    Map<Disturbance, Integer> scores = new LinkedHashMap<>();
    for (int i = 0; i < singles.size(); i++) {
      for (Disturbance other : singles.subList(i + 1, singles.size())) {
        int score =
            Math.max(score(singles.get(i), other, outline), score(other, singles.get(i), outline));
        if (score > 0) {
          scores.put(singles.get(i).and(other), score);
        }
      }
    }
    if (scores.size() > MAX_PAIRS) {
      notTried.add(
          "%d further pairs of harmless faults that share a resource."
              .formatted(scores.size() - MAX_PAIRS));
    }
    return scores.keySet().stream()
        .sorted(Comparator.comparing(pair -> -scores.getOrDefault(pair, 0)))
        .limit(MAX_PAIRS)
        .toList();
  }

  private static boolean isSlow(Disturbance one) {
    return one.triggers().get(0).action().matches("delay|pause|cpu");
  }

  /** The strength of the link between two experiments; 0 for none. */
  private static int score(Disturbance one, Disturbance other, Outline outline) {
    if (other.family() == Disturbance.Family.BURST) {
      // Less capacity, a colder cache or a costly fallback meets more demand.
      return one.family() == Disturbance.Family.ROLLOUT ? 1 : 3;
    }
    if (one.parts().isEmpty() || other.parts().isEmpty()) {
      return 0;
    }
    String first = one.parts().get(0);
    String second = other.parts().get(0);
    if (first.equals(second)) {
      return one.family() == Disturbance.Family.LOST_REPLICA
              && other.family() != Disturbance.Family.WHOLE
          ? 1
          : 0;
    }
    List<CallSite> calls = outline.calls.stream().filter(CallSite::isCall).toList();
    if (calls.stream()
        .anyMatch(
            site ->
                outline.cacheOf(site).equals(Optional.of(first))
                    && outline.usedBy(site).contains(second))) {
      return 4;
    }
    boolean shareCaller =
        calls.stream()
            .filter(site -> outline.usedBy(site).contains(first))
            .anyMatch(
                site ->
                    calls.stream()
                        .anyMatch(
                            sibling ->
                                sibling.caller().equals(site.caller())
                                    && !sibling.equals(site)
                                    && outline.usedBy(sibling).contains(second)));
    boolean areWhole =
        one.family() == Disturbance.Family.WHOLE && other.family() == Disturbance.Family.WHOLE;
    return !shareCaller || !areWhole ? 0 : isSlow(one) && isSlow(other) ? 2 : 1;
  }
}
