package dev.cascade.engine.story;

import dev.cascade.engine.check.HttpCalls;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.check.StoreLogin;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.node.Address;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The story of one run: its verbs, and what it has done. Its end is that of the run. */
public final class RunningStory {
  /** The default time of settling: Kafka's session timeout of 45 s, a rebalance, and a retry. */
  public static final Duration REST = Duration.ofSeconds(60);

  /** The time for the method, apart from its settling; also for programs to come back. */
  public static final Duration PATIENCE = Duration.ofMinutes(5);

  /** The time until a killed program is started again, as by a supervisor. */
  public static final Duration DOWNTIME = Duration.ofSeconds(1);

  /** The longest settling that a story can ask for. */
  private static final Duration REST_MAX = Duration.ofHours(1);

  /** A held attempt also waits this long for the background work of the other. */
  private static final Duration TAIL = Duration.ofSeconds(1);

  /** A kill lasts longer, so none is missed. */
  private static final Duration REST_POLL = Duration.ofMillis(250);

  private static final Duration HOLD_POLL = Duration.ofMillis(5);

  /** A fault begins when the present turn is over. */
  private static final Wait FOR_FAULT = Wait.of(Duration.ofMillis(1));

  /** Settlings that are kept; a story has a few. */
  private static final int RESTS_MAX = 1000;

  private final LongSupplier clock;
  private final SortedMap<Address, ProgramLife> programs;
  private final ProgramFaults faults;
  private final Attempts attempts = new Attempts();
  private final Readings readings = new Readings();
  private final List<Rest> rests = new ArrayList<>();
  private StoryPlan plan = StoryPlan.of(StoryPlan.Mode.AS_WRITTEN, false);
  private final Repeater repeater;
  private BiConsumer<Fault, @Nullable TurnEffect> injector = (fault, before) -> {};
  private Phase phase = Phase.STARTING;
  private long patienceNanos = Long.MAX_VALUE;
  private long begunNanos;
  private long deadlineNanos = Long.MAX_VALUE;
  private long ownFaultsEndNanos;
  private long laterFromNanos = Long.MAX_VALUE;
  private boolean isSettled = true;
  private boolean hasPair;
  private boolean hasIdleAttempt;
  private boolean isPartitioned;
  private boolean isFaultSettled;
  private @Nullable Rest shortRest;
  private @Nullable String skipped;
  private boolean hasUnknownOutcome;

  /** What the story does. */
  public enum Phase {
    /** The programs start. */
    STARTING,
    /** It prepares or checks. */
    PLAIN,
    /** From an attempt until the system has settled. */
    ACTING,
    /** The first of two attempts at once runs alone. */
    LEADING,
    /** The second has begun, and the system has not settled since. */
    FOLLOWING,
    /** The method has ended, and the system is watched for late work. */
    AFTER,
    /** It sends a further request, which no fault meets and nobody watches. */
    LATER,
    OVER;

    /** Whether faults can fall in it. */
    public boolean isActing() {
      return this == ACTING || this == LEADING || this == FOLLOWING;
    }
  }

  /**
   * A settling that has ended.
   *
   * @param asked the time that the story has asked for
   * @param quietFromNanos since then all programs were ready, and no fault has acted
   * @param isTested whether no full one has ended since the run's fault, or the run has none
   */
  public record Rest(Duration asked, long quietFromNanos, long endNanos, boolean isTested) {
    /** Whether the story claims that the system is done by then, so that it is never lengthened. */
    public boolean isShort() {
      return asked.compareTo(REST) < 0;
    }

    /** The time for which it was quiet, in whole seconds. */
    public Duration seconds() {
      return Duration.ofNanos(endNanos - quietFromNanos).truncatedTo(ChronoUnit.SECONDS);
    }
  }

  public RunningStory(
      LongSupplier clock, SortedMap<Address, ProgramLife> programs, ProgramFaults faults) {
    this.clock = clock;
    this.programs = programs;
    this.faults = faults;
    this.repeater = new Repeater(this, faults);
  }

  /** Ends the run unless its story begins within a time, from the end of any delay or outage. */
  public void mustBeginWithin(Duration time) {
    patienceNanos = time.toNanos();
  }

  /** Sets what begins a fault: right before an effect, or without one a nanosecond later. */
  public void injectWith(BiConsumer<Fault, @Nullable TurnEffect> injection) {
    injector = injection;
  }

