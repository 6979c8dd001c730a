package dev.cascade.engine.host;

import dev.cascade.node.HostSpec;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.time.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The cores of one host. All admitted jobs share them: n threads beside a standing demand of d
 * cores run at {@code min(1, k / (n + d))} of a core each; a group with a limit gets no more than
 * that, and what it leaves goes to the others. Under processor sharing every job is admitted at
 * once; under first come first served only as many as there are cores.
 *
 * <p>Each group keeps a clock of service received per thread, so that a change of the shares costs
 * one step a group and not one a job (the virtual time of fair queueing).
 */
public final class Cpu {
  /** Less than a thousandth of a nanosecond of work left counts as done: rounding, not work. */
  private static final double DONE_NANOS = 1e-3;

  /** Work that would take longer than this (a century) needs no alarm: its core was stolen. */
  private static final double FAR_NANOS = 3e18;

  private static final long SECOND_NANOS = 1_000_000_000L;

  /** Part of a second without a free core that saturates it: threads idle between two requests. */
  private static final long SATURATED_NANOS = 900_000_000L;

  private final Clock clock;
  private final CpuDiscipline discipline;
  private final double cores;
  private final Group unlimited = new Group(Double.POSITIVE_INFINITY);
  private final List<Group> busy = new ArrayList<>();
  private final ArrayDeque<Job> waiting = new ArrayDeque<>();
  private final Event tick =
      new Event() {
        @Override
        public void fire() {
          finishDue();
        }
      };

  private double standingDemand;
  private double stolen;
  private int admitted;
  private long updatedNanos;
  private long started;
  private double usedNanos;
  private long second = -1;
  private long fullNanosInSecond;

  public Cpu(HostSpec spec, Clock clock) {
    this.clock = clock;
    this.discipline = spec.discipline();
    this.cores = spec.cores();
    this.standingDemand = spec.standingDemandCores();
  }

  /** The time source and alarm that the host provides to its CPU. */
  public interface Clock {
    long nowNanos();

    void wakeAt(Event alarm, long timeNanos);

    void forget(Event alarm);

    /** In this many more seconds of the clock, hardly a core was free. */
    default void onSaturated(long seconds) {}
  }

  /** Threads that share a CPU limit, as in a container. */
  public static final class Group {
    private final double limitCores;
    private final PriorityQueue<Job> jobs = new PriorityQueue<>();
    private double received;
    private double rate;

    public Group(double limitCores) {
      this.limitCores = limitCores;
    }

    /** Returns the limit per thread, in cores. */
    private double cap() {
      return Math.min(1, limitCores / jobs.size());
    }
  }

  /** One thread's need of CPU time. */
  public abstract static class Job implements Comparable<Job> {
    /** A wait for a core counts as long above this multiple of the job's work. */
    private static final int LONG = 10;

    private @Nullable Group group;
    private double workNanos;
    private double finish;
    private long order;
    private boolean waits;
    private long sinceNanos;
    private @Nullable Job ahead;

    /** Returns the job that held the core during a long wait; null if there was no long wait. */
    public final @Nullable Job ahead() {
      return ahead;
    }

    /** Called when the work is done. */
    protected abstract void done();

    public final boolean isRunning() {
      return group != null;
    }

    @Override
    public final int compareTo(Job other) {
      int byFinish = Double.compare(finish, other.finish);
      return byFinish != 0 ? byFinish : Long.compare(order, other.order);
    }
  }

  /** The group of threads that have no limit. */
  public Group unlimited() {
    return unlimited;
  }

  /** Starts a job; {@link Job#done} is called when its work is finished. */
  public void start(Job job, double workNanos, Group group) {
    if (job.group != null) {
      throw new IllegalStateException("A thread does one thing at a time: " + job);
    }
    advance();
    job.group = group;
    job.workNanos = workNanos;
    job.order = started++;
    job.sinceNanos = clock.nowNanos();
    job.ahead = null;
    if (admitted < places()) {
      admit(job, group);
    } else {
      job.waits = true;
      waiting.add(job);
    }
    reshare();
  }

  /**
   * Takes a job off the cores before it is done.
   *
   * @return the work that is left, in nanoseconds
   */
  public double remove(Job job) {
    Group group = job.group;
    if (group == null) {
      return 0;
    }
    advance();
    double left;
    if (job.waits) {
      waiting.remove(job);
      left = job.workNanos;
    } else {
      left = Math.max(0, job.finish - group.received);
      group.jobs.remove(job);
      release(group);
    }
    clear(job);
    admitWaiting(job);
    reshare();
    return left;
  }

  /** Returns a job's remaining work in nanoseconds, without side effects. */
  public double leftNanos(Job job) {
    Group group = job.group;
    if (group == null) {
      return 0;
    }
    double elapsed = clock.nowNanos() - updatedNanos;
    return job.waits
        ? job.workNanos
        : Math.max(0, job.finish - group.received - group.rate * elapsed);
  }

  /** Takes cores away, or gives them back. */
  public void steal(double newStolen) {
    advance();
    stolen = newStolen;
    admitWaiting(null);
    reshare();
  }

  /** Keeps stolen cores and standing demand across a reboot. */
  public void inherit(Cpu before) {
    stolen = before.stolen;
    standingDemand = before.standingDemand;
  }

