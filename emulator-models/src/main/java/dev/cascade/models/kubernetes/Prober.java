package dev.cascade.models.kubernetes;

import static dev.cascade.node.Purpose.HEALTH_CHECK;
import static java.util.Objects.requireNonNullElse;

import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.http.HttpChecker;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.PortCheck;
import dev.cascade.models.program.ProgramPods;
import dev.cascade.models.service.Server;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Handshake;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.property.Result;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Probes a program for one purpose, and tells the pod when the verdict changes. */
final class Prober extends HttpChecker<Prober.ProbeDue, Prober.Probed> {
  enum ProbeDue implements Command {
    INSTANCE
  }

  record Probed(Outcome outcome) implements Result {}

  /** The question that a probe answers. */
  enum Purpose {
    /** Whether the program has started. */
    STARTUP,
    /** Whether the pod may receive requests. */
    READINESS,
    /** Whether the container may keep running. */
    LIVENESS;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One probe of a pod.
   *
   * @param process that of its container
   * @param ip null for a modelled pod
   * @param delay the rest of its initialDelay
   * @param isSpread whether its period has a random phase; otherwise the period begins now
   * @param before its verdict until a threshold is reached; null for none
   */
  record Probe(
      PodSpec pod,
      String process,
      @Nullable String ip,
      Purpose purpose,
      ProbeConfig config,
      Duration delay,
      boolean isSpread,
      @Nullable Boolean before) {}

  private final Address pod;
  private final ContainerExec exec;
  private final PodCall first;
  private final Purpose purpose;
  private final ProbeConfig config;
  private final Consumer<Boolean> verdict;

  private final ProbeState state;
  private boolean isProbing;
  private boolean isDue;

  /** When the present probe times out, and how often it has been redirected. */
  private long deadlineNanos;

  private int redirects;
  private PodCall call;

  private Prober(
      Env<Command> env, Probe probe, Consumer<Boolean> verdict, TimerScheduler<Command> timers) {
    super(env, ProbeDue.class, Probed.class);
    Heartbeats.charge(env, ProbeDue.class);
    this.pod = Address.of(env.host().name(), probe.pod().process());

    this.purpose = probe.purpose();
    this.config = probe.config();
    this.first =
        PodCall.of(
            probe.pod(),
            config.extras().command().isEmpty() ? probe.ip() : null, // a command needs no port
            "probe",
            config.extras().port(),
            requireNonNullElse(config.path(), Server.GRPC_HEALTH),
            config.extras().headers());
    this.call = first;
    this.exec =
        new ContainerExec(probe.process(), config.extras().command(), config.timeout(), false);
    this.verdict = verdict;
    this.state = new ProbeState(config, probe.before());
    if (config.type() == ProbeConfig.Type.EXEC && exec.command().isEmpty()) {
      env.spawn(ProbeCommand.NAME, ProbeCommand.spec(probe.pod(), config));
    }
    timers.startTimerAtFixedRate(ProbeDue.INSTANCE, untilFirst(probe), config.period());
  }

  private Duration untilFirst(Probe probe) {
    return probe.isSpread()
        ? probe.delay().plusNanos(env.random("phase").nextLong(config.period().toNanos()))
        : config.untilFirst(probe.delay());
  }

  static ProcessSpec<Command> spec(Probe probe, Consumer<Boolean> verdict) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new Prober(env, probe, verdict, timers)));
  }

  @Override
  protected Behavior<Command> onDue(ProbeDue due) {
    if (isProbing) {
      isDue = true; // deferred: a kubelet runs one such probe at a time
    } else {
      probe();
    }
    return this;
  }

  private void probe() {
    isProbing = true;
    isDue = false;
    deadlineNanos = env.monotonicNanos() + config.timeout().toNanos();
    redirects = 0;
    call = first;
    if (!exec.command().isEmpty()) {
      exec.run(
          env,
          passes ->
              new Probed(passes ? new Outcome.Reply(HttpResponse.OK) : new Outcome.Refused()));
    } else if (config.type() != ProbeConfig.Type.TCP) {
      ask();
    } else if (call.ip() != null) {
      checkPort();
    } else {
      connect();
    }
  }

  private void checkPort() {
    env.request(
        HEALTH_CHECK,
        pod,
        replyTo -> new PortCheck(call.port(), replyTo),
        timeLeft(),
        outcome ->
            new Probed(
                outcome instanceof Outcome.Reply ? new Outcome.Reply(HttpResponse.OK) : outcome));
  }

  private Duration timeLeft() {
    return Duration.ofNanos(Math.max(1, deadlineNanos - env.monotonicNanos()));
  }

  private void ask() {
    env.request(
        HEALTH_CHECK,
        config.type() == ProbeConfig.Type.EXEC ? env.self().child(ProbeCommand.NAME) : pod,
        call::request,
        timeLeft(),
        Probed::new);
  }

  /**
   * Fails at a closed port, or when a full listen queue drops the SYN. A program that refuses
   * clients at an open port has accepted their connections first, so it passes.
   */
  private void connect() {
    if (!env.control().listens(pod.process())) {
      getContext().getSelf().tell(new Probed(new Outcome.Refused()));
      return;
    }
    env.request(
        HEALTH_CHECK,
        pod,
        Handshake::new,
        config.timeout(),
        outcome ->
            new Probed(
                outcome instanceof Outcome.TimedOut
                    ? outcome
                    : new Outcome.Reply(HttpResponse.OK)));
  }

  @Override
  protected Behavior<Command> onResult(Probed probed) {
    if (call.isTls() && probed.succeeded()) {
      throw ProgramPods.refusal(
          "A probe (%s) is redirected to HTTPS at the port (%d), but probes send only plain HTTP here. Maybe exempt its path from the redirect?"
              .formatted(first.path(), call.port()));
    }
    Optional<PodCall> next;
    try {
      next = call.after(probed.response());
    } catch (IllegalArgumentException noUrl) {
      return judge(false);
    }
    if (next.isEmpty()) {
      return judge(probed.succeeded());
    } else if (++redirects == PodCall.REDIRECTS_MAX
        || (next.get().isTls() && next.get().port() == call.port())) { // which speaks no TLS
      return judge(false);
    }
    call = next.get();
    if (call.isTls()) {
      checkPort();
    } else {
      ask();
    }
    return this;
  }

  private Behavior<Command> judge(boolean success) {
    env.metrics()
        .counter(
            "kubelet_probes_total",
            "probe",
            purpose.word(),
            "result",
            success ? "successful" : "failed")
        .increment();
    isProbing = false;
    if (isDue) {
      probe();
    }
    if (state.probed(success)) {
      verdict.accept(state.isPassing());
    }
    return this;
  }
}
