package dev.cascade.models.kubernetes;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A kubelet's health check of its container daemon (pleg/generic.go, runtime.go). */
final class RuntimeHealth {
  /** Maximum age of the container list before the node is not ready (relistThreshold). */
  static final Duration RELIST_LIMIT = Duration.ofMinutes(3);

  /**
   * Maximum time without a version reply before the node is not ready (maxWaitForContainerRuntime).
   */
  static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

  private long relistNanos;
  private long answerNanos;

  /** Starts in the healthy state. */
  RuntimeHealth(long nowNanos) {
    relistNanos = nowNanos;
    answerNanos = nowNanos;
  }

  /** Records a completed container listing that was requested at this time. */
  void relisted(long sinceNanos) {
    relistNanos = sinceNanos;
  }

  /** Records the daemon's reply to a version request. */
  void answered(long nowNanos) {
    answerNanos = nowNanos;
  }

  /** Why the node is not ready; null if it is. */
  @Nullable String problem(long nowNanos) {
    if (nowNanos - answerNanos > ANSWER_LIMIT.toNanos()) {
      return "container-runtime-down";
    }
    return nowNanos - relistNanos > RELIST_LIMIT.toNanos() ? "pleg-not-healthy" : null;
  }
}
