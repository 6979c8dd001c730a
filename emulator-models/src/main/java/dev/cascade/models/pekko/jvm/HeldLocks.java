package dev.cascade.models.pekko.jvm;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Finds suspended carriers whose locks keep the running thread, and so the run, from going on. */
final class HeldLocks {
  private static final long LOOK_NANOS = 500_000_000;

  // Guarded by the class.
  private static final Map<Long, Carrier> CARRIERS = new TreeMap<>();
  private static boolean isWatching;

  private record Hold(Carrier holder, long turn, String lock) {}

  private HeldLocks() {}

  static synchronized void watch(Carrier carrier) {
    CARRIERS.put(carrier.threadId(), carrier);
    if (!isWatching) {
      isWatching = true;
      Thread watcher = new Thread(null, HeldLocks::look, "pekko-held-locks", 0, false);
      watcher.setContextClassLoader(null);
      watcher.start();
    }
  }

  static synchronized void forget(Carrier carrier) {
    CARRIERS.remove(carrier.threadId());
  }

  private static void look() {
    List<Hold> before = List.of();
    while (goesOn()) {
      LockSupport.parkNanos(LOOK_NANOS);
      List<Hold> now = holds();
      now.stream()
          .filter(before::contains)
          .findFirst()
          .ifPresent(hold -> hold.holder().giveUp(hold.lock()));
      before = now;
    }
  }

  private static synchronized boolean goesOn() {
    isWatching = !CARRIERS.isEmpty();
    return isWatching;
  }

  private static synchronized List<Hold> holds() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    List<Hold> holds = new ArrayList<>();
    for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
      if (thread != null && suspended(thread.getThreadId()) == null) {
        Carrier holder = suspended(thread.getLockOwnerId());
        if (holder != null) {
          holds.add(new Hold(holder, holder.suspendedAfter(), thread.getLockInfo().getClassName()));
        }
      }
    }
    return holds;
  }

  private static @Nullable Carrier suspended(long id) {
    Carrier carrier = CARRIERS.get(id);
    return carrier != null
            && carrier.suspendedAfter() > 0
            && carrier.getState() == Thread.State.WAITING
        ? carrier
        : null;
  }
}
