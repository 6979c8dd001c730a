package dev.cascade.search;

import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.Sighting;
import dev.cascade.schedule.Branch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps a run for each crash point that a search has reached, until that run is done. */
public final class CrashPointQueue {
  /** The numbers of all points, and the runs that are left. */
  public record State(List<Integer> reached, List<Plan> untried) {
    static final State EMPTY = new State(List.of(), List.of());

    public State {
      reached = List.copyOf(reached);
      untried = List.copyOf(untried);
    }
  }

  private final Set<Integer> reached;
  private final List<Plan> untried;

  /** The sightings of new points for which there was no room. */
  private long ignored;

  CrashPointQueue(State state) {
    this.reached = new LinkedHashSet<>(state.reached());
    this.untried = new ArrayList<>(state.untried());
  }

  State state() {
    return new State(List.copyOf(reached), untried);
  }

  /** Takes a point that a run has reached. */
  void add(Plan plan, Sighting sighting) {
    int point = Math.toIntExact(sighting.pattern());
    if (reached.size() >= Patterns.CRASH_POINTS_MAX && !reached.contains(point)) {
      ignored++;
    } else if (reached.add(point)) {
      untried.add(
          plan.with(
              new Branch(Duration.ofNanos(sighting.timeNanos()), point, sighting.host(), true)));
    }
  }

  /** The runs that are left, in the order in which their points were reached. */
  List<Plan> untried() {
    return List.copyOf(untried);
  }

  /** Returns whether a finished run was one of this queue. */
  boolean markTried(Plan plan) {
    return untried.remove(plan);
  }

  int tried() {
    return reached.size() - untried.size();
  }

  /** Tells how many points were tried; empty if there are none. */
  public Optional<String> summary() {
    String rest = ignored == 0 ? "" : ", and %d sightings of others ignored".formatted(ignored);
    return reached.isEmpty()
        ? Optional.empty()
        : Optional.of("%d of %d were tried%s".formatted(tried(), reached.size(), rest));
  }
}
