package dev.cascade.engine.census;

import dev.cascade.node.Purpose;
import dev.cascade.random.Hash64;

/**
 * A kind of thing that happens in a run. Replicas share their signs.
 *
 * @param at where it happens; for a message, its sender or the request's client
 * @param other where a message goes; otherwise the same as {@code at}
 * @param subject the message's subject, or the name of the event, the counter or the step
 * @param detail the words of an event, or the word for a failure; otherwise empty
 */
public record Sign(
    What what, Place at, Place other, String subject, Purpose purpose, String detail) {
  /** The sorts of signs. */
  public enum What {
    STEP,
    /** An event or a count that has words. */
    EVENT,
    /** A process ended. */
    EXIT,
    /** A message that expects no answer. */
    SENT,
    ASKED,
    /** A proxy passed a request on. */
    FORWARDED,
    /** The same, with the proxy as its sender. */
    RELAYED,
    ANSWERED,
    FAILED
  }

  /**
   * The processes of an entry that differ only in their numbers.
   *
   * @param process empty for the host itself
   */
  public record Place(String entry, String process) {
    static final Place NONE = new Place("", "");

    long id() {
      return Hash64.combine(Hash64.of(entry), Hash64.of(process));
    }
  }

  /** The sign of a step of the method. */
  public static Sign ofStep(String name) {
    return new Sign(What.STEP, Place.NONE, Place.NONE, name, Purpose.REQUEST, "");
  }

  /** A number for it that is the same in every JVM. */
  public long id() {
    return Hash64.combine(route(), Hash64.of(what.name() + " " + purpose.name() + " " + detail));
  }

  /** A number that a request shares with its retries and its outcomes. */
  long route() {
    return Hash64.combine(Hash64.combine(at.id(), Hash64.of(subject)), other.id());
  }

  /** Whether it is a request that repeats another. */
  public boolean repeats() {
    return what == What.ASKED
        && (purpose == Purpose.RETRY || purpose == Purpose.RECONNECT || purpose == Purpose.HEDGE);
  }

  Sign as(What newWhat, String newDetail) {
    return new Sign(newWhat, at, other, subject, purpose, newDetail);
  }
}
