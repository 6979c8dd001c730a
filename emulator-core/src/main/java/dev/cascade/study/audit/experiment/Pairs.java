package dev.cascade.study.audit.experiment;

import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses pairs of harmless experiments that may be harmful together. */
public final class Pairs {
  public static final int MAX_PAIRS = 24;

  /** Experiments that ask one narrow question, and may do harm without being findings. */
  private static final List<Experiment.Family> UNPAIRED =
      List.of(
          Experiment.Family.RELEASE,
          Experiment.Family.SLOW_START,
          Experiment.Family.LATE_PROBE,
          Experiment.Family.RESTART,
          Experiment.Family.DRAIN,
          Experiment.Family.FULL_POOLS,
          Experiment.Family.BETWEEN_LIMITS);

  private Pairs() {}

  /** The pairs, the likeliest first; each part takes part with at most two of its experiments. */
  public static List<Experiment> of(
      List<Experiment> harmless, Outline outline, List<String> notTried) {
    Map<String, Experiment> chosen = new LinkedHashMap<>();
    harmless.stream()
        .filter(one -> !UNPAIRED.contains(one.family()))
        .forEach(
            one ->
                chosen.merge(
                    one.family() + " " + one.parts() + " " + isSlow(one),
                    one,
                    (first, next) -> delay(next) > delay(first) ? next : first));
    List<Experiment> singles = List.copyOf(chosen.values());
    Map<Experiment, Double> scores = new LinkedHashMap<>();
    for (int i = 0; i < singles.size(); i++) {
      for (Experiment other : singles.subList(i + 1, singles.size())) {
        double score =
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
        .sorted(Comparator.comparing(pair -> -scores.getOrDefault(pair, 0.0)))
        .limit(MAX_PAIRS)
        .toList();
  }

  private static boolean isSlow(Experiment one) {
    return one.triggers().get(0).action().matches("delay|slow|pause|cpu");
  }

  /** The strength of the link between two experiments; 0 for none. */
  private static double score(Experiment one, Experiment other, Outline outline) {
    if (other.family() == Experiment.Family.BURST) {
      // Less capacity, a colder cache or a costly fallback meets more demand.
      boolean hasCostlyFallback =
          outline.calls.stream()
              .anyMatch(
                  site ->
                      site.call().get(Key.FALLBACK_COST).isGiven()
                          && !Collections.disjoint(outline.usedBy(site), one.parts()));
      return hasCostlyFallback
              || (one.family() != Experiment.Family.WHOLE
                  && one.family() != Experiment.Family.ROLLOUT)
          ? 3
          : 1;
    }
    if (one.parts().isEmpty() || other.parts().isEmpty()) {
      return 0;
    }
    String first = one.parts().get(0);
    String second = other.parts().get(0);
    if (first.equals(second)) {
      return one.family() == Experiment.Family.LOST_REPLICA
              && other.family() != Experiment.Family.WHOLE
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
    if (one.family() != Experiment.Family.WHOLE || other.family() != Experiment.Family.WHOLE) {
      return 0;
    }
    double score = 0;
    for (Part caller : outline.parts.values()) {
      double held = held(one, caller, outline);
      double heldByOther = held(other, caller, outline);
      if (held > 0 && heldByOther > 0) {
        // Two slow callees matter as far as they fill their caller's threads together.
        score =
            Math.max(
                score,
                isSlow(one) && isSlow(other)
                    ? 1 + 3 * Math.min(1, (held + heldByOther) / caller.slots())
                    : 0.5);
      }
    }
    return score;
  }

  private static double delay(Experiment one) {
    return one.triggers().get(0).addedSeconds();
  }

  /** The threads of a caller that wait for a part during an experiment, by Little's law. */
  private static double held(Experiment one, Part caller, Outline outline) {
    String part = one.parts().get(0);
    double seconds = delay(one) > 0 ? delay(one) : Timetable.FAULT;
    return outline.calls.stream()
        .filter(
            site ->
                site.isCall()
                    && site.caller().equals(caller.name())
                    && outline.usedBy(site).contains(part))
        .mapToDouble(
            site ->
                Math.min(
                    outline.perSecond(site) * Math.min(seconds, site.longestSeconds()),
                    caller.replicas() * limit(site)))
        .sum();
  }

  private static double limit(CallSite site) {
    Setting endpoint = site.endpoint();
    return endpoint == null
        ? Double.POSITIVE_INFINITY
        : endpoint.get(Key.MAX_CONCURRENCY).number(Double.POSITIVE_INFINITY);
  }
}
