package dev.cascade.run.diagram;

import dev.cascade.engine.dump.Awaited;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.ConnectionState.Phase;
import dev.cascade.engine.dump.OpenCall;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.ThreadState;
import dev.cascade.engine.dump.ThreadState.Origin;
import dev.cascade.history.RecordedOperation;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The threads and connections of all programs at a standstill, and those that may explain it. An
 * idle worker is not among these: it has no operation, no unanswered request and no lock to take.
 */
public final class Waits {
  static final Waits NONE = new Waits(0, List.of(), List.of(), false, List.of());

  /** A shorter wait counts as ordinary work; a guess, above a broker's usual long poll. */
  private static final long LONG_NANOS = 2_000_000_000;

  private final long timeNanos;
  private final List<ProgramDump> programs;
  private final List<ThreadState> threads;
  private final List<ConnectionState> connections;
  private final Set<ThreadState> stuck = new LinkedHashSet<>();
  private final List<ConnectionState> stalled;
  private final List<String> logged;

  /**
   * Picks the waits.
   *
   * @param blamed the operations that show a lack of progress; none for another check
   * @param isDeadline whether that operation is just overdue, so that no wait need be long
   * @param logged the programs' lines that may explain it too
   */
  Waits(
      long timeNanos,
      List<ProgramDump> programs,
      List<RecordedOperation> blamed,
      boolean isDeadline,
      List<String> logged) {
    this.logged = logged;
    this.timeNanos = timeNanos;
    this.programs = programs;
    this.threads =
        programs.stream()
            .flatMap(one -> one.threads().stream())
            .sorted(Comparator.comparingLong(Waits::sinceNanos))
            .toList();
    this.connections = programs.stream().flatMap(one -> one.connections().stream()).toList();
    List<String> clients = blamed.stream().map(one -> Labels.host(one.client())).toList();
    addAll(one -> one.call() != null && isAmong(one.call(), blamed));
    addAll(one -> one.call() != null && isLong(sinceNanos(one)));
    if (stuck.isEmpty()) { // each attempt times out
      addAll(one -> one.call() != null && clients.contains(one.host()));
    }
    addAll(
        one ->
            one.connection()
                .filter(awaited -> !awaited.isLocal() && isStalled(awaited))
                .isPresent());
    addAll(one -> one.awaited().isLock() && isLong(one.sinceNanos()));
    if (isDeadline && stuck.isEmpty()) { // no thread holds an asynchronous operation
      addAll(
          one ->
              clients.contains(one.host())
                  && one.stack().stream().anyMatch(frame -> frame.origin() == Origin.OWN));
    }
    List<ConnectionState> awaited = awaitedConnections().toList();
    // Without a reader, a stream that is never answered looks like an unanswered request.
    this.stalled =
        connections.stream()
            .filter(one -> !one.isLocal() && isStalled(one) && !awaited.contains(one))
            .filter(
                one ->
                    isHeldUp(one)
                        || (one.phase() == Phase.SENT
                            && (clients.contains(one.host()) || isOrphan(one))))
            .sorted(
                Comparator.comparing((ConnectionState one) -> !clients.contains(one.host()))
                    .thenComparing(one -> !isHeldUp(one)))
            .toList();
  }

  private static boolean isAmong(OpenCall call, List<RecordedOperation> operations) {
    return operations.stream().anyMatch(one -> one.invoked().equals(call.operation().invoked()));
  }

  /** A thread that polls begins a new wait all the time, so its operation or connection counts. */
  private static long sinceNanos(ThreadState thread) {
    OpenCall call = thread.call();
    return call != null
        ? call.operation().invoked().timeNanos()
        : thread.connection().map(ConnectionState::activeNanos).orElse(thread.sinceNanos());
  }

  private boolean isLong(long sinceNanos) {
    return timeNanos - sinceNanos >= LONG_NANOS;
  }

  /** Adds each matching thread, followed by the chain of those for which it waits. */
  private void addAll(Predicate<ThreadState> test) {
    for (ThreadState first : threads) {
      Optional<ThreadState> next = Optional.of(first).filter(test);
      while (next.isPresent() && stuck.add(next.get())) {
        next = awaitedBy(next.get());
      }
    }
  }

  /**
   * Returns the owner of a thread's lock, or the thread that has read its request and not moved on.
   */
  Optional<ThreadState> awaitedBy(ThreadState thread) {
    if (thread.awaited() instanceof Awaited.Lock lock) {
      return find(thread.host(), lock.ownerId());
    }
    return thread
        .connection()
        .flatMap(this::otherEnd)
        .filter(end -> end.phase() == Phase.RECEIVED)
        .flatMap(end -> find(end.host(), end.threadId()))
        .filter(reader -> isLong(reader.sinceNanos()) && reader.awaited() != Awaited.Other.SYSTEM)
        .filter(reader -> reader.stack().stream().anyMatch(frame -> frame.origin() != Origin.JDK));
  }

  private Optional<ThreadState> find(String host, long id) {
    return threads.stream().filter(one -> one.id() == id && one.host().equals(host)).findFirst();
  }

  /** A server that waits for a request is idle, and so is a client that has had its answer. */
  boolean isStalled(ConnectionState one) {
    return isHeldUp(one)
        || (!one.isServer()
            && isLong(one.activeNanos())
            && (one.phase() != Phase.RECEIVED || isOrphan(one)));
  }

  /** Whether TCP itself holds its bytes back. */
  private boolean isHeldUp(ConnectionState one) {
    return one.retransmission() != null
        || (isLong(one.activeNanos())
            && (one.phase() == Phase.CONNECTING || one.phase() == Phase.FULL));
  }

  Optional<ConnectionState> otherEnd(ConnectionState one) {
    return connections.stream().filter(one::isOtherEndOf).findFirst();
  }

  /** Whether the peer's program has lost or closed a connection, or has never accepted it. */
  boolean isOrphan(ConnectionState one) {
    return one.phase() != Phase.CONNECTING
        && programs.stream().anyMatch(program -> program.host().equals(one.peer()))
        && otherEnd(one).isEmpty();
  }

  List<String> logged() {
    return logged;
  }

  long timeNanos() {
    return timeNanos;
  }

  List<ProgramDump> programs() {
    return programs;
  }

  /** The threads that may explain the standstill, the likeliest first. */
  List<ThreadState> stuck() {
    return List.copyOf(stuck);
  }

  /** The connections at which those threads wait. */
  Stream<ConnectionState> awaitedConnections() {
    return stuck.stream().flatMap(one -> one.connection().stream());
  }

  /** The other connections that may explain it, such as those of a selector. */
  List<ConnectionState> stalled() {
    return stalled;
  }
}
