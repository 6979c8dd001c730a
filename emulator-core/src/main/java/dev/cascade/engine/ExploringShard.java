package dev.cascade.engine;

import dev.cascade.engine.check.PublishedState;
import dev.cascade.engine.parallel.ShardLayout;
import dev.cascade.network.Hop;
import dev.cascade.network.LinkEnd;
import dev.cascade.network.Network;
import dev.cascade.network.Window;
import dev.cascade.node.Metrics;
import dev.cascade.random.Hash64;
import dev.cascade.schedule.Delays;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.ScheduleCounts;
import dev.cascade.time.Event;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shard that tracks scheduling choices. Each parcel in flight may arrive at any time that its
 * link allows; an arrival counts as a choice if another parcel could have arrived instead. Arrival
 * times are drawn from the seed, except for the few delayed parcels, if any.
 */
class ExploringShard extends Shard {
  private final Map<Event, Flight> flights = new LinkedHashMap<>();
  private final TreeSet<Flight> byEarliest = new TreeSet<>(Flight.EARLIEST_FIRST);
  private final Map<Long, Long> orders = new TreeMap<>(); // message order hash, by host key
  private final Schedule.Scope scope;
  private final @Nullable Delays delays;
  private @Nullable Tape tape;
  private long sent;
  private long choices;

  /**
   * An empty shard.
   *
   * @param delays which parcels take longer than drawn; null if none does
   */
  ExploringShard(
      EngineSettings settings,
      ShardLayout layout,
      Network network,
      Function<String, Metrics> metrics,
      @Nullable Delays delays) {
    super(0, settings, layout, network, metrics);
    Schedule schedule = settings.schedule();
    this.scope = schedule == null ? Schedule.Scope.ALL : schedule.scope();
    this.delays = delays;
  }

  /** Starts recording messages. */
  final Tape startTape() {
    Tape fresh = new Tape(programHosts);
    tape = fresh;
    // The hosts have booted already, in this same instant.
    flights.keySet().forEach(this::noteSent);
    queue().forEach(this::noteSent);
    return fresh;
  }

  private Tape.Turn tapedTurn() {
    return new Tape.Turn(causeHost(), causeTurn());
  }

  private void noteSent(Event event) {
    if (tape != null && event instanceof Message message) {
      tape.sent(message, nowNanos());
    }
  }

  @Override
  void send(HostRuntime host, Parcel parcel, long timeNanos) {
    noteSent(parcel); // observations and commands cross no link
    super.send(host, parcel, timeNanos);
  }

  @Override
  final void lostAtSender(Message message, String reason) {
    noteSent(message);
    lost(message, reason);
  }

  @Override
  final void lost(Message message, String reason) {
    if (tape != null) {
      tape.lost(message, reason);
    }
  }

  @Override
  final void copied(Message original, Message copy) {
    if (tape != null) {
      tape.copied(original, copy, nowNanos());
    }
  }

  @Override
  final void noted(ProcessQueue process, Tape.Kind kind, Supplier<String> text) {
    if (tape != null) {
      tape.noted(nowNanos(), process.description(), kind, text.get(), tapedTurn());
    }
  }

  @Override
  final void published(PublishedState state) {
    if (tape != null) {
      tape.published(state, tapedTurn());
    }
  }

  @Override
  final void carry(HostRuntime host, Parcel parcel, long delayNanos) {
    noteSent(parcel);
    if (!scope.contains(nowNanos(), host.info().entry(), entryOf(parcel.to().host()))) {
      send(host, parcel, nowNanos() + delayNanos);
      return;
    }
    boolean onOneHost = parcel.to().hostKey() == host.key();
    Network network = transport().network();
    Hop hop =
        network.impairsProcesses() && parcel instanceof Message message
            ? transport().hop(message)
            : null;
    Window window =
        onOneHost && hop == null
            ? network.loopbackWindow()
            : network.window(host.linkEnd(), transport().endOf(parcel.to()), hop);
    long drawn = nowNanos() + delayNanos;
    // With an unbounded distribution, 1 draw in 10,000 exceeds the window.
    long earliest = Math.min(drawn, nowNanos() + window.leastNanos());
    long latest = Math.max(drawn, nowNanos() + window.mostNanos());
    carry(host, parcel, drawn, new Span(sent++, earliest, latest));
  }

  @Override
  final boolean watchesArrivals() {
    return true;
  }

  private String entryOf(String host) {
    LinkEnd end = directory().end(host);
    return end == null ? "" : end.host().entry();
  }

  /** When a parcel may arrive, and its number. */
  record Span(long number, long earliestNanos, long latestNanos) {}

  /** Sends a parcel on its way. */
  void carry(HostRuntime host, Parcel parcel, long drawnNanos, Span span) {
    long arrival =
        delays == null ? drawnNanos : delays.arrivalNanos(drawnNanos, span.latestNanos());
    hold(
        new Flight(
            parcel, host, span.number(), arrival, span.earliestNanos(), span.latestNanos(), 0));
    send(host, parcel, arrival);
  }

  /** Tracks a parcel as in flight. */
  final void hold(Flight flight) {
    flights.put(flight.parcel(), flight);
    byEarliest.add(flight);
  }

  @Override
  Event takeNext() {
    Event event = super.takeNext();
    Flight flight = flights.remove(event);
    if (flight != null) {
      land(flight, event.timeNanos());
    }
    arrived(event, event.timeNanos());
    return event;
  }

  final void arrived(Event event, long timeNanos) {
    if (tape != null && !tape.isOn(timeNanos)) {
      tape = null;
    }
    if (tape != null && event instanceof Message message) {
      tape.arrived(message, timeNanos);
    }
  }

  @Override
  void record(RecordedEvent event) {
    super.record(event);
    if (tape != null) {
      tape.happened(event, tapedTurn());
    }
  }

  /** Records a new value of a host's gauge on the tape, if there is one. */
  final void showed(String host, String gauge, String value) {
    if (tape != null) {
      tape.showed(nowNanos(), host, gauge, value, tapedTurn());
    }
  }

  /** Records an arrival, and counts a choice if another parcel could have arrived instead. */
  final void land(Flight flight, long timeNanos) {
    flights.remove(flight.parcel());
    byEarliest.remove(flight);
    if (!byEarliest.isEmpty() && byEarliest.first().earliestNanos() <= timeNanos) {
      choices++;
    }
  }

  @Override
  void handling(ProcessQueue process, Message message) {
    super.handling(process, message);
    HostRuntime host = process.host();
    if (host != null && tape != null && !process.isHostActor()) {
      tape.handled(process.description(), message, tapedTurn(), nowNanos());
    }
    if (host != null && !process.isHostActor() && scope.isAmong(host.info().entry())) {
      long from = message.from == null ? 0 : message.from.key();
      long what = Hash64.combine(process.traceKey() + process.typeOf(message).hash(), from);
      orders.merge(host.key(), what, Hash64::combine);
    }
  }

  /** Returns the scheduling statistics so far. */
  final ScheduleCounts counts() {
    long order = 0;
    for (Map.Entry<Long, Long> host : orders.entrySet()) {
      order = Hash64.combine(Hash64.combine(order, host.getKey()), host.getValue());
    }
    return new ScheduleCounts(sent, choices, order);
  }
}
