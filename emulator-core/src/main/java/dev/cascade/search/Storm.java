package dev.cascade.search;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The weights of a run with many similar faults, often on a network that is slow or lossy all the
 * time. A slow network widens every race, and small faults let the system go on working, so one run
 * tries the same chain many times.
 *
 * @param entry the target of most faults; empty for any
 * @param faults their number in a whole period
 * @param lengthNanos their mean length
 * @param quickRestarts the share of crashes and kills that end before peers can notice them
 * @param hitsGroups whether a fault may hit several hosts
 * @param delayNanos the greatest lasting delay; 0 for none
 * @param lossPercent the lasting loss
 */
record Storm(
    List<FaultKind> kinds,
    String entry,
    OtherSide otherSide,
    int faults,
    long lengthNanos,
    double quickRestarts,
    boolean hitsGroups,
    long delayNanos,
    int lossPercent)
    implements FaultMix {

  /** Hosts of an entry that add to its weight, so that 200 clients do not hide five servers. */
  private static final int WEIGHED_HOSTS = 5;

  static Storm draw(RandomStream random, FaultSpace space, List<HostInfo> hosts, long periodNanos) {
    return new Storm(
        kinds(random, space),
        random.chance(0.75) ? entry(random, space, hosts) : "",
        random.chance(0.5) ? OtherSide.PEERS : random.pick(List.of(OtherSide.ALL, OtherSide.SOME)),
        1 + space.perRun() * random.pick(List.of(3, 5, 7)) / 8,
        Draws.twoDigits(periodNanos / random.pick(List.of(5, 10, 20, 50))),
        random.pick(List.of(0.0, 0.5, 1.0)),
        random.chance(1.0 / 3),
        random.chance(0.6) ? Draws.twoDigits(periodNanos / random.pick(List.of(10, 30, 100))) : 0,
        random.chance(0.4) ? random.pick(List.of(25, 50)) : 0);
  }

  @Override
  public boolean hasFollowers() {
    return false;
  }

  @Override
  public long length(RandomStream random, FaultKind kind, long mostNanos) {
    return FaultLimits.restarts(kind) && random.chance(quickRestarts)
        ? Draws.time(random, mostNanos, 1)
        : Draws.twoDigits((long) (lengthNanos * (0.5 + random.nextDouble())));
  }

  @Override
  public long delay(RandomStream random, long mostNanos) {
    return lengthNanos;
  }

  @Override
  public OtherSide otherSide(RandomStream random) {
    return otherSide;
  }

  private static List<FaultKind> kinds(RandomStream random, FaultSpace space) {
    List<FaultKind> lots = new ArrayList<>();
    for (FaultKind kind : space.kinds()) {
      lots.addAll(Collections.nCopies(kind.kind() == FaultKind.Type.PARTITION ? 3 : 1, kind));
    }
    List<FaultKind> kinds = new ArrayList<>();
    for (int i = 2 + random.nextInt(3); i > 0; i--) {
      kinds.add(random.pick(lots));
    }
    return kinds;
  }

  /** An entry weighs as much as it has pairs of hosts. */
  private static String entry(RandomStream random, FaultSpace space, List<HostInfo> hosts) {
    List<String> entries =
        hosts.stream()
            .filter(host -> space.kinds().stream().anyMatch(kind -> kind.mayHit(host)))
            .map(HostInfo::entry)
            .toList();
    List<String> lots = new ArrayList<>();
    for (String entry : entries.stream().distinct().toList()) {
      int size = Math.min(WEIGHED_HOSTS, Collections.frequency(entries, entry));
      lots.addAll(Collections.nCopies(size * size, entry));
    }
    return lots.isEmpty() ? "" : random.pick(lots);
  }
}
