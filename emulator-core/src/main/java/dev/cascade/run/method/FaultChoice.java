package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.Direction;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.HostInfo;
import dev.cascade.node.JoinHost;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.DrawableActions;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnFaultCopy;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Branch;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the kind, hosts, length and strength of a run's faults, within the limits of their space.
 * The system's time-outs are unknown, so times are uniform in their logarithm. All weights are
 * guesses; they decide how soon a bug is found, never what is allowed.
 */
final class FaultChoice {
  /** Joins in one run: two can race, and more only make it slower. */
  private static final int JOINS_MAX = 2;

  /** Failovers in one run: two bring a name back, and each costs a copy of the files. */
  private static final int FAILOVERS_MAX = 2;

  /** The length of a fault that is meant for one message and those right behind it. */
  private static final long BRIEF_NANOS = 1_000_000;

  /** The far ends of a fault's links. */
  enum OtherSide {
    ALL,
    /** The hosts of the same entry, so that clients still reach both sides. */
    PEERS,
    ONE_PEER,
    SOME
  }

  private static final List<OtherSide> OTHER_SIDES =
      List.of(
          OtherSide.ALL,
          OtherSide.ALL,
          OtherSide.PEERS,
          OtherSide.PEERS,
          OtherSide.ONE_PEER,
          OtherSide.SOME);

  private final FaultSpace space;
  private final DrawableActions actions;
  private final Calm calm;
  private final Engine engine;
  private final FailedHosts failures;
  private final long periodNanos;
  private final long untilNanos;
  private final List<FaultKind> kinds = new ArrayList<>();
  private final List<DrawnFault> drawn = new ArrayList<>();

  /** The branches that have not begun. */
  private final Collection<Branch> branches;

  /** A run's guess at the system's timeout. Its branches share it, so good guesses breed. */
  private final long timeoutNanos;

  private boolean prefersOutages;
  private @Nullable Storm storm;

  /** The stream of the present draw. */
  private RandomStream random;

  /**
   * Leaves out some kinds, as one kind may hide the bugs of another (Groce et al., "Swarm testing",
   * 2012).
   */
  FaultChoice(
      Scenario scenario,
      RandomStream random,
      Calm calm,
      Engine engine,
      long periodNanos,
      long untilNanos,
      Collection<Branch> branches) {
    this.branches = branches;
    this.timeoutNanos = periodNanos / engine.random("drawn timeout").pick(List.of(10, 20, 20, 50));
    this.space = Objects.requireNonNull(scenario.faults());
    this.actions = new DrawableActions(scenario);
    this.random = random;
    this.calm = calm;
    this.engine = engine;
    this.failures = new FailedHosts(scenario, engine, drawn);
    this.periodNanos = periodNanos;
    this.untilNanos = untilNanos;
    kinds.addAll(some(space.kinds(), 1 + random.nextInt(space.kinds().size())));
  }

  /**
   * Draws other kinds. In most branches half of the faults take hosts away for a few timeouts, as a
   * deep bug needs several changes of a leader.
   */
  void preferOutages(RandomStream choices) {
    random = choices;
    storm = null;
    prefersOutages = random.chance(0.85);
    kinds.clear();
    kinds.addAll(some(space.kinds(), 1 + random.nextInt(space.kinds().size())));
    List<FaultKind> outages =
        space.kinds().stream()
            .filter(
                kind ->
                    kind.kind() == FaultKind.Type.CRASH || kind.kind() == FaultKind.Type.PARTITION)
            .toList();
    for (int i = kinds.size(); i > 0 && prefersOutages && !outages.isEmpty(); i--) {
      kinds.add(random.pick(outages));
    }
  }

  /** Draws by the weights of a storm from now on. */
  void follow(Storm newStorm) {
    storm = newStorm;
    drawOnly(newStorm.kinds());
  }

  /** Draws these kinds from now on. */
  void drawOnly(List<FaultKind> newKinds) {
    kinds.clear();
    kinds.addAll(newKinds);
  }

  @Nullable Storm storm() {
    return storm;
  }

