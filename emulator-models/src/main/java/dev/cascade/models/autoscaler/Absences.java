package dev.cascade.models.autoscaler;

import dev.cascade.node.Address;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Tracks how long each replica has been silent or lost. */
final class Absences {
  private final long unreachableNanos;
  private final long replaceNanos;
  private final Map<Address, Long> silentSince = new TreeMap<>(); // the last answer, or the start
  private final Map<Address, Long> lostSince = new TreeMap<>();

  /**
   * Creates an empty tracker.
   *
   * @param unreachableNanos time after which a silent replica counts as lost
   * @param replaceNanos time after which a lost replica is replaced
   */
  Absences(long unreachableNanos, long replaceNanos) {
    this.unreachableNanos = unreachableNanos;
    this.replaceNanos = replaceNanos;
  }

  /** Records a response from the replica. */
  void heard(Address replica, long nowNanos) {
    silentSince.put(replica, nowNanos);
    lostSince.remove(replica);
  }

  /** Records that the replica left discovery. */
  void lost(Address replica, long nowNanos) {
    lostSince.put(replica, nowNanos);
  }

  /** Stops tracking a terminated replica. */
  void forget(Address replica) {
    silentSince.remove(replica);
    lostSince.remove(replica);
  }

  /** Restarts all timeouts, because an isolated autoscaler cannot tell which replicas are down. */
  void restart(long nowNanos) {
    silentSince.replaceAll((replica, since) -> nowNanos);
    lostSince.replaceAll((replica, since) -> nowNanos);
  }

  /** Returns the serving replicas that have been silent for too long. */
  List<Address> unreachable(List<Address> serving, long nowNanos) {
    return late(serving, silentSince, unreachableNanos, nowNanos);
  }

  /** Returns the replicas that have been lost for too long. */
  List<Address> toReplace(List<Address> lost, long nowNanos) {
    return late(lost, lostSince, replaceNanos, nowNanos);
  }

  private static List<Address> late(
      List<Address> replicas, Map<Address, Long> since, long limitNanos, long nowNanos) {
    return replicas.stream()
        .filter(replica -> nowNanos - since.computeIfAbsent(replica, r -> nowNanos) >= limitNanos)
        .toList();
  }
}
