package dev.cascade.engine;

import dev.cascade.network.LinkEnd;
import dev.cascade.node.Metrics;
import dev.cascade.random.Hash64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A shard's part of the {@link MessageCounts}. Counts every message, and records every drop by
 * place, type and reason, also as a metric.
 */
final class Ledger {
  /** Sites whose counts are remembered; beyond that all are looked up anew. */
  private static final int SITES_MAX = 1 << 15;

  /** The same for drops on arrival: a large mesh goes on sending to 40,000 ended processes. */
  private static final int RECEIVERS_MAX = 1 << 18;

  private final Shard shard;
  private final Long2ObjectHashMap<Drops> byReceiver = new Long2ObjectHashMap<>(); // lookups only
  private final Map<DropSite, Drops> bySite = new HashMap<>();
  private final Map<MessageCounts.Drop, Drops> drops = new HashMap<>(); // sorted when it is read
  private long sent;
  private long duplicated;
  private long handled;
  private long lostInCrashes;
  private @Nullable Object inHand;
  private boolean inHandIsDropped;

  Ledger(Shard shard) {
    this.shard = shard;
  }

  void sent() {
    sent++;
  }

  void duplicated() {
    duplicated++;
  }

  void handled() {
    handled++;
  }

  long handledSoFar() {
    return handled;
  }

  /** An actor is about to handle a message, which it may drop once. */
  void handled(ProcessQueue process, Object payload, @Nullable Bill bill) {
    handled++;
    if (bill != null) {
      shard.work().handled(bill);
    }
    process.top().handledOneMore();
    inHand = payload;
    inHandIsDropped = false;
  }

  void lostInCrash() {
    lostInCrashes++;
  }

  /** Counts a message that a mailbox rejected or evicted. */
  void drop(ProcessQueue process, Message message, String reason) {
    HostRuntime host = process.host();
    if (host != null) { // Pekko's own messages are not counted
      shard.work().fell(message, WorkCounts.End.SHED);
      shard.lost(message, reason);
      drop(host, DropSite.at(process.place(), message.payload, reason));
    }
  }

  /**
   * Reclassifies a handled message as dropped by a queue inside its process.
   *
   * @param bill the bill on which it was counted as handled
   * @throws IllegalStateException if the message was already dropped, which the balance check would
   *     miss
   */
  void dropInside(ProcessQueue process, Object payload, String reason, @Nullable Bill bill) {
    HostRuntime host = process.host();
    if (host != null) {
      if (!process.top().dropsOneMore() || !isFirstDropOf(payload)) {
        throw new IllegalStateException(
            process.place()
                + " drops a message twice ("
                + MessageType.nameOf(payload)
                + ", reason "
                + reason
                + "). Maybe it was counted, refused or discarded before?");
      }
      handled--;
      shard.work().unhandled(bill);
      drop(host, DropSite.at(process.place(), payload, reason));
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isFirstDropOf(Object payload) {
    if (payload != inHand) {
      return true; // from a queue inside the process, or wrapped anew
    }
    boolean first = !inHandIsDropped;
    inHandIsDropped = true;
    return first;
  }

  /** Counts a drop by a full Pekko queue inside the current actor. */
  void droppedByPekko(ProcessQueue process, Object payload) {
    if (!MessageType.isSignal(payload)) {
      dropInside(process, payload, "dropped", shard.bill());
    }
  }

  /** The network, or the sender's interface, dropped a message. */
  void dropAtSender(HostRuntime host, Message message, String reason) {
    shard.lostAtSender(message, reason);
    if (message.kind == Message.Kind.REQUEST) { // a reply is sent again, with its bill
      shard.work().fell(message, WorkCounts.End.LOST);
    }
    LinkEnd end = shard.directory().end(message.to().host());
    String target = end == null ? message.to().host() : end.host().entry();
    drop(host, DropSite.onLink(host.info().entry(), target, message.payload, reason));
  }

  /** Counts a message that arrived but found no receiver. */
  void dropOnArrival(HostRuntime host, Message message, String reason) {
    shard.lost(message, reason);
    boolean isReply = message.kind == Message.Kind.REPLY;
    shard.work().fell(message, isReply ? WorkCounts.End.GIVEN_UP : WorkCounts.End.LOST);
    String entry = host.info().entry();
    long kind = MessageType.of(message.payload).hash() + 31L * reason.hashCode() + entry.hashCode();
    long key = Hash64.combine(message.toKey, kind);
    Drops of = byReceiver.get(key);
    if (of == null) {
      if (byReceiver.size() == RECEIVERS_MAX) {
        byReceiver.clear();
      }
      of = find(host, DropSite.atProcess(entry, message.to().process(), message.payload, reason));
      byReceiver.put(key, of);
    }
    count(of);
  }

  /** Counts a message sent directly to a stopped actor. */
  void deadLetter(Object payload) {
    HostRuntime host = shard.currentHost();
    if (host != null && !MessageType.isSignal(payload)) {
      sent++;
      drop(host, DropSite.at(host.info().entry(), payload, "dead"));
    }
  }

  private void drop(HostRuntime host, DropSite site) {
    count(find(host, site));
  }

  private Drops find(HostRuntime host, DropSite site) {
    Drops of = bySite.get(site);
    if (of == null) {
      if (bySite.size() == SITES_MAX) {
        bySite.clear();
      }
      of = drops.computeIfAbsent(site.kind(), kind -> new Drops(kind, host.metrics()));
      bySite.put(site, of);
    }
    return of;
  }

  private void count(Drops of) {
    of.count++;
    CauseLog causes = shard.causes();
    if (causes != null) {
      causes.dropped(of.kind, shard.nowNanos());
    }
    of.metric.increment();
  }

  /** Drops of one kind, counted both for the balance check and as a metric. */
  private static final class Drops {
    private final MessageCounts.Drop kind;
    private final Metrics.Counter metric;
    private long count;

    Drops(MessageCounts.Drop kind, Metrics metrics) {
      this.kind = kind;
      this.metric =
          metrics.counter(
              "messages_dropped_total",
              "place",
              kind.place(),
              "type",
              kind.type(),
              "reason",
              kind.reason());
    }
  }

  /** Returns this shard's counts, recounting queued and in-flight messages. */
  MessageCounts counts() {
    Map<MessageCounts.Drop, Long> dropped = new TreeMap<>();
    drops.forEach((kind, of) -> dropped.put(kind, of.count));
    return new MessageCounts(
        sent,
        duplicated,
        handled,
        dropped,
        lostInCrashes,
        shard.machines().queued(),
        shard.inFlight());
  }
}
