package dev.cascade.node;

/**
 * A timer of one actor that any actor of its host may move. Pekko's timers belong to their actor,
 * which would need a message and a turn for each change.
 */
public interface Alarm {
  /**
   * Replaces the time at which the actor gets the alarm's message, once. A full mailbox does not
   * drop it, and a message that is in the mailbox already stays there.
   *
   * @param monotonicNanos at once if it is not in the future; never if {@link Long#MAX_VALUE}
   */
  void ringAt(long monotonicNanos);
}
