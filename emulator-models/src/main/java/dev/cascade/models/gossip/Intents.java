package dev.cascade.models.gossip;

import org.jspecify.annotations.Nullable;

/**
 * The Serf layer of an agent (serf.go, v0.8): members announce deliberate joins and leaves, ordered
 * by a Lamport clock. A member that dies after a leave intent counts as left, otherwise as failed.
 *
 * <p>A member's status is the {@link Intent#code} of its latest intent. It is negated while the
 * member is unknown, and then holds only for a while.
 */
final class Intents {
  private static final long SECOND = 1_000_000_000L;

  /** How long an intent about an unknown member is kept (RecentIntentTimeout). */
  private static final long RECENT_NANOS = 300 * SECOND;

  /** Interval between checks of the queue length (QueueCheckInterval). */
  private static final long PRUNE_NANOS = 30 * SECOND;

  /** Lower bound of the queue's size limit (MinQueueDepth, as Consul sets it). */
  private static final int QUEUE_MIN = 4096;

  private final ProtocolSettings protocol;
  private final boolean isOn;
  private final View view;
  private final Cells cells;
  private final Effort effort;
  private final Members.Listener listener;
  private final BroadcastQueue queue;
  private final LeftMembers left;
  private final Moments arrivals = new Moments(RECENT_NANOS);
  private int clock = 1;
  private long pruneNanos;
  private boolean isLeaving;
  private int pruned;

  /** Creates the layer with no known intents. */
  Intents(ProtocolSettings protocol, View view, Effort effort, Members.Listener listener) {
    this.protocol = protocol;
    this.isOn = protocol.intents();
    this.view = view;
    this.cells = view.cells;
    this.effort = effort;
    this.listener = listener;
    this.queue = new BroadcastQueue(cells);
    this.left = new LeftMembers(cells);
  }

  /** Number of intents waiting to be sent. */
  int queued() {
    return queue.size();
  }

  /** See {@link Memberlist#prefetch}. */
  long prefetch() {
    return queue.prefetch();
  }

  /** Number of members that have left on purpose. */
  int left() {
    return left.size();
  }

  /** Number of statuses in an exchanged table. */
  int statuses() {
    return isOn ? view.statuses() : 0;
  }

  /** The time of Serf's Lamport clock. */
  int clock() {
    return clock;
  }

  /** Fills the rest of a packet. Serf's limit counts its own members (NumNodes, serf.go). */
  void fill(Cargo cargo) {
    if (queue.size() > 0) {
      effort.intentsSorted += queue.fill(cargo, protocol.retransmitLimit(view.statuses()));
    }
  }

  /** Tells others that this member has joined, or that it is going to leave. */
  void announce(boolean isLeave, long nowNanos) {
    if (isOn) {
      isLeaving |= isLeave;
      Intent intent = new Intent(view.roster.address(view.self), isLeave, clock);
      hear(view.roster.updates.of(intent), nowNanos);
    }
  }

  /** Whether this member's leave waits for its intent to be sent. */
  boolean isAnnouncing() {
    return isLeaving
        && queue.holds(intent -> intent.member == view.self && Intent.isLeave(intent.value));
  }

  /** Applies an intent; returns whether it was rebroadcast or refuted. */
  boolean hear(Update intent, long nowNanos) {
    boolean isRefuted = isFalse(intent.member, intent.value);
    boolean isNew = apply(intent.member, intent.value, nowNanos);
    if (isNew) {
      prune(nowNanos);
      effort.intentsScanned += queue.size();
      queue.add(intent);
    }
    if (Intent.time(status(intent.member)) >= Intent.time(intent.value)) {
      view.seen.add(intent); // the time of a known member's status only rises
    }
    return isNew || isRefuted;
  }

  private int status(int member) {
    return cells.statuses.get(member);
  }

