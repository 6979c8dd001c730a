package dev.cascade.models.pekko.store;

import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An answer of the store. */
public sealed interface StoreReply extends WireMessage {
  record Committed() implements StoreReply {}

  /** The change would break a constraint, and nothing of it was made. */
  record Rejected(String reason) implements StoreReply, Fallible {
    @Override
    public String failure() {
      return "rejected";
    }
  }

  record Highest(long sequenceNr) implements StoreReply {}

  /** An event, with its position among all events in the order of their commits. */
  record Row(long offset, long sequenceNr, Bytes bytes) {}

  /**
   * A page of events.
   *
   * @param end the highest sequence number of the persistence id, or for a tag the highest offset
   */
  record Rows(List<Row> rows, long end) implements StoreReply {
    @Override
    public int sizeBytes() {
      return rows.stream().mapToInt(row -> row.bytes().size()).sum();
    }
  }

  record Ids(List<String> ids, long total) implements StoreReply {}

  record Loaded(StoreRequest.@Nullable Snapshot snapshot) implements StoreReply {
    @Override
    public int sizeBytes() {
      return snapshot == null ? 0 : snapshot.bytes().size();
    }
  }

  record State(long revision, @Nullable Bytes bytes) implements StoreReply {
    @Override
    public int sizeBytes() {
      return bytes == null ? 0 : bytes.size();
    }
  }

  /** A lease; the time is that of its last update, by the clock of the node that sent it. */
  record LeaseRecord(@Nullable String owner, long version, long timeMillis) implements StoreReply {}

  record LeaseUpdated(boolean accepted, LeaseRecord lease) implements StoreReply {}
}
