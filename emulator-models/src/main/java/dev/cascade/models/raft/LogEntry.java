package dev.cascade.models.raft;

/**
 * One entry of the log.
 *
 * @param term term of the leader that appended it
 * @param command state machine command; empty for the no-op that begins a leader's term
 */
public record LogEntry(long term, String command) {}
