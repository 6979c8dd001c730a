package dev.cascade.study.audit.experiment;

import dev.cascade.node.Profile;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Derives the experiments in which nothing breaks: releases, restarts, drains and scaling. */
final class RoutineOperations {
  /** Our choice of an ordinary regression: twice the time for a request, or thrice its calls. */
  private static final int SLOWER = 2;

  private static final int MORE_CALLS = 3;

  /**
   * A start with a migration or a cold node; the table of stacks has it for a large Spring program.
   */
  private static final int SLOW_START_SECONDS = 60;

  /** Answers come this many times a probe's timeout later. */
  private static final double LATE = 1.5;

  /** Time in which a drained node takes no pods, as for its reboot. */
  private static final String UNCORDON_AFTER = "10s";

  private final Outline outline;
  private final List<Experiment> all = new ArrayList<>();
  private final List<String> unmeasured = new ArrayList<>();

  private RoutineOperations(Outline outline) {
    this.outline = outline;
  }

  /** The experiments; those that were left out are added to the notes. */
  static List<Experiment> of(Outline outline, List<String> notTried) {
    RoutineOperations operations = new RoutineOperations(outline);
    for (Part part : outline.parts.values()) {
      if (part.replicas() > 0) {
        operations.addBlockedDrain(part);
        if (outline.isCalled(part) && part.kind() == Profile.Kind.SERVER) {
          operations.addReleases(part);
          operations.addSlowStart(part);
          operations.addLateProbe(part);
          operations.addRestart(part);
        }
      }
    }
    outline.clusters.stream()
        .filter(cluster -> cluster.replicas() > 1)
        .forEach(
            cluster ->
                operations.all.add(
                    new Experiment(
                        Experiment.Family.DRAIN,
                        List.of(),
                        List.of(drain(cluster.name(), "the nodes are drained one by one")))));
    if (!operations.unmeasured.isEmpty()) {
      notTried.add(
          "Costlier releases of %s: the load is an assumption. Maybe add traces, or the real rate?"
              .formatted(Phrases.list(operations.unmeasured)));
    }
    return operations.all;
  }

  private static Trigger drain(String target, String clause) {
    return new Trigger("drain", target, null, Map.of("uncordonAfter", UNCORDON_AFTER), 0)
        .told(clause);
  }

  private void add(Experiment.Family family, Part part, Trigger trigger) {
    all.add(new Experiment(family, List.of(part.name()), List.of(trigger)));
  }

  private void addBlockedDrain(Part part) {
    if (part.outer().get(Key.DISRUPTION_BUDGET).isGiven()) {
      add(
          Experiment.Family.DRAIN,
          part,
          drain(part.name(), "a node with a pod of %s is drained".formatted(part.label())));
    }
  }

  /** Whether a release overloads a system depends on its load, so a guessed one tells nothing. */
  private void addReleases(Part part) {
    if (outline.isLoadGuessed()) {
      unmeasured.add(part.label());
      return;
    }
    if (part.takesSlowdown()) {
      add(
          Experiment.Family.RELEASE,
          part,
          new Trigger("slow", part.name(), null, Map.of("factor", String.valueOf(SLOWER)), 0)
              .told(
                  "a release of %s takes %d times as long per request"
                      .formatted(part.label(), SLOWER)));
    }
    Map<Setting, String> repeats = new LinkedHashMap<>();
    outline.calls.stream()
        .filter(site -> site.caller().equals(part.name()) && site.isCall())
        .map(site -> site.call().get(Key.REPEAT))
        .filter(repeat -> repeat.isAccepted() && repeat.path.startsWith(part.outer().path + "."))
        .forEach(
            repeat ->
                repeats.put(repeat, String.valueOf(Math.round(MORE_CALLS * repeat.number(1)))));
    if (!repeats.isEmpty()) {
      add(
          Experiment.Family.RELEASE,
          part,
          release(part, repeats)
              .told(
                  "a release of %s makes each call %d times".formatted(part.label(), MORE_CALLS)));
    }
  }

  /** The step that gives a part these values of its own settings. */
  static Trigger release(Part part, Map<Setting, String> values) {
    String set =
        values.entrySet().stream()
            .map(
                value ->
                    YamlWriter.inFlow(value.getKey().path.substring(part.outer().path.length() + 1))
                        + ": "
                        + value.getValue())
            .collect(Collectors.joining(", ", "{", "}"));
    return new Trigger(
        part.isPod() ? "rollout" : "configure", part.name(), null, Map.of("set", set), 0);
  }

  private void addSlowStart(Part part) {
    Setting start = part.config().get(Key.START_TIME);
    if (part.isPod() && start.isAccepted() && start.path.startsWith(part.outer().path + ".")) {
      String time = Timetable.text(Math.max(SLOW_START_SECONDS, 2 * start.seconds(0)));
      add(
          Experiment.Family.SLOW_START,
          part,
          release(part, Map.of(start, time))
              .told("a release of %s needs %s to start".formatted(part.label(), time)));
    }
  }

  /** Only a delay that the callers would bear shows what the probe adds. */
  private void addLateProbe(Part part) {
    Setting probe = part.outer().get(Key.LIVENESS);
    double late = LATE * probe.get(Key.TIMEOUT).seconds(1);
    if (probe.get(Key.PATH).isGiven()
        && outline.calls.stream()
            .filter(site -> outline.usedBy(site).contains(part.name()))
            .allMatch(site -> site.timeoutSeconds() > late)) {
      Map<String, String> settings = new LinkedHashMap<>();
      settings.put("latency", Timetable.text(late));
      settings.put("path", YamlWriter.inFlow(probe.get(Key.PATH).text()));
      add(
          Experiment.Family.LATE_PROBE,
          part,
          new Trigger("delay", part.name(), null, settings, Timetable.FAULT)
              .told(
                  "%s adds %s of latency to its probe"
                      .formatted(part.label(), Timetable.spaced(Timetable.text(late)))));
    }
  }

  /** A herd needs clients that come back by themselves. */
  private void addRestart(Part part) {
    if (outline.calls.stream()
        .filter(site -> outline.usedBy(site).contains(part.name()))
        .anyMatch(
            site ->
                site.call().get(Key.STREAM).isGiven()
                    || ((site.isLoad() || site.isCall()) && site.retries() > 0))) {
      add(
          Experiment.Family.RESTART,
          part,
          new Trigger("restart", part.name(), null, Map.of(), 0)
              .at(part.name(), part.process())
              .told(part.label() + " restarts"));
    }
  }
}
