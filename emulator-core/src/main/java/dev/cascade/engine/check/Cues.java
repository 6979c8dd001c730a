package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import org.jspecify.annotations.Nullable;

/** Learns of the moments at which a fault may do the most harm. */
public interface Cues {
  /** What a process has just done. */
  enum Kind {
    SEND,
    WRITE,
    SYNC,
    EVENT
  }

  /**
   * Called within the process's turn.
   *
   * @param label the type of a message or state, or the name of a file or event
   * @param receiver null unless it has sent a message
   */
  void on(long nowNanos, Kind kind, String label, Address process, @Nullable Address receiver);

  /** Called before an effect; it may {@code halt} the process or {@code holdMessages}. */
  void before(long nowNanos, TurnEffect effect);

  /** Called when a program's thread is the first at a place, where a stall may hold it at once. */
  void atNewPlace(long nowNanos, HostInfo host, String place, boolean isOwn);

  /** The time at which the engine must pause, at the latest. */
  long pauseAtNanos();
}
