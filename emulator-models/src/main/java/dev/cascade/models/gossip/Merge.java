package dev.cascade.models.gossip;

/**
 * The merge of another agent's table, in steps: its members, then its statuses (mergeRemoteState,
 * net.go). memberlist locks its table for each entry, so that other threads act between the steps.
 */
final class Merge {
  /** Members of one step. More need fewer engine events, but overfill the snapshot's queue. */
  private static final int MEMBERS_AT_ONCE = 256;

  private final Memberlist memberlist;
  private final Costs costs;
  private final Wire.Table table;
  private final int membersAtOnce;
  private int merged;
  private boolean isDone;

  Merge(Memberlist memberlist, Costs costs, GossipConfig.SnapshotConfig file, Wire.Table table) {
    this.memberlist = memberlist;
    this.costs = costs;
    this.table = table;
    this.membersAtOnce =
        file.inline() ? Math.min(MEMBERS_AT_ONCE, 1 + file.capacity() / 4) : MEMBERS_AT_ONCE;
  }

  boolean isDone() {
    return isDone;
  }

  /** Takes the next step, and returns its CPU time in nanoseconds. */
  long step(long nowNanos) {
    int from = merged;
    int queued = memberlist.queued();
    isDone = from == table.memberCount();
    merged = isDone ? table.entries() : Math.min(table.memberCount(), from + membersAtOnce);
    memberlist.merge(table, from, merged, nowNanos);
    return (isDone ? costs.statuses(table.statusCount()) : costs.merges(merged - from))
        + costs.changes(memberlist.queued() - queued)
        + costs.take(memberlist.effort(), memberlist.queued());
  }
}
