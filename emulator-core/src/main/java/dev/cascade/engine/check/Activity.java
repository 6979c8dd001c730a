package dev.cascade.engine.check;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Address;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts what the processes and faults of a search's run have done, for its coverage. */
public final class Activity {
  /** Addresses and pairs of hosts that are followed, some 20 MB; beyond them none is unknown. */
  private static final int FOLLOWED_MAX = 100_000;

  private final Map<FaultKind.Type, Long> met = new EnumMap<>(FaultKind.Type.class);
  private final Set<Address> started = new LinkedHashSet<>();
  private final Map<Route, Long> lastSentNanos = new LinkedHashMap<>();
  private final Usages timers = new Usages();
  private final Usages notes = new Usages();
  private long effects;
  private long unfollowedMessages;
  private boolean hasExceededAtOnce;

  private record Route(String fromHost, Address to) {}

  /** A fault of this kind has met a message, a use of a disk or a reading of a clock. */
  public void met(FaultKind.Type kind) {
    met.merge(kind, 1L, Long::sum);
  }

  public void started(Address process) {
    if (started.size() < FOLLOWED_MAX) {
      started.add(process);
    }
  }

  public void sent(long nowNanos, Address from, Address to) {
    effects++;
    Route route = new Route(from.host(), to);
    if (lastSentNanos.size() < FOLLOWED_MAX || lastSentNanos.containsKey(route)) {
      lastSentNanos.put(route, nowNanos);
    } else {
      unfollowedMessages++;
    }
  }

  /** Keeps a doubt that a bundled model has published. */
  public void note(Usage usage) {
    notes.add(usage);
  }

  /** The number of messages that {@link #receivers} omits. */
  public long unfollowedMessages() {
    return unfollowedMessages;
  }

  /** Notes that a replayed fault has made too many hosts fail. */
  public void exceededAtOnce() {
    hasExceededAtOnce = true;
  }

  public boolean hasExceededAtOnce() {
    return hasExceededAtOnce;
  }

  public void usedDisk() {
    effects++;
  }

  /** Notes that a timer is set; returns what notes that it fires. */
  public Runnable timerSet(String entry, String name, long delayNanos) {
    timers.add(new Usage(Usage.Topic.TIMER, entry, name, delayNanos, 0));
    return () -> timers.add(new Usage(Usage.Topic.TIMER, entry, name, delayNanos, delayNanos));
  }

  /** The addresses to which a host has sent at this time or later. */
  public List<Address> receivers(String host, long fromNanos) {
    return lastSentNanos.entrySet().stream()
        .filter(one -> one.getKey().fromHost().equals(host) && one.getValue() >= fromNanos)
        .map(one -> one.getKey().to())
        .toList();
  }

  /** Whether no process ever had this address. */
  public boolean isUnknown(Address address) {
    return started.size() < FOLLOWED_MAX && !started.contains(address);
  }

  public void addTo(Usages usages) {
    met.forEach(
        (kind, count) ->
            usages.add(new Usage(Usage.Topic.FAULT, "", kind.toString(), count, count)));
    usages.add(new Usage(Usage.Topic.EFFECTS, "", "", effects, effects));
    timers.all().forEach(usages::add);
    notes.all().forEach(usages::add);
    lastSentNanos.keySet().stream()
        .map(Route::to)
        .distinct()
        .forEach(
            to -> usages.add(Usage.of(Usage.Topic.ADDRESS, "", to.toString(), !isUnknown(to))));
  }
}
