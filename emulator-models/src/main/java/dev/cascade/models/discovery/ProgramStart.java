package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Env;
import dev.cascade.node.Observation;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Waits at the start of a run until each JVM program with a sign of readiness is ready. No API. */
public final class ProgramStart {
  /** Time between probes. The wait ends that long after the last one, so health checks can pass. */
  private static final Duration POLL = Duration.ofMillis(250);

  /**
   * Unanswered probes after which a step must have stopped a program; a guess, above a round trip.
   */
  private static final int UNANSWERED_MAX = 8;

  /** Asks a program whether it is still starting, or answers that. */
  public record Probe(Address from, boolean isStarting) implements Observation {
    @Override
    public Caption caption() {
      return Caption.HIDDEN;
    }
  }

  private enum PollDue {
    INSTANCE
  }

  private final Env<Object> env;
  private final Runnable whenReady;
  private final Map<Address, Integer> unanswered = new TreeMap<>();

  private ProgramStart(Env<Object> env, Runnable whenReady) {
    this.env = env;
    this.whenReady = whenReady;
    env.jvmPrograms().forEach(program -> unanswered.put(program, 0));
  }

  /**
   * Starts a child that waits.
   *
   * @param whenReady runs in the child's turn
   * @return false if there is nothing to wait for; the callback then never runs
   */
  public static boolean await(Env<?> parent, Runnable whenReady) {
    if (parent.monotonicNanos() > 0 || parent.jvmPrograms().isEmpty()) {
      return false;
    }
    parent.spawn(
        "program-start",
        ProcessSpec.<Object>of(
            env ->
                Behaviors.withTimers(
                    timers -> {
                      timers.startTimerWithFixedDelay(PollDue.INSTANCE, Duration.ZERO, POLL);
                      return Behaviors.receiveMessage(new ProgramStart(env, whenReady)::handle);
                    })));
    return true;
  }

  private Behavior<Object> handle(Object message) {
    if (message instanceof Probe answer) {
      unanswered.computeIfPresent(
          answer.from(), (program, count) -> answer.isStarting() ? 0 : null);
      return Behaviors.same();
    }
    unanswered.values().removeIf(count -> count == UNANSWERED_MAX);
    if (unanswered.isEmpty()) {
      whenReady.run();
      return Behaviors.stopped();
    }
    unanswered.replaceAll((program, count) -> count + 1);
    unanswered.keySet().forEach(program -> env.send(program, new Probe(env.self(), false)));
    return Behaviors.same();
  }
}
