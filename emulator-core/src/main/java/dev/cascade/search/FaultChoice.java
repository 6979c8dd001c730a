package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.Direction;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnFaultCopy;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Branch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the kind, hosts, length and strength of one fault: as a {@link FaultMix} prefers, and as
 * the {@link FaultLimits} allow. Each method returns null if they allow none. Equal random streams
 * give like faults.
 */
final class FaultChoice {
  /** The length of a fault that is meant for one message and those right behind it. */
  private static final long BRIEF_NANOS = 1_000_000;

  private static final double HITS_GROUP = 0.4;
  private static final double GROUP_OF_ONE_ENTRY = 0.7;
  private static final double ONE_WAY = 0.35;
  private static final double JITTERS = 0.5;
  private static final double BRIEF_AT_EFFECT = 0.5;
  private static final double AGAINST_ALL_AT_EFFECT = 0.5;
  private static final double CUT_BY_BRANCH = 0.5;

  private final Engine engine;
  private final FaultLimits limits;
  private final FailedHosts failures;
  private final FaultPeriod period;
  private final ActionChoice actions;
  private final ProgramFaultChoice programs;

  /** The branches that have not begun. */
  private final Collection<Branch> branches;

  private FaultMix mix;

  FaultChoice(
      Scenario scenario,
      Engine engine,
      FaultLimits limits,
      Collection<Branch> branches,
      FaultMix mix) {
    this.engine = engine;
    this.limits = limits;
    this.failures = limits.failures();
    this.period = limits.period();
    this.actions = new ActionChoice(scenario, engine, limits);
    this.programs = new ProgramFaultChoice(engine, limits);
    this.branches = branches;
    this.mix = mix;
  }

  FaultMix mix() {
    return mix;
  }

  void follow(FaultMix newMix) {
    mix = newMix;
  }

  /**
   * Draws a fault that begins now, between turns.
   *
   * @param suspects the hosts of a cue and its receiver, which are preferred; empty without a cue
   * @param upSinceNanos the time at which all programs were first ready
   */
  @Nullable DrawnFault betweenTurns(
      RandomStream random, List<FaultKind> kinds, List<String> suspects, long upSinceNanos) {
    long nowNanos = engine.nowNanos();
    if (!limits.allowsAnyAt(nowNanos)) {
      return null;
    }
    FaultKind kind = random.pick(kinds);
    long length = length(random, kind, nowNanos);
    FaultKind.Type type = kind.kind();
    if (type.isOfPrograms()) {
      DrawnFault fault = programs.draw(random, mix, kind, length, suspects, upSinceNanos);
      return fault == null ? null : limits.add(fault);
    }
    Set<String> failed = failures.at(nowNanos);
    int room = failures.room(type, nowNanos, failed);
    if (type.isAction()) {
      DrawnFault action = room > 0 ? actions.draw(random, mix, kind, length, suspects) : null;
      return action == null ? null : limits.add(action);
    }
    List<HostInfo> hosts = engine.hosts();
    List<HostInfo> free = limits.free(kind, nowNanos, hosts, failed);
    if (free.isEmpty() || (type.isOfLinks() && hosts.size() < 2)) {
      return null;
    }
    HostInfo first = Hosts.draw(random, free, suspects, mix);
    int most =
        type == FaultKind.Type.KILL ? 1 : Math.min(room, hosts.size() - (type.isOfLinks() ? 1 : 0));
    List<HostInfo> side = side(random, first, free, most);
    List<String> names = Hosts.names(side);
    if (type == FaultKind.Type.KILL) {
      List<String> running = engine.processesOn(first.name());
      if (running.isEmpty()) {
        return null;
      }
      names = List.of(first.name() + "/" + random.pick(running));
    }
    long amount = amount(random, kind, nowNanos + length);
    if (type == FaultKind.Type.LATENCY && amount <= 0) {
      return null;
    }
    long jitter = type == FaultKind.Type.LATENCY && random.chance(JITTERS) ? amount / 2 : 0;
    boolean isOneWay = type.isOfLinks() && random.chance(ONE_WAY);
    return limits.add(
        new DrawnFault(
            type,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos(length),
            "",
            names,
            type.isOfLinks() ? against(random, side, hosts) : List.of(),
            isOneWay ? random.pick(List.of(Direction.FROM, Direction.TO)) : Direction.BOTH,
            amount - jitter,
            jitter,
            !suspects.isEmpty()));
  }

