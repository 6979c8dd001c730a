package dev.cascade.models.pekko;

import dev.cascade.node.Invariant;

/** Ready-made invariants of a cluster. */
public enum ClusterCheck {
  /**
   * No singleton, shard coordinator or sharded entity ever lives on two nodes. One on a paused node
   * lives.
   */
  ONE_INSTANCE,
  /**
   * After the last fault, all running nodes come to see exactly each other, as Up and reachable.
   */
  CONVERGES;

  Invariant invariant() {
    return switch (this) {
      case ONE_INSTANCE ->
          Invariant.always(
              "at most one live instance",
              world ->
                  world.current(LiveInstances.class).stream()
                      .map(LiveInstances::cluster)
                      .distinct()
                      .allMatch(cluster -> LiveInstances.areUnique(cluster, world)));
      case CONVERGES ->
          Invariant.eventually(
              "the cluster converges",
              world ->
                  !world.current(MembershipView.class).isEmpty()
                      && world.current(MembershipView.class).stream()
                          .map(MembershipView::cluster)
                          .distinct()
                          .allMatch(cluster -> MembershipView.converge(cluster, world)));
    };
  }
}