  /** Begins a fault as a step with afterEffects does, before an effect that is about to happen. */
  public void injectBefore(TurnEffect effect, Fault fault) {
    injector.accept(fault, effect);
  }

  /** Gives the method more time to end. */
  public void allow(Duration more) {
    deadlineNanos =
        deadlineNanos == Long.MAX_VALUE ? deadlineNanos : deadlineNanos + more.toNanos();
  }

  /** Hears the responses that the story's program reads. */
  public HttpCalls httpCalls() {
    return attempts;
  }

  // ---- verbs

  public void begin(StoryPlan given) {
    plan = given;
    phase = Phase.PLAIN;
    begunNanos = nowNanos();
    deadlineNanos = begunNanos + PATIENCE.toNanos();
    if (plan.has(StoryPlan.Extra.READS_STATES)) {
      readings.calls.switchOn();
    }
    if (plan.isOfFirstStart()) {
      readings.beginFromNothing();
      endAttempt(beginAttempt(Attempt.Kind.PLAIN, Phase.ACTING), null);
    }
  }

  /** Takes the phase that it begins: ACTING, or LEADING and then FOLLOWING for two at once. */
  public Attempt beginAttempt(Attempt.Kind kind, Phase next) {
    phase = next;
    hasPair |= next == Phase.LEADING;
    isSettled = false;
    shortRest = null;
    Attempt attempt = attempts.begin(kind, next != Phase.ACTING, nowNanos());
    repeater.begun(attempt);
    readings.attempted();
    return attempt;
  }

  /** See {@link Repeater#after}. Each repeat has the time that the first try had. */
  public Optional<Wait> repeat(Attempt failed) {
    long leftNanos = deadlineNanos - failed.begunNanos();
    return repeater.after(failed).map(wait -> offTheClock(wait, leftNanos));
  }

  /**
   * Whether a failed assertion only says that an attempt is not confirmed: it names the status of
   * an HTTP error that a fault may have caused.
   */
  public boolean excuses(Attempt attempt, String assertion) {
    boolean hasFaultBegun = !plan.faultTime().isZero() && nowNanos() >= plan.faultTime().toNanos();
    return !attempt.isOneOfTwo()
        && (attempt.kind() == Attempt.Kind.PLAIN || hasFaultBegun)
        && attempt.isStatusIn(assertion);
  }

  /** Takes what its client reports; null for a success. */
  public void endAttempt(Attempt attempt, @Nullable String failure) {
    attempts.end(attempt, failure, nowNanos());
  }

  /** Notes that the client of an attempt has told nothing of its outcome. */
  public void leaveToBytes(Attempt attempt) {
    hasUnknownOutcome |= attempt.mayHaveHttpError();
  }

  /** Makes the next round of each periodic job an attempt. */
  public void attemptIdleRound() {
    hasIdleAttempt = true;
    endAttempt(beginAttempt(Attempt.Kind.PLAIN, Phase.ACTING), null);
  }

  /** Waits until a fault holds the leading one of two attempts, or that has long been over. */
  public Wait untilHeld(Attempt leader, Duration lead) {
    return new Wait(
        HOLD_POLL, () -> isDelaying() || nowNanos() - lead.toNanos() >= leader.endNanos());
  }

  /** Lets the held attempt go on, after the work that the other has left. */
  public Wait release() {
    long untilNanos = nowNanos() + TAIL.toNanos();
    return new Wait(
        HOLD_POLL,
        () -> {
          if (isDelaying() && nowNanos() < untilNanos) {
            return false;
          }
          faults.endDelays();
          return true;
        });
  }

  private boolean isDelaying() {
    return nowNanos() < faults.lastEndNanos();
  }

  public Wait kill(String name) {
    programsOf(name).forEach(one -> inject(new Fault.Crash(Target.of(one.toString()), DOWNTIME)));
    return FOR_FAULT;
  }

  public Wait pause(String name, Duration time) {
    if (time.isNegative() || time.isZero() || time.compareTo(PATIENCE) > 0) {
      throw new IllegalArgumentException(
          "The pause (%s) must be above zero, and at most %d minutes."
              .formatted(time, PATIENCE.toMinutes()));
    }
    inject(new Fault.Pause(targetOf(name), time));
    return FOR_FAULT;
  }

