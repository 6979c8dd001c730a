package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A datagram between two agents: at most one message of the failure detector, and news.
 *
 * @param kind the type of the main message
 * @param from the sender
 * @param number the probe's sequence number, assigned by the sender or prober
 * @param about for an indirect ping, the member to ping; null otherwise
 * @param news piggybacked news
 * @param intents piggybacked intents, if there was room
 * @param bytes size on the wire, before compression
 * @param key name of the key that encrypts it; null if it is plain text
 */
record Packet(
    Kind kind,
    Address from,
    long number,
    @Nullable Address about,
    List<News> news,
    List<Intent> intents,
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

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  Packet {
    news = List.copyOf(news);
    intents = List.copyOf(intents);
  }

  /** Number of news and intents. */
  int rumors() {
    return news.size() + intents.size();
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
