package dev.cascade.models.database;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages between the hosts of one database and their monitor. */
final class ReplicationWire {
  /** Headers of a message: a guess. */
  private static final int HEADER_BYTES = 100;

  /** One change in the log: a guess at a small row. */
  private static final int CHANGE_BYTES = 300;

  private ReplicationWire() {}

  /**
   * A replica asks the primary for changes, and waits for them. It acknowledges those that it has.
   *
   * @param term term of the primary that the replica follows
   * @param received changes in its log
   * @param applied changes that its queries see
   */
  record Fetch(String replica, long term, int received, int applied, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * The answer to a {@link Fetch}.
   *
   * @param changes the changes after the replica's last one; empty if the wait timed out
   */
  record Changes(List<Change> changes) implements WireMessage {
    Changes {
      changes = List.copyOf(changes);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + CHANGE_BYTES * changes.size();
    }
  }

  /** A replica acknowledges changes that it has applied. */
  record Applied(String replica, long term, int applied) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * A host reports to the monitor.
   *
   * @param term the term in which the host took its role
   * @param received changes in its log
   * @param start changes that were in its log when it took its role
   * @param writable whether it takes writes
   */
  record Heartbeat(
      String host, long term, int received, int start, boolean writable, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * The monitor names the primary.
   *
   * @param term increases with each election
   * @param primary its host; null while there is none that others could follow
   * @param fork the position from which on the receiver's log may differ from the primary's
   */
  record Standing(long term, @Nullable String primary, int fork) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** The monitor wants a heartbeat now, as it elects a primary. */
  record Report() implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }
}
