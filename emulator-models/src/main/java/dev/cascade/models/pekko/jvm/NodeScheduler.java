package dev.cascade.models.pekko.jvm;

import com.typesafe.config.Config;
import dev.cascade.os.Timers;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Fires timers when Pekko 1.7's LightArrayRevolverScheduler would: it takes up a timer at its next
 * tick, and rounds up once more, so a second lasts up to 1.02 s. Named in the configuration.
 */
public final class NodeScheduler extends AbstractScheduler {
  private final Jvm jvm = Jvm.current();
  private final long startNanos = jvm.env().monotonicNanos();
  private final long tickNanos;

  /** Called by Pekko. */
  public NodeScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
    this.tickNanos =
        Math.max(1_000_000, config.getDuration("pekko.scheduler.tick-duration").toNanos());
  }

  @Override
  public double maxFrequency() {
    return 1e9 / tickNanos;
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    return new Task(delay.toNanos(), 0, task, executor).start(ticksUp(delay));
  }

  @Override
  @SuppressWarnings("deprecation") // still abstract, and scheduleAtFixedRate calls it
  public Cancellable schedule(
      FiniteDuration delay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
    if (ticksUp(interval) < 0) {
      throw new IllegalArgumentException(
          "The interval of a timer (%s) must be positive.".formatted(interval));
    }
    return new Task(delay.toNanos(), interval.toNanos(), task, executor).start(ticksUp(delay));
  }

  /** Returns -1 if there is no delay. */
  private long ticksUp(FiniteDuration delay) {
    long ticks = delay.toNanos() <= 0 ? -1 : (delay.toNanos() - 1) / tickNanos + 1;
    if (ticks > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "The delay of a timer (%s) is too long for Pekko's scheduler.".formatted(delay));
    }
    return ticks;
  }

  private final class Task implements Cancellable, Runnable {
    private final long intervalNanos;
    private final Runnable work;
    private final ExecutionContext executor;
    private long plannedNanos;
    private Timers.@Nullable Timer timer;
    private boolean isCancelled;

    Task(long delayNanos, long intervalNanos, Runnable work, ExecutionContext executor) {
      jvm.sentry().checkTurn("scheduler");
      this.plannedNanos = jvm.env().monotonicNanos() + delayNanos;
      this.intervalNanos = intervalNanos;
      this.work = work;
      this.executor = executor;
    }

    Task start(long ticks) {
      if (ticks < 0) {
        executor.execute(this);
      } else {
        long toNextTick = tickNanos - (jvm.env().monotonicNanos() - startNanos) % tickNanos;
        timer =
            jvm.timers()
                .after(
                    toNextTick + (ticks == 0 ? 0 : ticks + 1) * tickNanos,
                    () -> executor.execute(this));
      }
      return this;
    }

    @Override
    public void run() {
      try {
        work.run();
      } catch (SchedulerException receiverHasStopped) {
        return;
      }
      if (intervalNanos > 0 && !isCancelled) {
        plannedNanos += intervalNanos;
        start(Math.max(0, plannedNanos - jvm.env().monotonicNanos()) / tickNanos);
      }
    }

    @Override
    public boolean cancel() {
      boolean wasPending = (timer != null && timer.cancel()) || (intervalNanos > 0 && !isCancelled);
      isCancelled |= wasPending;
      return wasPending;
    }

    @Override
    public boolean isCancelled() {
      return isCancelled;
    }
  }
}
