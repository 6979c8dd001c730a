package dev.cascade.models.etcd;

import dev.cascade.models.raft.LeaderCall;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A client's request to any member; answered by {@link EtcdReply}. */
public sealed interface EtcdCall extends WireRequest {
  /** The key or key prefix. */
  String key();

  /** The operation's name in metrics. */
  String op();

  @Override
  default String subject() {
    return key();
  }

  /** Precondition of a write. */
  enum Condition {
    /** The write is unconditional. */
    NONE,
    /** The key is there. */
    EXISTS,
    /** There is no such key. */
    IS_NEW,
    /** The key was last modified at the given index. */
    UNCHANGED
  }

  /** Reads one key or all keys with a prefix, from the receiving member's local state. */
  record Get(String key, boolean recursive, ReplyTo replyTo) implements EtcdCall {
    @Override
    public String op() {
      return recursive ? "list" : "get";
    }
  }

  /**
   * Waits for the next change; served by the receiving member.
   *
   * @param key prefix of the watched keys
   * @param afterIndex index of the last change that the client knows
   * @param waitNanos time after which the member responds that nothing changed
   */
  record Watch(String key, long afterIndex, long waitNanos, ReplyTo replyTo) implements EtcdCall {
    @Override
    public String op() {
      return "watch";
    }
  }

  /** A write, executed by the leader. */
  sealed interface Write extends EtcdCall, LeaderCall {
    @Override
    default boolean isRead() {
      return false;
    }
  }

  /**
   * Set a key.
   *
   * @param ttlNanos time to live; 0 for no expiry
   * @param index for {@link Condition#UNCHANGED}, else 0
   */
  record Put(
      String key,
      String value,
      long ttlNanos,
      Condition condition,
      long index,
      boolean forwarded,
      ReplyTo replyTo)
      implements Write {
    /** Creates a client's request, not yet forwarded. */
    public Put(
        String key, String value, long ttlNanos, Condition condition, long index, ReplyTo replyTo) {
      this(key, value, ttlNanos, condition, index, false, replyTo);
    }

    @Override
    public String op() {
      return "put";
    }

    @Override
    public Put forwardedOver(ReplyTo connection) {
      return new Put(key, value, ttlNanos, condition, index, true, connection);
    }

    @Override
    public int sizeBytes() {
      return key.length() + value.length();
    }
  }

  /**
   * Deletes a key.
   *
   * @param index required index of the key's last change; 0 for any
   */
  record Delete(String key, long index, boolean forwarded, ReplyTo replyTo) implements Write {
    /** Creates a client's request, not yet forwarded. */
    public Delete(String key, long index, ReplyTo replyTo) {
      this(key, index, false, replyTo);
    }

    @Override
    public String op() {
      return "delete";
    }

    @Override
    public Delete forwardedOver(ReplyTo connection) {
      return new Delete(key, index, true, connection);
    }
  }
}
