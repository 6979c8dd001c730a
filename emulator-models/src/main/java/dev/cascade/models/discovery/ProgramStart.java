package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Env;
import dev.cascade.node.Observation;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.internal.ProgramEnv;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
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

  /** Holds back the messages by which an actor begins work of its own. */
  public static final class Gate<C> {
    private final Set<C> deferred = new LinkedHashSet<>(0);
    private boolean isClosed;

    public Gate(Env<C> env) {
      ActorRef<C> owner = env.context().getSelf();
      isClosed =
          await(
              env,
              () -> {
                isClosed = false;
                deferred.forEach(owner::tell);
              });
    }

    /**
     * Whether programs still start. If so, the actor gets the message afterwards, equal ones once.
     */
    public boolean defers(C due) {
      if (isClosed) {
        deferred.add(due);
      }
      return isClosed;
    }
  }

  private enum PollDue {
    INSTANCE
  }

  private final Env<Object> env;
  private final Runnable whenReady;
  private final Map<Address, Integer> unanswered = new TreeMap<>();

  /** Whether the start may be long over, as no program has said otherwise; it then waits less. */
  private boolean isLate;

  private ProgramStart(Env<Object> env, Runnable whenReady) {
    this.env = env;
    this.whenReady = whenReady;
    this.isLate = env.monotonicNanos() > 0;
    ((ProgramEnv) env).jvmPrograms().forEach(program -> unanswered.put(program, 0));
  }

  /**
   * Starts a child that waits.
   *
   * @param whenReady runs in the child's turn
   * @return false if there is nothing to wait for; the callback then never runs
   */
  public static boolean await(Env<?> parent, Runnable whenReady) {
    if (((ProgramEnv) parent).jvmPrograms().isEmpty()) {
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
      isLate &= !answer.isStarting();
      return isLate && unanswered.isEmpty() ? finish() : Behaviors.same();
    }
    unanswered.values().removeIf(count -> count == (isLate ? 1 : UNANSWERED_MAX));
    if (unanswered.isEmpty()) {
      return finish();
    }
    unanswered.replaceAll((program, count) -> count + 1);
    unanswered.keySet().forEach(program -> env.send(program, new Probe(env.self(), false)));
    return Behaviors.same();
  }

  private Behavior<Object> finish() {
    whenReady.run();
    return Behaviors.stopped();
  }
}
