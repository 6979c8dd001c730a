package dev.cascade.node;

import java.util.function.ObjLongConsumer;

/**
 * Collects datagrams for a process that is about to wake anyway, so that it can handle them in one
 * turn. They cross the network like all others, but cause no turn and use no CPU of their own: the
 * reader charges their cost with {@link Env#spend}.
 *
 * <p>The bound is structural: an inbox has at most the datagrams of one hold. Those that arrive
 * after it go to the mailbox, which overflows if the process is behind.
 */
public interface Inbox {
  /**
   * Handles the datagrams that arrived before this instant, in their order of arrival. Any actor of
   * the host may call it in its turn.
   *
   * @param reader gets each datagram, and its time of arrival by {@link Env#monotonicNanos}
   */
  void read(ObjLongConsumer<WireMessage> reader);

  /**
   * Collects the datagrams that can wait and arrive before a time. A hold can only be extended, and
   * its end wakes nobody: set an {@link Alarm}.
   *
   * @throws IllegalStateException if the inbox was not read in this instant
   */
  void holdUntil(long monotonicNanos);
}
