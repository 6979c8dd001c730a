package dev.cascade.study.audit.experiment;

import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import dev.cascade.study.audit.system.TimeToFill;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the single experiments from a system's outline. */
public final class SingleExperiments {
  /** Shares of a time-out that a delay has, to stay just below it or to exceed it. */
  private static final double BELOW = 0.8;

  private static final double BEYOND = 1.2;

  /** A longer delay would hardly end within its fault. */
  private static final double MAX_DELAY_SECONDS = 30;

  /** Longer work asks for this many times the tightest limit, so that a backlog builds up. */
  private static final double OVERLOAD = 2;

  private static final int BURST = 2;

  public final List<Experiment> all = new ArrayList<>();
  public final List<String> notTried = new ArrayList<>();

  private final Outline outline;
  private final List<String> roomy = new ArrayList<>(); // longer work there fills no limit in time
  private final List<String> workless = new ArrayList<>(); // their models lack the fault slow

  SingleExperiments(Outline outline) {
    this.outline = outline;
    List<String> idle = new ArrayList<>();
    for (Part part : outline.parts.values()) {
      if (part.replicas() == 0 || !outline.isConnected(part)) {
        idle.add(part.label());
      } else if (isCloudBalancer(part)) {
        notTried.add(
            "Faults of %s: a single balancer without a zone before a cluster is taken for the cloud's."
                .formatted(part.name()));
      } else if (outline.loads().stream().noneMatch(load -> load.caller().equals(part.name()))) {
        add(part);
      }
    }
    List<String> programs = outline.programs();
    if (!programs.isEmpty()) {
      notTried.add(
          "Faults of the calls of %s: an audit does not know a real program's calls."
              .formatted(Phrases.list(programs)));
    }
    if (!idle.isEmpty()) {
      notTried.add(
          "Faults of %s: no %s leads there or from there."
              .formatted(String.join(", ", idle), programs.isEmpty() ? "call" : "model's call"));
    }
    if (!roomy.isEmpty()) {
      notTried.add(
          "Longer work in %s: at this load, it would fill no threads or pools in time."
              .formatted(Phrases.list(roomy)));
    }
    if (!workless.isEmpty()) {
      notTried.add(
          "Longer work in %s: the fault slow does not apply there."
              .formatted(Phrases.list(workless)));
    }
    addPlaces();
    all.addAll(RoutineOperations.of(outline, notTried));
    outline.parts.values().stream()
        .filter(part -> part.kind() == Profile.Kind.DATABASE)
        .forEach(database -> new FullPools(outline, database).experiment(this).ifPresent(all::add));
    Experiment burst = load(BURST, Timetable.FAULT, Map.of());
    if (burst.triggers().isEmpty()) {
      notTried.add("More load, and the headroom: no load has an arrival rate.");
    } else {
      all.add(burst);
      List<String> fixed =
          outline.loads().stream()
              .map(CallSite::caller)
              .filter(
                  name ->
                      burst.triggers().stream().noneMatch(trigger -> trigger.target().equals(name)))
              .toList();
      if (!fixed.isEmpty()) {
        notTried.add(
            "More load from %s, also for the headroom: only arrival rates are raised."
                .formatted(Phrases.list(fixed)));
      }
    }
    // A small budget then reaches every part, with the faults that surprise most often.
    all.sort(
        Comparator.comparing(
            one ->
                !one.triggers()
                    .get(0)
                    .action()
                    .matches("delay|slow|restart|rollout|drain|" + Trigger.CHANGE_RATE)));
  }

  /** The experiments that hit one of these parts; all if none is given. */
  public List<Experiment> only(List<String> parts) {
    return all.stream()
        .filter(one -> parts.isEmpty() || !Collections.disjoint(one.parts(), parts))
        .toList();
  }

  private boolean isCloudBalancer(Part part) {
    List<String> behind =
        outline.calls.stream()
            .filter(site -> site.caller().equals(part.name()))
            .map(site -> Reference.owner(site.target()))
            .toList();
    return part.replicas() == 1
        && !part.isPod()
        && part.config().get(Key.HEALTH_CHECK).isAccepted()
        && !part.outer().get(Key.ZONES).isGiven()
        && outline.clusters.stream().anyMatch(cluster -> behind.contains(cluster.name()));
  }

