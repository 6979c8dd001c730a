package dev.cascade.study.explore;

import dev.cascade.engine.check.Sighting;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import dev.cascade.schedule.Branch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Plans the runs of a search. It keeps the earliest way to each pattern, and branches from the rare
 * ones (after Ecoffet et al., "First return, then explore", 2021). A generation is planned from the
 * results of the earlier ones alone, so no plan depends on the number of cores.
 */
final class Planner {
  /** The first runs have no branches: they find most bugs, and show which patterns are common. */
  static final int PLAIN_RUNS = 32;

  /** Patterns that are kept, in some megabytes; a small Raft has 1,000. */
  static final int PATTERNS_MAX = 20_000;

  /** The share of branches that begin at time zero, as storms; a guess. */
  private static final double STORMS = 0.25;

  private static final int GENERATION_MIN = 16;
  private static final int GENERATION_MAX = 512;

  /** A run at a crash point follows this many others, and does not change them; a guess. */
  private static final int RUNS_PER_CRASH_POINT = 8;

  /**
   * The earliest way to a pattern.
   *
   * @param uses twice the runs that had it, and the branches from it
   */
  record Way(Sighting sighting, Plan plan, long uses) {
    Way {
      Objects.requireNonNull(plan);
      Objects.requireNonNull(sighting.source());
      Objects.requireNonNull(sighting.host());
      if (uses < 1
          || plan.branches().size() == Branch.MAX
          || plan.branches().stream().anyMatch(one -> one.at().toNanos() > sighting.timeNanos())
          || sighting.timeNanos() < 0) {
        throw new IllegalArgumentException("No branch can begin at " + sighting);
      }
    }
  }

  /** All that a later search needs to go on. */
  record State(long runs, long nextSeed, List<Way> ways, CrashPointQueue.State points) {
    State {
      ways = List.copyOf(ways);
      points = Objects.requireNonNullElse(points, CrashPointQueue.State.EMPTY);
    }
  }

  private final Map<Long, Way> ways = new LinkedHashMap<>();
  private final CrashPointQueue points;
  private final long untilNanos;

  /** The runs so far, without those at crash points. */
  private long runs;

  private long nextSeed;
  private long ignored;

  /**
   * Goes on from a state.
   *
   * @param untilNanos the end of the period of faults; 0 for a search without branches
   */
  Planner(State state, long untilNanos) {
    this.untilNanos = untilNanos;
    this.points = new CrashPointQueue(state.points());
    this.runs = state.runs() - points.tried();
    this.nextSeed = state.nextSeed();
    state.ways().stream()
        .limit(PATTERNS_MAX)
        .forEach(way -> ways.put(way.sighting().pattern(), way));
  }

  State state() {
    return new State(runs + points.tried(), nextSeed, List.copyOf(ways.values()), points.state());
  }

  /** The sightings of new patterns for which there was no room. */
  long ignored() {
    return ignored;
  }

  CrashPointQueue points() {
    return points;
  }

  int patterns() {
    return ways.size();
  }

  /**
   * Plans the next generation, or its first runs. Later ones are larger, as less is new in them.
   */
  List<Plan> next(int most) {
    long size =
        untilNanos == 0
            ? GENERATION_MAX
            : runs < PLAIN_RUNS ? PLAIN_RUNS - runs : Math.max(GENERATION_MIN, runs / 16);
    List<Plan> plans = new ArrayList<>();
    Iterator<Plan> untried = points.untried().iterator();
    long seed = nextSeed;
    for (int i = 0; i < Math.min(size, GENERATION_MAX) && plans.size() < most; i++) {
      long number = runs + i;
      RandomStream random = RandomStream.of(Hash64.combine(Hash64.mix(seed), number));
      // A third stays plain, so no bug takes much more than three times its plain runs.
      if (untilNanos == 0 || number < PLAIN_RUNS || number % 3 == 0) {
        plans.add(new Plan(seed++, List.of()));
      } else if (ways.isEmpty() || random.chance(STORMS)) {
        plans.add(
            new Plan(
                random.nextInt(Branch.SEEDS),
                List.of(new Branch(Duration.ZERO, random.nextInt(Branch.SEEDS), ""))));
      } else {
        plans.add(branch(random));
      }
      if (untilNanos > 0
          && number >= PLAIN_RUNS
          && number % RUNS_PER_CRASH_POINT == 0
          && plans.size() < most
          && untried.hasNext()) {
        plans.add(untried.next());
      }
    }
    return plans;
  }

  private Plan branch(RandomStream random) {
    Sighting.Source source = random.pick(List.of(Sighting.Source.STATES, Sighting.Source.TURNS));
    List<Way> ofSource =
        ways.values().stream().filter(way -> way.sighting().source() == source).toList();
    Collection<Way> candidates = ofSource.isEmpty() ? ways.values() : ofSource;
    double rest = 0;
    for (Way way : candidates) {
      rest += weight(way);
    }
    rest *= random.nextDouble();
    Iterator<Way> each = candidates.iterator();
    Way way;
    do {
      way = each.next();
      rest -= weight(way);
    } while (rest > 0 && each.hasNext());
    Sighting sighting = way.sighting();
    ways.put(sighting.pattern(), new Way(sighting, way.plan(), way.uses() + 1));
    // A fault at the time of a turn comes before it, and so meets its messages.
    Duration at = Duration.ofNanos(sighting.timeNanos() + random.nextInt(2));
    return way.plan().with(new Branch(at, random.nextInt(Branch.SEEDS), sighting.host()));
  }

  /** Prefers rare patterns, and those that leave time for further faults. */
  private double weight(Way way) {
    return Math.max(1, untilNanos - way.sighting().timeNanos())
        / ((double) way.uses() * way.uses());
  }

  /** Takes the result of the next planned run. */
  void add(Plan plan, List<Sighting> sightings) {
    if (points.markTried(plan)) {
      return;
    }
    runs++;
    nextSeed += plan.branches().isEmpty() ? 1 : 0;
    if (untilNanos == 0 || plan.branches().size() == Branch.MAX) {
      return;
    }
    for (Sighting sighting : sightings) {
      if (sighting.source() == Sighting.Source.CRASH_POINTS) {
        points.add(plan, sighting);
        continue;
      }
      Way old = ways.get(sighting.pattern());
      if (old == null && ways.size() == PATTERNS_MAX) {
        ignored++;
      } else if (old == null || sighting.timeNanos() < old.sighting().timeNanos()) {
        ways.put(sighting.pattern(), new Way(sighting, plan, 2 + (old == null ? 0 : old.uses())));
      } else {
        ways.put(sighting.pattern(), new Way(old.sighting(), old.plan(), 2 + old.uses()));
      }
    }
  }
}
