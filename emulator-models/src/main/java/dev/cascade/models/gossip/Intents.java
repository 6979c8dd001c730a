package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The Serf layer of an agent (serf.go, v0.8): members announce deliberate joins and leaves, ordered
 * by a Lamport clock. A member that dies after a leave intent counts as left, otherwise as failed.
 */
final class Intents {
  private static final long SECOND = 1_000_000_000L;

  /** How long an intent about an unknown member is kept (RecentIntentTimeout). */
  private static final long RECENT_NANOS = 300 * SECOND;

  /** Interval between checks of the queue length (QueueCheckInterval). */
  private static final long PRUNE_NANOS = 30 * SECOND;

  /** Lower bound of the queue's size limit (MinQueueDepth, as Consul sets it). */
  private static final int QUEUE_MIN = 4096;

  private final Address self;
  private final boolean isOn;
  private final View view;
  final BroadcastQueue<Intent> queue;
  private final Map<Address, Recent> recent = new LinkedHashMap<>();
  private final Set<MemberRow> left = new LinkedHashSet<>();
  private long clock = 1;
  private long pruneNanos;
  private boolean isLeaving;
  private int pruned;

  private record Recent(Intent intent, long atNanos) {}

  /**
   * Creates the layer with no known intents.
   *
   * @param isOn whether Serf runs on top of memberlist
   */
  Intents(Address self, boolean isOn, View view) {
    this.self = self;
    this.isOn = isOn;
    this.view = view;
    this.queue = new BroadcastQueue<>(view.agent());
  }

  /** Number of intents waiting to be sent. */
  int queued() {
    return queue.size();
  }

  /** Number of members that have left on purpose. */
  int left() {
    return left.size();
  }

  /** Fills the rest of a packet. */
  List<Intent> take(int room, int limit) {
    return queue.take(room, limit);
  }

  /** Size of the intents that were taken last. */
  int takenBytes() {
    return queue.takenBytes();
  }

  /** Tells others that this member has joined, or that it is going to leave. */
  void announce(boolean isLeave, long nowNanos) {
    if (isOn) {
      isLeaving |= isLeave;
      hear(new Intent(self, isLeave, clock), nowNanos);
    }
  }

  /** Whether this member's leave waits for its intent to be sent. */
  boolean isAnnouncing() {
    return isLeaving && queue.holds(intent -> intent.isLeave() && intent.member().equals(self));
  }

  /**
   * Applies an intent, and rebroadcasts it if it is new.
   *
   * @return the member if its status changed from failed to left; otherwise null
   */
  @Nullable Address hear(Intent intent, long nowNanos) {
    clock = Math.max(clock, intent.time() + 1);
    boolean wasFailed = isFailed(intent.member());
    if (apply(intent, nowNanos)) {
      prune(nowNanos);
      queue.add(intent, Sizes.intent(intent));
    }
    return wasFailed && !isFailed(intent.member()) ? intent.member() : null;
  }

  private boolean isFailed(Address member) {
    MemberRow row = view.find(member);
    return row != null && view.failed().contains(row);
  }

  /** Applies an intent; returns whether it was new. */
  private boolean apply(Intent intent, long nowNanos) {
    MemberRow row = view.find(intent.member());
    Status known = row == null ? null : row.statuses.get(view.agent());
    if (row == null
        || (known == null && row.get(view.agent()) == null && !view.failed().contains(row))) {
      return isLatest(intent, nowNanos);
    }
    Status before = known == null ? Status.NONE : known;
    if (intent.time() <= before.time()) {
      return false;
    }
    if (!intent.isLeave()) {
      row.statuses.set(view.agent(), new Status(intent.time(), false));
      return true;
    }
    if (intent.member().equals(self) && !isLeaving) {
      announce(false, nowNanos); // refute a false leave intent about this member
      return false;
    }
    if (before.isLeaving()) {
      return false;
    }
    row.statuses.set(view.agent(), new Status(intent.time(), true));
    if (view.failed().contains(row)) {
      view.failed().remove(row);
      left.add(row);
    }
    return true;
  }

  /** Keeps an intent about a member that is not known yet, if there is no later one. */
  private boolean isLatest(Intent intent, long nowNanos) {
    Iterator<Recent> oldest = recent.values().iterator();
    while (oldest.hasNext() && oldest.next().atNanos() < nowNanos - RECENT_NANOS) {
      oldest.remove();
    }
    Recent before = recent.get(intent.member());
    if (before != null && before.intent().time() >= intent.time()) {
      return false;
    }
    recent.remove(intent.member());
    recent.put(intent.member(), new Recent(intent, nowNanos));
    return true;
  }

  private void prune(long nowNanos) {
    if (nowNanos >= pruneNanos) {
      pruned += queue.prune(Math.max(QUEUE_MIN, 2 * view.size()));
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
  void joined(MemberRow row, long nowNanos) {
    left.remove(row);
    Recent before = recent.isEmpty() ? null : recent.remove(row.member);
    Status known = row.statuses.get(view.agent());
    if (before != null && before.atNanos() >= nowNanos - RECENT_NANOS) {
      row.statuses.set(view.agent(), new Status(before.intent().time(), before.intent().isLeave()));
    } else if (known != null && known.isLeaving()) {
      row.statuses.set(view.agent(), new Status(known.time(), false));
    }
  }

  /**
   * Records a member's death.
   *
   * @param isLeave whether memberlist says that it left
   * @return whether it has left on purpose
   */
  boolean isLeft(MemberRow row, boolean isLeave) {
    if (!isOn) {
      return isLeave;
    }
    Status known = row.statuses.get(view.agent());
    boolean isLeft = known != null && known.isLeaving();
    if (isLeft) {
      left.add(row);
    }
    return isLeft;
  }

  /** Returns each member's latest intent for a table exchange, starting with members that left. */
  List<Intent> all() {
    List<Intent> all = new ArrayList<>();
    if (isOn) {
      for (MemberRow row : left) {
        Status status = row.statuses.get(view.agent());
        all.add(new Intent(row.member, true, 1 + (status == null ? 0 : status.time())));
      }
      view.forEach(
          row -> {
            Status status = row.statuses.get(view.agent());
            if (status != null && !left.contains(row)) {
              all.add(new Intent(row.member, false, status.time()));
            }
          });
    }
    return all;
  }

  /** Applies the intents of an exchanged table without rebroadcasting them. */
  List<Address> merge(List<Intent> theirs, long nowNanos) {
    List<Address> gone = new ArrayList<>();
    for (Intent intent : theirs) {
      clock = Math.max(clock, intent.time() + 1);
      boolean wasFailed = intent.isLeave() && isFailed(intent.member());
      apply(intent, nowNanos);
      if (wasFailed && !isFailed(intent.member())) {
        gone.add(intent.member());
      }
    }
    return gone;
  }

  /** Forgets everything. */
  void stop() {
    queue.clear();
    view.forEach(row -> row.statuses.set(view.agent(), null));
    left.forEach(row -> row.statuses.set(view.agent(), null));
    view.failed().forEach(row -> row.statuses.set(view.agent(), null));
  }
}