  private void add(Part part) {
    List<CallSite> callers =
        outline.calls.stream().filter(site -> outline.usedBy(site).contains(part.name())).toList();
    boolean kills = part.process() != null && !callers.isEmpty();
    // Several hosts rarely lose power at once, and standing still shows their silence too.
    if (!kills || part.replicas() == 1) {
      all.add(down(part));
    }
    if (kills) {
      all.add(crashed(part, part.process()));
    }
    if (!callers.isEmpty()) {
      if (!part.isPod()) { // probes turn a pod that stands still into one that is down
        whole(part, "pause", Map.of());
      }
      whole(part, "error", Map.of("share", "100%"));
      double shortest =
          callers.stream().mapToDouble(site -> timeout(site, part)).min().orElseThrow();
      double direct =
          callers.stream()
              .filter(site -> isDirect(site, part))
              .mapToDouble(site -> timeout(site, part))
              .filter(Double::isFinite)
              .max()
              .orElse(shortest);
      String beyond = delay(BEYOND * direct);
      // If no delay outlasts a caller's time-out, the longer one adds nothing to standing still.
      boolean timesOut =
          callers.stream()
              .anyMatch(site -> isDirect(site, part) && timeout(site, part) < MAX_DELAY_SECONDS);
      Stream.of(delay(BELOW * shortest), beyond)
          .limit(timesOut || part.isPod() ? 2 : 1)
          .distinct()
          .forEach(latency -> whole(part, "delay", Map.of("latency", latency)));
      if (part.takesSlowdown()) {
        addLongerWork(part, callers, BELOW * shortest);
      } else {
        workless.add(part.label());
      }
      if (part.replicas() > 1 && part.usesCpu()) {
        one(Experiment.Family.GRAY_REPLICA, part, "cpu", Map.of("percent", "90%"));
      }
      if (part.replicas() > 1 && !part.operations().isEmpty()) { // it may mostly wait
        one(Experiment.Family.GRAY_REPLICA, part, "delay", Map.of("latency", beyond));
      }
    }
    if (part.config().get(Key.REPLICATION).get(Key.FAILOVER).isGiven()) {
      add(
          Experiment.Family.FAILOVER,
          part,
          new Trigger("crash", part.name() + "/writer", null, Map.of(), Timetable.FAULT));
    } else if (part.replicas() > 1) {
      one(Experiment.Family.LOST_REPLICA, part, "crash", Map.of());
    }
    if (part.isCache()
        && (part.config().get(Key.ORIGIN).isGiven()
            || outline.calls.stream()
                .anyMatch(site -> outline.cacheOf(site).equals(Optional.of(part.name()))))) {
      add(
          Experiment.Family.EMPTY_CACHE,
          part,
          new Trigger("restart", part.name(), null, Map.of(), 0));
    }
    if (part.isPod() && !part.isCache() && !part.config().get(Key.QUERIES).isAccepted()) {
      add(Experiment.Family.ROLLOUT, part, new Trigger("rollout", part.name(), null, Map.of(), 0));
    }
  }

  /**
   * Adds work that overloads the tightest limit. Where users would give up before that fills, or it
   * takes longer than any delay, slots abound, and the other faults show all that it would.
   *
   * @param otherwise the seconds for a part whose rate is unknown, as behind a cache
   */
  private void addLongerWork(Part part, List<CallSite> callers, double otherwise) {
    double seconds =
        outline.perSecond(part) > 0
            ? OVERLOAD * TimeToFill.seconds(outline, part, callers)
            : Math.min(MAX_DELAY_SECONDS, otherwise);
    double patience =
        outline.loads().stream().mapToDouble(CallSite::timeoutSeconds).max().orElse(0);
    if (seconds <= Math.min(MAX_DELAY_SECONDS, OVERLOAD * patience)) {
      whole(part, "slow", Map.of("extra", Timetable.text(seconds)));
    } else {
      roomy.add(part.label());
    }
  }

  private boolean isDirect(CallSite site, Part part) {
    return outline.callees(site).contains(part)
        || outline.cacheOf(site).equals(Optional.of(part.name()));
  }

  private double timeout(CallSite site, Part part) {
    return outline.cacheOf(site).equals(Optional.of(part.name()))
        ? site.call().get(Key.CACHE).get(Key.TIMEOUT).seconds(1)
        : site.timeoutSeconds();
  }

  private static String delay(double seconds) {
    return Timetable.text(Math.min(MAX_DELAY_SECONDS, seconds));
  }

  public static Experiment down(Part part) {
    return crashed(part, null);
  }

  /** A single replica is named as one, so that the same experiment tests a system with more. */
  private static Experiment crashed(Part part, @Nullable String process) {
    boolean isSole = part.replicas() == 1;
    return new Experiment(
        Experiment.Family.WHOLE,
        List.of(part.name()),
        List.of(
            new Trigger(
                "crash",
                part.name(),
                process,
                isSole ? 1 : null,
                Map.of(),
                Timetable.FAULT,
                isSole,
                null)));
  }

  private void whole(Part part, String action, Map<String, String> settings) {
    add(
        Experiment.Family.WHOLE,
        part,
        new Trigger(action, part.name(), null, settings, Timetable.FAULT));
  }

  private void one(
      Experiment.Family family, Part part, String action, Map<String, String> settings) {
    add(family, part, new Trigger(action, part.name(), 1, settings, Timetable.FAULT));
  }

  private void add(Experiment.Family family, Part part, Trigger trigger) {
    all.add(new Experiment(family, List.of(part.name()), List.of(trigger)));
  }

  private void addPlaces() {
    if (outline.zones.size() < 2) {
      notTried.add("The loss of a zone: the system has fewer than two.");
    } else {
      outline.zones.forEach(zone -> all.add(lostZone(zone, Timetable.FAULT)));
    }
    for (Part cluster : outline.clusters) {
      if (cluster.replicas() > outline.zones.size()) {
        all.add(
            new Experiment(
                Experiment.Family.LOST_NODE,
                List.of(),
                List.of(
                    new Trigger("crash", cluster.name() + "-1", null, Map.of(), Timetable.FAULT))));
      }
    }
  }

  public static Experiment lostZone(String zone, int seconds) {
    return new Experiment(
        Experiment.Family.LOST_ZONE,
        List.of(),
        List.of(new Trigger("crash", "zone:" + zone, null, Map.of(), seconds)));
  }

  /** All loads that have a rate, at a multiple of it. */
  public Experiment load(double factor, int seconds, Map<String, String> more) {
    Map<String, String> settings = new TreeMap<>(more);
    settings.put("rate", Trigger.factor(factor));
    return new Experiment(
        Experiment.Family.BURST,
        List.of(),
        outline.loads().stream()
            .filter(
                load ->
                    load.call().get(Key.EXECUTOR).text().endsWith("arrival-rate")
                        && load.call().get(Key.RATE).number(1) > 0)
            .map(load -> new Trigger(Trigger.CHANGE_RATE, load.caller(), null, settings, seconds))
            .toList());
  }
}
