package dev.cascade.jvm.driver;

import dev.cascade.engine.check.OperationLog;
import dev.cascade.engine.copy.Copied;
import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Locks;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Threads;
import dev.cascade.node.Env;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the calls of one JVM's drivers to the engine, and knows which threads are drivers. */
public final class DriverCalls {
  /** The methods of the API whose callers a test depends on. */
  private static final List<String> DRIVING =
      List.of("invoke", "send", "effect", "publish", "isEnding");

  /** Open operations that are kept, to name one for a worker that hangs; a guess. */
  private static final int OPEN_MAX = 64;

  final ReportedOutcomes outcomes = new ReportedOutcomes();

  private final List<Invocation<?>> oldestOpen = new ArrayList<>();
  private final Env<Object> env;
  private final ClassLoader test;
  private final Runnable withdrawal;
  private final long startNanos;

  /** The threads that have called, by their ids above the first. */
  private final BitSet callers = new BitSet();

  public DriverCalls(Env<Object> env, ClassLoader test, Runnable withdrawal) {
    this.env = env;
    this.startNanos = env.monotonicNanos();
    this.test = test;
    this.withdrawal = withdrawal;
  }

  public static DriverCalls ofCaller() {
    GuestThread thread = GuestThread.current();
    DriverCalls calls = thread.jvm().part(DriverCalls.class);
    calls.callers.set(indexOf(thread));
    return calls;
  }

  private static int indexOf(GuestThread thread) {
    return (int) Math.max(0, Threads.idOf(thread.thread()) - Threads.FIRST_ID);
  }

  public <R> Invocation<R> invoke(SequentialOperation<?, R> operation) {
    SequentialOperation<?, R> copy = ValueCopy.of(operation, test);
    return new Open<>(begin(() -> env.invoke(copy)), test, null);
  }

  public Invocation<Object> invoke(String operation) {
    return new Open<>(begin(() -> env.invoke(operation)), test, null);
  }

  public Invocation<Object> send(String key, String id) {
    reach(MessageStage.SENT, id, key);
    return new Open<>(
        begin(() -> env.invoke("send " + key)), test, () -> reach(MessageStage.CONFIRMED, id, key));
  }

  private <R> Invocation<R> begin(Supplier<Invocation<R>> invoke) {
    GuestThread thread = GuestThread.current();
    Throwable place = Outside.get(Throwable::new);
    return thread.systemCall(() -> thread.operations().add(keep(invoke.get()), place));
  }

  /** Reports an outcome to the engine, and notes its place. */
  private static void end(Open<?> open, boolean isSuccess, Runnable report) {
    GuestThread thread = GuestThread.current();
    thread.systemRun(report);
    Outside.run(
        () -> {
          if (open.beginner.operations().end(open.recorded)) {
            ReportedOutcomes outcomes = thread.jvm().part(DriverCalls.class).outcomes;
            Throwable begin = thread.operations().placeIfLast(open.recorded);
            if (begin != null) {
              outcomes.addOwn(begin);
            } else if (isWaitingWithoutOperations(open.beginner)) {
              outcomes.addForeign(open.beginner);
            }
            if (!isSuccess) {
              outcomes.addFailure();
            }
          }
        });
  }

  private static boolean isWaitingWithoutOperations(GuestThread thread) {
    return (thread.state() == Thread.State.WAITING || thread.state() == Thread.State.TIMED_WAITING)
        && !thread.operations().hasOpen()
        && Locks.of(thread).awaited() != null;
  }

  private <R> Invocation<R> keep(Invocation<R> begun) {
    oldestOpen.removeIf(one -> OperationLog.recordOf(one).ended() != null);
    if (oldestOpen.size() < OPEN_MAX) {
      oldestOpen.add(begun);
    }
    return begun;
  }

  /** The oldest open operations of all threads, also of those that have ended. */
  Stream<RecordedOperation> open() {
    return oldestOpen.stream().map(OperationLog::recordOf).filter(one -> one.ended() == null);
  }

  public void reach(String stage, String id, String key) {
    GuestThread.current()
        .systemRun(
            () ->
                env.publish(new Copied(new MessageStage(env.self(), startNanos, stage, id, key))));
  }

  public void publish(Object state) {
    Object copy = ValueCopy.of(state, test);
    if (JdkClasses.contains(copy.getClass().getModule())
        && !JdkClasses.contains(state.getClass().getModule())) {
      throw GuestJvm.current()
          .refuse(
              "A published collection (%s) would lose its class, by which invariants find it. Maybe put it into a record?"
                  .formatted(state.getClass().getName()));
    }
    GuestThread.current().systemRun(() -> env.publish(new Copied(copy)));
  }

  public void withdraw() {
    GuestThread.current().systemRun(withdrawal);
  }

  public boolean isEnding() {
    GuestThread.current().spin();
    return GuestThread.current().systemCall(env::isEnding);
  }

  /**
   * Whether a thread has called, or has failed in a class that would. Call it outside the
   * emulation.
   */
  public boolean isDriver(GuestThread thread, Throwable copy, Class<?> api) {
    ClassPath path = thread.jvm().part(Loaders.class).path();
    return callers.get(indexOf(thread))
        || Stream.of(copy.getStackTrace())
            .map(StackTraceElement::getClassName)
            .distinct()
            .anyMatch(type -> path.calls(type, api, DRIVING));
  }

  /** No record, as a program may hash it. */
  private static final class Open<R> implements Invocation<R> {
    private final GuestThread beginner = GuestThread.current();
    private final Invocation<R> recorded;
    private final ClassLoader test;

    /** Null once it has an outcome, as only the first counts. */
    private @Nullable Runnable whenOk;

    Open(Invocation<R> recorded, ClassLoader test, @Nullable Runnable whenOk) {
      this.whenOk = whenOk;
      this.recorded = recorded;
      this.test = test;
    }

    @Override
    @SuppressWarnings("unchecked") // the engine unwraps it
    public void ok(@Nullable R result) {
      R copy = result == null ? null : (R) new Copied(ValueCopy.of(result, test));
      end(this, true, () -> recorded.ok(copy));
      if (whenOk != null) {
        whenOk.run();
        whenOk = null;
      }
    }

    @Override
    public void failed() {
      end(this, false, recorded::failed);
      whenOk = null;
    }

    @Override
    public void unknown() {
      end(this, false, recorded::unknown);
      whenOk = null;
    }
  }
}
