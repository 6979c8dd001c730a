package dev.cascade.models.kinesis;

import dev.cascade.models.records.Records;
import dev.cascade.node.Fallible;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** Messages between consumer applications and a stream. */
final class Wire {
  /** Headers of a request or an answer: a guess. */
  private static final int HEADER_BYTES = 500;

  private Wire() {}

  /**
   * Requests the stream's initial shards; answered by {@link Shards}.
   *
   * @param from start position of an application that has not read yet
   */
  record ListShards(String application, InitialPosition from, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** Shards by their numbers. */
  record Shards(List<Integer> numbers) implements WireMessage {
    Shards {
      numbers = List.copyOf(numbers);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * A GetRecords call; answered by {@link Got} or {@link Throttled}. It acknowledges all records
   * before its position.
   *
   * @param chunk with {@code offset}, the iterator's position
   * @param enhanced whether the application has enhanced fan-out
   */
  record GetRecords(
      String application, int shard, long chunk, int offset, boolean enhanced, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * Records, and the position for the next call.
   *
   * @param children the child shards if this is the end of a closed shard; otherwise empty
   */
  record Got(int shard, List<Records> records, long chunk, int offset, List<Integer> children)
      implements WireMessage {
    Got {
      records = List.copyOf(records);
      children = List.copyOf(children);
    }

    @Override
    public int sizeBytes() {
      long bytes = records.stream().mapToLong(Records::bytes).sum();
      return (int) Math.min(Integer.MAX_VALUE, HEADER_BYTES + bytes);
    }
  }

  /** ProvisionedThroughputExceeded: the shard was read too much. */
  record Throttled() implements WireMessage, Fallible {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }

    @Override
    public String failure() {
      return "throttled";
    }
  }

  /** An operator asks for another number of open shards. */
  record UpdateShardCount(int shards) implements WireMessage {}

  /** An operator gives an application enhanced fan-out, or takes it away. */
  record UseFanOut(FanOut fanOut) implements WireMessage {}
}
