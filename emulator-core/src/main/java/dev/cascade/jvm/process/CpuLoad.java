package dev.cascade.jvm.process;

import dev.cascade.engine.LowLevel;

/** The load that the beans of a JVM with costs report. */
public final class CpuLoad {
  /** The time constants of Linux's load averages: 1, 5 and 15 minutes. */
  private static final double[] DECAY_NANOS = {60e9, 300e9, 900e9};

  private final GuestJvm jvm;
  private final Interval process = new Interval();
  private final Interval host = new Interval();
  private final double[] averages = new double[DECAY_NANOS.length];
  private long averagedNanos;
  private int runnable;

  /** The time since a figure's last reading, for which the JDK reports it. */
  private static final class Interval {
    private long fromNanos;
    private long usedNanos;
    private double cores;

    double cores(long uptimeNanos, long cpuNanos) {
      if (uptimeNanos > fromNanos) {
        cores = (double) (cpuNanos - usedNanos) / (uptimeNanos - fromNanos);
        fromNanos = uptimeNanos;
        usedNanos = cpuNanos;
      }
      return cores;
    }
  }

  CpuLoad(GuestJvm jvm) {
    this.jvm = jvm;
  }

  /** Returns the share of all cores, 0 to 1, for the present CPU time of the process. */
  public double ofProcess(long cpuNanos) {
    return share(process, cpuNanos, 0);
  }

  /** The same with the cores that faults take now. */
  public double ofHost(long cpuNanos) {
    return share(
        host, cpuNanos, GuestThread.current().systemCall(((LowLevel) jvm.env())::faultCores));
  }

  private double share(Interval interval, long cpuNanos, double otherCores) {
    return Math.min(
        1,
        (interval.cores(jvm.nowNanos() - jvm.startNanos(), cpuNanos) + otherCores)
            / jvm.launch().cores());
  }

  /** The moving averages of its threads that have work. */
  public double[] averages() {
    addRunnable(0);
    return averages.clone();
  }

  void addRunnable(int threads) {
    for (int i = 0; i < averages.length; i++) {
      averages[i] =
          runnable
              + (averages[i] - runnable)
                  * StrictMath.exp((averagedNanos - jvm.nowNanos()) / DECAY_NANOS[i]);
    }
    averagedNanos = jvm.nowNanos();
    runnable += threads;
  }
}
