package dev.cascade.models.spartan;

import dev.cascade.models.sparta.Allocation;
import dev.cascade.models.sparta.Share;
import dev.cascade.models.sparta.Wire;
import dev.cascade.node.Cause;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A service's local copy of the allocation, shared by all its threads. */
final class AllocationView {
  /** The result of applying an update. */
  enum Fit {
    /** The update was applied. */
    APPLIED,
    /** The update's base differs from the local version. */
    GAP,
    /** The update is older than the local version. */
    OLDER
  }

  private final int self;
  private final int[] shares;
  private final @Nullable Cause[] changedBy;
  private long version;
  private boolean inRing;

  /** The cause of its last leaving the ring. */
  Cause leftBy = Cause.NONE;

  private Runnable whenChanged = () -> {};

  AllocationView(int self, int services) {
    this.self = self;
    this.shares = new int[services];
    this.changedBy = new Cause[services];
  }

  /** Sets the listener for all changes; there is none by default. */
  void whenChanged(Runnable listener) {
    whenChanged = listener;
  }

  /** The version that is known; 0 if none is. */
  long version() {
    return version;
  }

  /** Whether the service has not left the ring. */
  boolean inRing() {
    return inRing;
  }

  /** Whether the buckets of a service have an owner, as far as is known here. */
  boolean owned(int service) {
    return inRing && Share.decoded(shares[service]).owned();
  }

  /** Whether the service is in the ring and has its buckets. */
  boolean allocated() {
    return owned(self);
  }

  /** The cause of the update that has last changed a service's share. */
  Cause changedBy(int service) {
    return Objects.requireNonNullElse(changedBy[service], Cause.NONE);
  }

  Fit apply(Wire.Snapshot snapshot) {
    Allocation allocation = snapshot.allocation();
    if (allocation.version() < version) {
      return Fit.OLDER;
    }
    for (int service = 0; service < shares.length; service++) {
      int share = allocation.shares().get(service);
      changedBy[service] = share == shares[service] ? changedBy[service] : null;
      shares[service] = share;
    }
    version = allocation.version();
    inRing = true;
    whenChanged.run();
    return Fit.APPLIED;
  }

  Fit apply(Wire.Delta delta, Cause cause) {
    if (delta.version() < version) {
      return Fit.OLDER;
    }
    if (delta.base() != version) {
      return Fit.GAP;
    }
    for (Wire.Changed change : delta.changes()) {
      shares[change.service()] = change.share();
      changedBy[change.service()] = cause;
    }
    version = delta.version();
    whenChanged.run();
    return Fit.APPLIED;
  }

  /** Clears the view when the service leaves the ring. */
  void drop() {
    version = 0;
    inRing = false;
    Arrays.fill(shares, 0);
    whenChanged.run();
  }
}
