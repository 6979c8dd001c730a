package dev.cascade.models.autoscaler;

import java.util.ArrayDeque;

/**
 * Window of recent recommendations. The highest applies, as in Kubernetes' {@code
 * stabilizeRecommendation}: replicas are removed only if no recent recommendation needs them, and
 * later decisions keep scaling up for a spike that one decision could not cover.
 */
final class Stabilization {
  private record Wanted(long atNanos, int replicas) {}

  private final long windowNanos;
  private final ArrayDeque<Wanted> lately = new ArrayDeque<>(); // one per sync in the window

  Stabilization(long windowNanos) {
    this.windowNanos = windowNanos;
  }

  /** Records a recommendation and returns the highest in the window. */
  int stable(long nowNanos, int wanted) {
    lately.addLast(new Wanted(nowNanos, wanted));
    while (lately.getFirst().atNanos() < nowNanos - windowNanos) {
      lately.removeFirst();
    }
    return lately.stream().mapToInt(Wanted::replicas).max().orElse(wanted);
  }
}
