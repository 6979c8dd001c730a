package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The subscribers to address changes; one that stays silent for long is presumed gone. */
public final class Watchers {
  private static final int MISSED = 3; // resyncs in a row; only an outage loses that many

  private final Map<Address, Long> heardNanos = new TreeMap<>();

  /** Records a watcher's request, timed by the registry's monotonic clock. */
  public void heard(Address watcher, long nowNanos) {
    heardNanos.put(watcher, nowNanos);
  }

  /** Returns the recently active watchers, sorted by address, and forgets the others. */
  public List<Address> current(long nowNanos) {
    long silentSince = nowNanos - Watcher.RESYNC.multipliedBy(MISSED).toNanos();
    heardNanos.values().removeIf(heard -> heard < silentSince);
    return List.copyOf(heardNanos.keySet());
  }
}
