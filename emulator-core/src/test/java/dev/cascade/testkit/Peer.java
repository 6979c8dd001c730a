package dev.cascade.testkit;

import static dev.cascade.testkit.protocols.Actors.actor;

import dev.cascade.history.Invocation;
import dev.cascade.node.Address;
import dev.cascade.node.BufferedDisk;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** A process of a small test system. It gets {@link #START} at each boot, and then ticks. */
final class Peer {
  static final String START = "start";
  static final String TICK = "tick";
  static final Address SERVER = Address.of("server-1", "server");
  static final BiConsumer<Peer, Object> IDLE = (peer, message) -> {};

  record Note(String text, int number, Address from) implements WireMessage {}

  final Env<Object> env;
  final TimerScheduler<Object> timers;
  final BufferedDisk<Object> disk;
  final boolean isRestarted;
  final Map<Integer, Invocation<?>> open = new TreeMap<>();
  int count;

  private Peer(Env<Object> env, TimerScheduler<Object> timers) {
    this.env = env;
    this.timers = timers;
    this.disk = env.bufferedDisk(Disk.Lifetime.MACHINE);
    this.isRestarted = env.monotonicNanos() > 0;
  }

  /** Six seconds of servers and clients, with ten ticks a second. */
  static Emulation system(
      int servers, BiConsumer<Peer, Object> server, int clients, BiConsumer<Peer, Object> client) {
    return Emulation.of(
        Scenario.named("peers")
            .duration(Duration.ofSeconds(6))
            .entry(entry("server", servers, server))
            .entry(entry("client", clients, client)));
  }

  private static TopologyEntry<?> entry(String name, int hosts, BiConsumer<Peer, Object> turn) {
    return Processes.<Object>process(
        name,
        hosts,
        env ->
            actor(
                timers -> {
                  Peer peer = new Peer(env, timers);
                  timers.startTimerWithFixedDelay(TICK, Duration.ofMillis(100));
                  turn.accept(peer, START);
                  return message -> turn.accept(peer, message);
                }));
  }

  void send(Address to, String text, int number) {
    env.send(to, new Note(text, number, env.self()));
  }

  int stored(String file) {
    return disk.read(file, Integer.class).orElse(0);
  }

  /** The warnings of a search that passes. */
  static String warningsOf(FaultSearchAssert search, int runs) {
    return String.join("\n", search.passing(runs).coverage().warnings());
  }
}
