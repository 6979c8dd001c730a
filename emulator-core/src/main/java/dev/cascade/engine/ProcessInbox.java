package dev.cascade.engine;

import dev.cascade.node.Inbox;
import dev.cascade.node.WireMessage;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Inbox}. It takes a datagram as soon as its shard knows of it: when it is sent, or at
 * the end of a window. That moment differs with the shards, but has no effect. A hold never gets
 * shorter, so a datagram taken early would also be taken on arrival; and a reader sees only those
 * whose time has passed, in the order of events.
 */
final class ProcessInbox implements Inbox {
  private final Shard shard;
  private final HostRuntime host;
  private final ProcessQueue process;
  private final Predicate<WireMessage> canWait;
  private @Nullable Message taken; // since the last read, the last one first
  private @Nullable Message sorted; // the earliest first
  private int size;
  private long untilNanos;
  private long readNanos = -1;

  @SuppressWarnings("unused") // so that the compiler keeps the reads ahead
  private int touched;

  ProcessInbox(HostRuntime host, ProcessQueue process, Predicate<WireMessage> canWait) {
    this.shard = host.shard();
    this.host = host;
    this.process = process;
    this.canWait = canWait;
  }

  /** Takes a datagram that has arrived or is on its way; false if it must go to the mailbox. */
  boolean take(Message datagram) {
    long arrivalNanos = Math.max(datagram.timeNanos(), shard.nowNanos()); // late in real time
    if (arrivalNanos >= untilNanos || !canWait.test((WireMessage) datagram.payload)) {
      return false;
    }
    datagram.nextHeld = taken; // a list through the messages: the sender touches only this object
    taken = datagram;
    size++;
    return true;
  }

  @Override
  public void holdUntil(long monotonicNanos) {
    if (readNanos != shard.nowNanos()) {
      throw new IllegalStateException(
          process.description() + " extends the hold of an unread inbox. Maybe read it first?");
    }
    untilNanos = Math.max(untilNanos, monotonicNanos);
  }

  @Override
  public void read(ObjLongConsumer<WireMessage> reader) {
    long now = shard.nowNanos();
    if (readNanos == now) {
      return;
    }
    shard.guard().checkContact(process, reader);
    readNanos = now;
    sort();
    while (sorted != null && sorted.timeNanos() < now && !process.isDead()) {
      shard.handleWithinTurn(host, process, remove(sorted), reader);
    }
  }

  /** Sorts by insertion; a datagram seldom overtakes more than a few others. */
  private void sort() {
    while (taken != null) {
      Message datagram = taken;
      taken = datagram.nextHeld;
      touched += datagram.sizeBytes() + Objects.hashCode(datagram.from); // overlaps cache misses
      Message before = null;
      Message after = sorted;
      while (after != null && after.precedes(datagram)) {
        before = after;
        after = after.nextHeld;
      }
      datagram.nextHeld = after;
      if (before == null) {
        sorted = datagram;
      } else {
        before.nextHeld = datagram;
      }
    }
  }

  private Message remove(Message first) {
    sorted = first.nextHeld;
    first.nextHeld = null;
    size--;
    return first;
  }

  /** Empties it when its process ends; datagrams still on their way arrive at whoever is there. */
  void close() {
    sort();
    while (sorted != null) {
      Message datagram = remove(sorted);
      if (datagram.timeNanos() < shard.nowNanos()) {
        process.lose(datagram);
      } else {
        shard.absorbLate(datagram);
      }
    }
  }

  int size() {
    return size;
  }
}
