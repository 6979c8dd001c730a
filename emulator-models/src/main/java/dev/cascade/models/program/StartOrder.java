package dev.cascade.models.program;

import dev.cascade.engine.PodControl;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.os.Timers;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Holds a program's first start back until those that it may need are ready. */
final class StartOrder {
  /** The time between two questions to a program that is not ready. */
  private static final long POLL_NANOS = 250_000_000;

  /**
   * The programs for which one waits.
   *
   * @param started those that need not be ready
   * @param containers the programs in pods, of which those of a warm start count
   * @param isNamed whether another names it in its dependsOn
   */
  record Place(
      List<Address> awaited, List<Address> started, List<String> containers, boolean isNamed) {
    static final Place ALONE = new Place(List.of(), List.of(), List.of(), false);
  }

  /** Asks whether a program is ready, or says that it is. */
  record Probe(Address from, boolean isAnswer) implements WireMessage {
    @Override
    public Caption caption() {
      return Caption.HIDDEN;
    }
  }

  /** The same for a program that has started. */
  record StartProbe(Address from, boolean isAnswer) implements WireMessage {
    @Override
    public Caption caption() {
      return Caption.HIDDEN;
    }
  }

  private final Env<Object> env;
  private final Timers timers;
  private final SortedSet<Address> awaited;
  private final SortedSet<Address> unstarted;

  StartOrder(Env<Object> env, Timers timers, Place place) {
    this.env = env;
    this.timers = timers;
    this.awaited = new TreeSet<>(place.awaited());
    this.unstarted = new TreeSet<>(place.started());
    place.containers().forEach(program -> awaited.addAll(PodControl.firstPods(env, program)));
  }

  void await(ProgramLife life, Runnable start) {
    if (awaited.isEmpty() && unstarted.isEmpty()) {
      start.run();
      return;
    }
    String host = PodControl.nameOf(env, (awaited.isEmpty() ? unstarted : awaited).first());
    String state = awaited.isEmpty() ? "has started" : "is ready";
    life.down(env.monotonicNanos(), false, () -> "It waits until %s %s.".formatted(host, state));
    life.streak().heldBack();
    awaited.forEach(one -> env.send(one, new Probe(env.self(), false)));
    unstarted.forEach(one -> env.send(one, new StartProbe(env.self(), false)));
    timers.after(POLL_NANOS, () -> await(life, start));
  }

  void handle(Probe probe, ProgramLife life) {
    if (probe.isAnswer()) {
      awaited.remove(probe.from());
    } else if (life.wasReady()) {
      env.send(probe.from(), new Probe(env.self(), true));
    }
  }

  void handle(StartProbe probe, ProgramLife life) {
    if (probe.isAnswer()) {
      unstarted.remove(probe.from());
    } else if (life.hasStarted()) {
      env.send(probe.from(), new StartProbe(env.self(), true));
    }
  }
}
