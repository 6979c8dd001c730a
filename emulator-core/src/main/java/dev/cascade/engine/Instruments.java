package dev.cascade.engine;

import dev.cascade.node.Metrics;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** The instruments of a run's shards, and how their numbers reach the JVM that gathers them. */
public interface Instruments {
  /** Instruments that stay in the JVM, as a function of the shard. */
  static Instruments of(IntFunction<Function<String, Metrics>> metrics) {
    return metrics::apply;
  }

  /**
   * Returns a shard's factory that takes a host name and creates metrics for one owner. Those that
   * are {@link AutoCloseable} are closed when their process has stopped.
   */
  Function<String, Metrics> ofShard(int shard);

  /** Receives a shard's clock, before its first host boots. */
  default void useClock(int shard, LongSupplier nanos) {}

  /** The first time after the given one at which samples are due; the same in all JVMs. */
  default long nextSampleNanos(long afterNanos) {
    return Long.MAX_VALUE;
  }

  /** Takes the samples that are due. This JVM's shards are paused at their time. */
  default void sample() {}

  /** Resets all instruments because the shards are being rebuilt. */
  default void restart() {}

  /** Returns this JVM's measurements since the last call, for {@link #put} in another JVM. */
  default byte[] take() {
    return new byte[0];
  }

  /** Merges another JVM's measurements since the last call. */
  default void put(byte[] measured) {}

  /** Drops what was measured since the last tick: it was gathered in an earlier attempt. */
  default void discard() {}
}
