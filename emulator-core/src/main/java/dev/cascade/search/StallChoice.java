package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.dump.ReachedPlace;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.DrawnFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where and for how long threads are stalled. A service reaches thousands of places, so it
 * prefers those that its threads share, and the user's own.
 */
final class StallChoice {
  /** The default of {@code upTo}; most races need less, and most timeouts are longer. */
  private static final long HOLD_NANOS_MAX = 1_000_000_000;

  /** Holds are up to this many times shorter. */
  private static final int HOLD_RANGE = 100;

  /** Threads that one step holds; a race that needs a lucky moment needs many. */
  private static final List<Integer> COUNTS = List.of(1, 4, 16, 16);

  /** Stalls at a first visit in one run, early and late; a restart would else use up all faults. */
  private static final int EARLY_VISITS_MAX = 3;

  private static final int LATE_VISITS_MAX = 6;

  /** The part of the period after which a program has reached its usual places. */
  private static final int EARLY_PART = 16;

  private static final double OWN_CODE = 0.5;
  private static final double SHARED_PLACE = 0.7;

  /** Otherwise a library is drawn first, so that a small one is not lost beside a framework. */
  private static final double ANY_LIBRARY_PLACE = 0.5;

  private static final double LATE_FIRST_VISIT = 0.2;
  private static final double FIRST_VISIT_OF_OWN = 0.15;
  private static final double FIRST_VISIT_OF_LIBRARY = 0.005;

  private final Engine engine;
  private final FaultLimits limits;
  private int earlyVisits;
  private int lateVisits;

  StallChoice(Engine engine, FaultLimits limits) {
    this.engine = engine;
    this.limits = limits;
  }

  /**
   * Draws a stall at a place that a host's threads have reached; null if there is none.
   *
   * @param upSinceNanos the end of the system's start, whose places are seldom reached again
   */
  @Nullable DrawnFault atKnownPlace(
      RandomStream random, FaultKind kind, HostInfo host, long upSinceNanos) {
    List<String> taken =
        limits.drawn().stream()
            .filter(fault -> fault.hosts().contains(host.name()))
            .flatMap(fault -> Stream.ofNullable(fault.aim().place()))
            .toList();
    List<ReachedPlace> places = prefer(placesOn(host), one -> one.lastNanos() >= upSinceNanos);
    places = prefer(places, ReachedPlace::isClassShared);
    places = prefer(places, one -> !taken.contains(one.name()));
    if (places.isEmpty()) {
      return null;
    }
    boolean wantsOwn = random.chance(OWN_CODE);
    places = prefer(places, one -> one.isOwn() == wantsOwn);
    if (!random.chance(ANY_LIBRARY_PLACE)) {
      String group = random.pick(places.stream().map(ReachedPlace::group).distinct().toList());
      places = prefer(places, one -> one.group().equals(group));
    }
    places = random.chance(SHARED_PLACE) ? prefer(places, ReachedPlace::isShared) : places;
    return stall(random, kind, host, random.pick(places).name(), engine.nowNanos());
  }

  /** Whether stalls can hit a host now. */
  boolean hasPlaces(HostInfo host) {
    return programOn(host).filter(RunningProgram::hasPlaces).isPresent();
  }

  private List<ReachedPlace> placesOn(HostInfo host) {
    return programOn(host).map(RunningProgram::places).orElse(List.of());
  }

  private Optional<RunningProgram> programOn(HostInfo host) {
    return engine.inspection().programOn(host).flatMap(ProgramLife::running);
  }

  private static List<ReachedPlace> prefer(List<ReachedPlace> all, Predicate<ReachedPlace> test) {
    List<ReachedPlace> some = all.stream().filter(test).toList();
    return some.isEmpty() ? all : some;
  }

  /**
   * May draw a stall of the first thread at a place. Lazy initialization races only then. A place
   * that is first reached late mostly handles an error, and may not be reached after this outage.
   */
  @Nullable DrawnFault atNewPlace(
      RandomStream random,
      FaultKind kind,
      HostInfo host,
      String place,
      boolean isOwn,
      long nowNanos) {
    boolean isLate =
        engine.inspection().programOn(host).orElseThrow().uptimeNanos(nowNanos)
            > limits.period().lengthNanos() / EARLY_PART;
    boolean isDrawn =
        isLate
            ? random.chance(LATE_FIRST_VISIT) && lateVisits++ < LATE_VISITS_MAX
            : random.chance(isOwn ? FIRST_VISIT_OF_OWN : FIRST_VISIT_OF_LIBRARY)
                && earlyVisits++ < EARLY_VISITS_MAX;
    return isDrawn ? stall(random, kind, host, place, nowNanos) : null;
  }

  /** It waits for threads as long as the limits allow. Under a limit, it holds only one. */
  private @Nullable DrawnFault stall(
      RandomStream random, FaultKind kind, HostInfo host, String place, long nowNanos) {
    FaultPeriod period = limits.period();
    long most =
        kind.upTo() == null
            ? Math.min(HOLD_NANOS_MAX, period.lengthNanos() / 4)
            : kind.upTo().toNanos();
    most = kind.longest() == null ? most : Math.min(most, kind.longest().toNanos());
    long hold = Draws.twoDigits((long) (most / StrictMath.pow(HOLD_RANGE, random.nextDouble())));
    long left = Math.min(limits.longestNanos(kind), period.untilNanos() - hold - nowNanos);
    int count = kind.longest() == null ? random.pick(COUNTS) : 1;
    return left <= 0
        ? null
        : DrawnFault.ofProgram(
            FaultKind.Type.THREAD_STALL,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos(Draws.twoDigits(left)),
            host.name(),
            List.of(),
            hold,
            DrawnFault.Aim.at(place, count));
  }
}
