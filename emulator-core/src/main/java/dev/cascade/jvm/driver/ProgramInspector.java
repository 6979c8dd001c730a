package dev.cascade.jvm.driver;

import dev.cascade.engine.dump.Awaited;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.OpenCall;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.engine.dump.ThreadState;
import dev.cascade.engine.dump.ThreadState.Frame;
import dev.cascade.engine.dump.ThreadState.Origin;
import dev.cascade.history.RecordedOperation;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.BegunOperations;
import dev.cascade.jvm.process.Deadlocks;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Locks;
import dev.cascade.jvm.process.Threads;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/** Reads the threads and connections of an emulated JVM. It runs no code of the program. */
public final class ProgramInspector implements RunningProgram {
  private final GuestJvm jvm;
  private final DriverCode code;

  public ProgramInspector(GuestJvm jvm) {
    this.jvm = jvm;
    this.code = new DriverCode(jvm.part(Loaders.class).path());
  }

  @Override
  public ProgramDump dump() {
    return new ProgramDump(
        jvm.env().host().name(),
        jvm.threads().all().stream().map(one -> stateOf(one, Long.MAX_VALUE)).toList(),
        jvm.part(ProcessSockets.class).connections());
  }

  @Override
  public List<ThreadState> callersSilentSince(long timeNanos) {
    return jvm.threads().all().stream()
        .filter(one -> one.operations().lastNanos() < timeNanos)
        .filter(
            one ->
                one.operations().latestOpen().isPresent()
                    || openBefore(one)
                        .filter(open -> open.invoked().timeNanos() < timeNanos)
                        .isPresent())
        .map(one -> stateOf(one, timeNanos))
        .filter(one -> one.call() != null)
        .toList();
  }

  private ThreadState stateOf(GuestThread thread, long silentSinceNanos) {
    List<StackTraceElement> stack = thread.stack();
    Awaited awaited = awaitedBy(thread);
    return new ThreadState(
        jvm.env().host().name(),
        Threads.idOf(thread.thread()),
        nameOf(thread.thread()),
        awaited,
        thread.waitsSinceNanos(),
        thread.deadlineNanos(),
        stack.stream().map(frame -> new Frame(frame, originOf(jvm, frame))).toList(),
        callOf(thread, awaited, stack, silentSinceNanos));
  }

  private @Nullable OpenCall callOf(
      GuestThread thread, Awaited awaited, List<StackTraceElement> stack, long silentSinceNanos) {
    BegunOperations begun = thread.operations();
    RecordedOperation open = begun.latestOpen().orElse(null);
    if (open == null) {
      // A sleeper may be a timer, and a thread that goes on may hold an operation that has ended.
      boolean isStill =
          awaited != Awaited.Other.WAKE_UP
              && thread.waitsSinceNanos() < silentSinceNanos
              && !begun.hasAny();
      return callOfWorker(thread, stack, isStill).orElse(null);
    } else if (isWhereOthersEnded(begun, stack) || code.frameWithOutcomeAhead(stack).isPresent()) {
      return new OpenCall(open, true);
    }
    boolean awaitsThread = awaited == Awaited.Other.FUTURE || awaited == Awaited.Other.SIGNAL;
    boolean isInOwnCode = stack.stream().anyMatch(frame -> isOwn(jvm, frame));
    if (awaitsThread && isInOwnCode && outcomes().isWaitForOperations(stack)) {
      return new OpenCall(open, true);
    } else if (!begun.isLastOpenAfter(thread.waitsSinceNanos())
        || awaited == Awaited.Other.WAKE_UP) {
      return null;
    } else if (awaitsThread
        && begun.placeOfLastOpen() != null
        && begun.hasWaitedOnce()
        && code.awaitsItsCallback(stack)) {
      return new OpenCall(open, true);
    }
    boolean mayBeIdle =
        (awaited == Awaited.Other.SIGNAL || awaited == Awaited.Other.SYSTEM)
            && !code.beginsOperations(stack)
            && !isInOwnCode;
    return mayBeIdle ? null : new OpenCall(open, false);
  }

  /** A library's frame does not count, as an event loop runs unrelated code between its lines. */
  private boolean isWhereOthersEnded(BegunOperations begun, List<StackTraceElement> stack) {
    return Optional.ofNullable(begun.placeOfLastOpen())
        .flatMap(begin -> outcomes().frameInside(begin, stack))
        .filter(frame -> isOwn(jvm, frame))
        .isPresent();
  }

  /**
   * A worker's stack does not show its invocation. That is open, unless other code has given it up.
   */
  private Optional<OpenCall> callOfWorker(
      GuestThread thread, List<StackTraceElement> stack, boolean isStill) {
    return openBefore(thread)
        .flatMap(
            given ->
                code.frameWithOutcomeAhead(stack)
                    .map(
                        frame ->
                            new OpenCall(given, isStill && !outcomes().hasFailureOutside(frame))));
  }

  private ReportedOutcomes outcomes() {
    return jvm.part(DriverCalls.class).outcomes;
  }

  /** The last open operation that any thread began before this one's wait. */
  private Optional<RecordedOperation> openBefore(GuestThread thread) {
    return jvm.part(DriverCalls.class)
        .open()
        .filter(one -> one.invoked().timeNanos() <= thread.waitsSinceNanos())
        .max(Comparator.comparingLong(one -> one.invoked().order()));
  }

  private static Awaited awaitedBy(GuestThread thread) {
    ConnectionState connection = ProcessSockets.connectionOf(thread.polled()).orElse(null);
    if (connection != null) {
      return new Awaited.Peer(connection);
    } else if (thread.polled() != null || thread.state() == Thread.State.RUNNABLE) {
      return Awaited.Other.SYSTEM;
    }
    Locks locks = Locks.of(thread);
    Object blocker = locks.awaited();
    if (blocker == null) {
      return Awaited.Other.WAKE_UP;
    }
    GuestThread holder = locks.owner();
    Thread owner =
        holder != null && thread.state() == Thread.State.BLOCKED
            ? holder.thread()
            : Deadlocks.ownerOf(blocker);
    if (owner != null) {
      return new Awaited.Lock(blocker.getClass().getName(), Threads.idOf(owner), nameOf(owner));
    } else if (blocker instanceof StampedLock
        || blocker.getClass().getName().startsWith(ReentrantReadWriteLock.class.getName())) {
      return new Awaited.SharedLock(blocker.getClass().getName());
    }
    return blocker instanceof Future ? Awaited.Other.FUTURE : Awaited.Other.SIGNAL;
  }

  /** A virtual thread has no name by default. */
  private static String nameOf(Thread thread) {
    return thread.getName().isEmpty() ? "#" + Threads.idOf(thread) : thread.getName();
  }

  /** Whether a frame is of the user's own code. */
  public static boolean isOwn(GuestJvm jvm, StackTraceElement frame) {
    return originOf(jvm, frame) == Origin.OWN;
  }

  private static Origin originOf(GuestJvm jvm, StackTraceElement frame) {
    if (frame.getModuleName() != null) {
      return Origin.JDK;
    }
    ClassPath path = jvm.part(Loaders.class).path();
    return path.isOwn(frame.getClassName(), jvm.launch().mainClass()) ? Origin.OWN : Origin.LIBRARY;
  }
}