  /**
   * Draws a crash or kill that prevents an effect, a pause that delays it, or a fault of links that
   * is sure to meet it.
   *
   * @param passed counts the effects that its step must let pass
   */
  @Nullable DrawnFault beforeEffect(
      RandomStream random,
      List<FaultKind> kinds,
      long nowNanos,
      TurnEffect effect,
      ToIntFunction<DrawnFault> passed) {
    List<FaultKind> fitting =
        kinds.stream()
            .filter(kind -> endsOf(effect, kind).stream().anyMatch(kind::mayHit))
            .toList();
    if (!limits.allowsAnyAt(nowNanos) || fitting.isEmpty()) {
      return null;
    }
    FaultKind kind = random.pick(fitting);
    FaultKind.Type type = kind.kind();
    List<HostInfo> ends = endsOf(effect, kind);
    List<HostInfo> free = limits.free(kind, nowNanos, ends, failures.at(nowNanos));
    if (type.isOfPrograms()) {
      return free.isEmpty()
          ? null
          : atWrite(random, kind, nowNanos, effect, random.pick(free), passed);
    }
    boolean isShare = type == FaultKind.Type.LOSS || type == FaultKind.Type.DUPLICATE;
    boolean isBrief = isShare || (type.isOfLinks() && random.chance(BRIEF_AT_EFFECT));
    long length = Math.min(length(random, kind, nowNanos), isBrief ? BRIEF_NANOS : Long.MAX_VALUE);
    long amount = isShare ? 100 : amount(random, kind, nowNanos + length);
    if (free.isEmpty() || (type == FaultKind.Type.LATENCY && amount <= 0)) {
      return null;
    }
    HostInfo target = random.pick(free);
    String process =
        type == FaultKind.Type.KILL ? "/" + effect.process().process().split("/", 2)[0] : "";
    Direction way = target.equals(effect.host()) ? Direction.FROM : Direction.TO;
    DrawnFault fault =
        new DrawnFault(
            type,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos(length),
            "",
            List.of(target.name() + process),
            random.chance(AGAINST_ALL_AT_EFFECT)
                ? List.of()
                : Hosts.names(ends.stream().filter(end -> !end.equals(target)).toList()),
            isBrief ? way : Direction.BOTH,
            amount,
            0,
            true);
    return limits.add(DrawnFaultCopy.of(fault).afterEffects(passed.applyAsInt(fault)).build());
  }

  private DrawnFault atWrite(
      RandomStream random,
      FaultKind kind,
      long nowNanos,
      TurnEffect effect,
      HostInfo target,
      ToIntFunction<DrawnFault> passed) {
    DrawnFault fault =
        DrawnFault.ofProgram(
            kind.kind(),
            Duration.ofNanos(nowNanos),
            Duration.ofNanos(
                Math.min(
                    Math.min(BRIEF_NANOS, limits.longestNanos(kind)),
                    period.untilNanos() - nowNanos)),
            target.name(),
            Hosts.names(endsOf(effect, kind).stream().filter(end -> !end.equals(target)).toList()),
            0,
            DrawnFault.Aim.moment(
                ProgramFaultChoice.momentOf(random, Objects.requireNonNull(effect.stream()))));
    return limits.add(
        DrawnFaultCopy.of(fault).isCued(true).afterEffects(passed.applyAsInt(fault)).build());
  }

