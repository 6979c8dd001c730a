package dev.cascade.models.pekko.jvm;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.agent.UnisolatedNodes;
import dev.cascade.os.Timers;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of all pools in an order that the seed decides. Among the tasks that have a
 * thread, each step draws a priority, and the highest runs. So a step is overtaken by n others with
 * the chance 1/(n+1), not 1/2^n (Yuan et al., "Partial order aware concurrency sampling", 2018).
 */
final class Threads {
  /** Steps without the passing of time; a guess at what only an endless loop reaches. */
  private static final int STEPS_MAX = 2_000_000;

  /** Threads of one JVM that wait at once; each is a real one. */
  private static final int CARRIERS_MAX = 2_000;

  private record Waiter(Job job, BooleanSupplier wakes) {}

  private final Jvm jvm;
  private final RandomStream order;
  private final Pool unlimited;
  private final List<Pool> dispatchers = new ArrayList<>();
  private final PriorityQueue<Job> ready =
      new PriorityQueue<>((a, b) -> Long.compare(a.priority, b.priority));
  private final List<Waiter> waiters = new ArrayList<>();
  private final Set<Carrier> carriers = new LinkedHashSet<>();
  private final Map<Pool, Deque<Carrier>> idle = new LinkedHashMap<>(); // they keep ThreadLocals

  private final Map<Thread, Carrier> started = new WeakHashMap<>();

  /** The job that runs, if it can wait. */
  private @Nullable Job running;

  /** The handler of Thread.setDefaultUncaughtExceptionHandler. */
  Thread.@Nullable UncaughtExceptionHandler defaultHandler;

  private long stamps;
  private int steps;

  Threads(Jvm jvm, RandomStream order) {
    this.jvm = jvm;
    this.order = order;
    this.unlimited = new Pool(jvm, Pool.Shape.fixed(Pool.Kind.PLAIN, Integer.MAX_VALUE));
  }

  /** Returns a number greater than all before. */
  long stamp() {
    return ++stamps;
  }

  Pool dispatcher(Pool.Shape shape) {
    Pool pool = new Pool(jvm, shape);
    dispatchers.removeIf(Pool::isTerminated);
    dispatchers.add(pool);
    return pool;
  }

  /** A pool in which no task waits for a thread. */
  Pool unlimited() {
    return unlimited;
  }

  /** Runs the code of a thread, which itself is never started. */
  void start(Thread thread) {
    if (started.containsKey(thread)) {
      throw new IllegalThreadStateException();
    }
    Job job = new Job(jvm, unlimited, () -> runWithHandler(thread));
    Carrier carrier = newCarrier(thread);
    carrier.assign(() -> step(job));
    job.carrier = carrier;
    started.put(thread, carrier);
    unlimited.admit(job);
  }

  private void runWithHandler(Thread thread) {
    Runnable code = thread;
    try {
      code.run();
    } catch (Exception thrown) { // Scala also throws checked ones
      Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
      Thread.UncaughtExceptionHandler handler = own instanceof ThreadGroup ? defaultHandler : own;
      if (handler == null) {
        throw thrown;
      }
      handler.uncaughtException(thread, thrown);
    }
  }

  /** Returns null for all but a thread that this JVM has started. */
  @Nullable Carrier carrierOf(@Nullable Object thread) {
    return thread instanceof Carrier carrier
        ? carrier
        : thread instanceof Thread own ? started.get(own) : null;
  }

  private Carrier newCarrier(@Nullable Thread standsFor) {
    if (carriers.size() == CARRIERS_MAX) {
      throw jvm.sentry()
          .refuse(
              "The node has %s threads, and needs more%s. Maybe a pool with a limit, or less load?"
                  .formatted(CARRIERS_MAX, Sentry.place()));
    }
    Carrier carrier = new Carrier(jvm, standsFor);
    carriers.add(carrier);
    return carrier;
  }

  void makeReady(Job job) {
    job.priority = order.nextLong();
    ready.add(job);
  }

  /** Runs all that needs no time; called by the engine's thread. */
  void drain() {
    steps = 0;
    for (Job next = next(); next != null; next = next()) {
      Carrier own = next.carrier;
      if (own != null) {
        take();
        proceed(own, next.pool());
      } else if (next.pool().kind() == Pool.Kind.INTERNAL) {
        step(take());
      } else {
        Pool pool = next.pool();
        Carrier any = carrierFor(pool);
        any.assign(() -> drainOnCarrier(pool));
        proceed(any, pool);
      }
    }
  }

  private Carrier carrierFor(Pool pool) {
    Deque<Carrier> own = idle.get(pool);
    if (own != null && !own.isEmpty()) {
      return own.pop();
    }
    idle.keySet().stream()
        .filter(Pool::isTerminated)
        .toList()
        .forEach(ended -> Objects.requireNonNull(idle.remove(ended)).forEach(this::dismiss));
    return newCarrier(null);
  }

  private void dismiss(Carrier carrier) {
    carriers.remove(carrier);
    carrier.dismiss();
  }

  /** Stays on the carrier, since a change of threads costs more than a step. */
  private void drainOnCarrier(Pool pool) {
    for (Job next = next();
        next != null
            && next.carrier == null
            && (next.pool().equals(pool) || next.pool().kind() == Pool.Kind.INTERNAL);
        next = next()) {
      step(take());
      Thread.interrupted();
    }
  }

