package dev.cascade.models.code;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.node.Alarm;
import dev.cascade.node.Env;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A ScheduledThreadPoolExecutor with one thread and its default policies, in emulated time. */
final class HostScheduler implements ScheduledExecutorService {
  /** Waiting tasks of one copy, about 10 MB. The JDK's queue has no bound, so more fail the run. */
  static final int MAX_TASKS = 100_000;

  /** Longer delays are cut to this, about 73 years, so that times do not overflow. */
  static final long FOREVER_NANOS = Long.MAX_VALUE / 4;

  private final Env<CodeProcess.Step> env;
  private final Sentry sentry;
  private final Alarm alarm;
  private final NavigableSet<Task<?>> waiting =
      new TreeSet<>(
          Comparator.<Task<?>>comparingLong(task -> task.dueNanos)
              .thenComparingLong(task -> task.number));

  private long queued;
  private boolean isRunning;
  private boolean isShutdown;

  HostScheduler(Env<CodeProcess.Step> env, Sentry sentry) {
    this.env = env;
    this.sentry = sentry;
    this.alarm = env.alarm(new CodeProcess.Step(this::runDue));
  }

  /** Tasks queued meanwhile get another turn, so that the engine sees an endless chain of them. */
  private void runDue() {
    long before = queued;
    isRunning = true;
    while (!waiting.isEmpty()
        && waiting.first().dueNanos <= env.monotonicNanos()
        && waiting.first().number < before) {
      Task<?> task = waiting.first();
      waiting.remove(task);
      task.run();
    }
    isRunning = false;
    setAlarm();
  }

  private void setAlarm() {
    if (!isRunning) {
      alarm.ringAt(waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().dueNanos);
    }
  }

  private <V> Task<V> accept(Task<V> task, long delay, TimeUnit unit) {
    sentry.checkTurn("scheduler");
    if (isShutdown) {
      throw new RejectedExecutionException("The scheduler has been shut down.");
    }
    if (waiting.size() >= MAX_TASKS) {
      throw sentry.refuse(
          "The scheduler holds %d tasks, its limit. Maybe cancel timeouts that are not needed?"
              .formatted(MAX_TASKS));
    }
    queue(task, env.monotonicNanos() + nanos(delay, unit));
    return task;
  }

  private void queue(Task<?> task, long dueNanos) {
    task.dueNanos = dueNanos;
    task.number = queued++;
    waiting.add(task);
    if (waiting.first().equals(task)) {
      setAlarm();
    }
  }

  private static <T> Callable<T> callable(Runnable work, @Nullable T result) {
    Objects.requireNonNull(work);
    return () -> {
      work.run();
      return result;
    };
  }

  private static long nanos(long time, TimeUnit unit) {
    return Math.max(0, Math.min(unit.toNanos(time), FOREVER_NANOS));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
    return schedule(callable(command, null), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> callable, long delay, TimeUnit unit) {
    return accept(new Task<>(callable, 0, false), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable command, long initialDelay, long period, TimeUnit unit) {
    return accept(periodic(command, nanos(period, unit), true), initialDelay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable command, long initialDelay, long delay, TimeUnit unit) {
    return accept(periodic(command, nanos(delay, unit), false), initialDelay, unit);
  }

  private Task<?> periodic(Runnable command, long periodNanos, boolean catchesUp) {
    if (periodNanos == 0) {
      throw new IllegalArgumentException("The period must be positive.");
    }
    return new Task<>(callable(command, null), periodNanos, catchesUp);
  }

  @Override
  public void execute(Runnable command) {
    var unused = submit(command);
  }

  @Override
  public Future<?> submit(Runnable task) {
    return submit(callable(task, null));
  }

  @Override
  public <T> Future<T> submit(Runnable task, T result) {
    return submit(callable(task, result));
  }

  @Override
  public <T> Future<T> submit(Callable<T> task) {
    return schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public void shutdown() {
    sentry.checkTurn("scheduler");
    isShutdown = true;
    List.copyOf(waiting).stream().filter(task -> task.periodNanos > 0).forEach(Task::stop);
  }

  @Override
  public List<Runnable> shutdownNow() {
    sentry.checkTurn("scheduler");
    isShutdown = true;
    List<Runnable> left = new ArrayList<>(waiting);
    waiting.clear();
    return left;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && waiting.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    if (!isTerminated() && timeout > 0) {
      throw sentry.refuseToBlock("awaitTermination");
    }
    return isTerminated();
  }

  @Override
  public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks) {
    throw sentry.refuseToBlock("invokeAll");
  }

  @Override
  public <T> List<Future<T>> invokeAll(
      Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit) {
    return invokeAll(tasks);
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> tasks) {
    throw sentry.refuseToBlock("invokeAny");
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit) {
    return invokeAny(tasks);
  }

  private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    private final long periodNanos; // 0 if it runs once
    private final boolean catchesUp;
    private long dueNanos;
    private long number;

    Task(Callable<V> work, long periodNanos, boolean catchesUp) {
      super(work);
      this.periodNanos = periodNanos;
      this.catchesUp = catchesUp;
    }

    @Override
    public void run() {
      if (periodNanos == 0) {
        super.run();
      } else if (runAndReset() && !isShutdown) {
        queue(this, (catchesUp ? dueNanos : env.monotonicNanos()) + periodNanos);
      } else {
        stop();
      }
    }

    @Override
    protected void setException(Throwable thrown) {
      sentry.fail(thrown); // the JDK would only keep it in a future that few programs read
      super.setException(thrown);
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      sentry.checkTurn("scheduler");
      return stop();
    }

    boolean stop() {
      waiting.remove(this);
      return super.cancel(false); // the running thread is the engine's
    }

    @Override
    public @Nullable V get() throws InterruptedException, ExecutionException {
      if (!isDone()) {
        throw sentry.refuseToBlock("Future.get");
      }
      return super.get();
    }

    @Override
    public @Nullable V get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException {
      return get();
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - env.monotonicNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
