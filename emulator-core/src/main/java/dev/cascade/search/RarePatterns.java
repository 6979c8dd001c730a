package dev.cascade.search;

import dev.cascade.engine.check.Sighting;
import dev.cascade.random.RandomStream;
import dev.cascade.schedule.Branch;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps the earliest way to each pattern, and branches from the rare ones (after Ecoffet et al.,
 * "First return, then explore", 2021).
 */
public final class RarePatterns {
  /** Patterns that are kept, in some megabytes; a small Raft has 1,000. */
  static final int PATTERNS_MAX = 20_000;

  /**
   * The earliest way to a pattern.
   *
   * @param uses twice the runs that had it, and the branches from it
   */
  public record Way(Sighting sighting, Plan plan, long uses) {
    public Way {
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

  private final Map<Long, Way> ways = new LinkedHashMap<>();
  private final long untilNanos;

  /** The sightings of new patterns for which there was no room. */
  private long ignored;

  RarePatterns(List<Way> kept, long untilNanos) {
    this.untilNanos = untilNanos;
    kept.stream().limit(PATTERNS_MAX).forEach(way -> ways.put(way.sighting().pattern(), way));
  }

  List<Way> ways() {
    return List.copyOf(ways.values());
  }

  public int size() {
    return ways.size();
  }

  public long ignored() {
    return ignored;
  }

  /** Takes a pattern that a run has reached. */
  void add(Plan plan, Sighting sighting) {
    Way old = ways.get(sighting.pattern());
    if (old == null && ways.size() == PATTERNS_MAX) {
      ignored++;
    } else if (old == null || sighting.timeNanos() < old.sighting().timeNanos()) {
      ways.put(sighting.pattern(), new Way(sighting, plan, 2 + (old == null ? 0 : old.uses())));
    } else {
      ways.put(sighting.pattern(), new Way(old.sighting(), old.plan(), 2 + old.uses()));
    }
  }

  /** Plans a run that follows the way to a rare pattern, and draws other faults from there. */
  Plan branch(RandomStream random) {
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
}
