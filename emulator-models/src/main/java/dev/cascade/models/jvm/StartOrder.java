package dev.cascade.models.jvm;

import dev.cascade.engine.check.ProgramLife;
import dev.cascade.jvm.os.Timers;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Env;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Holds a program's first start back until those that it may need are ready. */
final class StartOrder {
  /** The time between two questions to a program that is not ready. */
  private static final long POLL_NANOS = 250_000_000;

  /** Each waits for the earlier ones. */
  private enum Rank {
    INFRASTRUCTURE,
    SERVER,
    CLIENT
  }

  /** Asks whether a program is ready, or says that it is. */
  record Probe(Address from, boolean isAnswer) implements WireMessage {
    @Override
    public Caption caption() {
      return Caption.HIDDEN;
    }
  }

  private final Env<Object> env;
  private final Timers timers;
  private final SortedSet<Address> awaited;

  StartOrder(Env<Object> env, Timers timers, List<Address> awaited) {
    this.env = env;
    this.timers = timers;
    this.awaited = new TreeSet<>(awaited);
  }

  private static Rank rankOf(JvmConfig config) {
    JvmConfig.ReadyWhen when = config.sign();
    return when == null ? Rank.CLIENT : when.infrastructure() ? Rank.INFRASTRUCTURE : Rank.SERVER;
  }

  static List<Address> awaitedBy(JvmConfig config, Surroundings others) {
    List<Address> all = new ArrayList<>();
    Map<String, JvmConfig> programs = new TreeMap<>(others.configs(JvmConfig.class));
    others
        .configs(ProgramAdapter.Config.class)
        .forEach(
            (entry, other) -> {
              JvmConfig own = other.jvm();
              if (own != null) {
                programs.put(entry, own);
              }
            });
    programs.forEach(
        (entry, other) -> {
          if (rankOf(other).compareTo(rankOf(config)) < 0) {
            for (int number = 1; number <= others.replicas(entry); number++) {
              all.add(Address.of(entry + "-" + number, entry));
            }
          }
        });
    return List.copyOf(all);
  }

  void await(ProgramLife life, Runnable start) {
    if (awaited.isEmpty()) {
      start.run();
      return;
    }
    String host = awaited.first().host();
    life.down(env.monotonicNanos(), false, () -> "It waits until %s is ready.".formatted(host));
    awaited.forEach(one -> env.send(one, new Probe(env.self(), false)));
    timers.after(POLL_NANOS, () -> await(life, start));
  }

  void handle(Probe probe, ProgramLife life) {
    if (probe.isAnswer()) {
      awaited.remove(probe.from());
    } else if (life.wasReady()) {
      env.send(probe.from(), new Probe(env.self(), true));
    }
  }
}