  /** Whether an intent says, later than any other, that this member leaves although it stays. */
  private boolean isFalse(int member, int code) {
    return member == view.self
        && Intent.isLeave(code)
        && !isLeaving
        && Intent.time(code) > Intent.time(status(member));
  }

  /** Applies an intent without rebroadcasting it; returns whether it was new. */
  boolean apply(int member, int code, long nowNanos) {
    clock = Math.max(clock, Intent.time(code) + 1);
    int before = status(member);
    if (before <= 0 && cells.rank(member) == Rank.UNKNOWN && !view.failed().contains(member)) {
      return keepUntilJoin(member, code, nowNanos);
    }
    if (isFalse(member, code)) {
      announce(false, nowNanos);
      return false;
    }
    boolean isLeave = Intent.isLeave(code);
    if (Intent.time(code) <= Intent.time(before) || (isLeave && Intent.isLeave(before))) {
      return false;
    }
    cells.statuses.set(member, code);
    if (isLeave && view.failed().contains(member)) {
      view.failed().remove(member);
      left.add(member);
      listener.changed(MemberEvent.Kind.LEFT, view.roster.address(member));
    }
    return true;
  }

  /** Keeps an intent about a member that is not known yet, if there is no later one. */
  private boolean keepUntilJoin(int member, int code, long nowNanos) {
    if (Intent.time(recent(member, nowNanos)) >= Intent.time(code)) {
      return false;
    }
    cells.statuses.set(member, -code);
    cells.timers.set(member, arrivals.stamp(nowNanos));
    return true;
  }

  /** The intent that is kept about an unknown member; 0 if there is none, or it is too old. */
  private int recent(int member, long nowNanos) {
    int status = status(member);
    return status < 0 && !arrivals.isOver(cells.timers.get(member), nowNanos) ? -status : 0;
  }

  private void prune(long nowNanos) {
    if (nowNanos >= pruneNanos) {
      pruned += queue.prune(Math.max(QUEUE_MIN, 2 * view.statuses()));
      pruneNanos = nowNanos + PRUNE_NANOS;
    }
  }

  /** Returns the number of intents pruned from the queue since the last call. */
  int takePruned() {
    int dropped = pruned;
    pruned = 0;
    return dropped;
  }

  /** Records that an unknown or dead member is alive. */
  void joined(int member, long nowNanos) {
    left.remove(member);
    int status = status(member);
    if (status < 0) {
      cells.statuses.set(member, recent(member, nowNanos));
    } else if (Intent.isLeave(status)) {
      cells.statuses.set(member, Intent.code(Intent.time(status), false));
    }
  }

  /**
   * Records a member's death.
   *
   * @param isLeave whether memberlist says that it left
   * @return whether it has left on purpose
   */
  boolean isLeft(int member, boolean isLeave) {
    if (!isOn) {
      return isLeave;
    }
    boolean isLeft = Intent.isLeave(status(member));
    if (isLeft) {
      left.add(member);
    }
    return isLeft;
  }

  /**
   * Lists the members, and the latest intent of each, starting with the members that left. Serf
   * also sends the statuses of forgotten failed members; they only add to the size.
   */
  Wire.Table table(News sender, @Nullable String key) {
    if (!isOn) {
      return new Wire.Table(sender, new Entries(view, 0), 0, view.bytes(), key);
    }
    Entries entries = new Entries(view, left.size() + view.size());
    Numbers gone = left.all();
    for (int i = 0; i < gone.size(); i++) {
      int member = gone.get(i);
      entries.add(member, Intent.code(1 + Intent.time(status(member)), true));
    }
    for (int i = 0; i < view.size(); i++) {
      int member = view.member(i);
      if (status(member) > 0 && !left.contains(member)) {
        entries.add(member, Intent.code(Intent.time(status(member)), false));
      }
    }
    return new Wire.Table(sender, entries, view.statuses(), view.bytes() + view.statusBytes(), key);
  }

  /** Forgets everything. */
  void stop() {
    queue.clear();
    left.clear();
  }
}
