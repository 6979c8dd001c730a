package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.Sighting;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.HostInfo;
import dev.cascade.random.Hash64;
import dev.cascade.schedule.Branch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Numbers the crash points of a run: a crash or a kill in one entry, right before one sort of
 * effect. {@link EffectLottery} seldom reaches the last effects of a long sequence, as a crash at
 * an earlier one ends it. So a search also tries each point once.
 *
 * <p>A program's effects of one name, such as each {@code COMMIT}, are told apart by the calling
 * code and by the message before on their connection. Reading a stack is slow, so only the run
 * without faults does that for each effect; the others note the first of each name.
 */
final class CrashPoints {
  /** Points of one name; a file that each log statement writes must not fill the list. */
  private static final int OF_NAME_MAX = 32;

  /** Connections whose last message is kept; beyond them all are forgotten. */
  private static final int CONNECTIONS_MAX = 10_000;

  private final List<FaultKind> kinds;
  private final Engine engine;
  private final FaultLimits limits;
  private final Map<Integer, Integer> countsByName = new LinkedHashMap<>();
  private final Map<Object, String> lastLabels = new LinkedHashMap<>();

  /** The message before the present effect, on its connection; else empty. */
  private String previous = "";

  CrashPoints(Engine engine, FaultLimits limits) {
    this.kinds = limits.space().kinds().stream().filter(FaultLimits::restarts).toList();
    this.engine = engine;
    this.limits = limits;
  }

  /** Takes each effect, before the other methods get it. */
  void follow(TurnEffect effect) {
    previous = "";
    if (!kinds.isEmpty() && effect.stream() != null) {
      if (lastLabels.size() == CONNECTIONS_MAX) {
        lastLabels.clear();
      }
      previous =
          Objects.requireNonNullElse(lastLabels.put(effect.stream().id(), effect.label()), "");
    }
  }

  /**
   * Notes the points before an effect that are new in this run, if the limits allow them now.
   *
   * @param isThorough whether to look for further points of a known name
   * @param isStartingUp whether some program has yet to be ready for the first time
   */
  void note(
      long nowNanos,
      TurnEffect effect,
      List<TurnEffect> earlier,
      boolean isThorough,
      boolean isStartingUp) {
    Patterns patterns = engine.inspection().patterns();
    if (kinds.isEmpty() || !patterns.takesCrashPoints(nowNanos)) {
      return;
    }
    long name = nameOf(effect, earlier);
    for (FaultKind kind : kinds) {
      int rank = countsByName.getOrDefault(number(name, kind), 0);
      if ((rank > 0 && !isThorough) || !kind.mayHit(effect.host())) {
        continue;
      }
      if (isStartingUp && (!kind.firstStart() || isInstalling(effect))) {
        if (!isInstalling(effect) && isInFirstStart(effect)) {
          patterns.omit(Sighting.Source.FIRST_STARTS_OMITTED);
        }
        continue;
      }
      int point = number(placed(name, effect), kind);
      if (patterns.hasCrashPoint(point) || !allows(kind, nowNanos, effect.host())) {
        continue;
      }
      if (rank == OF_NAME_MAX) {
        patterns.omit(Sighting.Source.CRASH_POINTS_OMITTED);
      } else if (patterns.addCrashPoint(nowNanos, effect.host().name(), point, rank)) {
        countsByName.put(number(name, kind), rank + 1);
      }
    }
  }

  /** A ready-made server is installed as by a package, which no test is about. */
  private boolean isInstalling(TurnEffect effect) {
    return programOf(effect)
        .filter(life -> life.isInfrastructure() && !life.wasReady())
        .isPresent();
  }

  private boolean isInFirstStart(TurnEffect effect) {
    return programOf(effect).filter(ProgramLife::isStartingUp).isPresent();
  }

  private Optional<ProgramLife> programOf(TurnEffect effect) {
    return engine.inspection().programAt(effect.process());
  }

  /** Asking changes no draw. */
  private boolean allows(FaultKind kind, long nowNanos, HostInfo host) {
    return !limits.free(kind, nowNanos, List.of(host), limits.failures().peek(nowNanos)).isEmpty();
  }

  /** The kinds of fault that a branch aims at an effect; none if it waits for another effect. */
  List<FaultKind> aimedBy(
      Branch branch, TurnEffect effect, List<TurnEffect> earlier, boolean isStartingUp) {
    if (!effect.host().name().equals(branch.host()) || (isStartingUp && isInstalling(effect))) {
      return List.of();
    }
    long name = nameOf(effect, earlier);
    long placed = placed(name, effect);
    return kinds.stream()
        .filter(kind -> kind.firstStart() || !isStartingUp)
        // The schedules of 0.6 number a point by its name alone.
        .filter(
            kind -> number(placed, kind) == branch.seed() || number(name, kind) == branch.seed())
        .toList();
  }

  private static long nameOf(TurnEffect effect, List<TurnEffect> earlier) {
    return EffectLottery.sortOf(effect.host().entry().hashCode(), effect, earlier);
  }

  private long placed(long name, TurnEffect effect) {
    return programOf(effect)
        .map(life -> life.running().map(one -> one.callSite().hash()).orElse(0L))
        .map(site -> Hash64.combine(Hash64.combine(name, site), Patterns.withoutDigits(previous)))
        .orElse(name);
  }

  private static int number(long sort, FaultKind kind) {
    return Math.floorMod(Hash64.combine(sort, kind.kind().name().hashCode()), Branch.SEEDS);
  }
}
