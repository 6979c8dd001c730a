package dev.cascade.models.kubernetes;

import dev.cascade.models.http.HttpChecker;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** A pod as its kubelet knows it. */
final class LocalPod {
  final PodSpec spec;

  /** The process of its program. */
  final String process;

  final RestartBackoff backoff;
  final List<ActorRef<HttpChecker.Command>> probers = new ArrayList<>();

  /** When this kubelet first heard of it. */
  final long arrivedNanos;

  /** When its program's container was started, whether the program listens yet or not. */
  long startedNanos;

  /** Number of container starts so far; timers of earlier attempts are stale. */
  int attempt;

  /** Containers that have been started: first the sidecars, then the program. */
  int started;

  /** Whether the node's daemon is starting a container; stopping the pod waits for that. */
  boolean starting;

  /** Whether its program is doing startup work and does not listen yet. */
  boolean startingUp;

  /** Whether its startup probe has succeeded. */
  boolean isPastStartupProbe;

  /** Whether its program has ever listened. */
  boolean hasListened;

  boolean running;
  boolean ready;

  /** Whether the pod is terminating. */
  boolean stopping;

  /** Whether only its agents are left, which tell their pool that they leave. */
  boolean leaving;

  /** Whether its container got a SIGTERM because it failed its liveness or startup probe. */
  boolean killing;

  LocalPod(PodSpec spec, NodeConfig config, long nowNanos) {
    this.spec = spec;
    this.process = Kubelet.process(spec.name());
    this.arrivedNanos = nowNanos;
    this.backoff = new RestartBackoff(config.restartBackoff(), config.restartBackoffMax());
  }

  /** Returns the pod's startup progress as a metric label. */
  String progress() {
    if (hasListened) {
      return "program";
    }
    return started > 0 ? "sidecars" : "nothing";
  }

  /** Whether nothing is left to start. */
  boolean hasStarted() {
    return startingUp || running;
  }
}
