package dev.cascade.jvm.process;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a thread, for a thread dump.
 *
 * @param awaited the monitor or blocker at which it waits
 * @param owner the thread that holds that
 * @param monitors those that it holds
 */
public record Locks(@Nullable Object awaited, @Nullable GuestThread owner, List<Object> monitors) {
  @SuppressWarnings("ReferenceEquality") // equals would run the program's code
  public static Locks of(GuestThread thread) {
    Object wanted = thread.wanted;
    List<Object> held = Stream.of(thread.held.distinct()).filter(one -> one != wanted).toList();
    if (wanted != null) {
      GuestThread caller = GuestThread.carried();
      return new Locks(
          wanted,
          caller != null && caller.held.contains(wanted)
              ? caller
              : thread.jvm().monitors().ownerOf(wanted),
          held);
    }
    Object blocker = LockSupport.getBlocker(thread.thread());
    Thread owner = Deadlocks.ownerOf(blocker);
    return new Locks(blocker, owner == null ? null : thread.jvm().threads().find(owner), held);
  }
}
