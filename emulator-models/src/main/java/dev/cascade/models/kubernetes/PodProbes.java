package dev.cascade.models.kubernetes;

import dev.cascade.models.http.HttpChecker;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Runs the probes of a node's pods: only the startup probe until it passes, then readiness and
 * liveness probes.
 */
final class PodProbes {
  private final Env<Kubelet.Command> env;
  private final long bornNanos;

  /**
   * Probes of a kubelet.
   *
   * @param bornNanos when the kubelet started
   */
  PodProbes(Env<Kubelet.Command> env, long bornNanos) {
    this.env = env;
    this.bornNanos = bornNanos;
  }

  /** Starts probing a pod's main container, whether or not its program listens yet. */
  void begin(LocalPod pod) {
    ProbeConfig startup = pod.spec.template().startupProbe();
    if (startup == null) {
      probe(pod, Prober.Purpose.READINESS, pod.spec.template().readiness());
      probe(pod, Prober.Purpose.LIVENESS, pod.spec.template().liveness());
    } else {
      probe(pod, Prober.Purpose.STARTUP, startup);
    }
  }

  /** Switches from the passed startup probe to the other probes; readiness is probed at once. */
  void started(LocalPod pod) {
    stop(pod);
    probe(pod, Prober.Purpose.READINESS, pod.spec.template().readiness(), Duration.ZERO);
    probe(pod, Prober.Purpose.LIVENESS, pod.spec.template().liveness());
  }

  void stop(LocalPod pod) {
    pod.probers.forEach(env.context()::stop);
    pod.probers.clear();
  }

  private void probe(LocalPod pod, Prober.Purpose purpose, @Nullable ProbeConfig probe) {
    if (probe != null) {
      probe(pod, purpose, probe, untilFirst(pod, purpose, probe));
    }
  }

  private void probe(
      LocalPod pod,
      Prober.Purpose purpose,
      @Nullable ProbeConfig probe,
      @Nullable Duration untilFirst) {
    if (probe == null) {
      return;
    }
    ActorRef<Kubelet.Command> kubelet = env.context().getSelf();
    String name = pod.spec.name();
    int attempt = pod.attempt;
    ProcessSpec<HttpChecker.Command> spec =
        Prober.spec(
            Address.of(env.host().name(), Kubelet.process(name)),
            purpose,
            probe,
            untilFirst,
            passes -> kubelet.tell(new Kubelet.Judged(name, attempt, purpose, passes)));
    pod.probers.add(env.spawn(purpose.word() + "-" + name + "-" + attempt, spec));
  }

  /**
   * Returns the delay to the first probe; null for a random phase. A running container is probed at
   * once (since Kubernetes 1.21), unless its pod arrived at a newly started kubelet, which spreads
   * probes over a period so that they do not coincide (prober/worker.go). Liveness probes keep the
   * phase they had before the container ran.
   */
  private @Nullable Duration untilFirst(LocalPod pod, Prober.Purpose purpose, ProbeConfig probe) {
    boolean isSpread = pod.attempt == 1 && pod.arrivedNanos - bornNanos < probe.period().toNanos();
    return purpose == Prober.Purpose.LIVENESS || isSpread
        ? null
        : probe.untilNext(Duration.ofNanos(env.monotonicNanos() - pod.startedNanos));
  }
}