  public Wait partition(String one, String other) {
    inject(
        new Fault.Partition(
            targetOf(one), targetOf(other), Direction.BOTH, Fault.Cut.SWALLOW, null));
    isPartitioned = true;
    return FOR_FAULT;
  }

  public Wait heal() {
    if (isPartitioned) {
      isPartitioned = false;
      inject(new Fault.Heal(null));
    }
    return FOR_FAULT;
  }

  private Target targetOf(String name) {
    var unused = programsOf(name);
    return Target.of(name);
  }

  /** The programs that have a name, as their entry's or their host's. */
  private List<Address> programsOf(String name) {
    List<Address> found =
        programs.keySet().stream()
            .filter(one -> one.host().equals(name) || one.process().equals(name))
            .toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "The system has no program (%s). Maybe the name of an entry, or of a host as in shop-1?"
              .formatted(name));
    }
    return found;
  }

  /** Settling waits for its end. */
  private void inject(Fault fault) {
    Duration length = Objects.requireNonNullElse(fault.duration(), Duration.ZERO);
    ownFaultsEndNanos = Math.max(ownFaultsEndNanos, nowNanos() + length.toNanos());
    injector.accept(fault, null);
  }

  /**
   * Waits until all programs have been ready, and no fault has acted, for a time. The wait throws
   * an {@link AssertionError} if a program stays away.
   *
   * @param onReady runs whenever all programs have come back
   */
  public Wait settle(Duration asked, Runnable onReady) {
    if (asked.isNegative() || asked.isZero() || asked.compareTo(REST_MAX) > 0) {
      throw new IllegalArgumentException(
          "The time to settle (%s) must be above zero, and at most an hour.".formatted(asked));
    }
    var unused = heal();
    return new Wait(REST_POLL, new Settling(asked, onReady));
  }

  private final class Settling implements BooleanSupplier {
    private final Duration asked;
    private final Runnable onReady;
    private final long leftNanos = deadlineNanos - nowNanos();
    private long quietFromNanos = nowNanos();
    private long absentNanos;

    /** A fault may be over before the attempt has ended. */
    private boolean wasAbsent = true;

    Settling(Duration asked, Runnable onReady) {
      this.asked = asked;
      this.onReady = onReady;
      deadlineNanos = Long.MAX_VALUE;
    }

    @Override
    public boolean getAsBoolean() {
      long now = nowNanos();
      String absence = absence().orElse(null);
      if (absence == null && wasAbsent) {
        onReady.run();
      }
      wasAbsent = absence != null;
      if (absence != null) {
        quietFromNanos = now;
        absentNanos += REST_POLL.toNanos();
        if (absentNanos > PATIENCE.toNanos()) {
          throw new AssertionError(
              "The system has not settled in %d minutes: %s"
                  .formatted(PATIENCE.toMinutes(), absence));
        }
      }
      quietFromNanos =
          Math.max(quietFromNanos, Math.min(now, Math.max(ownFaultsEndNanos, faultEndNanos())));
      boolean isTested = !isFaultSettled && now >= plan.faultTime().toNanos();
      Rest rest = new Rest(asked, quietFromNanos, now, isTested);
      if (now - quietFromNanos < lengthOf(rest).toNanos()) {
        return false;
      }
      settled(rest);
      deadlineNanos = now + leftNanos;
      return true;
    }
  }

  private Duration lengthOf(Rest rest) {
    if (rest.isShort()) {
      return rest.asked();
    }
    Duration least = Collections.max(List.of(rest.asked(), plan.rest()));
    return rest.isTested()
        ? Collections.max(List.of(least, plan.restAfterFault())).plus(plan.ahead())
        : least;
  }

  private void settled(Rest rest) {
    phase = Phase.PLAIN;
    isSettled = true;
    isFaultSettled |= rest.isTested() && !rest.isShort() && !plan.faultTime().isZero();
    shortRest = rest.isShort() ? rest : shortRest;
    if (rests.size() < RESTS_MAX) {
      rests.add(rest);
    }
  }

  /** After a short settling, the system is watched for as long as a full one would have lasted. */
  public Wait endMethod() {
    phase = Phase.AFTER;
    deadlineNanos = Long.MAX_VALUE;
    Rest last = rests.isEmpty() ? null : rests.get(rests.size() - 1);
    return Wait.of(
        last != null && last.isShort() && isSettled
            ? REST.minus(last.asked()).plus(plan.ahead())
            : Duration.ZERO);
  }

  /** Waits until a client that has failed can expect an answer again. */
  public Wait untilBack() {
    long untilNanos = nowNanos() + PATIENCE.toNanos();
    return offTheClock(
        new Wait(
            DOWNTIME,
            () ->
                nowNanos() >= untilNanos
                    || (absence().isEmpty()
                        && nowNanos() - DOWNTIME.toNanos()
                            >= Math.max(ownFaultsEndNanos, faultEndNanos()))),
        PATIENCE.toNanos());
  }

  /** The method has some time left after a wait, however long that takes. */
  private Wait offTheClock(Wait wait, long leftNanos) {
    deadlineNanos = Long.MAX_VALUE;
    return wait.then(() -> deadlineNanos = nowNanos() + leftNanos);
  }

  /** Begins the request that follows the check. */
  public Attempt beginLater(boolean isRepeat) {
    phase = Phase.LATER;
    laterFromNanos = nowNanos();
    Attempt request = attempts.beginAside(nowNanos());
    readings.requestedLater(request, isRepeat);
    return request;
  }

  /** Notes an assumption that does not hold. */
  public void skip(String reason) {
    skipped = reason;
  }

  public void end() {
    phase = Phase.OVER;
  }

  // ---- what has happened

  public long nowNanos() {
    return clock.getAsLong();
  }

  /** The end of the time in which its system's work is watched. */
  public long watchedUntilNanos() {
    return Math.min(laterFromNanos, nowNanos());
  }

  public Readings readings() {
    return readings;
  }

  /** The hosts that run a program of the system by themselves, unlike pods, by their entries. */
  public SortedMap<String, List<String>> hostsByEntry() {
    SortedMap<String, List<String>> all = new TreeMap<>();
    programs.forEach(
        (address, program) -> {
          if (address.equals(program.shown()) && !RunsStories.isOwn(address.process())) {
            all.computeIfAbsent(address.process(), _ -> new ArrayList<>()).add(address.host());
          }
        });
    return all;
  }

  /**
   * The way into a store on such a host; without one of its own, the usual port and no password.
   */
  public StoreLogin loginAt(String host, String entry, StoreLogin.Kind kind) {
    return Objects.requireNonNull(programs.get(Address.of(host, entry)))
        .loginFor(kind)
        .orElse(new StoreLogin(kind, kind.port, "", ""));
  }

  public StoryPlan plan() {
    return plan;
  }

  public Phase phase() {
    return phase;
  }

  public long begunNanos() {
    return begunNanos;
  }

  public boolean isOver(long nowNanos) {
    return phase == Phase.OVER
        || (phase == Phase.STARTING
            && nowNanos >= patienceNanos
            && nowNanos - faultEndNanos() >= patienceNanos);
  }

  /** Whether the method has used up its {@link #PATIENCE}. */
  public boolean isOverdue() {
    return nowNanos() >= deadlineNanos;
  }

  /** The time of the last reset, or the end of the last delay or outage. */
  public long faultEndNanos() {
    return faults.lastEndNanos();
  }

  /** Says which program does not serve now, and why; empty if all do. */
  public Optional<String> absence() {
    return programs.entrySet().stream()
        .flatMap(
            one ->
                one
                    .getValue()
                    .absence()
                    .map(why -> one.getKey().host() + " is not ready. " + why)
                    .stream())
        .findFirst();
  }

  public List<Attempt> attempts() {
    return attempts.all();
  }

  public Repeater repeater() {
    return repeater;
  }

  public int attemptsBegun() {
    return attempts.begun();
  }

  public List<Rest> rests() {
    return List.copyOf(rests);
  }

  public int restsEnded() {
    return rests.size();
  }

  /** Whether a settling has followed its last attempt. */
  public boolean isSettled() {
    return isSettled;
  }

  /** Whether it has made two attempts at once. */
  public boolean hasPair() {
    return hasPair;
  }

  /** Whether neither its client nor the bytes tell if some attempt is confirmed. */
  public boolean hasUnknownOutcome() {
    return hasUnknownOutcome;
  }

  public boolean hasIdleAttempt() {
    return hasIdleAttempt;
  }

  /** The last short settling, unless an attempt has followed. */
  public Optional<Rest> shortRest() {
    return Optional.ofNullable(shortRest);
  }

  public Optional<String> skipped() {
    return Optional.ofNullable(skipped);
  }
}
