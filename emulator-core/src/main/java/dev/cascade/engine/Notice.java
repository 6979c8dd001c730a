package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import org.jspecify.annotations.Nullable;

/** A kernel-to-kernel notification about a connection; processes never see it. */
final class Notice extends Parcel {
  enum Kind {
    REFUSED,
    RESET,
    /** Stands for a missing acknowledgement. It is not a packet, so it needs no working link. */
    UNANSWERED,
    /** The SYN-ACK, sent only to a client that has a connect time-out. */
    CONNECTED,
    /** As UNANSWERED, for a SYN that found the listen queue full. */
    SYN_DROPPED,
    /** The SYN was answered, but the last ACK and the data were dropped. */
    HALF_OPEN,
    /** The server has dropped the connection unheard. It is no packet; only a probe reveals it. */
    FORGOTTEN
  }

  private final ReplyTo connection;
  private final Kind kind;
  private final @Nullable Message cause;

  /** The lineage of a refusal, a reset or a drop. */
  @Nullable Lineage lineage;

  Notice(ReplyTo connection, Kind kind, @Nullable Message cause) {
    this.connection = connection;
    this.kind = kind;
    this.cause = cause;
  }

  @Override
  Address to() {
    return connection.client();
  }

  ReplyTo replyTo() {
    return connection;
  }

  long connection() {
    return connection.connection();
  }

  Kind kind() {
    return kind;
  }

  @Nullable Message cause() {
    return cause;
  }

  @Override
  public void fire() {
    shard().transport().deliver(this);
  }
}
