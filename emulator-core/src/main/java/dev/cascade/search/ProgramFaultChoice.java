package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.ProgramFault.Answer;
import dev.cascade.fault.ProgramFault.Moment;
import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnFaultCopy;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the resets, drops, DNS faults and stalls that begin between turns. */
final class ProgramFaultChoice {
  /** The default of {@code upTo} for a look-up: glibc's two attempts of 5 s (resolv.conf(5)). */
  private static final long LOOK_UP_NANOS_MAX = 10_000_000_000L;

  private static final List<Moment> MOMENTS =
      List.of(
          Moment.BEFORE_REQUEST,
          Moment.BEFORE_REPLY,
          Moment.BEFORE_REPLY,
          Moment.MID_REPLY,
          Moment.IDLE);

  private static final List<Answer> ANSWERS =
      List.of(Answer.FAILURE, Answer.FAILURE, Answer.UNKNOWN, Answer.RIGHT);

  private static final double FAILS_AT_ONCE = 0.3;

  /** The others last as long as any fault, which a cached name often outlasts. */
  private static final double LONG_DNS_FAULT = 0.7;

  private final Engine engine;
  private final FaultLimits limits;
  private final StallChoice stalls;

  ProgramFaultChoice(Engine engine, FaultLimits limits) {
    this.engine = engine;
    this.limits = limits;
    this.stalls = new StallChoice(engine, limits);
  }

  StallChoice stalls() {
    return stalls;
  }

  /**
   * Draws a fault that begins now; null if the limits allow none.
   *
   * @param upSinceNanos the time at which all programs were first ready
   */
  @Nullable DrawnFault draw(
      RandomStream random,
      FaultMix mix,
      FaultKind kind,
      long lengthNanos,
      List<String> suspects,
      long upSinceNanos) {
    List<HostInfo> free =
        limits.rested(kind, engine.nowNanos(), engine.hosts()).stream()
            .filter(host -> canMeet(kind, host))
            .toList();
    if (free.isEmpty()) {
      return null;
    }
    HostInfo host = Hosts.draw(random, free, suspects, mix);
    DrawnFault fault =
        switch (kind.kind()) {
          case THREAD_STALL -> stalls.atKnownPlace(random, kind, host, upSinceNanos);
          case DNS_FAILURE -> lookUps(random, kind, host, lengthNanos);
          default -> connection(random, kind, host, suspects);
        };
    return fault == null ? null : DrawnFaultCopy.of(fault).isCued(!suspects.isEmpty()).build();
  }

  /** A model is one end of a program's connections, so it counts if it is named. */
  private boolean canMeet(FaultKind kind, HostInfo host) {
    return kind.kind() == FaultKind.Type.THREAD_STALL
        ? stalls.hasPlaces(host)
        : engine.inspection().programOn(host).isPresent()
            || (kind.kind() != FaultKind.Type.DNS_FAILURE && !kind.targets().isEmpty());
  }

  /** Right after a request, it meets the reply. */
  private DrawnFault connection(
      RandomStream random, FaultKind kind, HostInfo host, List<String> suspects) {
    Moment moment = random.pick(MOMENTS);
    long wait = Draws.twoDigits(limits.period().lengthNanos() / 16);
    long left = limits.period().untilNanos() - engine.nowNanos();
    return DrawnFault.ofProgram(
        kind.kind(),
        Duration.ofNanos(engine.nowNanos()),
        Duration.ofNanos(Math.min(wait, Math.min(left, limits.longestNanos(kind)))),
        host.name(),
        suspects.contains(host.name())
            ? suspects.stream().filter(other -> !other.equals(host.name())).toList()
            : List.of(),
        0,
        DrawnFault.Aim.moment(moment));
  }

  private @Nullable DrawnFault lookUps(
      RandomStream random, FaultKind kind, HostInfo host, long lengthNanos) {
    long nowNanos = engine.nowNanos();
    Answer answer = random.pick(ANSWERS);
    long most = kind.upTo() == null ? LOOK_UP_NANOS_MAX : kind.upTo().toNanos();
    long latency =
        answer != Answer.RIGHT && random.chance(FAILS_AT_ONCE) ? 0 : Draws.time(random, most, 0);
    long wanted =
        random.chance(LONG_DNS_FAULT)
            ? Draws.twoDigits((long) (limits.longestNanos(kind) * (1 - random.nextDouble())))
            : lengthNanos;
    long length = Math.min(wanted, limits.period().untilNanos() - latency - nowNanos);
    return length <= 0
        ? null
        : DrawnFault.ofProgram(
            FaultKind.Type.DNS_FAILURE,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos(length),
            host.name(),
            List.of(),
            latency,
            DrawnFault.Aim.answering(answer));
  }

  /** The moment of a fault that breaks a connection at a write. */
  static Moment momentOf(RandomStream random, TurnEffect.Stream stream) {
    return random.pick(
        MOMENTS.stream()
            .filter(moment -> ProgramFaults.fits(moment, stream.isFromServer()))
            .toList());
  }
}
