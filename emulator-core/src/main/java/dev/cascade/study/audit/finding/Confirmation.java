package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.execution.BaselineCheck;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.Kind;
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
public final class Confirmation {
  /** New or worse, for those that are. */
  public final Map<ConfirmedOutage, String> changes = new LinkedHashMap<>();

  /** The first reason why a group was not decided; null if all were. */
  public @Nullable String gap;

  private final ExperimentRunner runner;
  private final OutageSearch outageSearch;
  private final @Nullable BaselineCheck check;
  private final boolean wantsKnown;
  private final boolean skipsExpected;
  private final List<Map.Entry<OutageSearch.Mechanism, List<Effect>>> groups;
  private final Map<OutageSearch.Mechanism, ConfirmedOutage> outages = new LinkedHashMap<>();
  private Deque<Map.Entry<OutageSearch.Mechanism, List<Effect>>> open;
  private boolean mayLeaveSome;

  /**
   * Groups the effects.
   *
   * @param wantsKnown whether it also confirms what is no worse than in the baseline
   * @param skipsExpected whether it leaves out that those who need a failing part suffer
   */
  public Confirmation(
      ExperimentRunner runner,
      OutageSearch outageSearch,
      List<Effect> effects,
      @Nullable BaselineCheck check,
      boolean wantsKnown,
      boolean skipsExpected) {
    this.runner = runner;
    this.outageSearch = outageSearch;
    this.check = check;
    this.wantsKnown = wantsKnown;
    this.skipsExpected = skipsExpected;
    this.groups = outageSearch.ranked(effects);
    this.open = new ArrayDeque<>(groups);
  }

  /** For more groups than the budget may reach: those of the first findings come first. */
  public void putLikelyFirst() {
    open = new ArrayDeque<>(outageSearch.likelyOrder(groups));
    mayLeaveSome = true;
  }

  /** Goes on until it has this many findings. */
  public void until(int findings) {
    while (!open.isEmpty() && outages.size() < findings && !(mayLeaveSome && runner.isSpent())) {
      Map.Entry<OutageSearch.Mechanism, List<Effect>> group = open.remove();
      if (!skipsExpected || !group.getValue().stream().allMatch(Focus::isExpected)) {
        confirm(group.getKey(), group.getValue());
      }
    }
  }

  /** Lists the groups that the budget has not reached as unconfirmed. */
  public void noteRest() {
    if (!open.isEmpty()) {
      outageSearch.unconfirmed.add(
          0,
          "%d further suspects of lower rank: %s before further seeds"
              .formatted(open.size(), runner.whySpent()));
      gap = gap == null ? runner.whySpent() : gap;
    }
  }

  /** The ids of the groups without a finding, ranked; the baseline may have them too. */
  public List<String> unreportedIds() {
    return outageSearch.likelyOrder(groups).stream()
        .filter(group -> !outages.containsKey(group.getKey()))
        .map(group -> outageSearch.suspect(group).id())
        .toList();
  }

  /** All experiments of each confirmed mechanism, the most harmful mechanism first. */
  public Map<ConfirmedOutage, List<Effect>> members() {
    Map<ConfirmedOutage, List<Effect>> members = new LinkedHashMap<>();
    for (Map.Entry<OutageSearch.Mechanism, List<Effect>> group : groups) {
      Optional.ofNullable(outages.get(group.getKey()))
          .ifPresent(outage -> members.put(outage, group.getValue()));
    }
    return members;
  }

  private void confirm(OutageSearch.Mechanism mechanism, List<Effect> members) {
    List<Effect> worse = new ArrayList<>();
    BaselineCheck.Verdict verdict =
        check == null ? BaselineCheck.Verdict.KNOWN : check.of(members, worse);
    if (!wantsKnown && worse.isEmpty() && verdict == BaselineCheck.Verdict.KNOWN) {
      return;
    }
    List<Effect> shown = worse.isEmpty() ? members : worse;
    ConfirmedOutage outage = outageSearch.confirm(mechanism, shown);
    // An outage that is grave with only some seeds is still an outage with all.
    OutageSearch.Mechanism plain = outageSearch.mechanism(shown.get(0), Kind.DIRECT);
    if (outage == null
        && mechanism.kind() != Kind.DIRECT
        && (!worse.isEmpty() || groups.stream().noneMatch(other -> other.getKey().equals(plain)))) {
      outage = outageSearch.confirm(plain, shown.subList(0, 1));
    }
    if (gap == null
        && (verdict == BaselineCheck.Verdict.UNDECIDED
            || (outage == null && (runner.isSpent() || !worse.isEmpty())))) {
      gap =
          runner.isSpent()
              ? runner.whySpent()
              : "it is undecided whether it is worse if " + shown.get(0).experiment().clauses();
    }
    if (outage != null) {
      outages.put(mechanism, outage);
      if (!worse.isEmpty()) {
        changes.put(outage, verdict.name().toLowerCase(Locale.ROOT));
      }
    }
  }
}
