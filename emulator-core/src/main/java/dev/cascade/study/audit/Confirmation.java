package dev.cascade.study.audit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes the groups of harmful experiments one by one, and confirms those that are wanted. */
final class Confirmation {
  /** New or worse, for those that are. */
  final Map<Spot, String> changes = new LinkedHashMap<>();

  /** The first reason why a group was not decided; null if all were. */
  @Nullable String gap;

  private final Lab lab;
  private final WeakSpots weakSpots;
  private final @Nullable BaselineCheck check;
  private final boolean wantsKnown;
  private final boolean skipsExpected;
  private final List<Map.Entry<WeakSpots.Mechanism, List<Effect>>> groups;
  private final Map<WeakSpots.Mechanism, Spot> spots = new LinkedHashMap<>();
  private Deque<Map.Entry<WeakSpots.Mechanism, List<Effect>>> open;
  private boolean mayLeaveSome;

  /**
   * Groups the effects.
   *
   * @param wantsKnown whether it also confirms what is no worse than in the baseline
   * @param skipsExpected whether it leaves out that those who need a failing part suffer
   */
  Confirmation(
      Lab lab,
      WeakSpots weakSpots,
      List<Effect> effects,
      @Nullable BaselineCheck check,
      boolean wantsKnown,
      boolean skipsExpected) {
    this.lab = lab;
    this.weakSpots = weakSpots;
    this.check = check;
    this.wantsKnown = wantsKnown;
    this.skipsExpected = skipsExpected;
    this.groups = weakSpots.ranked(effects);
    this.open = new ArrayDeque<>(groups);
  }

  /** For more groups than the budget may reach: those of the first findings come first. */
  void putLikelyFirst() {
    open = new ArrayDeque<>(weakSpots.likelyOrder(groups));
    mayLeaveSome = true;
  }

  /** Goes on until it has this many findings. */
  void until(int findings) {
    while (!open.isEmpty() && spots.size() < findings && !(mayLeaveSome && lab.isSpent())) {
      Map.Entry<WeakSpots.Mechanism, List<Effect>> group = open.remove();
      if (!skipsExpected || !group.getValue().stream().allMatch(Focus::isExpected)) {
        confirm(group.getKey(), group.getValue());
      }
    }
  }

  /** Lists the groups that the budget has not reached as unconfirmed. */
  void noteRest() {
    if (!open.isEmpty()) {
      weakSpots.unconfirmed.add(
          0,
          "%d further suspects of lower rank: %s before further seeds"
              .formatted(open.size(), lab.whySpent()));
      gap = gap == null ? lab.whySpent() : gap;
    }
  }

  /** All experiments of each confirmed mechanism, the most harmful mechanism first. */
  Map<Spot, List<Effect>> members() {
    Map<Spot, List<Effect>> members = new LinkedHashMap<>();
    for (Map.Entry<WeakSpots.Mechanism, List<Effect>> group : groups) {
      Optional.ofNullable(spots.get(group.getKey()))
          .ifPresent(spot -> members.put(spot, group.getValue()));
    }
    return members;
  }

  private void confirm(WeakSpots.Mechanism mechanism, List<Effect> members) {
    List<Effect> worse = new ArrayList<>();
    BaselineCheck.Verdict verdict =
        check == null ? BaselineCheck.Verdict.KNOWN : check.of(members, worse);
    if (!wantsKnown && worse.isEmpty() && verdict == BaselineCheck.Verdict.KNOWN) {
      return;
    }
    List<Effect> shown = worse.isEmpty() ? members : worse;
    Spot spot = weakSpots.confirm(mechanism, shown);
    // An outage that is grave with only some seeds is still an outage with all.
    WeakSpots.Mechanism plain = weakSpots.mechanism(shown.get(0), Kind.DIRECT);
    if (spot == null
        && mechanism.kind() != Kind.DIRECT
        && (!worse.isEmpty() || groups.stream().noneMatch(other -> other.getKey().equals(plain)))) {
      spot = weakSpots.confirm(plain, shown.subList(0, 1));
    }
    if (gap == null
        && (verdict == BaselineCheck.Verdict.UNDECIDED
            || (spot == null && (lab.isSpent() || !worse.isEmpty())))) {
      gap =
          lab.isSpent()
              ? lab.whySpent()
              : "it is undecided whether it is worse if " + shown.get(0).disturbance().clauses();
    }
    if (spot != null) {
      spots.put(mechanism, spot);
      if (!worse.isEmpty()) {
        changes.put(spot, verdict.name().toLowerCase(Locale.ROOT));
      }
    }
  }
}