  /** May draw a stall of the first thread at a place. */
  @Nullable DrawnFault atNewPlace(
      RandomStream random,
      List<FaultKind> kinds,
      long nowNanos,
      HostInfo host,
      String place,
      boolean isOwn) {
    DrawnFault stall =
        kinds.stream()
            .filter(
                kind ->
                    kind.kind() == FaultKind.Type.THREAD_STALL
                        && limits.allowsAnyAt(nowNanos)
                        && !limits.rested(kind, nowNanos, List.of(host)).isEmpty())
            .findFirst()
            .map(kind -> programs.stalls().atNewPlace(random, kind, host, place, isOwn, nowNanos))
            .orElse(null);
    return stall == null ? null : limits.add(stall);
  }

  /** The hosts at which a kind of fault can meet an effect. */
  private static List<HostInfo> endsOf(TurnEffect effect, FaultKind kind) {
    boolean breaks =
        effect.stream() != null
            && (kind.kind() == FaultKind.Type.CONNECTION_RESET
                || kind.kind() == FaultKind.Type.CONNECTION_DROP);
    if ((kind.kind().isOfLinks() || breaks) && effect.crossesLink()) {
      return List.of(effect.host(), Objects.requireNonNull(effect.receiver()));
    }
    boolean delays =
        kind.kind() == FaultKind.Type.PAUSE
            && effect.crossesLink(); // else no other host could tell
    return FaultLimits.restarts(kind) || delays ? List.of(effect.host()) : List.of();
  }

  /** Draws the delay or loss that lasts for most of a storm; also null if the storm has none. */
  @Nullable DrawnFault lasting(Storm storm, FaultKind.Type type) {
    long nowNanos = engine.nowNanos();
    List<HostInfo> hosts = engine.hosts();
    List<HostInfo> targets = storm.entry().isEmpty() ? hosts : Hosts.ofEntry(storm.entry(), hosts);
    FaultKind kind =
        limits.space().kinds().stream()
            .filter(one -> one.kind() == type && targets.stream().anyMatch(one::mayHit))
            .findFirst()
            .orElse(null);
    if (kind == null || limits.isSpent() || hosts.size() < 2) {
      return null;
    }
    List<HostInfo> senders = limits.rested(kind, nowNanos, targets);
    long longest = kind.longest() == null ? period.lengthNanos() : kind.longest().toNanos();
    long endNanos = Math.min(nowNanos + longest, period.untilNanos() - period.lengthNanos() / 8);
    boolean isDelay = type == FaultKind.Type.LATENCY;
    long amount = isDelay ? limits.delay(kind, storm.delayNanos(), endNanos) : storm.lossPercent();
    if (senders.isEmpty() || endNanos <= nowNanos || amount <= 0) {
      return null;
    }
    long jitter = isDelay ? amount / 2 : 0;
    boolean isAmongPeers = storm.otherSide() == FaultMix.OtherSide.PEERS && targets.size() > 1;
    return limits.add(
        new DrawnFault(
            type,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos((isDelay ? endNanos : cutByBranches(endNanos)) - nowNanos),
            "",
            Hosts.names(senders),
            Hosts.names(isAmongPeers ? targets : hosts),
            Direction.FROM, // the sides overlap, so both directions would meet a message twice
            amount - jitter,
            jitter,
            false));
  }

  /** Draws the crash of hosts that stay down for the rest of the run, after all other faults. */
  @Nullable DrawnFault last(RandomStream random, Duration rest) {
    List<FaultKind> lasting =
        limits.space().kinds().stream().filter(kind -> kind.staysDown() > 0).toList();
    if (lasting.isEmpty() || limits.isSpent()) {
      return null;
    }
    long atNanos = period.untilNanos() + 1;
    FaultKind kind = random.pick(lasting);
    List<HostInfo> free = engine.hosts().stream().filter(kind::mayHit).toList();
    Set<String> failed = failures.at(atNanos);
    List<HostInfo> down = new ArrayList<>();
    for (HostInfo host : Draws.some(random, free, free.size())) {
      if (down.size() < kind.staysDown()
          && FailedHosts.fits(host, failures.room(kind.kind(), atNanos, failed), failed)) {
        down.add(host);
        failed.add(host.name());
      }
    }
    if (down.isEmpty()) {
      return null;
    }
    return limits.add(
        new DrawnFault(
            FaultKind.Type.CRASH,
            Duration.ofNanos(atNanos),
            rest,
            "",
            Hosts.names(down),
            List.of(),
            Direction.BOTH,
            0,
            0,
            false));
  }

