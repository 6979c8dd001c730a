package dev.cascade.models.gossip;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import org.jspecify.annotations.Nullable;

/**
 * Messages that agents exchange over connections. Each names its encryption key, or null for plain
 * text.
 */
final class Wire {
  private Wire() {}

  /** A ping for a member that does not answer datagrams. */
  record Ping(@Nullable String key, ReplyTo replyTo) implements WireRequest {}

  /** The reply to a ping. */
  record Pong(@Nullable String key) implements WireMessage {}

  /** Sends a member's full table; the peer replies with its own. */
  record Push(Table table, ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return table.sizeBytes();
    }
  }

  /**
   * An agent's full member table.
   *
   * @param sender the sender's latest announcement about itself
   * @param listed the members, and the latest known Serf intent of each
   * @param statusCount the members in Serf's part, including those that failed or left long ago
   * @param sizeBytes size before compression
   */
  record Table(News sender, Entries listed, int statusCount, int sizeBytes, @Nullable String key)
      implements WireMessage {
    int memberCount() {
      return listed.memberCount();
    }

    /** Number of members and intents. */
    int entries() {
      return listed.size();
    }
  }
}
