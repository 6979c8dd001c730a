package dev.cascade.study.audit.change;

import dev.cascade.node.Profile;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Changes of how pods are probed, replaced and evicted. */
public final class PodChanges {
  /** Five minutes, as in Kubernetes' example "Protect slow starting containers" (1.30). */
  private static final int START_SECONDS = 300;

  /** Our choice: a probe's time-out that a busy program meets. */
  private static final int PATIENT_SECONDS = 5;

  /** Our choice: far more than routes need to learn that a pod is gone. */
  private static final int PRE_STOP_SECONDS = 5;

  private PodChanges() {}

  /** A new one asks as the liveness probe does. */
  public static Change startupProbe(Part part) {
    Setting probe = part.outer().get(Key.STARTUP_PROBE);
    Setting liveness = part.outer().get(Key.LIVENESS);
    double start =
        part.config().get(Key.START_TIME).seconds(0)
            + part.outer().get(Key.STARTUP).get(Key.CPU).seconds(0);
    double seconds = Math.max(START_SECONDS, 3 * start);
    Change change =
        new Change(
            "a startup probe that gives %s %s to start"
                .formatted(part.label(), Timetable.text(seconds)));
    long tries = (long) Math.ceil(seconds / Math.max(1, probe.get(Key.PERIOD).seconds(10)));
    if (probe.isGiven()) {
      Setting threshold = probe.get(Key.FAILURE_THRESHOLD);
      return tries > threshold.number(0) ? change.set(threshold, tries) : change;
    }
    Map<String, String> keys = Change.keys(liveness, "initialDelay", "period", "successThreshold");
    keys.put(Key.FAILURE_THRESHOLD.text, String.valueOf(tries));
    return liveness.isGiven() ? change.set(probe, Change.flow(keys)) : change;
  }

  /** A probe that needs a thread or a dependency takes pods out when they are needed most. */
  public static List<Change> calmerProbes(Part part) {
    List<Change> all = new ArrayList<>();
    Setting liveness = part.outer().get(Key.LIVENESS);
    double period = Math.max(PATIENT_SECONDS, liveness.get(Key.PERIOD).seconds(10));
    double untilKill = period * liveness.get(Key.FAILURE_THRESHOLD).number(3) + PATIENT_SECONDS;
    // A kill that is only put off, until an experiment's fault is over, would pass for a cure.
    if (liveness.isGiven()
        && part.askedBy(Key.LIVENESS).isEmpty()
        && liveness.get(Key.TIMEOUT).seconds(0) < PATIENT_SECONDS
        && untilKill < Timetable.FAULT) {
      all.add(
          new Change(
                  "a liveness probe of %s that waits %ds for a response"
                      .formatted(part.label(), PATIENT_SECONDS))
              .set(liveness.get(Key.TIMEOUT), PATIENT_SECONDS + "s"));
    }
    Change both =
        new Change("readiness and liveness probes of %s that only connect".formatted(part.label()));
    for (Key key : List.of(Key.READINESS, Key.LIVENESS)) {
      Setting probe = part.outer().get(key);
      if (probe.isGiven() && !probe.get(Key.TYPE).text().matches("tcp|exec")) {
        Change change =
            new Change("a %s probe of %s that only connects".formatted(key.text, part.label()))
                .set(probe.get(Key.TYPE), "tcp");
        if (probe.get(Key.PATH).isGiven()) {
          change.set(probe.get(Key.PATH), "null");
        }
        both.values().putAll(change.values());
        all.add(change);
      }
    }
    all.add(both);
    return all;
  }

  private static List<Part> serving(List<Part> parts) {
    return parts.stream()
        .filter(
            part ->
                part.isPod()
                    && (parts.size() == 1
                        || part.kind() == Profile.Kind.SERVER
                        || part.kind() == Profile.Kind.PROXY))
        .toList();
  }

  public static List<Change> readyFirst(List<Part> parts) {
    List<Part> unprobed =
        serving(parts).stream().filter(part -> !part.outer().get(Key.READINESS).isGiven()).toList();
    Change probe = new Change("a readiness probe for " + Phrases.labels(unprobed));
    unprobed.forEach(part -> probe.set(part.outer().get(Key.READINESS), "{type: tcp, period: 2s}"));
    Change surge =
        new Change("no unavailable pods in a rollout of " + Phrases.labels(serving(parts)));
    for (Part part : serving(parts)) {
      Setting update = part.outer().get(Key.ROLLING_UPDATE);
      surge.set(update.get(Key.MAX_UNAVAILABLE), 0).set(update.get(Key.MAX_SURGE), 1);
    }
    return List.of(probe, surge);
  }

  public static Change gracefulStop(List<Part> parts) {
    List<Part> hasty =
        serving(parts).stream()
            .filter(part -> part.outer().get(Key.PRE_STOP).seconds(0) < PRE_STOP_SECONDS)
            .toList();
    Change change =
        new Change(
            hasty.isEmpty()
                ? "a graceful shutdown of " + Phrases.labels(serving(parts))
                : "a pause of %ds before pods of %s stop, and a graceful shutdown"
                    .formatted(PRE_STOP_SECONDS, Phrases.labels(hasty)));
    hasty.forEach(part -> change.set(part.outer().get(Key.PRE_STOP), PRE_STOP_SECONDS + "s"));
    serving(parts).forEach(part -> change.set(part.outer().get(Key.ON_SIGTERM), "finish"));
    return change;
  }

  /**
   * With one replica, a budget that lets it go would turn each drain into an outage. A drain that
   * can go on stops pods, so each change also comes with a graceful stop.
   */
  public static List<Change> roomInBudget(Part part) {
    int replicas = part.replicas() + 1;
    Change more =
        LimitChanges.replicas(
            new Change("%d replicas of %s".formatted(replicas, part.label())), part, replicas);
    String words = "a disruption budget that lets one pod of %s go".formatted(part.label());
    boolean canStay = part.replicas() == 1 && !more.values().isEmpty();
    Change looser = canStay ? more.and(words) : new Change(words);
    Setting budget = part.outer().get(Key.DISRUPTION_BUDGET);
    looser.set(budget.get(Key.MAX_UNAVAILABLE), 1);
    if (budget.get(Key.MIN_AVAILABLE).isGiven()) {
      looser.set(budget.get(Key.MIN_AVAILABLE), "null");
    }
    Change stop = gracefulStop(List.of(part));
    Change both = looser.and(stop.words());
    both.values().putAll(stop.values());
    return canStay ? List.of(more, looser, both) : List.of(looser, both, more);
  }
}
