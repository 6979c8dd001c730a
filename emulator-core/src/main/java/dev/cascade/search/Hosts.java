package dev.cascade.search;

import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import java.util.List;
import java.util.Optional;

/** Selections from a list of hosts. */
final class Hosts {
  private static final double HITS_SUSPECT = 0.65;
  private static final double HITS_PREFERRED_ENTRY = 0.9;

  /** Otherwise an entry is drawn first, so that three servers are not lost among 200 clients. */
  private static final double HITS_ANY_HOST = 0.5;

  private Hosts() {}

  /**
   * Draws the first host of a fault.
   *
   * @param suspects the hosts of a cue and its receiver; empty without a cue
   */
  static HostInfo draw(
      RandomStream random, List<HostInfo> free, List<String> suspects, FaultMix mix) {
    for (String suspect : suspects) {
      Optional<HostInfo> host = free.stream().filter(one -> one.name().equals(suspect)).findFirst();
      if (host.isPresent() && random.chance(HITS_SUSPECT)) {
        return host.get();
      }
    }
    List<HostInfo> preferred = ofEntry(mix.entry(), free);
    if (!preferred.isEmpty() && random.chance(HITS_PREFERRED_ENTRY)) {
      return random.pick(preferred);
    }
    String entry = random.pick(free.stream().map(HostInfo::entry).distinct().toList());
    return random.pick(random.chance(HITS_ANY_HOST) ? free : ofEntry(entry, free));
  }

  static List<HostInfo> ofEntry(String entry, List<HostInfo> hosts) {
    return hosts.stream().filter(host -> host.entry().equals(entry)).toList();
  }

  static List<String> names(List<HostInfo> hosts) {
    return hosts.stream().map(HostInfo::name).sorted().toList();
  }
}
