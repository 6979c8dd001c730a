package dev.cascade.run;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The emulations derived from one, directly or not, that have started and not yet ended. It holds
 * no others, so that memory follows the runs under way. Variants may run on any thread.
 */
final class RunningVariants {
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
    for (RunningVariants above = ofParent; above != null; above = above.ofParent) {
      synchronized (above) {
        above.running.removeAll(List.of(own));
      }
    }
  }

  void closeAll() {
    for (Emulation next = any(); next != null; next = any()) {
      next.close();
    }
  }

  private synchronized @Nullable Emulation any() {
    return running.isEmpty() ? null : running.remove(0);
  }
}
