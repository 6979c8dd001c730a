package dev.cascade.study.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Repeats a system's harmful experiments on an older version of it. */
final class BaselineCheck {
  /** The result for one mechanism. */
  enum Verdict {
    KNOWN,
    NEW,
    WORSE,
    UNDECIDED
  }

  private final Lab lab;
  private final Subject now;
  private final Subject old;

  /** The old names of parts that were renamed. */
  private final Map<String, String> oldNames = new TreeMap<>();

  BaselineCheck(Lab lab, Subject now, Subject old, List<Flow> flows) {
    this.lab = lab;
    this.now = now;
    this.old = old;
    List<String> gone = new ArrayList<>(old.outline.parts.keySet());
    gone.removeAll(now.outline.parts.keySet());
    for (String name : now.outline.parts.keySet()) {
      if (!old.outline.parts.containsKey(name)) {
        gone.stream()
            .filter(
                other ->
                    flows.stream()
                        .allMatch(
                            flow ->
                                old.outline.usedBy(flow).contains(other)
                                    == now.outline.usedBy(flow).contains(name)))
            .findFirst()
            .ifPresent(
                other -> {
                  oldNames.put(name, other);
                  gone.remove(other);
                });
      }
    }
  }

  /** Whether an undisturbed run violates or fails clearly more than another. */
  static boolean isUnhealthier(Observation after, Observation before) {
    return after.problem() != null
        || !before.violated().containsAll(after.violated())
        || after.flows().stream()
            .anyMatch(
                counts -> {
                  Observation.Counts usual = before.of(counts.flow());
                  return usual != null
                      && (Harm.of(counts, usual, false) != null
                          || counts.failedShare()
                              > usual.failedShare()
                                  + 0.01
                                  + 4
                                      * Math.sqrt(
                                          usual.failedShare() / Math.max(1, usual.total())));
                });
  }

  /** The verdict, and the experiments that are new or worse. */
  Verdict of(List<Effect> members, List<Effect> worse) {
    lab.effects(
        members.stream()
            .map(member -> new Lab.Trial(old, member.disturbance().renamed(oldNames), lab.seed))
            .toList());
    boolean wasFinding = false;
    boolean isUndecided = false;
    for (Effect member : members) {
      Effect before = lab.effect(old, member.disturbance().renamed(oldNames), lab.seed);
      wasFinding |= before != null && before.kind() == member.kind();
      Optional<Boolean> isWorse = isWorse(member.disturbance());
      isUndecided |= isWorse.isEmpty();
      if (isWorse.orElse(false)) {
        worse.add(member);
      }
    }
    return !worse.isEmpty()
        ? wasFinding ? Verdict.WORSE : Verdict.NEW
        : isUndecided ? Verdict.UNDECIDED : Verdict.KNOWN;
  }

  /** Whether it is worse with every seed; empty if the budget is spent. */
  private Optional<Boolean> isWorse(Disturbance disturbance) {
    for (long seed = lab.seed; seed <= lab.seed + WeakSpots.FURTHER_SEEDS; seed++) {
      Effect after = lab.effect(now, disturbance, seed);
      Effect before = lab.effect(old, disturbance.renamed(oldNames), seed);
      if (after == null || before == null) {
        return Optional.empty();
      }
      if (!(before.isValid() ? after.isWorseThan(before) : after.kind() != null)) {
        return Optional.of(false);
      }
    }
    return Optional.of(true);
  }
}
