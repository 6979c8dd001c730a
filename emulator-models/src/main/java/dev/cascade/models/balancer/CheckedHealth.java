package dev.cascade.models.balancer;

/** The health of one host according to active checks. */
final class CheckedHealth {
  /** How a check ended. */
  enum Result {
    /** 200 to 299. */
    SUCCESS,
    /** Any other status: the host reports itself unhealthy. */
    BAD_ANSWER,
    /** No response: a timeout, or a reset or refused connection. */
    NO_ANSWER
  }

  private final HealthCheck config;
  private boolean checked;
  private boolean healthy;
  private int successes;
  private int failures;

  /** A host is unhealthy until it passes a check. */
  CheckedHealth(HealthCheck config) {
    this.config = config;
  }

  /** Records a check; returns whether the host is healthy after it. */
  boolean checked(Result result) {
    successes = result == Result.SUCCESS ? successes + 1 : 0;
    failures = result == Result.SUCCESS ? 0 : failures + 1;
    if (result == Result.BAD_ANSWER || failures >= config.unhealthyThreshold()) {
      healthy = false;
    } else if (successes >= (checked ? config.healthyThreshold() : 1)) {
      healthy = true;
    }
    checked = true;
    return healthy;
  }
}
