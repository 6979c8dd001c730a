package dev.cascade.models.kinesis;

/**
 * An application's progress in a shard; it survives a restart, as a lease table does.
 *
 * @param chunk with {@code offset}, the position to resume from
 * @param ended whether the shard is closed and fully processed
 */
record Checkpoint(int shard, long chunk, int offset, boolean ended) {}
