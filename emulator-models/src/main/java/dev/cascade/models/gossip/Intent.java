package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/**
 * Serf's message that a member joins or leaves on purpose. It uses the packet space left over by
 * memberlist's news.
 *
 * @param member the joining or leaving member
 * @param isLeave whether it leaves; else it joins
 * @param time the pool's Lamport time; the latest intent about a member wins
 */
record Intent(Address member, boolean isLeave, long time) implements Rumor {
  static final String WORD = "intent";

  private static final int MAX_TIME = Integer.MAX_VALUE >> 1;

  /** Unpacks a {@link #code}. */
  static Intent of(Address member, int code) {
    return new Intent(member, isLeave(code), time(code));
  }

  /** Packs time and kind into an int. */
  int code() {
    return code(time, isLeave);
  }

  static int code(long time, boolean isLeave) {
    if (time > MAX_TIME) {
      throw new IllegalStateException(
          "The pool has had more than %d joins and leaves. Maybe shorten the run?"
              .formatted(MAX_TIME));
    }
    return (int) time << 1 | (isLeave ? 1 : 0);
  }

  static int time(int code) {
    return code >> 1;
  }

  static boolean isLeave(int code) {
    return (code & 1) != 0;
  }

  @Override
  public boolean isUrgent() {
    return false;
  }

  @Override
  public String word() {
    return WORD;
  }
}