  private void proceed(Carrier carrier, Pool pool) {
    carrier.proceed();
    running = null;
    if (!carrier.hasWork() && carrier.isForPools()) {
      idle.computeIfAbsent(pool, any -> new ArrayDeque<>()).push(carrier);
    } else if (!carrier.hasWork()) {
      dismiss(carrier);
    }
  }

  private @Nullable Job next() {
    if (!jvm.isRunning()) {
      return null;
    }
    for (int i = waiters.size() - 1; i >= 0; i--) {
      if (waiters.get(i).wakes().getAsBoolean()) {
        makeReady(waiters.remove(i).job());
      }
    }
    return ready.peek();
  }

  private Job take() {
    Job next = ready.remove();
    next.carrier = null;
    if (++steps > STEPS_MAX) {
      throw jvm.sentry()
          .refuse(
              "%s and others took %s steps in one instant. Maybe actors or a stream loop without a delay? Give them a CPU cost."
                  .formatted(next.name(), STEPS_MAX));
    }
    return next;
  }

  private void step(Job job) {
    running = job.pool().kind() == Pool.Kind.INTERNAL ? null : job;
    if (job.isInterrupted) {
      Thread.currentThread().interrupt();
    }
    Jvm.untilExit(() -> job.step(true));
    running = null;
  }

  @Nullable Job running() {
    return running;
  }

  /** Others would wait for a class that is being initialized, where nobody sees it. */
  boolean canWait() {
    return running != null && !Sentry.isInitializingClass();
  }

  /** Lets the others run until the wait is over, and returns false if its time ran out first. */
  boolean await(Wait wait) throws InterruptedException {
    if (wait.isOver().getAsBoolean() || wait.nanos() <= 0) {
      return wait.isOver().getAsBoolean();
    }
    Job job = running;
    Carrier self = Carrier.current();
    if (job == null || self == null) {
      throw jvm.sentry()
          .refuse(
              "The code waits%s. %s. %s."
                  .formatted(Sentry.place(), Jvm.WAITING_ADVICE, UnisolatedNodes.ADVICE));
    }
    long endNanos = jvm.nanoTime() + Math.min(wait.nanos(), Wait.FOREVER);
    Timers.Timer timer =
        wait.nanos() < Wait.FOREVER ? jvm.timers().after(wait.nanos(), () -> {}) : null;
    BooleanSupplier wakes =
        () ->
            wait.isOver().getAsBoolean()
                || jvm.nanoTime() >= endNanos
                || (wait.isInterruptible() && self.isInterrupted());
    self.isTimed = timer != null;
    job.pool().standIn(job.isManaged ? 1 : 0);
    while (!wakes.getAsBoolean()) { // another thread may have been faster
      job.carrier = self;
      waiters.add(new Waiter(job, wakes));
      self.suspendOn(wait.monitor());
      running = job;
    }
    job.pool().standIn(job.isManaged ? -1 : 0);
    if (timer != null) {
      timer.cancel();
    }
    if (wait.isInterruptible() && Thread.interrupted()) {
      throw new InterruptedException();
    }
    return wait.isOver().getAsBoolean();
  }

  /** Runs a task as soon as a condition holds. */
  void when(BooleanSupplier condition, Runnable task) {
    waiters.add(new Waiter(new Job(jvm, unlimited, task), condition));
  }

  /** Sets {@link Job#isManaged} of the running job, and returns its former value. */
  boolean manage(boolean isManaged) {
    if (running == null) {
      return false;
    }
    boolean before = running.isManaged;
    running.isManaged = isManaged;
    return before;
  }

  /** Interrupts the tasks that have a thread of this pool. */
  void interrupt(Pool pool) {
    if (running != null && running.pool().equals(pool)) {
      Thread.currentThread().interrupt();
    }
    Stream.concat(ready.stream(), waiters.stream().map(Waiter::job))
        .filter(job -> job.pool().equals(pool))
        .forEach(
            job -> {
              if (job.carrier == null) {
                job.isInterrupted = true;
              } else {
                job.carrier.interrupt();
              }
            });
  }

  /**
   * Serves a wait of Pekko's for one of its own actors, as when an extension starts under a lock.
   * The newest message goes first, which follows the question to its answer; other actors might
   * wait for that extension in turn.
   */
  void runUntil(BooleanSupplier isDone) {
    long begun = stamp();
    Comparator<Job> urgency =
        Comparator.<Job, Boolean>comparing(job -> job.isActorOrNewerThan(begun))
            .thenComparingLong(Job::touched);
    Job outer = running;
    running = null;
    for (int i = 0; i < STEPS_MAX && !isDone.getAsBoolean() && jvm.isRunning(); i++) {
      Job newest =
          Stream.concat(ready.stream(), dispatchers.stream().flatMap(Pool::waiting))
              .filter(
                  job ->
                      job.carrier == null
                          && dispatchers.contains(job.pool())
                          && !job.isUsersActor())
              .max(urgency)
              .orElse(null);
      if (newest == null) {
        break;
      }
      if (!ready.remove(newest)) {
        newest.pool().prefer(newest);
      }
      newest.step(false);
    }
    running = outer;
  }

  /** Ends the real threads. */
  void close() {
    List.copyOf(carriers).forEach(Carrier::dismiss);
    carriers.clear();
  }
}
