package dev.cascade.analysis.capacity;

import dev.cascade.analysis.capacity.Timeline.Outlook;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.ResourceCheck.Fit;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether the resources of a scenario suffice, estimated without a run.
 *
 * @param start the load checks of the configured topology, without any step
 * @param worst for each entry or service that a step burdens more than that, its worst phase
 * @param resources the other checks, each in its worst phase
 * @param unchecked entries whose rate or capacity is not known before a run
 * @param ignoredSteps steps whose time or effect is not known before a run
 */
public record CapacityPlan(
    List<Row> start,
    List<Row> worst,
    List<Resource> resources,
    List<String> unchecked,
    List<String> ignoredSteps) {
  /** Relative difference below which two estimates differ only by rounding. */
  private static final double ROUNDING = 1e-9;

  /**
   * The load check of an entry or service in one phase.
   *
   * @param check without autoscaling, and where a loss hits the most pods that it can; its
   *     utilization is infinite if nothing is left to serve
   * @param capacityAtBest requests per second with autoscalers at their maximum and the fewest pods
   *     lost; null if that is no more
   * @param guaranteedPerSecond the capacity of the CPU requests alone; null if that is no less
   * @param uncountedLimits named limits, which may allow less than the capacity
   */
  public record Row(
      Phase phase,
      LoadCheck check,
      @Nullable Double capacityAtBest,
      @Nullable Double guaranteedPerSecond,
      List<String> uncountedLimits) {

    /** The verdict. */
    public Fit fit() {
      if (check.utilization() > 1) {
        return capacityAtBest != null && capacityAtBest >= check.demandPerSecond()
            ? Fit.AT_RISK
            : Fit.EXCEEDED;
      }
      return check.shareAtWorst() > 1 || !uncountedLimits.isEmpty() ? Fit.AT_RISK : Fit.FITS;
    }
  }

  /** A check other than that of a rate, and the first phase in which it is worst. */
  public record Resource(Phase phase, ResourceCheck check) {}

  /** Estimates a scenario. */
  public static CapacityPlan of(Scenario scenario) {
    Timeline timeline = new Timeline(scenario);
    Outlook start = timeline.start();
    Map<String, Row> first = new LinkedHashMap<>();
    start.atWorst().loads().forEach((name, check) -> first.put(name, row(start, check)));
    Map<String, Row> worst = new LinkedHashMap<>();
    Map<String, Resource> resources = new LinkedHashMap<>();
    addResources(start, resources);
    Set<String> known = new LinkedHashSet<>(first.keySet());
    for (Outlook outlook : timeline.phases()) {
      known.addAll(outlook.atWorst().loads().keySet());
      for (String name : known) {
        LoadCheck check = check(outlook.atWorst(), name);
        Row before = worst.getOrDefault(name, first.get(name));
        if (check != null && (before == null || isWorse(row(outlook, check), before))) {
          worst.put(name, row(outlook, check));
        }
      }
      addResources(outlook, resources);
    }
    return new CapacityPlan(
        List.copyOf(first.values()),
        known.stream().filter(worst::containsKey).map(worst::get).toList(),
        List.copyOf(resources.values()),
        unchecked(scenario, known),
        timeline.ignored());
  }

  /** The check of a name that is known from some phase; null if it has no load in this one. */
  private static @Nullable LoadCheck check(Estimate estimate, String name) {
    LoadCheck check = estimate.loads().get(name);
    double demand = estimate.demandPerSecond(name);
    double all = Double.POSITIVE_INFINITY;
    return check != null || demand == 0 || !estimate.isDown(name)
        ? check
        : new LoadCheck(name, demand, demand, new Utilization("replicas", all), all);
  }

  private static Row row(Outlook outlook, LoadCheck check) {
    double capacity = check.capacityPerSecond();
    LoadCheck best = outlook.atBest().loads().get(check.entry());
    return new Row(
        outlook.phase(),
        check,
        best != null && exceeds(best.capacityPerSecond(), capacity)
            ? best.capacityPerSecond()
            : null,
        outlook
            .atWorst()
            .guaranteedPerSecond(check.entry())
            .filter(guaranteed -> exceeds(capacity, guaranteed))
            .orElse(null),
        outlook.atWorst().uncountedLimits(check.entry()));
  }

  private static boolean exceeds(double one, double other) {
    return one > other * (1 + ROUNDING);
  }

  private static boolean isWorse(Row row, Row other) {
    int byFit = row.fit().compareTo(other.fit());
    return byFit != 0
        ? byFit > 0
        : exceeds(row.check().busiest().share(), other.check().busiest().share());
  }

  /** Keeps the worst result of each check; a shortage is certain only if it remains at best. */
  private static void addResources(Outlook outlook, Map<String, Resource> resources) {
    outlook
        .atWorst()
        .resources()
        .forEach(
            (key, check) -> {
              ResourceCheck best = outlook.atBest().resources().get(key);
              boolean mayFit =
                  check.fit() == Fit.EXCEEDED && (best == null || best.fit() != Fit.EXCEEDED);
              ResourceCheck judged =
                  mayFit
                      ? new ResourceCheck(
                          check.subject(),
                          check.resource(),
                          Fit.AT_RISK,
                          check.text() + ", unless scaled up")
                      : check;
              resources.merge(
                  key,
                  new Resource(outlook.phase(), judged),
                  (before, next) ->
                      judged.fit().compareTo(before.check().fit()) > 0 ? next : before);
            });
  }

  private static List<String> unchecked(Scenario scenario, Set<String> checked) {
    Surroundings others = scenario.surroundings();
    return scenario.topology().stream()
        .filter(entry -> Scenario.askedAs(entry).stream().noneMatch(checked::contains))
        .filter(entry -> !generatesLoad(entry, others))
        .map(TopologyEntry::name)
        .toList();
  }

  private static <C> boolean generatesLoad(TopologyEntry<C> entry, Surroundings others) {
    return entry
        .model()
        .demandsBySender(entry.name(), entry.config(), entry.replicas(), others)
        .values()
        .stream()
        .anyMatch(sent -> !sent.isEmpty());
  }
}
