package dev.cascade.os;

import dev.cascade.engine.LowLevel;
import dev.cascade.node.Alarm;
import dev.cascade.node.Env;
import java.util.TreeSet;

/** Many timers behind one alarm of a process. */
public final class Timers {
  private final Env<Object> env;
  private final Alarm alarm;
  private final TreeSet<Timer> pending = new TreeSet<>();
  private long started;
  private long alarmNanos = Long.MAX_VALUE;

  /** One timer; equal times fire in the order of their start. */
  public final class Timer implements Comparable<Timer> {
    private final long dueNanos;
    private final long number = started++;
    private final Runnable task;

    private Timer(long dueNanos, Runnable task) {
      this.dueNanos = dueNanos;
      this.task = task;
    }

    public long dueNanos() {
      return dueNanos;
    }

    /** Returns whether it had yet to fire. */
    public boolean cancel() {
      return pending.remove(this);
    }

    @Override
    public int compareTo(Timer other) {
      return dueNanos != other.dueNanos
          ? Long.compare(dueNanos, other.dueNanos)
          : Long.compare(number, other.number);
    }
  }

  /** Creates timers for a process that runs each {@link Step} which it gets. */
  public Timers(Env<Object> env) {
    this.env = env;
    ((LowLevel) env).markProgramHost(); // the cause of the alarm is not that of each timer
    this.alarm = env.alarm(new Step(this::fire));
  }

  public Timer after(long nanos, Runnable task) {
    Timer timer = new Timer(env.monotonicNanos() + nanos, task);
    pending.add(timer);
    if (timer.dueNanos < alarmNanos) {
      ringAt(timer.dueNanos);
    }
    return timer;
  }

  public void cancelAll() {
    pending.clear();
    ringAt(Long.MAX_VALUE);
  }

  private void fire() {
    long before = started; // a timer without a delay waits for the next turn
    while (!pending.isEmpty()
        && pending.first().dueNanos <= env.monotonicNanos()
        && pending.first().number < before) {
      Timer first = pending.first();
      first.cancel();
      first.task.run();
    }
    ringAt(pending.isEmpty() ? Long.MAX_VALUE : pending.first().dueNanos);
  }

  private void ringAt(long nanos) {
    alarmNanos = nanos;
    alarm.ringAt(nanos);
  }
}
