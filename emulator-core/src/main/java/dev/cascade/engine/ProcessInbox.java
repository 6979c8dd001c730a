package dev.cascade.engine;

import dev.cascade.node.Inbox;
import dev.cascade.node.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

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
  private final List<Message> held = new ArrayList<>();
  private long untilNanos;
  private long readNanos = -1;

  ProcessInbox(HostRuntime host, ProcessQueue process, Predicate<WireMessage> canWait) {
    this.shard = host.shard();
    this.host = host;
    this.process = process;
    this.canWait = canWait;
  }

  /** Takes a datagram that has arrived or is on its way; false if it must go to the mailbox. */
  boolean take(Message datagram) {
    long arrivalNanos = Math.max(datagram.timeNanos(), shard.nowNanos()); // late in real time
    return arrivalNanos < untilNanos
        && canWait.test((WireMessage) datagram.payload)
        && held.add(datagram);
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
    sortLatestFirst();
    while (hasArrived() && !process.isDead()) {
      Message datagram = held.remove(held.size() - 1);
      shard.handleWithinTurn(host, process, datagram, reader);
    }
  }

  private boolean hasArrived() {
    return !held.isEmpty() && held.get(held.size() - 1).timeNanos() < shard.nowNanos();
  }

  private void sortLatestFirst() {
    held.sort((a, b) -> a.precedes(b) ? 1 : b.precedes(a) ? -1 : 0);
  }

  /** Empties it when its process ends; datagrams still on their way arrive at whoever is there. */
  void close() {
    sortLatestFirst();
    while (hasArrived()) {
      process.lose(held.remove(held.size() - 1));
    }
    List<Message> onTheirWay = List.copyOf(held);
    held.clear();
    untilNanos = 0;
    onTheirWay.forEach(shard::absorbLate);
  }

  int size() {
    return held.size();
  }
}
