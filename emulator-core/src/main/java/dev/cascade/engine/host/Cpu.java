package dev.cascade.engine.host;

import dev.cascade.node.HostSpec;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.time.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The cores of one host. All admitted jobs share them: n threads beside a standing demand of d
 * cores run at {@code min(1, k / (n + d))} of a core each; a group with a limit gets no more than
 * that, and what it leaves goes to the others. Under processor sharing every job is admitted at
 * once; under first come first served only as many as there are cores. The threads of a container
 * share its {@link CpuAllowance}: they count by its weight, and stand still when it is throttled.
 *
 * <p>Each group keeps a clock of service received per thread, so that a change of the shares costs
 * one step a group and not one a job (the virtual time of fair queueing).
 */
public final class Cpu {
  /** Less than a thousandth of a nanosecond of work left counts as done: rounding, not work. */
  static final double DONE_NANOS = 1e-3;

  /** Work that would take longer than this (a century) needs no alarm: its core was stolen. */
  private static final double FAR_NANOS = 3e18;

  private final Clock clock;
  private final CpuDiscipline discipline;
  private final double cores;
  private final Group unlimited = new Group(Double.POSITIVE_INFINITY);
  private final List<Group> busy = new ArrayList<>();
  private final ArrayDeque<Job> waiting = new ArrayDeque<>();
  private final Saturation saturation;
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

