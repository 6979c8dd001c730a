package dev.cascade.engine;

import dev.cascade.node.Address;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Long2LongCounterMap;

/**
 * Keeps the order of {@link Message.Kind#ORDERED} messages between two addresses. A message gets
 * its number when the network has decided to deliver it, so a loss leaves no gap. One that arrives
 * early stays in flight until those before it have arrived. The numbers belong to the network, and
 * outlive processes and hosts.
 */
final class OrderedStreams {
  /** Pairs of addresses for one sending host, some 100 MB; one more fails the run. */
  private static final int PAIRS_MAX = 1 << 18;

  private record Pair(Address from, Address to) {
    static Pair of(Message message) {
      return new Pair(Objects.requireNonNull(message.from), message.to());
    }
  }

  private record Sent(Message message, long arrivalNanos) {}

  private static final class Outgoing {
    final Deque<Sent> inFlight = new ArrayDeque<>(1);
    long next;
  }

  private static final class Incoming {
    final Map<Long, Message> early = new TreeMap<>();
    long next;
  }

  private final Shard shard;
  private final Map<Pair, Outgoing> outgoing = new LinkedHashMap<>(0);
  private final Map<Pair, Incoming> incoming = new LinkedHashMap<>(0);
  private final Long2LongCounterMap pairsByHost = new Long2LongCounterMap(0);

  OrderedStreams(Shard shard) {
    this.shard = shard;
  }

  /** Numbers a message that will arrive after a delay. */
  void number(Message message, long delayNanos) {
    Outgoing stream = outgoing.computeIfAbsent(Pair.of(message), this::open);
    message.position = stream.next++;
    while (!stream.inFlight.isEmpty()
        && stream.inFlight.getFirst().arrivalNanos() <= shard.nowNanos()) {
      stream.inFlight.removeFirst();
    }
    stream.inFlight.addLast(new Sent(message, shard.nowNanos() + delayNanos));
  }

  private Outgoing open(Pair pair) {
    if (pairsByHost.incrementAndGet(pair.from().hostKey()) > PAIRS_MAX) {
      shard
          .guard()
          .unsupported(
              "%s sends in order between more than %s pairs of addresses. Maybe reuse the names of processes?"
                  .formatted(pair.from().host(), PAIRS_MAX));
    }
    return new Outgoing();
  }

  /**
   * Sends again each message that its link could now deliver sooner, as TCP would retransmit it.
   * Otherwise a latency fault would block its streams long after its end.
   */
  void linksChanged() {
    outgoing.forEach(
        (pair, stream) -> {
          stream.inFlight.removeIf(sent -> sent.arrivalNanos() <= shard.nowNanos());
          HostRuntime host = shard.machines().hostOrGhost(pair.from().host());
          for (int left = stream.inFlight.size(); left > 0; left--) {
            stream.inFlight.addLast(resendIfSooner(host, stream.inFlight.removeFirst()));
          }
        });
  }

  private Sent resendIfSooner(HostRuntime host, Sent sent) {
    Message message = sent.message();
    long delayNanos = shard.transport().longestDelayNanos(host, message);
    if (delayNanos >= sent.arrivalNanos() - shard.nowNanos()) {
      return sent;
    }
    shard.ledger().duplicated();
    Message copy = message.copy(message.payload);
    shard.copied(message, copy);
    shard.carry(host, copy, delayNanos);
    return new Sent(message, shard.nowNanos() + delayNanos);
  }

  /** Takes an arrival, and passes on all messages of its stream that are now in order. */
  void arrive(Message message, Consumer<Message> receiver) {
    Incoming stream = incoming.computeIfAbsent(Pair.of(message), pair -> new Incoming());
    if (message.position < stream.next
        || stream.early.putIfAbsent(message.position, message) != null) {
      HostRuntime host = shard.machines().hostOrGhost(message.to().host());
      host.enter();
      shard.ledger().dropOnArrival(host, message, "duplicate");
      return;
    }
    Message next;
    while ((next = stream.early.remove(stream.next)) != null) {
      stream.next++;
      receiver.accept(next);
    }
  }

  /** Counts the messages that wait for earlier ones. */
  long held() {
    return incoming.values().stream().mapToLong(stream -> stream.early.size()).sum();
  }
}
