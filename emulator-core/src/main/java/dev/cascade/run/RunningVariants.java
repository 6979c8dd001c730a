package dev.cascade.run;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The emulations derived from one, directly or not, that have started and not yet ended. It holds
 * no others, so that memory follows the runs under way. Variants may run on any thread.
 */
final class RunningVariants {
  /** Unmet faults that are kept of ended variants: more than anybody reads. */
  private static final int UNMET_MAX = 100;

  private final Set<MissedFault> unmet = new LinkedHashSet<>();
  private final @Nullable RunningVariants ofParent;
  private final List<Emulation> running = new ArrayList<>();

  RunningVariants(@Nullable RunningVariants ofParent) {
    this.ofParent = ofParent;
  }

  /** Tells the ancestors of this object's emulation that it has started. */
  void started(Emulation own) {
    for (RunningVariants above = ofParent; above != null; above = above.ofParent) {
      synchronized (above) {
        above.running.add(own);
      }
    }
  }

  /** Tells the ancestors of this object's emulation that it has finished or was closed. */
  void ended(Emulation own) {
    List<MissedFault> faults = ofParent == null ? List.of() : own.unmetFaults();
    for (RunningVariants above = ofParent; above != null; above = above.ofParent) {
      synchronized (above) {
        above.running.removeAll(List.of(own));
        faults.stream().limit(UNMET_MAX - above.unmet.size()).forEach(above.unmet::add);
      }
    }
  }

  /** Returns an emulation's own unmet faults, followed by those of its variants. */
  List<MissedFault> unmetFaults(List<MissedFault> own) {
    Set<MissedFault> all = new LinkedHashSet<>(own);
    List<Emulation> going;
    synchronized (this) {
      all.addAll(unmet);
      going = List.copyOf(running);
    }
    going.forEach(variant -> all.addAll(variant.unmetFaults()));
    return List.copyOf(all);
  }

  void closeAll() {
    try (Emulation next = any()) {
      if (next != null) {
        closeAll(); // each is closed, even if another one throws
      }
    }
  }

  private synchronized @Nullable Emulation any() {
    return running.isEmpty() ? null : running.remove(0);
  }
}
