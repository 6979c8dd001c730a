package dev.cascade.models.autoscaler;

import dev.cascade.models.service.UsageAgent.Reading;

/** The metric for a replica's load, as a share of its capacity. */
public enum ScalingMetric {
  /** CPU time used by requests, as a share of the cores. */
  CPU {
    @Override
    double between(Reading before, Reading now) {
      return share(now.cpuNanos() - before.cpuNanos(), before, now, now.cores());
    }
  },
  /** Average busy threads (in-flight requests with style async), as a share of all threads. */
  THREADS {
    @Override
    double between(Reading before, Reading now) {
      return share(now.busyNanos() - before.busyNanos(), before, now, now.threads());
    }
  };

  /** The utilization between two readings of one replica. */
  abstract double between(Reading before, Reading now);

  private static double share(long nanos, Reading before, Reading now, int of) {
    return (double) nanos / (now.atNanos() - before.atNanos()) / of;
  }
}
