package dev.cascade.engine.check;

import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The states that a crash has voided after a write of the same turn. The disk may then hold a fact
 * that no invariant has seen, unless the process publishes it when it starts.
 */
public final class VoidStates {
  /** At most the states of one turn for each crash. */
  private final List<Voided> voided = new ArrayList<>();

  private final List<Repeat> repeats = new ArrayList<>();
  private final Set<Class<?>> publishedAtStart = new LinkedHashSet<>();
  private final Map<String, Moment> byHost = new TreeMap<>();
  private long instantNanos = -1;

  /** A state that was published once, for a change of a file that was made twice. */
  record Repeat(Address process, Object state, String file) {}

  /** The deeds of a host in the present instant. */
  private static final class Moment {
    private final Map<String, @Nullable Object> changed = new TreeMap<>();
    private boolean hasWritten;
    private boolean hasStarted;
  }

  /**
   * A voided state.
   *
   * @param written the contents that its turn left, until the next write shows whether they lasted
   * @param kept the files in which they did
   */
  private record Voided(
      Address process, Object state, Map<String, @Nullable Object> written, Set<String> kept) {}

  private Moment moment(long nowNanos, Address process) {
    if (instantNanos != nowNanos) {
      instantNanos = nowNanos;
      byHost.clear();
    }
    return byHost.computeIfAbsent(process.host(), any -> new Moment());
  }

  public void started(long nowNanos, Address process) {
    moment(nowNanos, process).hasStarted = true;
  }

  /** Notes a write, with the file's content, or a log's length, before and after it. */
  public void wrote(
      long nowNanos,
      Address process,
      String file,
      @Nullable Object before,
      @Nullable Object after) {
    Moment moment = moment(nowNanos, process);
    moment.hasWritten = true;
    if (!Objects.deepEquals(before, after)) {
      moment.changed.put(file, after);
    }
    for (Voided one : voided) {
      if (one.process.equals(process)
          && one.written.containsKey(file)
          && Objects.deepEquals(one.written.remove(file), before)) {
        one.kept.add(file);
      }
    }
  }

  /** Notes a write that the crash prevented, so that a later change of this file is no repeat. */
  public void skipped(long nowNanos, Address process, String file) {
    moment(nowNanos, process).changed.remove(file);
  }

  public void published(long nowNanos, Address process, Object state) {
    Moment moment = moment(nowNanos, process);
    if (moment.hasStarted) {
      publishedAtStart.add(state.getClass());
    }
    for (Voided one : voided) {
      if (one.process.equals(process) && one.state.equals(state)) {
        one.kept.stream()
            .filter(moment.changed::containsKey)
            .findFirst()
            .ifPresent(file -> repeats.add(new Repeat(process, state, file)));
        one.kept.clear();
        one.written.clear();
      }
    }
  }

  public void voided(long nowNanos, Address process, Object state) {
    Moment moment = moment(nowNanos, process);
    if (moment.hasWritten) {
      voided.add(new Voided(process, state, new TreeMap<>(moment.changed), new TreeSet<>()));
    }
  }

  List<Repeat> repeats() {
    return repeats;
  }

  /** Describes such a state that an invariant would have counted. */
  public Optional<String> missedBy(InvariantWatch watch) {
    return voided.stream()
        .filter(one -> !publishedAtStart.contains(one.state.getClass()))
        .filter(
            one ->
                watch.readTypes().counted().stream().anyMatch(type -> type.isInstance(one.state)))
        .findFirst()
        .map(
            one ->
                "%s crashed between a write and its publish of a %s, which the invariant never saw. Maybe check what the disk holds, also at the start?"
                    .formatted(one.process, one.state.getClass().getSimpleName()));
  }
}
