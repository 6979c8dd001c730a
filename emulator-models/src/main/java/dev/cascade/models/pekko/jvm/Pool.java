package dev.cascade.models.pekko.jvm;

import dev.cascade.os.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives threads to tasks as a ThreadPoolExecutor does: core threads, then the queue, then more. */
final class Pool extends AbstractExecutorService implements ScheduledExecutorService {
  /** Tasks in a queue without a limit; one more fails the run. */
  private static final int WAITING_MAX = 2_000_000;

  /** The kinds of pool, by what happens if a task waits. */
  enum Kind {
    /** The task keeps its thread. */
    PLAIN,
    /** A further thread stands in while the task waits for a future. */
    FORK_JOIN,
    /** Pekko's own tasks do not wait, and so need no carrier. */
    INTERNAL
  }

  record Shape(Kind kind, int core, int queue, int max, long keepAliveNanos) {
    static Shape fixed(Kind kind, int threads) {
      return new Shape(kind, threads, Integer.MAX_VALUE, threads, 0);
    }
  }

  private record Queued(Job job, long dueNanos, long number) {}

  private final Jvm jvm;

  private final BiConsumer<Pool, Runnable> reject;
  private final NavigableSet<Queued> waiting =
      new TreeSet<>(Comparator.comparingLong(Queued::dueNanos).thenComparingLong(Queued::number));
  private final Set<Task<?>> scheduled = new LinkedHashSet<>();
  private final Deque<Long> idleUntilNanos = new ArrayDeque<>(); // of threads beyond the core
  private Shape shape;
  private int busy;
  private int standIns;
  private long queued;
  private boolean isShutdown;
  private boolean cancelsDelayed; // at a shutdown

  Pool(Jvm jvm, Shape shape) {
    this(
        jvm,
        shape,
        (pool, task) -> {
          throw rejection();
        });
  }

  Pool(Jvm jvm, Shape shape, BiConsumer<Pool, Runnable> reject) {
    this.jvm = jvm;
    this.shape = shape;
    this.reject = reject;
  }

  static RejectedExecutionException rejection() {
    return new RejectedExecutionException("The executor is full, or has been shut down.");
  }

  Kind kind() {
    return shape.kind();
  }

  boolean hasOneThread() {
    return (shape.queue() == Integer.MAX_VALUE ? shape.core() : shape.max()) == 1;
  }

  @Override
  public void execute(Runnable task) {
    jvm.sentry().checkTurn("dispatcher");
    if (isShutdown) {
      reject.accept(this, task);
    } else {
      offer(task);
    }
  }

  private void offer(Runnable task) {
    if (busy - standIns < shape.core()
        || takeIdleThread()
        || (waiting.size() >= shape.queue() && busy < shape.max())) {
      admit(new Job(jvm, this, task));
    } else if (waiting.size() >= shape.queue()) {
      reject.accept(this, task);
    } else if (waiting.size() < WAITING_MAX) {
      long dueNanos = task instanceof Task<?> own ? own.dueNanos : jvm.nanoTime();
      waiting.add(new Queued(new Job(jvm, this, task), dueNanos, queued++));
    } else {
      throw jvm.sentry()
          .refuse(
              "%s tasks wait for a dispatcher, as they would until a real heap is full. Maybe less load?"
                  .formatted(WAITING_MAX));
    }
  }

  private boolean takeIdleThread() {
    while (!idleUntilNanos.isEmpty()) {
      if (idleUntilNanos.remove() > jvm.nanoTime()) {
        return true;
      }
    }
    return false;
  }

  /** Follows the setters of a real executor. */
  Pool reshaped(Shape next, boolean cancelsDelayed) {
    shape = next;
    this.cancelsDelayed = cancelsDelayed;
    if (isShutdown) {
      shutdown();
    }
    while (busy < shape.core() && !waiting.isEmpty()) {
      admitFirst();
    }
    return this;
  }

  private void admitFirst() {
    admit(Objects.requireNonNull(waiting.pollFirst()).job());
  }

  void admit(Job job) {
    busy++;
    jvm.threads().makeReady(job);
  }

