package dev.cascade.models.kubernetes;

import dev.cascade.models.http.HttpChecker;
import dev.cascade.models.kubernetes.Prober.Purpose;
import dev.cascade.node.Env;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The probes of a pod's program, or of a sidecar, and their verdict: only the startup probe until
 * it passes, then the readiness and liveness probes.
 */
final class PodProbes {
  private final Env<PodActor.Command> env;
  private final PodSpec pod;
  private final @Nullable String ip;
  private final PodContainer container;
  private final ContainerSettings settings;

  /** Time from the kubelet's start to the pod's arrival. */
  private final long arrivedAfterNanos;

  private final Map<Purpose, ActorRef<HttpChecker.Command>> probers = new EnumMap<>(Purpose.class);

  /** Numbers the sets of probers, so that the verdict of a stopped one is recognised. */
  private int round;

  private boolean passes;

  /** Whether the startup probe has passed, if there is one. */
  private boolean hasStarted;

  /** Whether it is a real program of a warm start, which counts as passing until it is probed. */
  private boolean isWarm;

  /** Whether the pod has been deleted. */
  private boolean isTerminating;

  /** When the container started; null if it is older than the kubelet, and past its delays. */
  private @Nullable Long startedNanos;

  /** Creates probes that do not run yet. */
  PodProbes(
      Env<PodActor.Command> env,
      PodSpec pod,
      PodContainer container,
      ContainerSettings settings,
      PodHost host) {
    this.env = env;
    this.pod = pod;
    this.container = container;
    this.settings = settings;
    this.arrivedAfterNanos = env.monotonicNanos() - host.bornNanos();
    this.ip = host.programs().addressOf(pod);
  }

  /** Starts probing the program's new container, whether or not the program listens yet. */
  void begin() {
    startedNanos = env.monotonicNanos();
    beginFirst();
  }

  /** Starts probing a container that an earlier kubelet started. */
  void beginAsAdopted() {
    beginFirst();
  }

  /**
   * Starts probing a program that has passed all its probes before the run. A real one must still
   * start, and may wait for others; no probe may count that.
   *
   * @param holdsOthers whether other containers wait for its startup probe, which must then run
   */
  void beginAsPassing(boolean holdsOthers) {
    passes = true;
    if (settings.real().isEmpty() || settings.probes().isEmpty()) {
      beginRegular(true, true);
    } else {
      isWarm = true;
      hasStarted = !holdsOthers || settings.startupProbe() == null;
    }
  }

  /**
   * Begins the probes of a warm start's real program. One without a port cannot have passed any.
   */
  void booted(boolean hasPort) {
    if (!isWarm) {
      return;
    } else if (!hasPort) {
      stop();
      begin();
    } else if (hasStarted) {
      isWarm = false;
      beginRegular(true, true);
    } else {
      probe(Purpose.STARTUP, settings.startupProbe(), false, null);
    }
  }

  boolean hasStarted() {
    return hasStarted;
  }

  private void beginFirst() {
    if (container.role() == PodContainer.Role.PROGRAM) {
      env.metrics().counter(PodDocumentation.STARTS, "service", pod.service()).increment();
    }
    ProbeConfig startup = settings.startupProbe();
    ProbeConfig readiness = settings.readiness();
    if (startup != null) {
      probe(Purpose.STARTUP, startup, isSpread(startup), null);
    } else {
      beginRegular(readiness != null && isSpread(readiness), false);
    }
  }

  /** Liveness probes keep the random phase that they had before the container ran. */
  private void beginRegular(boolean spreadsReadiness, boolean isReady) {
    ProbeConfig readiness = settings.readiness();
    hasStarted = true;
    passes = readiness == null || isReady;
    probe(Purpose.READINESS, readiness, spreadsReadiness, isReady);
    probe(Purpose.LIVENESS, settings.liveness(), true, true);
  }

  /** Whether a verdict calls for a restart of the program. */
  boolean isFatal(PodActor.Judged judged) {
    return !isTerminating
        && judged.round() == round
        && judged.purpose() != Purpose.READINESS
        && !judged.passes();
  }

  /** Records a verdict. After a passed startup probe, readiness is due at once. */
  void record(PodActor.Judged judged) {
    if (judged.round() != round) {
      return;
    }
    if (judged.purpose() == Purpose.READINESS) {
      passes = judged.passes();
    } else if (judged.purpose() == Purpose.STARTUP && judged.passes()) {
      boolean wasPassing = isWarm;
      stop();
      beginRegular(wasPassing, wasPassing);
    }
  }

  /** Whether the probes allow the pod to be ready. */
  boolean pass() {
    return passes;
  }

  /** A deleted pod keeps its readiness probe (SyncTerminatingPod in pkg/kubelet/kubelet.go). */
  void stopLivenessAndStartup() {
    isTerminating = true;
    Stream.of(Purpose.LIVENESS, Purpose.STARTUP)
        .map(probers::remove)
        .filter(Objects::nonNull)
        .forEach(env.context()::stop);
  }

  void stop() {
    probers.values().forEach(env.context()::stop);
    probers.clear();
    passes = false;
    hasStarted = false;
    isWarm = false;
    round++;
  }

  private void probe(
      Purpose purpose, @Nullable ProbeConfig config, boolean isSpread, @Nullable Boolean before) {
    if (config == null || (isTerminating && purpose != Purpose.READINESS)) {
      return;
    }
    ActorRef<PodActor.Command> self = env.context().getSelf();
    int of = round;
    Prober.Probe probe =
        new Prober.Probe(
            pod, container.process(), ip, purpose, config, delayLeft(config), isSpread, before);
    probers.put(
        purpose,
        env.spawn(
            (container.role() == PodContainer.Role.PROGRAM ? "" : container.name() + "-")
                + purpose.word()
                + "-"
                + (round + 1),
            Prober.spec(
                probe,
                verdict ->
                    self.tell(new PodActor.Judged(container.index(), of, purpose, verdict)))));
  }

  /** Each initialDelay counts from the container's start (doProbe in prober/worker.go). */
  private Duration delayLeft(ProbeConfig probe) {
    if (startedNanos == null) {
      return Duration.ZERO;
    }
    Duration left = probe.initialDelay().minusNanos(env.monotonicNanos() - startedNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  /**
   * Whether the first probe has a random phase. A running container is probed at once (since
   * Kubernetes 1.21), unless its pod arrived at a newly started kubelet, which spreads probes over
   * a period so that they do not coincide (prober/worker.go).
   */
  private boolean isSpread(ProbeConfig probe) {
    return container.restarts() == 0 && arrivedAfterNanos < probe.period().toNanos();
  }
}
