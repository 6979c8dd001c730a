package dev.cascade.engine;

import dev.cascade.time.Event;
import dev.cascade.time.EventQueue;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.dispatch.Mailbox;
import org.jspecify.annotations.Nullable;

/**
 * Prefetches the objects that the next messages will need. With many hosts none are cached, and
 * each is reached only through the previous one: process, mailbox, cell, actor, behavior. Loading
 * them for several messages at once overlaps the cache misses.
 */
final class Lookahead {
  private static final int EVENTS = 16;

  private final EventQueue queue;
  private final Machines machines;
  private final @Nullable Event[] events = new Event[EVENTS];
  private final @Nullable ProcessQueue[] processes = new ProcessQueue[EVENTS];
  private final @Nullable HostRuntime[] hosts = new HostRuntime[EVENTS];
  private final @Nullable Mailbox[] mailboxes = new Mailbox[EVENTS];
  private final @Nullable ActorCell[] cells = new ActorCell[EVENTS];
  private final @Nullable Actor[] actors = new Actor[EVENTS];
  private int left;
  private long touched; // so that the compiler keeps the reads

  Lookahead(EventQueue queue, Machines machines) {
    this.queue = queue;
    this.machines = machines;
  }

  /** Called before each event; prefetches the next batch when the previous one is used up. */
  void beforeEvent() {
    if (--left < 0) {
      left = look();
    }
  }

  private int look() {
    int count = queue.preview(events);
    for (int i = 0; i < count; i++) {
      processes[i] = receiver(events[i]);
    }
    long sum = 0;
    for (int i = 0; i < count; i++) {
      ProcessQueue process = processes[i];
      mailboxes[i] = process == null ? null : process.mailboxOrNull();
      HostRuntime host = process == null ? null : process.host();
      hosts[i] = host;
      sum += host == null ? 0 : host.turns();
    }
    for (int i = 0; i < count; i++) {
      Mailbox mailbox = mailboxes[i];
      cells[i] = mailbox == null ? null : mailbox.actor();
      HostRuntime host = hosts[i];
      sum += host == null ? 0 : host.tallies.prefetch();
    }
    for (int i = 0; i < count; i++) {
      ActorCell cell = cells[i];
      actors[i] = cell == null ? null : cell.actor();
    }
    for (int i = 0; i < count; i++) {
      if (actors[i] instanceof ActorAdapter<?> typed) {
        sum += typed.currentBehavior()._tag();
      }
    }
    touched += sum;
    return count;
  }

  private @Nullable ProcessQueue receiver(@Nullable Event event) {
    if (event instanceof Message message) {
      return machines.process(message.toKey);
    }
    return event instanceof ProcessAlarm alarm ? alarm.process() : null;
  }

  /** Exposes the otherwise meaningless sum of the prefetch reads. */
  @Override
  public String toString() {
    return "lookahead " + touched;
  }
}
