package dev.cascade.models.consul;

import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** When an agent compares its services with the catalog (agent/ae/ae.go, Consul 1.2.3). */
final class AntiEntropy {
  /**
   * Minimum time between two full syncs; random jitter of up to the same time, scaled by pool size,
   * is added.
   */
  private static final Duration INTERVAL = Duration.ofSeconds(60);

  /** Minimum time until a failed full sync is retried, with jitter added likewise. */
  private static final Duration RETRY = Duration.ofSeconds(15);

  /** Longest time from the first sight of a server to the first sync. */
  private static final Duration SERVER_UP = Duration.ofSeconds(3);

  /** Pool size above which the jitter grows, to avoid overloading the servers. */
  private static final int SCALE_THRESHOLD = 128;

  private AntiEntropy() {}

  /** Jitter factor: 1 up to 128 members, one more for each doubling. */
  static int scale(int members) {
    int scale = 1;
    for (long limit = SCALE_THRESHOLD; limit < members; limit *= 2) {
      scale++;
    }
    return scale;
  }

  /** Time from an agent's start to its first full sync. */
  static Duration untilFirst(int members, RandomStream random) {
    return partOf(SERVER_UP, members, random);
  }

  /** Time until the next full sync. */
  static Duration untilNext(boolean isRetry, int members, RandomStream random) {
    Duration least = isRetry ? RETRY : INTERVAL;
    return least.plus(partOf(least, members, random));
  }

  private static Duration partOf(Duration most, int members, RandomStream random) {
    return Duration.ofNanos((long) (random.nextDouble() * most.toNanos() * scale(members)));
  }

  /**
   * One entry of the catalog to be changed.
   *
   * @param isMissing whether it is to be registered, not removed
   */
  record Repair(String service, boolean isMissing) {}

  /** Differences between a node's own services and those in the catalog. */
  static List<Repair> repairs(Collection<String> own, Collection<String> catalogs) {
    List<Repair> repairs = new ArrayList<>();
    own.stream()
        .filter(service -> !catalogs.contains(service))
        .forEach(service -> repairs.add(new Repair(service, true)));
    catalogs.stream()
        .filter(service -> !own.contains(service))
        .forEach(service -> repairs.add(new Repair(service, false)));
    return repairs;
  }
}
