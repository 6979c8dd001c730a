package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/** Message that agents pass on to each other by gossip. */
sealed interface Rumor permits News, Intent {
  /** The member that it is about. */
  Address member();

  /** Whether it may be applied before others. */
  boolean isUrgent();

  /** Returns the metric label for this kind of rumor. */
  String word();
}
