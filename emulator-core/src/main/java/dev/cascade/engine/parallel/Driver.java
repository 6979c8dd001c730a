package dev.cascade.engine.parallel;

/** Runs an engine's shards together up to a given time, where all of them pause. */
public interface Driver extends AutoCloseable {
  /**
   * Runs all events before this time in all shards, or until a shard fails.
   *
   * @return whether none has failed
   */
  boolean run(long untilNanos);

  @Override
  void close();
}
