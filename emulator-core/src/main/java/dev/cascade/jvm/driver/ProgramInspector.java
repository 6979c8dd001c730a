package dev.cascade.jvm.driver;

import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.dump.Awaited;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.OpenCall;
import dev.cascade.engine.dump.OpenCall.Role;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.ReachedPlace;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.engine.dump.ThreadState;
import dev.cascade.engine.dump.ThreadState.Frame;
import dev.cascade.engine.dump.ThreadState.Origin;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.driver.DriverCode.Holding;
import dev.cascade.jvm.driver.HeldInvocations.Held;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.BegunOperations;
import dev.cascade.jvm.process.BegunOperations.Begun;
import dev.cascade.jvm.process.Deadlocks;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Locks;
import dev.cascade.jvm.process.StallPlaces;
import dev.cascade.jvm.process.Threads;
import dev.cascade.random.Hash64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/** Reads the threads and connections of an emulated JVM. It runs no code of the program. */
public final class ProgramInspector implements RunningProgram {
  /** The time in which a worker takes a task, connects and sends its request; a guess. */
  private static final long FIRST_REQUEST_NANOS = 20_000_000;

  /** Stacks that are kept, as idle work has the same few again and again. */
  private static final int SITES_MAX = 200;

  private final GuestJvm jvm;
  private final DriverCode code;
  private final Map<List<StackTraceElement>, CallSite> sites = new LinkedHashMap<>();

  public ProgramInspector(GuestJvm jvm) {
    this.jvm = jvm;
    this.code = new DriverCode(jvm.part(Loaders.class).path());
  }

  @Override
  public ProgramDump dump() {
    return new ProgramDump(
        jvm.hostName(),
        jvm.threads().all().stream().map(one -> stateOf(one, Long.MAX_VALUE)).toList(),
        jvm.part(ProcessSockets.class).connections());
  }

  @Override
  public boolean hasPlaces() {
    return jvm.stallPlaces() != null;
  }

  @Override
  public List<ReachedPlace> places() {
    StallPlaces places = jvm.stallPlaces();
    return places == null ? List.of() : places.reached();
  }

  @Override
  public CallSite callSite() {
    GuestThread caller = GuestThread.carried();
    if (caller == null) {
      return CallSite.NONE;
    } else if (sites.size() == SITES_MAX) {
      sites.clear();
    }
    return sites.computeIfAbsent(
        caller.stack(), stack -> new CallSite(hashOf(stack), CodePlace.of(jvm, stack).ownLine()));
  }

  /** Shared classes run their static initializers from other frames, so the hash ends there. */
  private static long hashOf(List<StackTraceElement> stack) {
    long site = 0;
    for (StackTraceElement frame : stack) {
      if (frame.getModuleName() == null) {
        site =
            Hash64.combine(
                Hash64.combine(site, Patterns.withoutDigits(frame.getClassName())),
                frame.getLineNumber());
      }
      if (frame.getMethodName().equals("<clinit>")) {
        break;
      }
    }
    return site;
  }

  @Override
  public List<ThreadState> callersSilentSince(long timeNanos) {
    if (jvm.part(DriverCalls.class).open().noneMatch(one -> one.timeNanos() < timeNanos)) {
      return List.of();
    }
    return jvm.threads().all().stream()
        .filter(one -> one.operations().lastNanos() < timeNanos)
        .map(one -> stateOf(one, jvm.nowNanos() - timeNanos))
        .filter(
            one -> one.call() != null && one.call().operation().invoked().timeNanos() < timeNanos)
        .toList();
  }

  private ThreadState stateOf(GuestThread thread, long boundNanos) {
    List<StackTraceElement> stack = thread.stack();
    Awaited awaited = awaitedBy(thread);
    return new ThreadState(
        jvm.hostName(),
        Threads.idOf(thread.thread()),
        thread.name(),
        awaited,
        thread.waitsSinceNanos(),
        thread.deadlineNanos(),
        stack.stream().map(frame -> new Frame(frame, originOf(jvm, frame))).toList(),
        callOf(thread, awaited, stack, boundNanos));
  }