  /**
   * The delay or loss that lasts for most of a storm; null if it has none, or the limits allow
   * none.
   */
  @Nullable DrawnFault lasting(
      Storm weights, FaultKind.Type type, long nowNanos, List<HostInfo> hosts) {
    List<HostInfo> targets = weights.entry().isEmpty() ? hosts : ofEntry(weights.entry(), hosts);
    FaultKind kind =
        space.kinds().stream()
            .filter(one -> one.kind() == type && targets.stream().anyMatch(one::mayHit))
            .findFirst()
            .orElse(null);
    if (kind == null || drawn.size() == space.perRun() || hosts.size() < 2) {
      return null;
    }
    List<HostInfo> senders = free(kind, nowNanos, targets);
    long longest = kind.longest() == null ? periodNanos : kind.longest().toNanos();
    long endNanos = Math.min(nowNanos + longest, untilNanos - periodNanos / 8);
    boolean isDelay = type == FaultKind.Type.LATENCY;
    long amount = isDelay ? delay(kind, weights.delayNanos(), endNanos) : weights.lossPercent();
    if (senders.isEmpty() || endNanos <= nowNanos || amount <= 0) {
      return null;
    }
    long jitter = isDelay ? amount / 2 : 0;
    drawn.add(
        new DrawnFault(
            type,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos((isDelay ? endNanos : cutByBranches(endNanos)) - nowNanos),
            "",
            names(senders),
            names(weights.otherSide() == OtherSide.PEERS && targets.size() > 1 ? targets : hosts),
            Direction.FROM, // the sides overlap, so both directions would meet a message twice
            amount - jitter,
            jitter,
            false));
    return drawn.get(drawn.size() - 1);
  }

  List<DrawnFault> drawn() {
    return Collections.unmodifiableList(drawn);
  }

  /**
   * Draws a fault that begins now; null if the limits allow none.
   *
   * @param choices equal streams give a like fault
   * @param processes those that run on a host
   * @param suspects the hosts of a cue and its receiver, which are preferred; empty without a cue
   */
  @Nullable DrawnFault next(
      RandomStream choices,
      long nowNanos,
      List<HostInfo> hosts,
      Function<String, List<String>> processes,
      List<String> suspects) {
    if (nowNanos >= untilNanos || drawn.size() == space.perRun()) {
      return null;
    }
    random = choices;
    FaultKind kind = random.pick(kinds);
    long length = length(kind, nowNanos);
    FaultKind.Type type = kind.kind();
    Set<String> failed = failures.at(nowNanos);
    int room = failures.room(type, nowNanos, failed, hosts);
    if (type.isAction()) {
      DrawnFault action = room > 0 ? action(kind, nowNanos, length, hosts, suspects) : null;
      if (action != null) {
        drawn.add(action);
      }
      return action;
    }
    List<HostInfo> free =
        free(kind, nowNanos, hosts).stream()
            .filter(host -> FailedHosts.fits(host, room, failed))
            .toList();
    if (free.isEmpty() || (type.isOfLinks() && hosts.size() < 2)) {
      return null;
    }
    HostInfo first = first(free, suspects);
    int most =
        type == FaultKind.Type.KILL ? 1 : Math.min(room, hosts.size() - (type.isOfLinks() ? 1 : 0));
    List<HostInfo> side = side(first, free, most);
    List<String> names = names(side);
    if (type == FaultKind.Type.KILL) {
      List<String> running = processes.apply(first.name());
      if (running.isEmpty()) {
        return null;
      }
      names = List.of(first.name() + "/" + random.pick(running));
    }
    long amount = amount(kind, nowNanos + length);
    if (type == FaultKind.Type.LATENCY && amount <= 0) {
      return null;
    }
    long jitter = type == FaultKind.Type.LATENCY && random.chance(0.5) ? amount / 2 : 0;
    boolean isOneWay = type.isOfLinks() && random.chance(0.35);
    DrawnFault fault =
        new DrawnFault(
            type,
            Duration.ofNanos(nowNanos),
            Duration.ofNanos(length),
            "",
            names,
            type.isOfLinks() ? against(side, hosts) : List.of(),
            isOneWay ? random.pick(List.of(Direction.FROM, Direction.TO)) : Direction.BOTH,
            amount - jitter,
            jitter,
            !suspects.isEmpty());
    drawn.add(fault);
    return fault;
  }

