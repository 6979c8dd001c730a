package dev.cascade.search;

import dev.cascade.engine.check.Sighting;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import dev.cascade.schedule.Branch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * Plans the runs of a search: independent ones, storms, branches and crash points. A generation is
 * planned from the results of the earlier ones alone, so no plan depends on the number of cores.
 */
public final class Planner {
  /** The first runs have no branches: they find most bugs, and show which patterns are common. */
  static final int PLAIN_RUNS = 32;

  /** The share of branches that begin at time zero, as storms; a guess. */
  private static final double STORMS = 0.25;

  private static final int GENERATION_MIN = 16;
  private static final int GENERATION_MAX = 512;

  /** A generation among the first runs of programs, beside its crash points: 16 runs at once. */
  private static final int PROGRAM_GENERATION = 8;

  /** A run at a crash point follows this many others, and does not change them; a guess. */
  private static final int RUNS_PER_CRASH_POINT = 8;

  /** All that a later search needs to go on. */
  public record State(
      long runs, long nextSeed, List<RarePatterns.Way> ways, CrashPointQueue.State points) {
    public State {
      ways = List.copyOf(ways);
      points = Objects.requireNonNullElse(points, CrashPointQueue.State.EMPTY);
    }

    /** The state before the first run. */
    public static State first(long seed) {
      return new State(0, seed, List.of(), CrashPointQueue.State.EMPTY);
    }
  }

  private final RarePatterns patterns;
  private final CrashPointQueue points;
  private final long untilNanos;
  private final boolean pointsFirst;

  /** The runs so far, without those at crash points. */
  private long runs;

  private long nextSeed;

  /**
   * Goes on from a state.
   *
   * @param untilNanos the end of the period of faults; 0 for a search without branches
   * @param pointsFirst whether crash points take every second run, from the start: a search of real
   *     programs has few runs
   */
  public Planner(State state, long untilNanos, boolean pointsFirst) {
    this.untilNanos = untilNanos;
    this.pointsFirst = pointsFirst && untilNanos > 0;
    this.points = new CrashPointQueue(state.points());
    this.runs = state.runs() - points.runs();
    this.nextSeed = state.nextSeed();
    this.patterns = new RarePatterns(state.ways(), untilNanos);
  }

  public State state() {
    return new State(runs + points.runs(), nextSeed, patterns.ways(), points.state());
  }

  public CrashPointQueue points() {
    return points;
  }

  public RarePatterns patterns() {
    return patterns;
  }

  /**
   * Plans the next generation, or its first runs. Later ones are larger, as less is new in them.
   */
  public List<Plan> next(int most) {
    List<Plan> plans = new ArrayList<>();
    Iterator<Plan> untried = points.untried().iterator();
    long seed = nextSeed;
    for (int i = 0; i < size() && plans.size() < most; i++) {
      long number = runs + i;
      if (pointsFirst && points.isListed() && untried.hasNext()) {
        plans.add(untried.next());
      }
      Plan plan = plan(number, seed);
      seed += plan.branches().isEmpty() ? 1 : 0;
      plans.add(plan);
      if (pointsFirst && !points.isListed()) {
        plans.add(CrashPointQueue.listing(plan.seed()));
      } else if (!pointsFirst
          && untilNanos > 0
          && number >= PLAIN_RUNS
          && number % RUNS_PER_CRASH_POINT == 0
          && untried.hasNext()) {
        plans.add(untried.next());
      }
    }
    return plans.subList(0, Math.min(most, plans.size()));
  }

  /** The runs of the next generation, without those at crash points. */
  private long size() {
    if (untilNanos == 0) {
      return GENERATION_MAX;
    } else if (pointsFirst && !points.isListed()) {
      return 1;
    } else if (runs < PLAIN_RUNS) {
      return Math.min(PLAIN_RUNS - runs, pointsFirst ? PROGRAM_GENERATION : PLAIN_RUNS);
    }
    return Math.min(GENERATION_MAX, Math.max(GENERATION_MIN, runs / 16));
  }

  private Plan plan(long number, long seed) {
    RandomStream random = RandomStream.of(Hash64.combine(Hash64.mix(seed), number));
    // A third stays plain, so no bug takes much more than three times its plain runs.
    if (untilNanos == 0 || number < PLAIN_RUNS || number % 3 == 0) {
      return new Plan(seed, List.of());
    } else if (patterns.size() == 0 || random.chance(STORMS)) {
      return new Plan(
          random.nextInt(Branch.SEEDS),
          List.of(new Branch(Duration.ZERO, random.nextInt(Branch.SEEDS), "")));
    }
    return patterns.branch(random);
  }

  /** Takes the result of the next planned run. */
  public void add(Plan plan, List<Sighting> sightings) {
    if (points.markTried(plan)) {
      return;
    }
    if (plan.equals(CrashPointQueue.listing(plan.seed()))) {
      points.add(plan, sightings);
      return;
    }
    runs++;
    nextSeed += plan.branches().isEmpty() ? 1 : 0;
    if (untilNanos == 0 || plan.branches().size() == Branch.MAX) {
      return;
    }
    points.add(plan, sightings);
    for (Sighting sighting : sightings) {
      if (sighting.source() == Sighting.Source.STATES
          || sighting.source() == Sighting.Source.TURNS) {
        patterns.add(plan, sighting);
      }
    }
  }
}
