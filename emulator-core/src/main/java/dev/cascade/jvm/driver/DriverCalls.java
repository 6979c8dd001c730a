package dev.cascade.jvm.driver;

import dev.cascade.engine.copy.Copied;
import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.BegunOperations;
import dev.cascade.jvm.process.BegunOperations.Begun;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Locks;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Threads;
import dev.cascade.node.Env;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the calls of one JVM's drivers to the engine, and knows which threads are drivers. */
public final class DriverCalls {
  /** The methods of the API whose callers a test depends on. */
  private static final List<String> DRIVING =
      List.of("invoke", "send", "effect", "publish", "isEnding");

  final ReportedOutcomes outcomes = new ReportedOutcomes();

  private final Set<Begun> open = new LinkedHashSet<>();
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
    return begin(() -> env.invoke(copy), null);
  }

  public Invocation<Object> invoke(String operation) {
    return begin(() -> env.invoke(operation), null);
  }

  public Invocation<Object> send(String key, String id) {
    reach(MessageStage.SENT, id, key);
    return begin(() -> env.invoke("send " + key), () -> reach(MessageStage.CONFIRMED, id, key));
  }

  private <R> Invocation<R> begin(Supplier<Invocation<R>> invoke, @Nullable Runnable whenOk) {
    GuestThread thread = GuestThread.current();
    Throwable place = Outside.get(Throwable::new);
    return thread.systemCall(
        () -> {
          Invocation<R> recorded = invoke.get();
          Begun begun = thread.operations().add(recorded, place);
          if (open.size() < BegunOperations.OPEN_MAX) {
            open.add(begun);
          }
          thread.jvm().part(ProcessSockets.class).noteWritesAfter(begun);
          return new Open<>(begun, recorded, test, whenOk);
        });
  }

  /** Reports an outcome to the engine, and notes its place. */
  private static void end(Open<?> open, Runnable report) {
    GuestThread thread = GuestThread.current();
    thread.systemRun(report);
    Outside.run(
        () -> {
          thread.jvm().part(DriverCalls.class).open.remove(open.begun);
          if (open.begun.thread.operations().end(open.begun)) {
            thread.operations().noteOutcome(open.begun, thread.jvm().nowNanos());
            ReportedOutcomes outcomes = thread.jvm().part(DriverCalls.class).outcomes;
            Throwable begin = thread.operations().placeIfLast(open.begun);
            if (begin != null) {
              outcomes.addOwn(begin);
            } else if (isWaitingWithoutOperations(open.begun.thread)) {
              outcomes.addForeign(open.begun.thread);
            }
          }
        });
  }

  private static boolean isWaitingWithoutOperations(GuestThread thread) {
    return (thread.state() == Thread.State.WAITING || thread.state() == Thread.State.TIMED_WAITING)
        && !thread.operations().hasOpen()
        && Locks.of(thread).awaited() != null;
  }

  /** The open operations of all threads, also of those that have ended; the oldest first. */
  Stream<Begun> open() {
    return open.stream();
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
  static final class Open<R> implements Invocation<R> {
    final Begun begun;
    private final Invocation<R> recorded;
    private final ClassLoader test;

    /** Null once it has an outcome, as only the first counts. */
    private @Nullable Runnable whenOk;

    Open(Begun begun, Invocation<R> recorded, ClassLoader test, @Nullable Runnable whenOk) {
      this.begun = begun;
      this.whenOk = whenOk;
      this.recorded = recorded;
      this.test = test;
    }

    @Override
    @SuppressWarnings("unchecked") // the engine unwraps it
    public void ok(@Nullable R result) {
      R copy = result == null ? null : (R) new Copied(ValueCopy.of(result, test));
      end(this, () -> recorded.ok(copy));
      if (whenOk != null) {
        whenOk.run();
        whenOk = null;
      }
    }

    @Override
    public void failed() {
      end(this, recorded::failed);
      whenOk = null;
    }

    @Override
    public void unknown() {
      end(this, recorded::unknown);
      whenOk = null;
    }
  }
}
