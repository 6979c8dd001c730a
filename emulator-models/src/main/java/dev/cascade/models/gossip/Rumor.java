package dev.cascade.models.gossip;

/** Message that agents pass on to each other by gossip. */
sealed interface Rumor permits News, Intent {
  /** Whether it may be applied before others. */
  boolean isUrgent();

  /** Returns the metric label for this kind of rumor. */
  String word();
}
