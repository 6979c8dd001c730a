package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A datagram between two agents: at most one message of the failure detector, and news.
 *
 * @param kind the type of the main message
 * @param from the sender
 * @param number the probe's sequence number, assigned by the prober; negative in the ping that a
 *     helper sends for it, and in its ack
 * @param about for an indirect ping, the member to ping; null otherwise
 * @param updates piggybacked news, then intents if there was room; nobody changes the array
 * @param bytes size on the wire, before compression
 * @param key name of the key that encrypts it; null if it is plain text
 */
record Packet(
    Kind kind,
    Address from,
    long number,
    @Nullable Address about,
    @SuppressWarnings("ArrayRecordComponent") // a list would copy it for each packet
        Update[] updates,
    int bytes,
    @Nullable String key)
    implements WireMessage {
  enum Kind {
    /** News only. */
    GOSSIP,
    /** Asks for an ack. */
    PING,
    /** Asks the receiver to ping another member. */
    INDIRECT_PING,
    ACK,
    /** Says that a member did not answer an indirect ping yet. */
    NACK;

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    String word() {
      return word;
    }
  }

  List<News> news() {
    return rumors(News.class);
  }

  List<Intent> intents() {
    return rumors(Intent.class);
  }

  private <T> List<T> rumors(Class<T> type) {
    return Arrays.stream(updates)
        .map(update -> update.rumor)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /**
   * Whether its receiver sends nothing in return, so that it may read the packet a little later.
   */
  boolean canWait() {
    return kind == Kind.GOSSIP || kind == Kind.NACK || (kind == Kind.ACK && number > 0);
  }

  /** Number of news and intents. */
  int rumors() {
    return updates.length;
  }

  /** The components, with a list in place of the array, which has no value equality. */
  private List<@Nullable Object> parts() {
    return Arrays.asList(kind, from, number, about, List.of(updates), bytes, key);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Packet that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return parts().hashCode();
  }

  @Override
  public String toString() {
    return "Packet" + parts();
  }

  @Override
  public int sizeBytes() {
    return bytes;
  }

  @Override
  public String subject() {
    return kind.word();
  }
}
