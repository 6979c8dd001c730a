package dev.cascade.engine;

import java.util.Map;
import java.util.TreeMap;

/**
 * A run's message counts by outcome.
 *
 * @param sent sent by processes, retransmitting kernels and timers
 * @param duplicated copies that the network made
 * @param handled handled by the receiving actor
 * @param dropped drops, sorted by place, type and reason
 * @param lostInCrashes in the mailboxes of processes that were killed
 * @param queued in mailboxes now
 * @param inFlight on the network now
 */
public record MessageCounts(
    long sent,
    long duplicated,
    long handled,
    Map<Drop, Long> dropped,
    long lostInCrashes,
    long queued,
    long inFlight) {

  /**
   * One kind of drop.
   *
   * @param place topology entry and process, or the two entries of a link
   * @param type simple name of the message's type
   * @param reason the cause of the drop
   */
  public record Drop(String place, String type, String reason) implements Comparable<Drop> {
    @Override
    public int compareTo(Drop other) {
      int byPlace = place.compareTo(other.place);
      int byType = byPlace != 0 ? byPlace : type.compareTo(other.type);
      return byType != 0 ? byType : reason.compareTo(other.reason);
    }

    /** Returns this drop with numbered instances, such as pods, merged into one place. */
    public Drop atRole() {
      return new Drop(CauseLog.plain(place), type, reason);
    }
  }

  /** No messages yet. */
  static MessageCounts none() {
    return new MessageCounts(0, 0, 0, new TreeMap<>(), 0, 0, 0);
  }

  /** Returns the sum of both counts. */
  MessageCounts plus(MessageCounts other) {
    Map<Drop, Long> all = new TreeMap<>(dropped);
    other.dropped.forEach((drop, count) -> all.merge(drop, count, Long::sum));
    return new MessageCounts(
        sent + other.sent,
        duplicated + other.duplicated,
        handled + other.handled,
        all,
        lostInCrashes + other.lostInCrashes,
        queued + other.queued,
        inFlight + other.inFlight);
  }

  /** All drops together. */
  public long droppedTotal() {
    return dropped.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the messages created minus those accounted for; 0 if the counts balance. */
  public long missing() {
    return sent + duplicated - handled - droppedTotal() - lostInCrashes - queued - inFlight;
  }
}
