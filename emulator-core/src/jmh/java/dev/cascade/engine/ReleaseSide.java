package dev.cascade.engine;

import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** One build's engine for {@link ReleaseRatio}, which can share only the JDK's types with it. */
public final class ReleaseSide implements IntConsumer, Supplier<String> {
  private final int hosts;
  private final Engine engine;

  public ReleaseSide(int hosts) {
    this.hosts = hosts;
    this.engine = GossipWorld.engine(hosts, 1);
  }

  /** Handles about this many messages. */
  @Override
  public void accept(int messages) {
    engine.runUntil(engine.nowNanos() + GossipWorld.nanosFor(messages, hosts));
    if (engine.failure() != null) {
      throw new IllegalStateException(engine.failure().toString(), engine.failure().cause());
    }
  }

  /** Ends the run, and returns its trace hash. */
  @Override
  public String get() {
    try (engine) {
      return engine.traceHash();
    }
  }
}
