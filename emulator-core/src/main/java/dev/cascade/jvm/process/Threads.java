package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.engine.Watchdog;
import dev.cascade.os.Timers;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a process, and their turns. The seed draws the delay of each, and so their order.
 */
public final class Threads {
  /** Ids lie above those of real threads, which locks of the JDK may compare with them. */
  public static final long FIRST_ID = 1_000_000;

  /** The time from a wake-up until the thread has a core; a guess for an idle Linux. */
  static final long LATENCY_NANOS_MIN = 5_000;

  static final long LATENCY_NANOS_MAX = 50_000;

  /** Each living thread needs a real one, of which Linux allows 32,768 by default (pid_max). */
  private static final int LIVING_MAX = 12_000;

  private static final long ID = UNSAFE.objectFieldOffset(Thread.class, "tid");

  final BusyLoops busyLoops = new BusyLoops();

  private final GuestJvm jvm;
  private final Timers timers;
  private final RandomStream latencies;
  private final Map<Long, GuestThread> living = new LinkedHashMap<>();
  private final List<GuestThread> woken = new ArrayList<>();
  private @Nullable GuestThread running;

  /** The thread in whose system call a pause has begun. It may hold monitors of the JDK. */
  private @Nullable GuestThread frozen;

  private Runnable whenOnlyDaemons = () -> {};
  private long nextId = FIRST_ID;
  private long turns;
  private int users;

  Threads(GuestJvm jvm) {
    this.jvm = jvm;
    this.timers = new Timers(jvm.env());
    this.latencies = jvm.env().random("threads");
  }

  public static long idOf(Thread thread) {
    return UNSAFE.getLong(thread, ID);
  }

  /** A virtual thread has no name by default. */
  public static String nameOf(Thread thread) {
    return thread.getName().isEmpty() ? "#" + idOf(thread) : thread.getName();
  }

  public static boolean isVirtual(Thread thread) {
    return thread.getClass().getName().equals("java.lang.ThreadBuilders$BoundVirtualThread");
  }

  public long newId() {
    return nextId++;
  }

  /** The number of turns that have begun. */
  public long turns() {
    return turns;
  }

  /** Sets what the engine does when the last thread that is no daemon has ended. */
  public void whenOnlyDaemons(Runnable action) {
    whenOnlyDaemons = action;
  }

  /** Starts a Thread that was made outside the process. */
  public void adopt(Thread thread) {
    UNSAFE.putLong(thread, ID, newId());
    start(thread);
  }

  public void start(Thread thread) {
    if (living.size() == LIVING_MAX) {
      throw jvm.refuse(
          "The program starts more than %d threads at a time. Maybe less load, or a pool?"
              .formatted(LIVING_MAX));
    }
    GuestThread guest = new GuestThread(jvm, thread);
    ThreadStatus.setStarted(thread);
    living.put(idOf(thread), guest);
    users += thread.isDaemon() ? 0 : 1;
    wake(guest);
  }

  /** Returns null unless it is a living thread of this process. */
  @SuppressWarnings("ReferenceEquality")
  public @Nullable GuestThread find(Thread thread) {
    GuestThread found = living.get(idOf(thread));
    return found != null && found.thread() == thread ? found : null;
  }

  /** The living threads, oldest first. */
  public List<GuestThread> all() {
    return new ArrayList<>(living.values());
  }

  void wake(GuestThread thread) {
    if (!thread.isWoken && !thread.isDone && !thread.equals(running) && !jvm.isDead()) {
      thread.isWoken = true;
      if (running == null) {
        plan(thread, 0);
      } else {
        woken.add(thread);
      }
    }
  }

  private void plan(GuestThread thread, long waitNanos) {
    if (thread.nextTurn != null) {
      thread.nextTurn.cancel();
    }
    thread.nextTurn =
        timers.after(
            waitNanos + latencies.nextLong(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX),
            () -> turn(thread));
  }

  /** Lets a thread go on that has paid a cost. It has not slept, so it needs no wake-up. */
  void continueAfter(GuestThread thread, long nanos) {
    thread.nextTurn = timers.after(nanos, () -> turn(thread));
  }

  /** Stops the running thread for a pause, after which it goes on before all others. */
  void freeze(GuestThread thread) {
    frozen = thread;
    thread.await(jvm.nowNanos() + 1, Thread.State.RUNNABLE);
  }

  private void turn(GuestThread thread) {
    if (jvm.isHalted()) {
      return;
    }
    if (frozen != null && !frozen.equals(thread)) {
      continueAfter(thread, LATENCY_NANOS_MAX);
      return;
    }
    frozen = null;
    thread.nextTurn = null;
    thread.isWoken = !jvm.monitors().admit(thread);
    if (!thread.isWoken) {
      thread.lastTurn = ++turns;
      resume(thread);
      woken.forEach(one -> plan(one, 0));
      woken.clear();
      if (thread.account != null) {
        thread.account.afterTurn();
      }
      if (thread.isDone) {
        ended(thread);
      } else {
        jvm.monitors().suspended(thread);
        if (thread.deadlineNanos != GuestThread.NEVER) {
          plan(thread, thread.deadlineNanos - jvm.nowNanos());
        }
      }
    }
    Deadlocks.check(thread);
    jvm.afterTurn();
  }

  private void resume(GuestThread thread) {
    if (thread.carrier == null) {
      thread.carrier = Carrier.of(thread);
    }
    running = thread;
    String hang = thread.carrier.takeTurn();
    running = null;
    if (hang != null) {
      List<GuestThread> shown =
          Stream.concat(
                  Stream.of(thread),
                  all().stream().filter(one -> one.held.hasOtherThan(one.wanted)))
              .distinct()
              .toList();
      jvm.fail(GuestJvm.refusal(hang, shown));
    }
    if (hang != null || thread.isDone) {
      thread.carrier = null; // one that hangs unwinds by itself, once the others have
    }
  }

  private void ended(GuestThread thread) {
    living.remove(idOf(thread.thread()));
    busyLoops.ended(thread);
    jvm.observer().ended(thread);
    ThreadStatus.setEnded(thread.thread());
    jvm.monitors().signal(thread.thread(), true);
    if (!thread.thread().isDaemon() && --users == 0) {
      whenOnlyDaemons.run();
    }
  }

  /** Unwinds all threads; last those that need a real monitor back. */
  void kill() {
    timers.cancelAll();
    List<GuestThread> all = all();
    all.sort(
        Comparator.comparing((GuestThread one) -> !one.equals(frozen))
            .thenComparing(one -> one.wanted != null));
    for (GuestThread one : all) {
      if (one.carrier != null) {
        resume(one);
        Watchdog.noteProgress(jvm.env()); // thousands of threads take long on a busy machine
      }
    }
    living.clear();
  }
}
