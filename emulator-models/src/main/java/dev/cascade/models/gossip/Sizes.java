package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/**
 * Bytes of memberlist's messages before compression: a type byte, then a msgpack map with whole
 * field names (net.go). IPv4 addresses; names are those of hosts.
 */
final class Sizes {
  /** Type and number of parts of a compound packet. */
  static final int COMPOUND = 2;

  /** Length of each part of a compound packet. */
  static final int PART = 2;

  /** Version, nonce and tag of an encrypted packet (AES-GCM, encryption version 1). */
  static final int ENCRYPTION = 29;

  private static final int NACK = 13;

  /** Size of an ack, including Serf's network coordinate of 130 B as payload. */
  private static final int ACK = 154;

  private static final int LONGEST_SHORT_NAME = 31;

  private Sizes() {}

  /** A name in msgpack; longer ones take two more bytes for their length. */
  private static int name(Address member) {
    int length = Agents.name(member).length();
    return length + (length > LONGEST_SHORT_NAME ? 2 : 0);
  }

  /** A message of the failure detector; pings name their target. */
  static int probe(Packet.Kind kind, Address target) {
    return switch (kind) {
      case PING -> 19 + name(target);
      case INDIRECT_PING -> 45 + name(target);
      case ACK -> ACK;
      case NACK -> NACK;
      case GOSSIP -> 0;
    };
  }

  static int news(News news, int metadataBytes) {
    return news.state() == State.ALIVE
        ? 58 + metadataBytes + name(news.member())
        : 27 + name(news.member()) + name(news.from());
  }

  /** Size of a Serf intent wrapped in a memberlist message. */
  static int intent(Intent intent) {
    return 21 + name(intent.member());
  }

  /** One member in the intents of an exchanged table. */
  static int knownIntent(Intent intent) {
    return 7 + name(intent.member());
  }

  /** One member in an exchange of whole tables, without its metadata. */
  static int entry(Address member) {
    return 64 + name(member);
  }
}