  public Cpu(HostSpec spec, Clock clock) {
    this.clock = clock;
    this.saturation = new Saturation(clock);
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

  /** Threads that can use only so many cores at an instant, and all get the same share. */
  public static final class Group {
    private final double limitCores;
    private final @Nullable CpuAllowance allowance;
    private final PriorityQueue<Job> jobs = new PriorityQueue<>();
    private double received;
    private double rate;
    private int spinning; // threads without a job, which are never done
    private double spunNanos;

    /** Creates a group outside any container. */
    public Group(double limitCores) {
      this(limitCores, null);
    }

    /** Creates a group whose threads use a container's allowance. */
    public Group(double limitCores, @Nullable CpuAllowance allowance) {
      this.limitCores = limitCores;
      this.allowance = allowance;
    }

    /** Returns a new group in the same container. */
    public Group beside(double newLimitCores) {
      return new Group(newLimitCores, allowance);
    }

    private int threads() {
      return jobs.size() + spinning;
    }

    private boolean isThrottled() {
      return allowance != null && allowance.isThrottled();
    }

    /** Returns the limit per thread, in cores. */
    private double cap() {
      return isThrottled() ? 0 : Math.min(1, limitCores / threads());
    }

    private double weightPerThread() {
      return allowance == null ? 1 : allowance.weightPerThread();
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
    if (waiting.isEmpty() && hasPlace()) {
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

  /**
   * Keeps a group without jobs busy up to its limit, or ends that. Its CPU time is not part of
   * {@link #usedNanos}.
   */
  public void spin(Group group, boolean on) {
    advance();
    busy.remove(group);
    group.spinning = on ? (int) Math.ceil(group.limitCores) : 0;
    if (group.spinning > 0) {
      busy.add(group);
    }
    reshare();
  }

  /** CPU time that a group has used by {@link #spin}, in nanoseconds. */
  public double spunNanos(Group group) {
    return group.spunNanos + group.rate * (clock.nowNanos() - updatedNanos) * group.spinning;
  }

  /** The number of cores, stolen ones included. */
  public double cores() {
    return cores;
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
    double other = stolen + standingDemand;
    for (Group group : busy) {
      other += group.rate * group.spinning;
    }
    return new CpuUse(cores, usedNanos(), other);
  }

  /** The cores that faults take now. */
  public double faultCores() {
    return use().otherCores() - standingDemand;
  }

  /**
   * The cores that one more thread of a group would get at least, on average over a quota's
   * periods. Jobs that wait for admission do not count: Linux lets a thread that wakes run beside
   * the others.
   */
  public double shareOfNewThread(Group own) {
    double capacity = Math.max(0, cores - stolen);
    double idle = capacity - standingDemand;
    double weights = standingDemand;
    int siblings = 1;
    for (Group group : busy) {
      idle -= group.rate * group.threads();
      weights += group.weightPerThread() * group.threads();
      siblings += group.allowance == own.allowance ? group.threads() : 0;
    }
    double weight = 1;
    double cap = Math.min(1, own.limitCores / (own.threads() + 1));
    if (own.allowance != null) {
      weight = own.allowance.weightAmong(siblings);
      cap = Math.min(cap, own.allowance.limitCores() / siblings);
    }
    return Math.min(cap, Math.max(idle, capacity * weight / (weights + weight)));
  }

  private boolean hasPlace() {
    if (discipline == CpuDiscipline.PROCESSOR_SHARING) {
      return true;
    }
    int running = admitted;
    for (Group group : busy) {
      running -= group.isThrottled() ? group.jobs.size() : 0;
    }
    return running < Math.max(1, (int) Math.floor(cores - stolen));
  }

  private void admit(Job job, Group group) {
    if (group.jobs.isEmpty()) {
      group.received = 0; // no job depends on it: reset to keep doubles exact
      busy.add(group);
      if (group.allowance != null) {
        group.allowance.review(clock.nowNanos());
      }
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
    while (!waiting.isEmpty() && hasPlace()) {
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
    if (elapsed > 0) {
      for (Group group : busy) {
        double each = group.rate * elapsed;
        group.received += each;
        group.spunNanos += each * group.spinning;
        usedNanos += each * group.jobs.size();
        if (group.allowance != null) {
          group.allowance.charge(each * group.threads(), updatedNanos, now);
        }
      }
    }
    updatedNanos = now;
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

  /** Shares the cores anew and sets the alarm for the next job that is done, or quota that ends. */
  private void reshare() {
    if (busy.isEmpty()) {
      clock.forget(tick);
      saturation.update(false, updatedNanos, Long.MAX_VALUE);
      return;
    }
    double capacity = Math.max(0, cores - stolen);
    if (busy.size() == 1 && busy.get(0) == unlimited) {
      unlimited.rate = Math.min(1, capacity / (admitted + standingDemand));
    } else {
      reviewAllowances();
      shareAmongLimits(capacity);
    }
    double wait = Double.POSITIVE_INFINITY;
    double demand = standingDemand;
    for (Group group : busy) {
      Job first = group.jobs.peek();
      if (first != null && group.rate > 0) {
        wait = Math.min(wait, Math.max(0, first.finish - group.received) / group.rate);
      }
      if (group.allowance != null) {
        wait = Math.min(wait, group.allowance.nanosUntilReview(updatedNanos));
      }
      demand += group.isThrottled() ? 0 : Math.min(group.limitCores, group.threads());
    }
    long next = Long.MAX_VALUE;
    if (wait < FAR_NANOS) {
      next = updatedNanos + (long) Math.ceil(wait - DONE_NANOS);
      clock.wakeAt(tick, next);
    } else {
      clock.forget(tick);
    }
    saturation.update(demand >= cores - stolen || !waiting.isEmpty(), updatedNanos, next);
  }

  /** Throttles and releases containers, and counts their threads. */
  private void reviewAllowances() {
    for (Group group : busy) {
      if (group.allowance != null) {
        group.allowance.review(updatedNanos);
      }
    }
    admitWaiting(null); // a throttled thread leaves its core
    for (Group group : busy) {
      if (group.allowance != null) {
        group.allowance.threads = 0;
        group.allowance.cores = 0;
      }
    }
    for (Group group : busy) {
      if (group.allowance != null) {
        group.allowance.threads += group.threads();
      }
    }
  }

  /**
   * Fills the groups with the tightest caps for their weights first; what they leave is shared by
   * the rest.
   */
  private void shareAmongLimits(double capacity) {
    List<Group> open = new ArrayList<>(busy);
    open.sort(Comparator.comparingDouble(group -> group.cap() / group.weightPerThread()));
    double left = capacity;
    double weights = 0;
    for (Group group : open) {
      weights += group.weightPerThread() * group.threads();
    }
    double standing = standingDemand;
    weights += standing;
    for (Group group : open) {
      double weight = group.weightPerThread();
      if (standing > 0 && group.cap() > weight) { // standing demand has a cap and a weight of 1
        left -= standing * Math.min(1, left / weights);
        weights -= standing;
        standing = 0;
      }
      double share = weights > 0 ? left / weights * weight : 0;
      group.rate = Math.max(0, Math.min(group.cap(), share));
      left -= group.rate * group.threads();
      weights -= weight * group.threads();
      if (group.allowance != null) {
        group.allowance.cores += group.rate * group.threads();
      }
    }
  }
}
