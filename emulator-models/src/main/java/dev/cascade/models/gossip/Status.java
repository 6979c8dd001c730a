package dev.cascade.models.gossip;

/**
 * A member's status according to the latest {@link Intent} that an agent has seen.
 *
 * @param time the intent's time on Serf's Lamport clock
 * @param isLeaving whether it was a leave intent
 */
record Status(long time, boolean isLeaving) {
  /** No intent has been received yet. */
  static final Status NONE = new Status(0, false);
}
