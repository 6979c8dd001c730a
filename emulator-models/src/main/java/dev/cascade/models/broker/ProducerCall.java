package dev.cascade.models.broker;

import dev.cascade.node.Fallible;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** Requests of producers that send records in batches, and their answers. */
public sealed interface ProducerCall extends WireRequest {
  /** Headers of a request or an answer: a guess. */
  int HEADER_BYTES = 100;

  /** Asks any broker for the partitions of a topic; the answer is {@link Metadata}. */
  record GetMetadata(String topic, ReplyTo replyTo) implements ProducerCall {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * Appends records to a partition, at its leader; the answer is {@link Produced}.
   *
   * @param bytes size of all records together
   */
  record Produce(String topic, int partition, int records, int bytes, ReplyTo replyTo)
      implements ProducerCall {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES + bytes;
    }
  }

  /**
   * The partitions of a topic.
   *
   * @param partitions their number, 0 if there is no such topic; partition p is led by broker p
   *     modulo the number of brokers
   */
  record Metadata(int partitions) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 16 * partitions;
    }
  }

  /**
   * The partitions of a topic with replicas: the answer to {@link GetMetadata} of brokers whose
   * leaders change.
   *
   * @param leaders number of the broker that leads each partition, from 0; negative without a
   *     leader
   */
  record Leaders(List<Integer> leaders) implements WireMessage {
    public Leaders {
      leaders = List.copyOf(leaders);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 16 * leaders.size();
    }
  }

  /**
   * The acknowledgement of a batch.
   *
   * @param taken false if the broker does not lead the partition
   */
  record Produced(boolean taken) implements WireMessage, Fallible {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }

    @Override
    public String failure() {
      return taken ? "" : "not-written";
    }
  }
}
