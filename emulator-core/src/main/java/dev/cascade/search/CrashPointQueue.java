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
import java.util.TreeSet;

/** Keeps a run for each crash point that a search has reached, until that run is done. */
public final class CrashPointQueue {
  /**
   * The numbers of all points, and the runs that are left.
   *
   * @param isListed whether a run without faults has listed its points
   * @param omissions the reasons for which the list is not whole
   */
  public record State(
      List<Integer> reached,
      List<Plan> untried,
      boolean isListed,
      List<Sighting.Source> omissions) {
    static final State EMPTY = new State(List.of(), List.of(), false, List.of());

    public State {
      reached = List.copyOf(reached);
      untried = List.copyOf(untried);
      omissions = omissions == null ? List.of() : List.copyOf(omissions); // 0.6 has none
    }
  }

  private final Set<Integer> reached;
  private final List<Plan> untried;
  private final Set<Sighting.Source> omissions;
  private boolean isListed;

  CrashPointQueue(State state) {
    this.reached = new LinkedHashSet<>(state.reached());
    this.untried = new ArrayList<>(state.untried());
    this.omissions = new TreeSet<>(state.omissions());
    this.isListed = state.isListed();
  }

  State state() {
    return new State(List.copyOf(reached), untried, isListed, List.copyOf(omissions));
  }

  /** The run without faults, which lists points whatever the limits on other runs are. */
  static Plan listing(long seed) {
    return new Plan(seed, List.of(Branch.calm()));
  }

  boolean isListed() {
    return isListed;
  }

  /** Takes the points that a run has reached. Those of the listing come first, with one fault. */
  void add(Plan plan, List<Sighting> sightings) {
    boolean isListing = plan.equals(listing(plan.seed()));
    int next = 0;
    for (Sighting sighting : sightings) {
      if (sighting.source().isOmission()) {
        omissions.add(sighting.source());
      } else if (sighting.source() == Sighting.Source.CRASH_POINTS) {
        int point = Math.toIntExact(sighting.pattern());
        if ((isListing && untried.removeIf(old -> pointOf(old) == point)) || admit(point)) {
          Branch aim =
              new Branch(Duration.ofNanos(sighting.timeNanos()), point, sighting.host(), true);
          untried.add(isListing ? next++ : untried.size(), plan.with(aim));
        }
      }
    }
    isListed |= isListing;
  }

  private boolean admit(int point) {
    if (reached.size() >= Patterns.CRASH_POINTS_MAX && !reached.contains(point)) {
      omissions.add(Sighting.Source.CRASH_POINTS_OMITTED);
      return false;
    }
    return reached.add(point);
  }

  private static int pointOf(Plan plan) {
    return plan.branches().get(plan.branches().size() - 1).seed();
  }

  /** The runs that are left, in their order. */
  List<Plan> untried() {
    return List.copyOf(untried);
  }

  /** Returns whether a finished run was one of this queue. */
  boolean markTried(Plan plan) {
    return untried.remove(plan);
  }

  /** The runs at points, and the listing. */
  int runs() {
    return reached.size() - untried.size() + (isListed ? 1 : 0);
  }

  /** Tells how many points were tried, and which were not listed; empty if there are none. */
  public Optional<String> summary() {
    if (reached.isEmpty() && omissions.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%d of %s%d were tried%s"
            .formatted(
                reached.size() - untried.size(),
                omissions.contains(Sighting.Source.CRASH_POINTS_OMITTED) ? "more than " : "",
                reached.size(),
                omissions.contains(Sighting.Source.FIRST_STARTS_OMITTED)
                    ? "; those of a first start are left out (see firstStart)"
                    : ""));
  }
}
