package dev.cascade.testkit;

import dev.cascade.history.Invocation;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A process of a small test system. It gets {@link #START} at each boot, and then ticks. */
final class Peer extends ProtocolProcess {
  static final String START = "start";
  static final String TICK = "tick";
  static final Address SERVER = Address.of("server-1", "server");
  static final BiConsumer<Peer, Object> IDLE = (peer, message) -> {};

  record Note(String text, int number, Address from) implements WireMessage {}

  private final BiConsumer<Peer, Object> turn;
  final Map<Integer, Invocation<?>> open = new TreeMap<>();
  boolean isRestarted;
  int count;

  private Peer(BiConsumer<Peer, Object> turn) {
    this.turn = turn;
  }

  /** Six seconds of servers and clients, with ten ticks a second. */
  static Emulation system(
      int servers, BiConsumer<Peer, Object> server, int clients, BiConsumer<Peer, Object> client) {
    return Emulation.of(
        Scenario.named("peers")
            .duration(Duration.ofSeconds(6))
            .entry(Processes.of("server", servers, () -> new Peer(server)))
            .entry(Processes.of("client", clients, () -> new Peer(client))));
  }

  @Override
  protected void onStart() {
    isRestarted = env().monotonicNanos() > 0;
    every(Duration.ofMillis(100), TICK);
    onMessage(START);
  }

  @Override
  protected void onMessage(Object message) {
    turn.accept(this, message);
  }

  void send(Address to, String text, int number) {
    env().send(to, new Note(text, number, env().self()));
  }

  int stored(String file) {
    return disk().read(file, Integer.class).orElse(0);
  }

  /** The warnings of a search that passes. */
  static String warningsOf(FaultSearchAssert search, int runs) {
    return String.join("\n", search.passing(runs).coverage().warnings());
  }
}
