package dev.cascade.models.service;

/** A concurrency limit algorithm, updated by each completed request. */
interface Limiter {
  /** Returns the current limit of in-flight requests. */
  int limit();

  /**
   * Records a completed request.
   *
   * @param rttNanos time since its arrival
   * @param inFlight requests in flight at its arrival, itself included
   * @param dropped whether it failed from overload (503 or 504)
   */
  void ended(long rttNanos, int inFlight, boolean dropped);

  /** Returns a limiter with the configured algorithm. */
  static Limiter of(ConcurrencyLimit config) {
    return switch (config.algorithm()) {
      case FIXED -> new Fixed(config.initialLimit());
      case AIMD -> new Aimd(config);
      case GRADIENT2 -> new Gradient2(config);
    };
  }

  /** A constant limit. */
  record Fixed(int limit) implements Limiter {
    @Override
    public void ended(long rttNanos, int inFlight, boolean dropped) {}
  }

  /** Additive increase, multiplicative decrease: Netflix's AIMDLimit. */
  final class Aimd implements Limiter {
    private final ConcurrencyLimit config;
    private int limit;

    Aimd(ConcurrencyLimit config) {
      this.config = config;
      this.limit = config.initialLimit();
    }

    @Override
    public int limit() {
      return limit;
    }

    @Override
    public void ended(long rttNanos, int inFlight, boolean dropped) {
      if (dropped || rttNanos > config.timeout().toNanos()) {
        limit = (int) (limit * config.backoffRatio().value());
      } else if (inFlight * 2L >= limit) { // otherwise the limit is not the bottleneck
        limit++;
      }
      limit = Math.min(config.maxLimit(), Math.max(config.minLimit(), limit));
    }
  }

  /**
   * Follows the ratio of the long-term average latency to the latest one: Netflix's Gradient2Limit.
   */
  final class Gradient2 implements Limiter {
    /** Number of initial samples averaged with a plain mean; Netflix's value. */
    private static final int WARM_UP = 10;

    private final ConcurrencyLimit config;
    private double estimate;
    private double usual; // duration in nanoseconds
    private int samples;

    Gradient2(ConcurrencyLimit config) {
      this.config = config;
      this.estimate = config.initialLimit();
    }

    @Override
    public int limit() {
      return (int) estimate;
    }

    @Override
    public void ended(long rttNanos, int inFlight, boolean dropped) {
      double last = Math.max(1, rttNanos);
      average(last);
      if (usual / last > 2) { // the load has dropped, so the long-term average is stale
        usual *= 0.95;
      }
      if (inFlight < estimate / 2) {
        return; // the limit is not the bottleneck
      }
      double gradient = Math.max(0.5, Math.min(1, config.rttTolerance() * usual / last));
      double smoothing = config.smoothing().value();
      double next =
          estimate * (1 - smoothing) + (estimate * gradient + config.queueSize()) * smoothing;
      estimate = Math.max(config.minLimit(), Math.min(config.maxLimit(), next));
    }

    private void average(double last) {
      samples++;
      if (samples <= WARM_UP) {
        usual += (last - usual) / samples;
      } else {
        usual += (last - usual) * 2 / (config.longWindow() + 1);
      }
    }
  }
}
