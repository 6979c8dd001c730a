package dev.cascade.models.sparta;

import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** Messages of clients and instances. Services are numbered in registration order. */
public final class Wire {
  /** Headers of a request or an answer: a guess. */
  private static final int HEADER_BYTES = 100;

  /** Owner and position of one bucket, 20 B; and 1,000 buckets of each service. */
  private static final int BYTES_PER_SERVICE = 20_000;

  private Wire() {}

  /** A client's request to an instance. */
  public sealed interface FromClient extends WireRequest {
    /** The client's service. */
    int service();

    /** The client's number for the session; each is greater than those before. */
    long session();
  }

  /**
   * Opens a session.
   *
   * @param client address that receives changes
   * @param known the version that the client holds; 0 if it holds nothing
   * @param subscriptions the services whose shares it follows
   */
  public record Open(
      int service,
      long session,
      Address client,
      long known,
      List<Integer> subscriptions,
      ReplyTo replyTo)
      implements FromClient {
    public Open {
      subscriptions = List.copyOf(subscriptions);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 4 * subscriptions.size();
    }
  }

  /** Keeps a session alive. */
  public record Ping(int service, long session, ReplyTo replyTo) implements FromClient {}

  /**
   * Asks for all of the allocation, as a change did not fit what the client holds.
   *
   * @param known the version that the client holds
   */
  public record Resync(int service, long session, long known, ReplyTo replyTo)
      implements FromClient {}

  /**
   * Ends a session.
   *
   * @param evicted whether the client has left the ring; else it only goes to another instance
   */
  public record Close(int service, long session, boolean evicted, ReplyTo replyTo)
      implements FromClient {}

  /**
   * The full allocation.
   *
   * @param next the number of the first change that follows
   */
  public record Snapshot(long session, long next, Allocation allocation) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES + BYTES_PER_SERVICE * allocation.shares().size();
    }
  }

  /** Acknowledges a ping or a close. */
  public record Pong(long session) implements WireMessage {}

  /** The session is unknown or has ended. */
  public record NoSession(long session) implements WireMessage {}

  /**
   * Shares that changed, for one session.
   *
   * @param number sequence number within the session, for in-order delivery
   * @param base the version previously sent to the session
   * @param version the version now
   */
  public record Delta(long session, long number, long base, long version, List<Changed> changes)
      implements WireMessage {
    public Delta {
      changes = List.copyOf(changes);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + BYTES_PER_SERVICE * changes.size();
    }
  }

  /** The share of a service, {@link Share#encoded}. */
  public record Changed(int service, int share) {}

  /** A message between instances. */
  sealed interface BetweenInstances extends WireMessage {}

  /**
   * Reports a change in a service's presence to its home instance.
   *
   * @param session number of the affected session
   */
  record Noticed(int service, long session, Presence presence) implements BetweenInstances {}

  /** Connection state of a service's client. */
  enum Presence {
    /** It has a session. */
    CONNECTED,
    /** Its connection has ended, and it may come back. */
    DISCONNECTED,
    /** It has left the ring, or was silent for too long. */
    GONE
  }

  /**
   * Replicates an instance's allocation to a peer.
   *
   * @param from index of the sender
   * @param connection identifies the connection by its creation time
   * @param number sequence number within the connection, from 0
   * @param subjects the services whose shares were recomputed
   */
  record Replicate(
      int from, long connection, long number, Allocation allocation, List<Integer> subjects)
      implements BetweenInstances {
    Replicate {
      subjects = List.copyOf(subjects);
    }

    /** Short, so that a diagram has room for the version. */
    @Override
    public String toString() {
      return "Replicate[version=" + allocation.version() + ", services=" + subjects + "]";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + BYTES_PER_SERVICE;
    }
  }

  /** An instance has started, and holds nothing. */
  record Started(int instance) implements BetweenInstances {}

  /**
   * Asks the first instance to commit.
   *
   * @param base version from which the changes were computed
   */
  record Propose(long base, List<Changed> changes, ReplyTo replyTo) implements WireRequest {
    Propose {
      changes = List.copyOf(changes);
    }
  }

  /**
   * The result of a proposal.
   *
   * @param committed false if the base was not the latest
   * @param allocation the latest allocation
   */
  record Decided(boolean committed, Allocation allocation) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES + BYTES_PER_SERVICE;
    }
  }
}
