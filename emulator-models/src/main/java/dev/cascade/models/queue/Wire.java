package dev.cascade.models.queue;

import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** Messages between queues and workers; producers send a {@code HttpRequest}. */
final class Wire {
  /** Headers of a request or an answer, and a short message: a guess. */
  private static final int HEADER_BYTES = 500;

  private Wire() {}

  /**
   * A worker asks for messages, and waits for them: ReceiveMessage with long polling.
   *
   * @param session counts the connections of a worker
   * @param max messages that it takes
   * @param waitNanos after which it is answered without messages
   */
  record Receive(Address worker, long session, int max, long waitNanos, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * One delivery of a message.
   *
   * @param receipt number of this delivery, from 1
   * @param key that the producer's request had
   */
  record Delivery(QueuedMessage.Id id, int receipt, long key) {}

  /** Messages for a worker; none if it has waited in vain. */
  record Received(List<Delivery> messages) implements WireMessage {
    Received {
      messages = List.copyOf(messages);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES * (1 + messages.size());
    }
  }

  /** The queue has closed this connection of the worker; another session is another connection. */
  record ConnectionClosed() implements WireMessage {}

  /** What a worker says of a message that it has. */
  enum Verdict {
    /** It is done: DeleteMessage, basic.ack. */
    DONE,
    /** It has failed: basic.nack with requeue. SQS has no such call, and ignores it. */
    FAILED,
    /** It takes longer: ChangeMessageVisibility. */
    EXTEND
  }

  /** A worker acknowledges a message, or does not; answered by {@link Settled}. */
  record Settle(QueuedMessage.Id id, int receipt, Verdict verdict, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** The answer says no more than that the queue has read it. */
  record Settled() implements WireMessage {}

  /** A queue asks a worker whether it is there. The answer comes after half of the time-out. */
  record Heartbeat(long answerAfterNanos, ReplyTo replyTo) implements WireRequest {}

  /** The worker is there. */
  record Alive() implements WireMessage {}

  /**
   * A queue moves a message to its dead-letter queue.
   *
   * @param sentNanos when a producer sent it
   */
  record Move(long sentNanos, long key, ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** Whether there was room. */
  record Moved(boolean taken) implements WireMessage {}
}