  /** Sets the background CPU demand of programs that send no messages, in cores. */
  public void standingDemand(double newCores) {
    advance();
    standingDemand = newCores;
    reshare();
  }

  /** CPU time given to messages so far, in nanoseconds. */
  public double usedNanos() {
    double used = usedNanos; // no advance(): it would change the rounding, and so the run
    double elapsed = clock.nowNanos() - updatedNanos;
    for (Group group : busy) {
      used += group.rate * elapsed * group.jobs.size();
    }
    return used;
  }

  /** The use of the cores, without side effects. */
  public CpuUse use() {
    return new CpuUse(cores, usedNanos(), stolen + standingDemand);
  }

  /** Threads that want a core now. */
  int runnable() {
    return admitted + waiting.size();
  }

  private int places() {
    return discipline == CpuDiscipline.PROCESSOR_SHARING
        ? Integer.MAX_VALUE
        : Math.max(1, (int) Math.floor(cores - stolen));
  }

  private void admit(Job job, Group group) {
    if (group.jobs.isEmpty()) {
      group.received = 0; // no job depends on it: reset to keep doubles exact
      busy.add(group);
    }
    job.waits = false;
    job.finish = group.received + job.workNanos;
    group.jobs.add(job);
    admitted++;
  }

  private void release(Group group) {
    admitted--;
    if (group.jobs.isEmpty()) {
      busy.remove(group);
    }
  }

  private static void clear(Job job) {
    job.group = null;
    job.waits = false;
  }

  private void admitWaiting(@Nullable Job before) {
    while (admitted < places()) {
      Job job = waiting.poll();
      if (job == null || job.group == null) {
        return;
      }
      boolean isLong = clock.nowNanos() - job.sinceNanos > Job.LONG * job.workNanos;
      job.ahead = isLong ? before : null;
      admit(job, job.group);
    }
  }

  /** Credits every thread with its CPU time since the last change. */
  private void advance() {
    long now = clock.nowNanos();
    double elapsed = now - updatedNanos;
    if (elapsed > 0 && !busy.isEmpty()) {
      double demand = standingDemand;
      for (Group group : busy) {
        group.received += group.rate * elapsed;
        usedNanos += group.rate * elapsed * group.jobs.size();
        demand += Math.min(group.limitCores, group.jobs.size());
      }
      if (demand >= cores - stolen || !waiting.isEmpty()) {
        countFull(updatedNanos, now);
      }
    }
    updatedNanos = now;
  }

  /** Adds a period without a free core to the seconds that it touches. */
  private void countFull(long fromNanos, long toNanos) {
    long saturated = 0;
    for (long at = fromNanos; at < toNanos; ) {
      if (at / SECOND_NANOS != second) {
        second = at / SECOND_NANOS;
        fullNanosInSecond = 0;
      }
      long until = Math.min(toNanos, (second + 1) * SECOND_NANOS);
      boolean wasSaturated = fullNanosInSecond >= SATURATED_NANOS;
      fullNanosInSecond += until - at;
      saturated += !wasSaturated && fullNanosInSecond >= SATURATED_NANOS ? 1 : 0;
      at = until;
    }
    if (saturated > 0) {
      clock.onSaturated(saturated);
    }
  }

  private void finishDue() {
    advance();
    List<Job> finished = new ArrayList<>(1);
    for (int i = busy.size() - 1; i >= 0; i--) {
      Group group = busy.get(i);
      Job first = group.jobs.peek();
      while (first != null && first.finish - group.received <= DONE_NANOS) {
        group.jobs.remove();
        finished.add(first);
        first = group.jobs.peek();
        release(group);
      }
    }
    if (finished.size() > 1) {
      finished.sort((a, b) -> Long.compare(a.order, b.order));
    }
    for (Job job : finished) {
      clear(job);
    }
    admitWaiting(finished.isEmpty() ? null : finished.get(0));
    reshare();
    for (Job job : finished) {
      job.done();
    }
  }

  /** Shares the cores anew and sets the alarm for the first job that will be done. */
  private void reshare() {
    if (busy.isEmpty()) {
      clock.forget(tick);
      return;
    }
    double capacity = Math.max(0, cores - stolen);
    if (busy.size() == 1 && busy.get(0) == unlimited) {
      unlimited.rate = Math.min(1, capacity / (admitted + standingDemand));
    } else {
      shareAmongLimits(capacity);
    }
    double wait = Double.POSITIVE_INFINITY;
    for (Group group : busy) {
      Job first = group.jobs.peek();
      if (first != null && group.rate > 0) {
        wait = Math.min(wait, Math.max(0, first.finish - group.received) / group.rate);
      }
    }
    if (wait < FAR_NANOS) {
      clock.wakeAt(tick, updatedNanos + (long) Math.ceil(wait - DONE_NANOS));
    } else {
      clock.forget(tick);
    }
  }

  /** Fills the groups with the tightest caps first; what they leave is shared by the rest. */
  private void shareAmongLimits(double capacity) {
    List<Group> open = new ArrayList<>(busy);
    open.sort((a, b) -> Double.compare(a.cap(), b.cap()));
    double left = capacity;
    double threads = admitted + standingDemand;
    for (Group group : open) {
      double share = threads > 0 ? left / threads : 0;
      group.rate = Math.max(0, Math.min(group.cap(), share));
      left -= group.rate * group.jobs.size();
      threads -= group.jobs.size();
    }
  }
}