  /**
   * Draws a crash or kill that prevents an effect, or a fault of links that is sure to meet it;
   * null if the limits allow none.
   *
   * @param passed counts the effects that its step must let pass
   */
  @Nullable DrawnFault inside(
      RandomStream choices,
      long nowNanos,
      List<HostInfo> hosts,
      TurnEffect effect,
      ToIntFunction<DrawnFault> passed) {
    List<FaultKind> fitting =
        kinds.stream()
            .filter(kind -> endsOf(effect, kind).stream().anyMatch(kind::mayHit))
            .toList();
    if (nowNanos >= untilNanos || drawn.size() == space.perRun() || fitting.isEmpty()) {
      return null;
    }
    random = choices;
    FaultKind kind = random.pick(fitting);
    FaultKind.Type type = kind.kind();
    List<HostInfo> ends = endsOf(effect, kind);
    List<HostInfo> free = freeEnds(kind, nowNanos, hosts, effect, failures.at(nowNanos));
    boolean isShare = type == FaultKind.Type.LOSS || type == FaultKind.Type.DUPLICATE;
    boolean isBrief = isShare || (type.isOfLinks() && random.chance(0.5));
    long length = Math.min(length(kind, nowNanos), isBrief ? BRIEF_NANOS : Long.MAX_VALUE);
    long amount = isShare ? 100 : amount(kind, nowNanos + length);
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
            random.chance(0.5)
                ? List.of()
                : names(ends.stream().filter(end -> !end.equals(target)).toList()),
            isBrief ? way : Direction.BOTH,
            amount,
            0,
            true);
    drawn.add(DrawnFaultCopy.of(fault).afterEffects(passed.applyAsInt(fault)).build());
    return drawn.get(drawn.size() - 1);
  }

  /** Whether the limits now let a kind of fault meet an effect. Asking changes no draw. */
  boolean allows(FaultKind kind, long nowNanos, List<HostInfo> hosts, TurnEffect effect) {
    return !freeEnds(kind, nowNanos, hosts, effect, failures.peek(nowNanos)).isEmpty();
  }

  private List<HostInfo> freeEnds(
      FaultKind kind, long nowNanos, List<HostInfo> hosts, TurnEffect effect, Set<String> failed) {
    int room = failures.room(kind.kind(), nowNanos, failed, hosts);
    return free(kind, nowNanos, endsOf(effect, kind)).stream()
        .filter(host -> FailedHosts.fits(host, room, failed))
        .toList();
  }

  /** The hosts at which a kind of fault can meet an effect. */
  private static List<HostInfo> endsOf(TurnEffect effect, FaultKind kind) {
    if (kind.kind().isOfLinks() && effect.crossesLink()) {
      return List.of(effect.host(), Objects.requireNonNull(effect.receiver()));
    }
    return restarts(kind) ? List.of(effect.host()) : List.of();
  }

  /** Whether this run may have a kind. */
  boolean mayDraw(FaultKind.Type type) {
    return kinds.stream().anyMatch(kind -> kind.kind() == type);
  }

  /** Whether this run may have both. */
  boolean killsAndCrashes() {
    return mayDraw(FaultKind.Type.KILL) && mayDraw(FaultKind.Type.CRASH);
  }

  static boolean restarts(FaultKind kind) {
    return kind.kind() == FaultKind.Type.CRASH || kind.kind() == FaultKind.Type.KILL;
  }

  private @Nullable DrawnFault action(
      FaultKind kind,
      long nowNanos,
      long lengthNanos,
      List<HostInfo> hosts,
      List<String> suspects) {
    List<HostInfo> free =
        hosts.stream()
            .filter(host -> kind.mayHit(host) && actions.offers(host.entry(), kind.kind()))
            .toList();
    if (free.isEmpty()) {
      return null;
    }
    HostInfo first = first(free, suspects);
    boolean isCued = !suspects.isEmpty();
    return switch (kind.kind()) {
      case JOIN -> join(nowNanos, first.entry(), hosts, isCued);
      case FAILOVER -> failover(kind, nowNanos, lengthNanos, first.entry(), isCued);
      default -> rollingRestart(kind, nowNanos, first, free, isCued);
    };
  }

  private @Nullable DrawnFault failover(
      FaultKind kind, long nowNanos, long lengthNanos, String entry, boolean isCued) {
    long rest = kind.longest() == null ? 0 : kind.longest().toNanos();
    long earlier = drawn.stream().filter(fault -> fault.kind() == kind.kind()).count();
    return engine.successor(entry) == null
            || earlier == FAILOVERS_MAX
            || failures.underAction(nowNanos - rest).contains(entry)
        ? null
        : DrawnFault.failover(
            Duration.ofNanos(nowNanos), Duration.ofNanos(lengthNanos), entry, isCued);
  }

  private @Nullable DrawnFault join(
      long nowNanos, String entry, List<HostInfo> hosts, boolean isCued) {
    if (failures.hostsOf(fault -> fault.kind() == FaultKind.Type.JOIN).size() == JOINS_MAX) {
      return null;
    }
    Set<String> taken =
        failures.hostsOf(fault -> fault.entry().equals(entry)); // some may not have booted yet
    taken.addAll(names(ofEntry(entry, hosts)));
    return DrawnFault.join(
        Duration.ofNanos(nowNanos), entry, JoinHost.nextNumber(taken.stream()), isCued);
  }

  /** Most have the time to reach all hosts; the others are broken off. */
  private @Nullable DrawnFault rollingRestart(
      FaultKind kind, long nowNanos, HostInfo first, List<HostInfo> free, boolean isCued) {
    List<HostInfo> peers = ofEntry(first.entry(), free);
    long downtime = actions.downtime(first.entry()).toNanos();
    long rest = kind.longest() == null ? 0 : kind.longest().toNanos();
    long most = Math.min(untilNanos - nowNanos - downtime, rest > 0 ? rest : periodNanos / 2);
    if (most <= 0 || failures.underAction(nowNanos - rest).contains(first.entry())) {
      return null;
    }
    List<String> shuffled =
        Stream.concat(Stream.of(first), some(peers, peers.size()).stream())
            .map(HostInfo::name)
            .distinct()
            .toList();
    List<String> order = random.pick(List.of(RollingOrder.values())).arrange(shuffled, drawn);
    long within = random.chance(0.7) ? twoDigits(most) : time(random, most, 0);
    return DrawnFault.rollingRestart(
        Duration.ofNanos(nowNanos), Duration.ofNanos(within), first.entry(), order, isCued);
  }

  /** Crashes hosts for the rest of the run, after all other faults; null if no kind allows it. */
  @Nullable DrawnFault last(RandomStream choices, List<HostInfo> hosts, Duration rest) {
    random = choices;
    List<FaultKind> lasting = space.kinds().stream().filter(kind -> kind.staysDown() > 0).toList();
    if (lasting.isEmpty() || drawn.size() == space.perRun()) {
      return null;
    }
    FaultKind kind = random.pick(lasting);
    List<HostInfo> free = hosts.stream().filter(kind::mayHit).toList();
    Set<String> failed = failures.at(untilNanos + 1);
    List<HostInfo> down = new ArrayList<>();
    for (HostInfo host : some(free, free.size())) {
      if (down.size() < kind.staysDown()
          && FailedHosts.fits(
              host, failures.room(kind.kind(), untilNanos + 1, failed, hosts), failed)) {
        down.add(host);
        failed.add(host.name());
      }
    }
    if (down.isEmpty()) {
      return null;
    }
    drawn.add(
        new DrawnFault(
            FaultKind.Type.CRASH,
            Duration.ofNanos(untilNanos + 1),
            rest,
            "",
            names(down),
            List.of(),
            Direction.BOTH,
            0,
            0,
            false));
    return drawn.get(drawn.size() - 1);
  }

  /**
   * The hosts that a kind may hit now. Two of its faults must not add up to more than its limits.
   */
  private List<HostInfo> free(FaultKind kind, long nowNanos, List<HostInfo> hosts) {
    long rest = kind.longest() == null ? 0 : kind.longest().toNanos();
    Set<String> busy =
        failures.hostsOf(fault -> fault.kind() == kind.kind() && endOf(fault) + rest >= nowNanos);
    if (kind.kind().isOfLinks()) { // the links of any two hosts overlap
      boolean isLimited = kind.longest() != null || kind.upTo() != null;
      return isLimited && !busy.isEmpty()
          ? List.of()
          : hosts.stream().filter(kind::mayHit).toList();
    }
    return hosts.stream().filter(host -> kind.mayHit(host) && !busy.contains(host.name())).toList();
  }

  static long endOf(DrawnFault fault) {
    return fault.at().plus(fault.length()).toNanos();
  }

  /** Three servers are not overlooked beside 200 clients: half of the draws begin with an entry. */
  private HostInfo first(List<HostInfo> free, List<String> suspects) {
    for (String suspect : suspects) {
      Optional<HostInfo> host = free.stream().filter(one -> one.name().equals(suspect)).findFirst();
      if (host.isPresent() && random.chance(0.65)) {
        return host.get();
      }
    }
    List<HostInfo> preferred = storm == null ? List.of() : ofEntry(storm.entry(), free);
    if (!preferred.isEmpty() && random.chance(0.9)) {
      return random.pick(preferred);
    }
    String entry = random.pick(free.stream().map(HostInfo::entry).distinct().toList());
    return random.pick(random.chance(0.5) ? free : ofEntry(entry, free));
  }

  private List<HostInfo> side(HostInfo first, List<HostInfo> free, int most) {
    List<HostInfo> others =
        new ArrayList<>(random.chance(0.7) ? ofEntry(first.entry(), free) : free);
    others.remove(first);
    int more = Math.min(most - 1, others.size());
    List<HostInfo> side = new ArrayList<>(List.of(first));
    if (more > 0 && (storm == null || storm.hitsGroups()) && random.chance(0.4)) {
      side.addAll(some(others, 1 + random.nextInt(more)));
    }
    return side;
  }

  /** Returns an empty list for all others. */
  private List<String> against(List<HostInfo> side, List<HostInfo> hosts) {
    List<HostInfo> others = hosts.stream().filter(host -> !side.contains(host)).toList();
    List<HostInfo> peers = ofEntry(side.get(0).entry(), others);
    List<HostInfo> chosen =
        switch (storm == null ? random.pick(OTHER_SIDES) : storm.otherSide()) {
          case ALL -> others;
          case PEERS -> peers.isEmpty() ? ofEntry(random.pick(others).entry(), others) : peers;
          case ONE_PEER -> some(peers.isEmpty() ? others : peers, 1);
          case SOME -> some(others, 1 + random.nextInt(others.size()));
        };
    return chosen.size() == others.size() ? List.of() : names(chosen);
  }

  private long length(FaultKind kind, long nowNanos) {
    long most =
        Math.min(
            periodNanos, kind.longest() == null ? periodNanos * 2 / 3 : kind.longest().toNanos());
    long length = Math.min(most, wantedLength(kind, most));
    long endNanos = Math.min(untilNanos, nowNanos + length);
    // The end of a delay limits other delays, also before a branch.
    return (kind.kind() == FaultKind.Type.LATENCY ? endNanos : cutByBranches(endNanos)) - nowNanos;
  }

  /** A host that is back before its peers notice meets their old messages. */
  private long wantedLength(FaultKind kind, long mostNanos) {
    if (storm != null) {
      return restarts(kind) && random.chance(storm.quickRestarts())
          ? time(random, mostNanos, 1)
          : twoDigits((long) (storm.lengthNanos() * (0.5 + random.nextDouble())));
    }
    return prefersOutages && random.chance(0.7)
        ? twoDigits((long) (timeoutNanos * StrictMath.pow(5, random.nextDouble())))
        : time(random, mostNanos, restarts(kind) ? 0.5 : 0.15);
  }

  /** A fault that is under way at a branch may end sooner; the history up to the branch stays. */
  private long cutByBranches(long drawnEndNanos) {
    long endNanos = drawnEndNanos;
    for (Branch branch : branches) {
      RandomStream cuts = RandomStream.of(branch.seed()).fork("cut " + drawn.size());
      if (cuts.chance(0.5)) {
        endNanos = Math.min(endNanos, branch.at().toNanos() + time(cuts, periodNanos / 8, 0.4));
      }
    }
    return endNanos;
  }

  private long amount(FaultKind kind, long endNanos) {
    long most = kind.upTo() == null ? periodNanos / 2 : kind.upTo().toNanos();
    return switch (kind.kind()) {
      case PAUSE, CRASH, KILL, PARTITION, ROLLING_RESTART, JOIN, FAILOVER -> 0;
      case LOSS -> random.pick(List.of(5, 20, 50, 80));
      case DUPLICATE -> random.pick(List.of(20, 50, 100));
      case DISK -> time(random, most, 0.25);
      case LATENCY ->
          delay(kind, storm == null ? time(random, most, 0.25) : storm.lengthNanos(), endNanos);
      case CLOCK -> (random.nextBoolean() ? 1 : -1) * time(random, most, 0.1);
    };
  }

  /** Limits a delay by its kind, and so that its messages arrive within the period. */
  private long delay(FaultKind kind, long wantedNanos, long endNanos) {
    long allowed = kind.upTo() == null ? wantedNanos : Math.min(wantedNanos, kind.upTo().toNanos());
    return Math.min(allowed, untilNanos - calm.drainedAfter(endNanos));
  }

  /**
   * A time of two digits: mostly within a factor of 40 below a limit, else up to 400 times less.
   */
  static long time(RandomStream random, long mostNanos, double chanceOfShort) {
    double divisor =
        random.chance(chanceOfShort)
            ? 40 * StrictMath.pow(400, random.nextDouble())
            : StrictMath.pow(40, random.nextDouble());
    return twoDigits((long) (mostNanos / divisor));
  }

  static long twoDigits(long nanos) {
    return Math.max(
        1, BigDecimal.valueOf(nanos).round(new MathContext(2, RoundingMode.DOWN)).longValue());
  }

  private <T> List<T> some(List<T> all, int count) {
    List<T> shuffled = new ArrayList<>(all);
    random.shuffle(shuffled);
    return shuffled.subList(0, count);
  }

  private static List<HostInfo> ofEntry(String entry, List<HostInfo> hosts) {
    return hosts.stream().filter(host -> host.entry().equals(entry)).toList();
  }

  private static List<String> names(List<HostInfo> hosts) {
    return hosts.stream().map(HostInfo::name).sorted().toList();
  }
}
