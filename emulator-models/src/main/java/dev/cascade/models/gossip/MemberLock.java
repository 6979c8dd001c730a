package dev.cascade.models.gossip;

import java.util.ArrayList;
import java.util.List;

/**
 * Serf's lock on its members (memberLock, serf.go), where it is held for long: while a table's
 * statuses are listed, and while an event waits for room in the snapshot's queue. News and merges
 * wait for it. They hold memberlist's nodeLock meanwhile, without which no ping is answered
 * (rawSendMsgPacket, net.go).
 */
final class MemberLock {
  private List<Runnable> waiting = new ArrayList<>(); // at most one for each thread
  private int holders;

  void take() {
    holders++;
  }

  /** Gives up one hold, and wakes all waiting threads; the lock may still have other holders. */
  void release() {
    holders--;
    if (!waiting.isEmpty()) {
      List<Runnable> woken = waiting;
      waiting = new ArrayList<>();
      woken.forEach(Runnable::run);
    }
  }

  /** Whether news and merges have to wait. */
  boolean isHeld() {
    return holders > 0;
  }

  /** Whether a thread waits for the lock, so that pings have to wait until the next release. */
  boolean isAwaited() {
    return !waiting.isEmpty();
  }

  /** Runs an action at the next release; call it only while the lock is held. */
  void await(Runnable wake) {
    waiting.add(wake);
  }
}
