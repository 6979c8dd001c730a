package dev.cascade.study.audit.experiment;

import dev.cascade.node.Reference;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An experiment of an audit: triggers that begin together.
 *
 * @param parts the parts that they hit; empty if they may hit any, as a zone's loss does
 */
public record Experiment(Family family, List<String> parts, List<Trigger> triggers) {
  public static final Experiment NONE = new Experiment(Family.WHOLE, List.of(), List.of());

  /** Experiments that expose one mechanism if they harm only those who use the part. */
  public enum Family {
    /** All replicas of a part. */
    WHOLE,
    GRAY_REPLICA,
    LOST_REPLICA,
    EMPTY_CACHE,
    FAILOVER,
    ROLLOUT,
    /** A rollout of a version that works longer, or calls more often. */
    RELEASE,
    /** A rollout of a version that needs longer to start. */
    SLOW_START,
    /** All replicas of a part answer too late for their probes, but not for their callers. */
    LATE_PROBE,
    /** All replicas of a part restart at once, and their clients come back. */
    RESTART,
    /**
     * A drain of all nodes; or, with a part, of its nodes, to see whether its budget allows that.
     */
    DRAIN,
    /** All pools of a database's clients are full, with as many pods as there may be. */
    FULL_POOLS,
    /** A trigger between what a baseline bears and what the changed system does. */
    BETWEEN_LIMITS,
    LOST_ZONE,
    LOST_NODE,
    BURST,
    PAIR
  }

  /** Whether it changes the system for good, so that harm cannot outlast it. */
  public boolean isPermanent() {
    return family == Family.FULL_POOLS // pools keep their connections
        || triggers.stream()
            .anyMatch(
                trigger ->
                    trigger.seconds() == 0
                        && (trigger.settings().containsKey("set")
                            || trigger.action().equals("slow")));
  }

  /** Whether its harm comes or ends only after starts and evictions, which take their time. */
  public boolean waitsForStarts() {
    return family == Family.SLOW_START
        || family == Family.DRAIN
        || family == Family.FULL_POOLS
        || triggers.stream().anyMatch(trigger -> trigger.action().equals("crash"));
  }

  /** The time from its start to the end of its last trigger. */
  public int seconds() {
    return triggers.stream().mapToInt(Trigger::seconds).max().orElse(0);
  }

  public Experiment lasting(int seconds) {
    return new Experiment(
        family, parts, triggers.stream().map(trigger -> trigger.lasting(seconds)).toList());
  }

  /** The same at half its strength; null if it has none to halve. */
  public @Nullable Experiment milder() {
    List<Trigger> milder =
        triggers.stream()
            .map(trigger -> Objects.requireNonNullElse(trigger.milder(), trigger))
            .toList();
    return milder.equals(triggers) ? null : new Experiment(family, parts, milder);
  }

  public Experiment and(Experiment other) {
    return new Experiment(
        Family.PAIR,
        parts.isEmpty() || other.parts.isEmpty()
            ? List.of()
            : Stream.concat(parts.stream(), other.parts.stream()).distinct().toList(),
        Stream.concat(triggers.stream(), other.triggers.stream()).toList());
  }

  /** The same for a system in which parts have other names, and may run other processes. */
  public Experiment renamed(Map<String, String> names, Outline system) {
    return new Experiment(
        family,
        parts.stream().map(part -> names.getOrDefault(part, part)).toList(),
        triggers.stream().map(trigger -> renamed(trigger, names, system)).toList());
  }

  private static Trigger renamed(Trigger trigger, Map<String, String> names, Outline system) {
    String owner = names.getOrDefault(Reference.owner(trigger.target()), "$0");
    String target =
        names.getOrDefault(trigger.target(), trigger.target().replaceFirst("^[^/]+", owner));
    Part part = trigger.process() == null ? null : system.parts.get(target);
    return trigger.at(target, part == null ? trigger.process() : part.process());
  }

  public String clauses() {
    return triggers.stream().map(Trigger::words).distinct().collect(Collectors.joining(" and "));
  }

  public String words() {
    return clauses()
        + (seconds() == 0 ? "" : " for " + Timetable.spaced(Timetable.text(seconds())));
  }
}