  void release() {
    if (--busy >= shape.core() && waiting.isEmpty() && shape.keepAliveNanos() > 0) {
      idleUntilNanos.add(jvm.nanoTime() + Math.min(shape.keepAliveNanos(), Wait.FOREVER));
    }
    admitNext();
  }

  /** Adds or removes a thread in place of one that waits. */
  void standIn(int change) {
    if (shape.kind() == Kind.FORK_JOIN && change != 0) {
      standIns += change;
      admitNext();
    }
  }

  private void admitNext() {
    if (busy - standIns < shape.max() && !waiting.isEmpty()) {
      admitFirst();
    }
  }

  Stream<Job> waiting() {
    return waiting.stream().map(Queued::job);
  }

  /** Gives a waiting job a thread out of turn. */
  void prefer(Job job) {
    waiting.removeIf(one -> one.job().equals(job));
    busy++;
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Runnable task, T value) {
    return newTaskFor(Executors.callable(task, value));
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
    return new Task<>(task, null);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return new Task<>(task, null).begin(unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long delay, long period, TimeUnit unit) {
    long nanos = positive(unit.toNanos(period));
    return new Task<>(Executors.callable(task), due -> due + nanos).begin(unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long delay, long pause, TimeUnit unit) {
    long nanos = positive(unit.toNanos(pause));
    return new Task<>(Executors.callable(task), due -> jvm.nanoTime() + nanos)
        .begin(unit.toNanos(delay));
  }

  private static long positive(long nanos) {
    if (nanos <= 0) {
      throw new IllegalArgumentException("The period of a task must be positive.");
    }
    return Math.min(nanos, Wait.FOREVER);
  }

  @Override
  public void shutdown() {
    isShutdown = true;
    List.copyOf(scheduled).stream()
        .filter(task -> task.nextDue != null || cancelsDelayed)
        .forEach(task -> task.cancel(false));
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    List<Runnable> dropped = Stream.concat(waiting().map(Job::task), scheduled.stream()).toList();
    waiting.clear();
    scheduled.clear();
    jvm.threads().interrupt(this);
    return dropped;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && busy == 0 && scheduled.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return jvm.threads().await(Wait.until(this::isTerminated, unit.toNanos(timeout)));
  }

  private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    private final @Nullable LongUnaryOperator nextDue;
    private Timers.@Nullable Timer timer;
    private long dueNanos = jvm.nanoTime();

    Task(Callable<V> work, @Nullable LongUnaryOperator nextDue) {
      super(work);
      this.nextDue = nextDue;
    }

    Task<V> begin(long delayNanos) {
      if (isShutdown) {
        reject.accept(Pool.this, this);
      } else {
        runAt(jvm.nanoTime() + Math.min(Math.max(0, delayNanos), Wait.FOREVER));
      }
      return this;
    }

    private void runAt(long nanos) {
      dueNanos = nanos;
      if (nanos <= jvm.nanoTime()) {
        offer(this);
        return;
      }
      scheduled.add(this);
      timer =
          jvm.timers()
              .after(
                  nanos - jvm.nanoTime(),
                  () -> {
                    if (scheduled.remove(this)) {
                      offer(this);
                    }
                  });
    }

    @Override
    public void run() {
      if (nextDue == null) {
        super.run();
      } else if (!isShutdown && runAndReset() && !isShutdown) {
        runAt(nextDue.applyAsLong(dueNanos));
      } else {
        cancel(false);
      }
    }

    @Override
    protected void done() {
      if (scheduled.remove(this) && timer != null) {
        timer.cancel();
      }
    }

    @Override
    protected void setException(Throwable thrown) {
      jvm.reportAssertion(thrown);
      super.setException(thrown);
    }

    /** Also called by invokeAll, whose calls are not redirected. */
    @Override
    public V get() throws InterruptedException, ExecutionException {
      jvm.threads().await(Wait.until(this::isDone, Wait.FOREVER));
      return super.get();
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(Duration.ofNanos(dueNanos - jvm.nanoTime()));
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
