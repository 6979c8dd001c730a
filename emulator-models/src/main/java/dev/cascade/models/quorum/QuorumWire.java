package dev.cascade.models.quorum;

import dev.cascade.models.raft.LeaderCall;
import dev.cascade.node.Fallible;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import org.jspecify.annotations.Nullable;

/** The requests of a member's threads and of its peers, beside Raft's own messages. */
sealed interface QuorumWire extends WireMessage {
  /** Asks the leader to commit a write of a path, or for its latest write if that is null. */
  record Agree(@Nullable String write, boolean forwarded, ReplyTo replyTo)
      implements QuorumWire, LeaderCall {
    @Override
    public LeaderCall forwardedOver(ReplyTo connection) {
      return new Agree(write, true, connection);
    }

    @Override
    public boolean isRead() {
      return write == null;
    }
  }

  /** The number of writes that a member must have applied before it answers. */
  record Agreed(long writes) implements QuorumWire {}

  /** The request has failed; a write may still be committed. */
  record NotAgreed() implements QuorumWire, Fallible {
    @Override
    public String failure() {
      return "not-agreed";
    }
  }

  /** Is answered with {@link Agreed} when the member has applied this many writes. */
  record AwaitApply(long writes, ReplyTo replyTo) implements QuorumWire, WireRequest {}

  /** A follower's connection to its leader, which answers only when it no longer leads. */
  record Follow(ReplyTo replyTo) implements QuorumWire, WireRequest {}
}