  /** What a thread holds decides. Failing that, its code and the places of earlier outcomes do. */
  private @Nullable OpenCall callOf(
      GuestThread thread, Awaited awaited, List<StackTraceElement> stack, long boundNanos) {
    if (jvm.part(DriverCalls.class).open().findAny().isEmpty()) {
      return null;
    }
    List<Held> held = HeldInvocations.of(thread, stack, code);
    List<Held> open =
        held.stream()
            .filter(one -> one.begun().isOpen())
            .sorted(Comparator.comparingLong(one -> one.begun().operation().invoked().order()))
            .toList();
    for (Held one : open) {
      if (code.hasOutcomeAhead(stack, new Holding(one.wrappers(), isAtWork(awaited)))) {
        return callOf(
            one.begun(),
            one.begun().thread.equals(thread) || !isTimer(thread, awaited, boundNanos));
      }
    }
    Begun own = thread.operations().latestOpen().orElse(null);
    if (own != null) {
      return ownCallOf(thread, own, awaited, stack, boundNanos);
    } else if (held.isEmpty()) {
      return handedCallOf(thread, awaited, stack);
    }
    return open.stream()
        .filter(one -> code.hasOutcomeAhead(stack, new Holding(one.wrappers(), true)))
        .findFirst()
        .map(one -> callOf(one.begun(), false))
        .orElse(null);
  }

  /** A watchdog, or a thread that awaits the shutdown, waits for neither of these. */
  private static boolean isAtWork(Awaited awaited) {
    return awaited instanceof Awaited.Peer || awaited.isLock();
  }

  /**
   * A worker may have only an id, or leave the outcome to a callback. It counts if it has ended
   * other threads' operations before, or will end one next, and its wait began together with an
   * open one.
   */
  private @Nullable OpenCall handedCallOf(
      GuestThread thread, Awaited awaited, List<StackTraceElement> stack) {
    boolean awaitsReply =
        awaited == Awaited.Other.FUTURE
            || (awaited instanceof Awaited.Peer peer
                && !peer.connection().isServer()
                && peer.connection().phase() != ConnectionState.Phase.RECEIVED
                && peer.connection().threadId() == Threads.idOf(thread.thread()));
    Begun latest = openBefore(thread).orElse(null);
    if (latest == null || !awaitsReply || stack.stream().noneMatch(frame -> isOwn(jvm, frame))) {
      return null;
    }
    boolean isWorker =
        thread.operations().hasEndedForOthers()
            || code.hasOutcomeAhead(stack, Holding.inCollection(false));
    boolean isPrompt = thread.waitsSinceNanos() - latest.timeNanos() <= FIRST_REQUEST_NANOS;
    return isWorker || (isPrompt && awaited instanceof Awaited.Peer)
        ? callOf(latest, isWorker && isPrompt)
        : null;
  }

  private static OpenCall callOf(Begun begun, boolean isBlocking) {
    return callOf(begun, isBlocking ? Role.BLOCKED : Role.BYSTANDER);
  }

  private static OpenCall callOf(Begun begun, Role role) {
    return new OpenCall(begun.operation(), role, List.copyOf(begun.peers));
  }

  /** Whether it sleeps through the whole bound, as one that will give an operation up. */
  private static boolean isTimer(GuestThread thread, Awaited awaited, long boundNanos) {
    return awaited == Awaited.Other.WAKE_UP
        && thread.deadlineNanos() != GuestThread.NEVER
        && thread.deadlineNanos() - thread.waitsSinceNanos() > boundNanos;
  }

