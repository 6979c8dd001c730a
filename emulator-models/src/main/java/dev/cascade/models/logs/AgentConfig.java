package dev.cascade.models.logs;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The agent of a host, which tails the files of its processes and puts them into a stream. */
@RecordBuilder
public record AgentConfig(
    @Guess("seconds of delay are usual")
        @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Age at which an incomplete batch is sent; a minute in the Kinesis agent.")
        Duration batchAge,
    @JsonProperty(defaultValue = "500")
        @JsonPropertyDescription(
            "Maximum number of records in a batch and in a request, 1 to 500. The default is the"
                + " limit of PutRecords.")
        int batchRecords,
    @JsonProperty(defaultValue = "5MB")
        @JsonPropertyDescription(
            "Maximum size of a batch and of a request, 1B to 5MB. The default is the limit of"
                + " PutRecords.")
        Size batchSize,
    @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(
            "Capacity of the queue of batches to send; while it is full, the agent reads nothing."
                + " The default is the Kinesis agent's.")
        int queue,
    @JsonPropertyDescription(
            "Maximum size of a record that holds several lines of one kind; 50Ki in the Kinesis"
                + " Producer Library. Omit to make each line a record, as the Kinesis agent does.")
        @Nullable Size aggregationMaxSize,
    @JsonProperty(defaultValue = "random")
        @JsonPropertyDescription(
            "Partition key by which records are distributed to shards: one for each record (random)"
                + " or for each host (host). The default is the Kinesis agent's.")
        PartitionKey partitionKey,
    @Guess("a shipper that does not compress")
        @JsonProperty(defaultValue = "25us")
        @JsonPropertyDescription("CPU time to read, parse and send a line.")
        Duration lineCpu,
    @Guess("the SDKs' initial back-off")
        @JsonProperty(defaultValue = "100ms")
        @JsonPropertyDescription(
            "Wait before throttled records are sent again, shortened at random by up to half. It"
                + " doubles while less than half are taken, and halves while more are.")
        Duration retryBackoff,
    @Guess("the SDKs' maximum back-off")
        @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription("Upper limit of the wait before throttled records are sent again.")
        Duration retryBackoffMax,
    @Guess("a minute is a usual default")
        @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription("Timeout of a request to the stream.")
        Duration requestTimeout) {
  /** Maximum number of records per PutRecords request, from the Kinesis documentation. */
  public static final int MAX_RECORDS = 500;

  private static final long MAX_BYTES = 5_000_000;

  /** Maximum size of a record. */
  private static final long MAX_RECORD_BYTES = 1_000_000;

  public AgentConfig {
    Durations.requirePositive("batchAge", batchAge);
    Durations.requirePositive("retryBackoff", retryBackoff);
    Durations.requirePositive("requestTimeout", requestTimeout);
    if (batchRecords < 1 || batchRecords > MAX_RECORDS) {
      throw new IllegalArgumentException(
          "The batchRecords (" + batchRecords + ") must be 1 to 500. Maybe 500?");
    }
    if (batchSize.bytes() < 1 || batchSize.bytes() > MAX_BYTES) {
      throw new IllegalArgumentException(
          "The batchSize (" + batchSize + ") must be 1B to 5MB. Maybe 5MB?");
    }
    if (queue < 1) {
      throw new IllegalArgumentException(
          "The queue (" + queue + ") must be at least 1. Maybe 100?");
    }
    if (aggregationMaxSize != null
        && (aggregationMaxSize.bytes() > MAX_RECORD_BYTES
            || aggregationMaxSize.bytes() > batchSize.bytes())) {
      throw new IllegalArgumentException(
          "The aggregationMaxSize ("
              + aggregationMaxSize
              + ") must fit into a record (1MB) and a batch ("
              + batchSize
              + "). Maybe 50Ki?");
    }
    if (lineCpu.isNegative()) {
      throw new IllegalArgumentException(
          "The lineCpu (" + lineCpu + ") cannot be negative. Maybe 25us?");
    }
    if (retryBackoffMax.compareTo(retryBackoff) < 0) {
      throw new IllegalArgumentException(
          "The retryBackoffMax ("
              + retryBackoffMax
              + ") must not be shorter than the retryBackoff ("
              + retryBackoff
              + "). Maybe 10s?");
    }
  }

  /** The defaults. */
  public static final AgentConfig DEFAULT = defaults(AgentConfig.class);

  /** Returns how many lines of the given size fit in one record. */
  int linesPerRecord(int lineBytes) {
    return aggregationMaxSize == null
        ? 1
        : (int) Math.max(1, aggregationMaxSize.bytes() / lineBytes);
  }

  /** Returns a copy with the given queue capacity, in batches. */
  public AgentConfig queue(int newQueue) {
    return AgentConfigCopy.of(this).queue(newQueue).build();
  }
}
