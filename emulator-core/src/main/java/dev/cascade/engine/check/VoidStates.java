package dev.cascade.engine.check;

import dev.cascade.node.Address;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The states that a crash has voided after a write of the same turn. The disk may then hold a fact
 * that no invariant has seen, unless the process publishes it when it starts.
 */
public final class VoidStates {
  /** At most the types of one turn for each crash. */
  private final Map<Class<?>, Address> voided = new LinkedHashMap<>();

  private final Set<Class<?>> publishedAtStart = new LinkedHashSet<>();
  private final Moment lastWrite = new Moment();
  private final Moment lastStart = new Moment();

  /** The hosts that have done something in the latest instant in which any has. */
  private static final class Moment {
    private final Set<String> hosts = new TreeSet<>();
    private long nanos = -1;

    void add(long nowNanos, Address process) {
      if (nanos != nowNanos) {
        nanos = nowNanos;
        hosts.clear();
      }
      hosts.add(process.host());
    }

    boolean has(long nowNanos, Address process) {
      return nanos == nowNanos && hosts.contains(process.host());
    }
  }

  public void started(long nowNanos, Address process) {
    lastStart.add(nowNanos, process);
  }

  public void wrote(long nowNanos, Address process) {
    lastWrite.add(nowNanos, process);
  }

  public void published(long nowNanos, Address process, Object state) {
    if (lastStart.has(nowNanos, process)) {
      publishedAtStart.add(state.getClass());
    }
  }

  public void voided(long nowNanos, Address process, Object state) {
    if (lastWrite.has(nowNanos, process)) {
      voided.putIfAbsent(state.getClass(), process);
    }
  }

  /** Describes such a state that an invariant would have counted. */
  public Optional<String> missedBy(InvariantWatch watch) {
    return voided.entrySet().stream()
        .filter(one -> !publishedAtStart.contains(one.getKey()))
        .filter(
            one ->
                watch.readTypes().counted().stream()
                    .anyMatch(type -> type.isAssignableFrom(one.getKey())))
        .findFirst()
        .map(
            one ->
                "%s crashed between a write and its publish of a %s, which the invariant never saw. Maybe check what the disk holds, also at the start?"
                    .formatted(one.getValue(), one.getKey().getSimpleName()));
  }
}
