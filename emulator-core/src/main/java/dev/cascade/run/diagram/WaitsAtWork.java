package dev.cascade.run.diagram;

import dev.cascade.engine.dump.Awaited;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.ConnectionState.Phase;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.ThreadState;
import dev.cascade.engine.dump.ThreadState.Origin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Picks the waits of one program in the midst of its work. Unlike {@link Waits}, it has no driver's
 * operations to go by, but only requests and stacks.
 */
final class WaitsAtWork {
  /** The methods in which the pools of the JDK, Tomcat and Jetty, and acceptors, wait for work. */
  private static final Pattern IDLE =
      Pattern.compile("getTask|awaitWork|idleJobPoll|waitForTask|reservedWait|implAccept");

  /** A longer sleep only keeps a JVM alive; a guess. */
  private static final long SLEEP_NANOS_MAX = 3_600_000_000_000L;

  private final Waits all;
  private final ProgramDump program;

  WaitsAtWork(Waits all, ProgramDump program) {
    this.all = all;
    this.program = program;
  }

  /**
   * Returns the handlers of requests, and then the other threads that are held up, each followed by
   * the owner of its lock. If there are none, it returns those that wait in the user's code.
   */
  List<ThreadState> threads() {
    List<ThreadState> busy =
        program.threads().stream()
            .filter(one -> !isIdle(one))
            .sorted(Comparator.comparingLong(ThreadState::sinceNanos))
            .toList();
    List<ThreadState> held =
        Stream.concat(
                busy.stream().filter(one -> requestOf(one).isPresent()),
                busy.stream().filter(this::isHeldUp))
            .flatMap(this::withOwner)
            .distinct()
            .toList();
    return held.isEmpty() ? busy.stream().filter(this::mayBeAtWork).toList() : held;
  }

  private Stream<ThreadState> withOwner(ThreadState thread) {
    return Stream.concat(
        Stream.of(thread), all.awaitedBy(thread).filter(any -> thread.awaited().isLock()).stream());
  }

  private static boolean isIdle(ThreadState thread) {
    return thread.stack().stream().allMatch(frame -> frame.origin() == Origin.JDK)
        || thread.stack().stream()
            .takeWhile(frame -> frame.origin() != Origin.OWN)
            .anyMatch(frame -> IDLE.matcher(frame.place().getMethodName()).matches())
        || thread.connection().filter(WaitsAtWork::awaitsRequest).isPresent();
  }

  private static boolean awaitsRequest(ConnectionState one) {
    return one.isServer() && one.request().isEmpty() && one.phase() != Phase.FULL;
  }

  /** Returns the connection whose request a thread has read, and nobody has answered. */
  Optional<ConnectionState> requestOf(ThreadState thread) {
    return thread.awaited() == Awaited.Other.SYSTEM || isIdle(thread)
        ? Optional.empty()
        : program.connections().stream()
            .filter(one -> one.isServer() && one.threadId() == thread.id())
            .filter(one -> one.request().isEmpty() ? isInOwnCode(thread) : one.unreadBytes() == 0)
            .filter(one -> one.phase() == Phase.RECEIVED)
            .max(Comparator.comparingLong(ConnectionState::activeNanos));
  }

  private boolean isHeldUp(ThreadState thread) {
    return thread.awaited().isLock()
        || thread.connection().filter(all::isStalled).isPresent()
        || (isInOwnCode(thread)
            && (awaitsPermit(thread) || thread.awaited() == Awaited.Other.FUTURE));
  }

  /** A worker at its queue looks like one that waits for a pooled object. */
  private boolean mayBeAtWork(ThreadState thread) {
    boolean keepsJvmAlive =
        thread.untilNanos() - all.timeNanos() > SLEEP_NANOS_MAX
            && (thread.name().equals("main") || thread.awaited() == Awaited.Other.WAKE_UP)
            && thread.connection().isEmpty();
    return isInOwnCode(thread) && thread.awaited() != Awaited.Other.SYSTEM && !keepsJvmAlive;
  }

  private static boolean isInOwnCode(ThreadState thread) {
    return thread.stack().stream().anyMatch(frame -> frame.origin() == Origin.OWN);
  }

  static boolean awaitsPermit(ThreadState thread) {
    return thread.stack().stream()
        .takeWhile(frame -> frame.origin() == Origin.JDK)
        .anyMatch(frame -> frame.place().getClassName().equals(Semaphore.class.getName()));
  }

  /** Returns the connections with open requests or unread bytes that explain no such thread. */
  List<ConnectionState> connections() {
    List<ConnectionState> told =
        threads().stream()
            .flatMap(one -> Stream.concat(one.connection().stream(), requestOf(one).stream()))
            .toList();
    return program.connections().stream()
        .filter(one -> !one.isLocal() && !told.contains(one))
        .filter(this::isOpen)
        .sorted(Comparator.comparing(one -> !one.isServer()))
        .toList();
  }

  /** A pool may open a connection long before its first use. */
  private boolean isOpen(ConnectionState one) {
    return one.unreadBytes() > 0
        || (one.isServer() && !one.request().isEmpty())
        || (one.phase() != Phase.UNUSED && all.isStalled(one));
  }

  /** Returns the other connections to servers, if the program's threads are unknown. */
  List<ConnectionState> restingConnections() {
    return program.connections().stream()
        .filter(one -> program.threads().isEmpty() && !one.isServer() && !one.isLocal())
        .filter(one -> !isOpen(one))
        .toList();
  }
}
