package dev.cascade.models.kubernetes;

import java.util.Locale;

/** How much of a zone is lost, which decides how fast its nodes are evicted. */
enum ZoneState {
  /** The zone has not been evaluated yet. */
  INITIAL,
  /** Most nodes are ready, or few are not. */
  NORMAL,
  /** More than two nodes are not ready, and their share reaches the unhealthy threshold. */
  PARTIAL_DISRUPTION,
  /** No node is ready. */
  FULL_DISRUPTION;

  /** Maximum number of unready nodes that is no disruption, unless they are the whole zone. */
  private static final int FEW = 2;

  /**
   * Computes a zone's state from its node counts (ComputeZoneState in
   * node_lifecycle_controller.go).
   */
  static ZoneState of(int ready, int notReady, double unhealthyThreshold) {
    if (ready == 0 && notReady > 0) {
      return FULL_DISRUPTION;
    }
    boolean isPartial =
        notReady > FEW && (double) notReady / (notReady + ready) >= unhealthyThreshold;
    return isPartial ? PARTIAL_DISRUPTION : NORMAL;
  }

  /** Returns the name used in events, such as {@code partial-disruption}. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
