package dev.cascade.models.raft;

import dev.cascade.models.machine.Storage;
import java.util.ArrayList;
import java.util.List;

/**
 * A member's persistent state: its term and vote, whether it knows the members, the last snapshot,
 * the entries after it and some before. State is stored before any message reveals it, and lives as
 * long as the storage.
 */
final class RaftLog {
  private static final String VOTE = "raft-vote";
  private static final String CONFIGURED = "raft-configured";
  private static final String SNAPSHOT = "raft-snapshot";
  private static final String BASE = "raft-base";
  private static final String LAST = "raft-last";
  private static final String ENTRY = "raft-entry-";

  /** Nobody was voted for in this term. */
  static final int NOBODY = -1;

  private final Storage storage;
  private final List<LogEntry> entries = new ArrayList<>(); // from baseIndex + 1 on

  private long term;
  private int votedFor = NOBODY;
  private boolean configured;
  private long snapshotIndex;
  private long snapshotTerm;
  private String snapshot = "";
  private long baseIndex;
  private long baseTerm;

  RaftLog(Storage storage) {
    this.storage = storage;
    storage
        .read(VOTE)
        .map(Fields::split)
        .ifPresent(
            vote -> {
              term = Long.parseLong(vote.get(0));
              votedFor = Integer.parseInt(vote.get(1));
            });
    configured = storage.read(CONFIGURED).isPresent();
    storage
        .read(SNAPSHOT)
        .map(Fields::split)
        .ifPresent(
            kept -> {
              snapshotIndex = Long.parseLong(kept.get(0));
              snapshotTerm = Long.parseLong(kept.get(1));
              snapshot = kept.get(2);
            });
    storage
        .read(BASE)
        .map(Fields::split)
        .ifPresent(
            base -> {
              baseIndex = Long.parseLong(base.get(0));
              baseTerm = Long.parseLong(base.get(1));
            });
    long lastIndex = storage.read(LAST).map(Long::parseLong).orElse(baseIndex);
    for (long index = baseIndex + 1; index <= lastIndex; index++) {
      List<String> fields = Fields.split(storage.read(ENTRY + index).orElseThrow());
      entries.add(new LogEntry(Long.parseLong(fields.get(0)), fields.get(1)));
    }
    if (snapshotIndex > lastIndex() || termAt(snapshotIndex) != snapshotTerm) {
      beginAfterSnapshot(); // a crash has interrupted replace
    }
  }

  // ---- term, vote, configuration

  long term() {
    return term;
  }

  int votedFor() {
    return votedFor;
  }

  void vote(long newTerm, int member) {
    term = newTerm;
    votedFor = member;
    storage.write(VOTE, Fields.join(Long.toString(term), Integer.toString(votedFor)));
  }

  boolean isConfigured() {
    return configured;
  }

  void configure() {
    if (!configured) {
      configured = true;
      storage.write(CONFIGURED, "yes");
    }
  }

  // ---- entries

  long lastIndex() {
    return baseIndex + entries.size();
  }

  long lastTerm() {
    return termAt(lastIndex());
  }

  /** Returns the index just before the first retained entry. */
  long baseIndex() {
    return baseIndex;
  }

  /** Returns the term of a retained entry or of the base index. */
  long termAt(long index) {
    return index == baseIndex ? baseTerm : entry(index).term();
  }

  LogEntry entry(long index) {
    return entries.get((int) (index - baseIndex - 1));
  }

  /** Returns up to {@code most} entries, starting at the index. */
  List<LogEntry> from(long index, int most) {
    int first = (int) (index - baseIndex - 1);
    return List.copyOf(entries.subList(first, Math.min(entries.size(), first + most)));
  }

  void append(LogEntry entry) {
    entries.add(entry);
    long index = lastIndex();
    storage.write(ENTRY + index, Fields.join(Long.toString(entry.term()), entry.command()));
    storage.write(LAST, Long.toString(index));
  }

  /** Takes this entry and all after it away: they were never committed. */
  void truncateFrom(long index) {
    long last = lastIndex();
    storage.write(LAST, Long.toString(index - 1));
    for (long gone = index; gone <= last; gone++) {
      storage.delete(ENTRY + gone);
      entries.remove(entries.size() - 1);
    }
  }

  // ---- snapshots

  long snapshotIndex() {
    return snapshotIndex;
  }

  long snapshotTerm() {
    return snapshotTerm;
  }

  String snapshot() {
    return snapshot;
  }

  /**
   * Stores a snapshot taken at the index, and drops old entries.
   *
   * @param trailing number of entries to retain, counted back from the index
   */
  void compact(long index, String state, long trailing) {
    keep(index, termAt(index), state);
    long last = index - trailing;
    if (last <= baseIndex) {
      return;
    }
    long lastTerm = termAt(last);
    entries.subList(0, (int) (last - baseIndex)).clear();
    long first = baseIndex + 1;
    base(last, lastTerm); // first, so that a start after a crash looks for no deleted entry
    for (long gone = first; gone <= last; gone++) {
      storage.delete(ENTRY + gone);
    }
  }

  /** Replaces the whole log with the leader's snapshot. */
  void replace(long index, long indexTerm, String state) {
    keep(index, indexTerm, state); // first, so that a crash loses no confirmed entry
    beginAfterSnapshot();
  }

  private void beginAfterSnapshot() {
    truncateFrom(baseIndex + 1);
    base(snapshotIndex, snapshotTerm);
    storage.write(LAST, Long.toString(snapshotIndex));
  }

  private void base(long index, long indexTerm) {
    baseIndex = index;
    baseTerm = indexTerm;
    storage.write(BASE, Fields.join(Long.toString(index), Long.toString(indexTerm)));
  }

  private void keep(long index, long indexTerm, String state) {
    snapshotIndex = index;
    snapshotTerm = indexTerm;
    snapshot = state;
    storage.write(SNAPSHOT, Fields.join(Long.toString(index), Long.toString(indexTerm), snapshot));
  }
}