  private @Nullable OpenCall ownCallOf(
      GuestThread thread,
      Begun open,
      Awaited awaited,
      List<StackTraceElement> stack,
      long boundNanos) {
    BegunOperations begun = thread.operations();
    Role fetching =
        isTimer(thread, awaited, boundNanos) ? Role.BYSTANDER : roleByFetch(begun, awaited, stack);
    if (isWhereOthersEnded(begun, stack)
        || code.hasOutcomeAhead(stack, new Holding(null, isAtWork(awaited)))
        || fetching == Role.BLOCKED) {
      return callOf(open, true);
    }
    boolean awaitsThread = awaited == Awaited.Other.FUTURE || awaited == Awaited.Other.SIGNAL;
    boolean isInOwnCode = stack.stream().anyMatch(frame -> isOwn(jvm, frame));
    if (awaitsThread && isInOwnCode && outcomes().isWaitForOperations(stack)) {
      return callOf(open, true);
    } else if (!begun.isLastOpenAfter(thread.waitsSinceNanos())
        || awaited == Awaited.Other.WAKE_UP) {
      return fetching == Role.UNDECIDED ? callOf(open, fetching) : null;
    } else if (awaitsThread
        && begun.placeOfLastOpen() != null
        && begun.hasWaitedOnce()
        && code.awaitsItsCallback(stack)) {
      return callOf(open, true);
    }
    boolean mayBeIdle =
        (awaited == Awaited.Other.SIGNAL || awaited == Awaited.Other.SYSTEM)
            && !code.beginsOperations(stack)
            && !isInOwnCode;
    return mayBeIdle ? null : callOf(open, fetching);
  }

  /**
   * A library's frame counts only inside a call by the user's code, as an event loop runs unrelated
   * code between its lines.
   */
  private boolean isWhereOthersEnded(BegunOperations begun, List<StackTraceElement> stack) {
    return Optional.ofNullable(begun.placeOfLastOpen())
        .flatMap(begin -> outcomes().frameInside(begin, stack))
        .filter(
            frame ->
                stack.stream()
                    .dropWhile(one -> !one.equals(frame))
                    .anyMatch(one -> isOwn(jvm, one)))
        .isPresent();
  }

  /** The same for a place where none has ended yet: the bytecode must show the outcome. */
  private Role roleByFetch(BegunOperations begun, Awaited awaited, List<StackTraceElement> stack) {
    ReportedOutcomes.Move move =
        Optional.ofNullable(begun.placeOfLastOpen())
            .flatMap(begin -> ReportedOutcomes.forwardMove(begin, stack))
            .orElse(null);
    Holding holding = Holding.inCollection(isAtWork(awaited));
    if (move == null) { // as at the head of a loop that both sends and collects
      return code.hasOutcomeAhead(stack, holding) ? Role.UNDECIDED : Role.BYSTANDER;
    }
    List<StackTraceElement> inner = stack.subList(0, stack.lastIndexOf(move.to()) + 1);
    if (!code.hasOutcomeAhead(inner, holding)) {
      return Role.BYSTANDER;
    }
    boolean mayBeAsynchronous =
        (!isAtWork(awaited) && code.mayGiveUpAfterASignal(inner))
            || code.loopsForever(
                inner.stream().filter(frame -> isOwn(jvm, frame)).toList(), move.from());
    return mayBeAsynchronous ? Role.UNDECIDED : Role.BLOCKED;
  }

  private ReportedOutcomes outcomes() {
    return jvm.part(DriverCalls.class).outcomes;
  }

  /** The last open operation that any thread began before this one's wait. */
  private Optional<Begun> openBefore(GuestThread thread) {
    return jvm.part(DriverCalls.class)
        .open()
        .filter(one -> one.timeNanos() <= thread.waitsSinceNanos())
        .max(Comparator.comparingLong(one -> one.operation().invoked().order()));
  }

  static Awaited awaitedBy(GuestThread thread) {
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
      return new Awaited.Lock(
          blocker.getClass().getName(), Threads.idOf(owner), Threads.nameOf(owner));
    } else if (blocker instanceof StampedLock
        || blocker.getClass().getName().startsWith(ReentrantReadWriteLock.class.getName())) {
      return new Awaited.SharedLock(blocker.getClass().getName());
    }
    return blocker instanceof Future ? Awaited.Other.FUTURE : Awaited.Other.SIGNAL;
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
