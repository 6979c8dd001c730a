package dev.cascade.models.kubernetes;

import dev.cascade.models.http.HttpChecker;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Probes one pod of its node for one purpose, and tells the kubelet when the verdict changes. */
final class Prober extends HttpChecker<Prober.ProbeDue, Prober.Probed> {
  enum ProbeDue implements Command {
    INSTANCE
  }

  record Probed(Outcome outcome) implements Result {}

  /** The kind of probe. */
  enum Purpose {
    /** Whether the program has started; undecided until a threshold is reached. */
    STARTUP(null),
    /** Whether the pod may receive requests; initially false. */
    READINESS(false),
    /** Whether the container may keep running; initially true. */
    LIVENESS(true);

    private final @Nullable Boolean before;

    Purpose(@Nullable Boolean before) {
      this.before = before;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Address pod;
  private final Purpose purpose;
  private final ProbeConfig config;
  private final Consumer<Boolean> verdict;

  private final ProbeState state;
  private boolean isProbing;
  private boolean isDue;

  private Prober(
      Env<Command> env,
      Address pod,
      Purpose purpose,
      ProbeConfig config,
      @Nullable Duration first,
      Consumer<Boolean> verdict,
      TimerScheduler<Command> timers) {
    super(env, ProbeDue.class, Probed.class);
    this.pod = pod;
    this.purpose = purpose;
    this.config = config;
    this.verdict = verdict;
    this.state = new ProbeState(config, purpose.before);
    timers.startTimerAtFixedRate(
        ProbeDue.INSTANCE, first == null ? inSomePhase() : first, config.period());
  }

  private Duration inSomePhase() {
    long phase = env.random("phase").nextLong(config.period().toNanos());
    return config.initialDelay().plus(Duration.ofNanos(phase));
  }

  /**
   * A prober.
   *
   * @param first time until its first probe; null for any within a period after the initialDelay
   */
  static ProcessSpec<Command> spec(
      Address pod,
      Purpose purpose,
      ProbeConfig config,
      @Nullable Duration first,
      Consumer<Boolean> verdict) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new Prober(env, pod, purpose, config, first, verdict, timers)));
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
    check(pod, config.path(), config.timeout(), Probed::new);
  }

  @Override
  protected Behavior<Command> onResult(Probed probed) {
    boolean success = probed.succeeded();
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
