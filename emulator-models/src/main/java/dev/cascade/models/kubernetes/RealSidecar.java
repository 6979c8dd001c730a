package dev.cascade.models.kubernetes;

import dev.cascade.models.program.ProgramPods;
import dev.cascade.node.Env;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Probes and stops a sidecar that runs a real program, for its {@link PodActor}. */
final class RealSidecar {
  /** The steps of a sidecar's stop. */
  enum Step {
    HOOK_ENDED,
    SIGKILL
  }

  final PodContainer container;
  final PodProbes probes;
  final boolean endsLast;
  final boolean runsOnce;
  private final Env<PodActor.Command> env;
  private final TimerScheduler<PodActor.Command> timers;
  private final PodSpec pod;
  private final @Nullable String ip;
  final ContainerSettings settings;

  /** The probe that it has failed, while it stops for that. */
  private Prober.@Nullable Purpose failed;

  private boolean isStopping;
  private boolean hasHookEnded;
  private boolean mayEnd;

  RealSidecar(
      Env<PodActor.Command> env,
      TimerScheduler<PodActor.Command> timers,
      PodHost host,
      PodSpec pod,
      PodContainer container,
      SidecarConfig config) {
    this.env = env;
    this.timers = timers;
    this.pod = pod;
    this.container = container;
    this.settings = ContainerSettings.of(pod.service(), config);
    this.probes = new PodProbes(env, pod, container, settings, host);
    this.ip = host.programs().addressOf(pod);
    this.runsOnce = config.extras().runsOnce();
    this.endsLast = config.extras().endsLast();
  }

  boolean runs() {
    return container.is(PodContainer.State.RUNNING);
  }

  /** Whether the pod's later containers must wait for its startup probe, or its success. */
  boolean holdsOthers() {
    return runsOnce
        ? !container.is(PodContainer.State.COMPLETED)
        : endsLast && !probes.hasStarted();
  }

  /** Stops it for a restart, if a verdict calls for that. */
  void judged(PodActor.Judged judged, Duration grace) {
    if (probes.isFatal(judged) && !isStopping) {
      failed = judged.purpose();
      beginStop(grace);
      schedule(Step.SIGKILL, PodActor.untilKill(grace, hookTime(grace)));
      allowEnd();
    } else {
      probes.record(judged);
    }
  }

  /** Runs its preStop hook, unless that has begun. */
  void beginStop(Duration grace) {
    if (isStopping || !runs()) {
      return;
    }
    isStopping = true;
    PreStopRequest hook = settings.preStopRequest();
    if (hook == null || grace.isZero()) {
      schedule(Step.HOOK_ENDED, hookTime(grace));
    } else {
      hook.send(env, pod, container.process(), ip, grace, due(Step.HOOK_ENDED));
    }
  }

  private Duration hookTime(Duration grace) {
    return Collections.min(List.of(settings.preStop(), grace));
  }

  /** Sends the SIGTERM, at the latest when its hook has ended. */
  void allowEnd() {
    mayEnd = true;
    if (hasHookEnded) {
      ProgramPods.terminate(env, container.process());
    }
  }

  void hookEnded() {
    hasHookEnded = true;
    if (mayEnd) {
      allowEnd();
    }
  }

  /** Notes that its process has ended, and returns the failed probe, if one was the reason. */
  Optional<String> ended() {
    Optional<String> reason = Optional.ofNullable(failed).map(Prober.Purpose::word);
    failed = null;
    isStopping = false;
    hasHookEnded = false;
    mayEnd = false;
    probes.stop();
    return reason;
  }

  private PodActor.SidecarDue due(Step step) {
    return new PodActor.SidecarDue(container.index(), container.run(), step);
  }

  private void schedule(Step step, Duration wait) {
    timers.startSingleTimer(due(step), due(step), wait);
  }
}
