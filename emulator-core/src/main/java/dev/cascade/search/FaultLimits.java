package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.HostInfo;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Keeps the faults that a run has drawn, and says which further ones its space allows. */
final class FaultLimits {
  private final FaultSpace space;
  private final FaultPeriod period;
  private final LongUnaryOperator drainedAfter;
  private final FailedHosts failures;
  private final List<DrawnFault> drawn = new ArrayList<>();

  /**
   * Begins without faults.
   *
   * @param drainedAfter gives a time, or the later one at which delayed messages have arrived
   */
  FaultLimits(
      Scenario scenario, Engine engine, FaultPeriod period, LongUnaryOperator drainedAfter) {
    this.space = Objects.requireNonNull(scenario.faults());
    this.period = period;
    this.drainedAfter = drainedAfter;
    this.failures = new FailedHosts(scenario, engine, drawn);
  }

  FaultSpace space() {
    return space;
  }

  FaultPeriod period() {
    return period;
  }

  FailedHosts failures() {
    return failures;
  }

  List<DrawnFault> drawn() {
    return Collections.unmodifiableList(drawn);
  }

  /** Counts a fault, and returns it. */
  DrawnFault add(DrawnFault fault) {
    drawn.add(fault);
    return fault;
  }

  /** Whether the run has had all its faults. */
  boolean isSpent() {
    return drawn.size() == space.perRun();
  }

  boolean allowsAnyAt(long nowNanos) {
    return nowNanos < period.untilNanos() && !isSpent();
  }

  /** The greatest length of a fault. */
  long longestNanos(FaultKind kind) {
    long whole = period.lengthNanos();
    return Math.min(whole, kind.longest() == null ? whole * 2 / 3 : kind.longest().toNanos());
  }

  /** The greatest latency or offset of a fault. */
  long greatestNanos(FaultKind kind) {
    return kind.upTo() == null ? period.lengthNanos() / 2 : kind.upTo().toNanos();
  }

  /** Limits a delay by its kind, and so that its messages arrive within the period. */
  long delay(FaultKind kind, long wantedNanos, long endNanos) {
    long allowed = kind.upTo() == null ? wantedNanos : Math.min(wantedNanos, kind.upTo().toNanos());
    return Math.min(allowed, period.untilNanos() - drainedAfter.applyAsLong(endNanos));
  }

  /**
   * The hosts that a kind may hit now, without regard to {@code atOnce}. Two of its faults must not
   * add up to more than its limits.
   */
  List<HostInfo> rested(FaultKind kind, long nowNanos, List<HostInfo> hosts) {
    if (kind.kind() == FaultKind.Type.THREAD_STALL
        && kind.longest() == null) { // each has its own place
      return hosts.stream().filter(kind::mayHit).toList();
    }
    Set<String> busy =
        failures.hostsOf(
            fault ->
                fault.kind() == kind.kind()
                    && endOf(fault) + holdOf(fault) + restNanos(kind) >= nowNanos);
    if (kind.kind().isOfLinks()) { // the links of any two hosts overlap
      boolean isLimited = kind.longest() != null || kind.upTo() != null;
      return isLimited && !busy.isEmpty()
          ? List.of()
          : hosts.stream().filter(kind::mayHit).toList();
    }
    return hosts.stream().filter(host -> kind.mayHit(host) && !busy.contains(host.name())).toList();
  }

  /** A stall may begin at the end of its step. */
  private static long holdOf(DrawnFault fault) {
    return fault.kind() == FaultKind.Type.THREAD_STALL ? fault.amount() : 0;
  }

  /** The rested hosts among some that may also fail beside those that have. */
  List<HostInfo> free(FaultKind kind, long nowNanos, List<HostInfo> some, Set<String> failed) {
    int room = failures.room(kind.kind(), nowNanos, failed);
    return rested(kind, nowNanos, some).stream()
        .filter(host -> FailedHosts.fits(host, room, failed))
        .toList();
  }

  /** Whether an entry has rested since its last action that took a host down. */
  boolean allowsAction(FaultKind kind, long nowNanos, String entry) {
    return !failures.underAction(nowNanos - restNanos(kind)).contains(entry);
  }

  /** The time for which hosts are spared after a fault. */
  static long restNanos(FaultKind kind) {
    return kind.longest() == null ? 0 : kind.longest().toNanos();
  }

  static boolean restarts(FaultKind kind) {
    return kind.kind() == FaultKind.Type.CRASH || kind.kind() == FaultKind.Type.KILL;
  }

  static long endOf(DrawnFault fault) {
    return fault.at().plus(fault.length()).toNanos();
  }
}