  private List<HostInfo> side(RandomStream random, HostInfo first, List<HostInfo> free, int most) {
    List<HostInfo> others =
        new ArrayList<>(
            random.chance(GROUP_OF_ONE_ENTRY) ? Hosts.ofEntry(first.entry(), free) : free);
    others.remove(first);
    int more = Math.min(most - 1, others.size());
    List<HostInfo> side = new ArrayList<>(List.of(first));
    if (more > 0 && mix.hitsGroups() && random.chance(HITS_GROUP)) {
      side.addAll(Draws.some(random, others, 1 + random.nextInt(more)));
    }
    return side;
  }

  /** Returns an empty list for all others. */
  private List<String> against(RandomStream random, List<HostInfo> side, List<HostInfo> hosts) {
    List<HostInfo> others = hosts.stream().filter(host -> !side.contains(host)).toList();
    List<HostInfo> peers = Hosts.ofEntry(side.get(0).entry(), others);
    List<HostInfo> chosen =
        switch (mix.otherSide(random)) {
          case ALL -> others;
          case PEERS ->
              peers.isEmpty() ? Hosts.ofEntry(random.pick(others).entry(), others) : peers;
          case ONE_PEER -> Draws.some(random, peers.isEmpty() ? others : peers, 1);
          case SOME -> Draws.some(random, others);
        };
    return chosen.size() == others.size() ? List.of() : Hosts.names(chosen);
  }

  private long length(RandomStream random, FaultKind kind, long nowNanos) {
    long most = limits.longestNanos(kind);
    long length = Math.min(most, mix.length(random, kind, most));
    long endNanos = Math.min(period.untilNanos(), nowNanos + length);
    // The end of a delay limits other delays, also before a branch.
    return (kind.kind() == FaultKind.Type.LATENCY ? endNanos : cutByBranches(endNanos)) - nowNanos;
  }

  /** A fault that is under way at a branch may end sooner; the history up to the branch stays. */
  private long cutByBranches(long drawnEndNanos) {
    long endNanos = drawnEndNanos;
    for (Branch branch : branches) {
      RandomStream cuts = RandomStream.of(branch.seed()).fork("cut " + limits.drawn().size());
      if (cuts.chance(CUT_BY_BRANCH)) {
        long soon = Draws.time(cuts, period.lengthNanos() / 8, 0.4);
        endNanos = Math.min(endNanos, branch.at().toNanos() + soon);
      }
    }
    return endNanos;
  }

  private long amount(RandomStream random, FaultKind kind, long endNanos) {
    long most = limits.greatestNanos(kind);
    return switch (kind.kind()) {
      case PAUSE,
          CRASH,
          KILL,
          PARTITION,
          ROLLING_RESTART,
          JOIN,
          FAILOVER,
          THREAD_STALL,
          CONNECTION_RESET,
          CONNECTION_DROP,
          DNS_FAILURE ->
          0;
      case LOSS -> random.pick(List.of(5, 20, 50, 80));
      case DUPLICATE -> random.pick(List.of(20, 50, 100));
      case DISK -> Draws.time(random, most, FaultMix.SHORT_DELAY);
      case LATENCY -> limits.delay(kind, mix.delay(random, most), endNanos);
      case CLOCK -> (random.nextBoolean() ? 1 : -1) * Draws.time(random, most, 0.1);
    };
  }
}
