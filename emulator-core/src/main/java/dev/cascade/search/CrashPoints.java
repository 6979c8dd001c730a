package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.HostInfo;
import dev.cascade.random.Hash64;
import dev.cascade.schedule.Branch;
import java.util.List;

/**
 * Numbers the crash points of a run: a crash or a kill in one entry, right before one sort of
 * effect. {@link EffectLottery} seldom reaches the last effects of a long sequence, as a crash at
 * an earlier one ends it. So a search also tries each point once.
 */
final class CrashPoints {
  private final List<FaultKind> kinds;
  private final Engine engine;
  private final FaultLimits limits;

  CrashPoints(Engine engine, FaultLimits limits) {
    this.kinds = limits.space().kinds().stream().filter(FaultLimits::restarts).toList();
    this.engine = engine;
    this.limits = limits;
  }

  /** Notes the points before an effect that are new in this run, if the limits allow them now. */
  void note(long nowNanos, TurnEffect effect, List<TurnEffect> earlier) {
    Patterns patterns = engine.inspection().patterns();
    if (kinds.isEmpty() || !patterns.takesCrashPoints(nowNanos)) {
      return;
    }
    long sort = sortOf(effect, earlier);
    for (FaultKind kind : kinds) {
      int point = number(sort, kind);
      if (!patterns.hasCrashPoint(point)
          && kind.mayHit(effect.host())
          && allows(kind, nowNanos, effect.host())) {
        patterns.addCrashPoint(nowNanos, effect.host().name(), point);
      }
    }
  }

  /** Asking changes no draw. */
  private boolean allows(FaultKind kind, long nowNanos, HostInfo host) {
    return !limits.free(kind, nowNanos, List.of(host), limits.failures().peek(nowNanos)).isEmpty();
  }

  /** The kinds of fault that a branch aims at an effect; none if it waits for another effect. */
  List<FaultKind> aimedBy(Branch branch, TurnEffect effect, List<TurnEffect> earlier) {
    if (!effect.host().name().equals(branch.host())) {
      return List.of();
    }
    long sort = sortOf(effect, earlier);
    return kinds.stream().filter(kind -> number(sort, kind) == branch.seed()).toList();
  }

  private static long sortOf(TurnEffect effect, List<TurnEffect> earlier) {
    return EffectLottery.sortOf(effect.host().entry().hashCode(), effect, earlier);
  }

  private static int number(long sort, FaultKind kind) {
    return Math.floorMod(Hash64.combine(sort, kind.kind().name().hashCode()), Branch.SEEDS);
  }
}
