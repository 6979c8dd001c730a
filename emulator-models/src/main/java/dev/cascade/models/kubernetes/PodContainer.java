package dev.cascade.models.kubernetes;

import dev.cascade.node.Env;
import dev.cascade.node.Exit;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.RestartBackoff;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** One container of a pod: its current process, and the back-off of its restarts. */
final class PodContainer {
  enum Role {
    INIT,
    SIDECAR,
    PROGRAM
  }

  enum State {
    /** Never started. */
    NEW,
    /** Started, but its start script waits for the pod's program. */
    WAITING,
    /** Running, as far as the kubelet has seen. */
    RUNNING,
    /** Exited or killed. */
    ENDED,
    /** A real init container that has succeeded. */
    COMPLETED
  }

  private final Env<PodActor.Command> env;
  private final int index;
  private final Role role;
  private final String name;
  private final String process;
  private final RestartBackoff backoff;
  private final RestartBackoff pullBackoff;

  private State state = State.NEW;
  private @Nullable String current;
  private int run;
  private int restarts;
  private long startedNanos;

  /**
   * Creates a container that has not started.
   *
   * @param index its place in the pod's start order
   * @param process the name of its process on the node
   */
  PodContainer(
      Env<PodActor.Command> env,
      NodeConfig node,
      int index,
      Role role,
      String name,
      String process) {
    this.env = env;
    this.index = index;
    this.role = role;
    this.name = name;
    this.process = process;
    this.backoff = new RestartBackoff(node.restartBackoff(), node.restartBackoffMax());
    this.pullBackoff = new RestartBackoff(node.restartBackoff(), node.restartBackoffMax());
  }

  /** Starts its process. */
  void start(ProcessSpec<?> spec) {
    start(process, spec);
  }

  /** Starts another process in its place, or replaces the one that runs. */
  void start(String next, ProcessSpec<?> spec) {
    if (current == null) {
      startedNanos = env.monotonicNanos();
    }
    kill();
    state = State.RUNNING;
    current = next;
    env.control().start(next, spec.onExit(listener()));
  }

  /** Takes over the process that an earlier kubelet started; false if it does not run. */
  boolean adopt() {
    boolean runs = env.control().watch(process, listener());
    state = runs ? State.RUNNING : State.ENDED;
    current = runs ? process : null;
    return runs;
  }

  private Consumer<Exit> listener() {
    ActorRef<PodActor.Command> pod = env.context().getSelf();
    int watched = run;
    return exit -> {
      if (watched == run) { // the pod needs no word of a process that it has killed
        pod.tell(new PodActor.Exited(index, watched, exit));
      }
    };
  }

  /** Holds the start until the pod's program listens. */
  void await() {
    state = State.WAITING;
  }

  /** Kills its process, if it has one; messages about that process are stale from now on. */
  void kill() {
    run++;
    if (current != null) {
      state = State.ENDED;
      env.control().kill(current);
      current = null;
    }
  }

  void complete() {
    kill();
    state = State.COMPLETED;
  }

  /** Counts a restart and returns its back-off. */
  Duration nextRestart() {
    restarts++;
    return backoff.next(env.monotonicNanos());
  }

  /** The back-off after a failed pull of its image, which has the same steps. */
  Duration nextPull() {
    return pullBackoff.next(env.monotonicNanos());
  }

  /** Whether its own process runs, and not a program's startup work. */
  boolean listens() {
    return process.equals(current);
  }

  /** Whether its process is stopped, and so handles no signal but SIGKILL. */
  boolean isPaused() {
    return current != null && env.control().isPaused(current);
  }

  boolean is(State expected) {
    return state == expected;
  }

  int index() {
    return index;
  }

  Role role() {
    return role;
  }

  String name() {
    return name;
  }

  String process() {
    return process;
  }

  /** Identifies the current process in messages. */
  int run() {
    return run;
  }

  int restarts() {
    return restarts;
  }

  long startedNanos() {
    return startedNanos;
  }
}
