package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/**
 * Bytes of memberlist's messages before compression: a type byte, then a msgpack map with whole
 * field names (net.go). IPv4 addresses.
 *
 * @param metadataBytes metadata size per member
 * @param nameBytes length of every member's name; 0 if names are those of hosts and containers
 */
record Sizes(int metadataBytes, int nameBytes) {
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

  static Sizes of(ProtocolSettings protocol) {
    return new Sizes(protocol.metadataBytes(), protocol.nameBytes());
  }

  int nameLength(Address member) {
    return nameBytes == 0 ? Agents.name(member).length() : nameBytes;
  }

  /** A name in msgpack; longer ones take two more bytes for their length. */
  private static int name(int length) {
    return length + (length > LONGEST_SHORT_NAME ? 2 : 0);
  }

  /** A message of the failure detector; pings name their target. */
  int probe(Packet.Kind kind, Address target) {
    return switch (kind) {
      case PING -> 19 + name(nameLength(target));
      case INDIRECT_PING -> 45 + name(nameLength(target));
      case ACK -> ACK;
      case NACK -> NACK;
      case GOSSIP -> 0;
    };
  }

  int alive(int nameLength) {
    return 58 + metadataBytes + name(nameLength);
  }

  /** A suspect or dead message, which also names its originator. */
  static int accusation(int nameLength, int fromLength) {
    return 27 + name(nameLength) + name(fromLength);
  }

  /** Size of a Serf intent wrapped in a memberlist message. */
  static int intent(int nameLength) {
    return 21 + name(nameLength);
  }

  /** One member in Serf's part of an exchanged table. */
  static int status(int nameLength) {
    return 7 + name(nameLength);
  }

  /** One member in an exchange of whole tables. */
  int entry(int nameLength) {
    return 64 + metadataBytes + name(nameLength);
  }
}
