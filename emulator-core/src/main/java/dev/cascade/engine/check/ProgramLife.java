package dev.cascade.engine.check;

import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.EndedThread;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.node.Address;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The starts and failures of one host's program, across reboots. */
public final class ProgramLife {
  /** A program that runs this long has started; the value of Docker's restart policies. */
  private static final long STARTED_NANOS = 10_000_000_000L;

  /**
   * A start must last twice as long as the failed one, plus this, to count as a recovery; a guess.
   */
  private static final long MARGIN_NANOS = 1_000_000_000;

  /** A program may start its workers this long after its sign of readiness; a guess. */
  private static final long WORKERS_NANOS = 1_000_000_000;

  /** Ended threads that are kept; a guess. Later ones replace the oldest. */
  private static final int ENDED_MAX = 3;

  private final Address shown;
  private final StartStreak streak = new StartStreak();
  private final RecentErrors errors = new RecentErrors();
  private final Map<String, EndedThread> endedThreads = new LinkedHashMap<>();
  private final CostUse costs = new CostUse();
  private final Map<String, Mishap> mishaps = new TreeMap<>();

  /** The errors in the futures of its latest JVM, which that may still collect. */
  private Collection<Mishap> uncollected = List.of();

  private StartProblems problems = new StartProblems();
  private int keptReferents;
  private BooleanSupplier isHalted = () -> true;
  private @Nullable Failure last;
  private @Nullable RunningProgram running;
  private Supplier<List<ConnectionState>> connections = List::of;
  private long startNanos = -1;

  /** The time at which the present start has all its workers; 0 until it is ready. */
  private long staffedNanos;

  /** Describes the restart that it has yet to recover from; null if there is none. */
  private @Nullable String restart;

  private long heldBackNanos;
  private boolean isDown;
  private boolean hasRun;

  /** Describes the sign of readiness that it has yet to give; null if none is awaited. */
  private @Nullable Supplier<String> missingSign;

  private boolean wasReady;
  private boolean hasSign;
  private boolean isComplete;
  private boolean mayBeJob;
  private boolean isInfrastructure;
  private final Map<StoreLogin.Kind, StoreLogin> stores = new EnumMap<>(StoreLogin.Kind.class);

  /** Whether a fault has ended a first start that had not failed. */
  private boolean wasCutShort;

  private @Nullable Stop stop;

  /** The ways in which a program obeys the order to stay down. */
  public enum Stop {
    CLEAN,
    /** Its grace has passed. */
    KILLED
  }

  private record Failure(
      long startNanos, long lifeNanos, boolean isError, Supplier<String> words) {}

  /**
   * A program that is down at the end of a run, or is likely to fail again.
   *
   * @param hasRun whether any of its starts has succeeded
   * @param hasFailed false if it has exited with status 0
   * @param wasCutShort whether a fault has ended its first start, and it was never ready since
   */
  public record Outage(
      Address process, boolean hasRun, boolean hasFailed, boolean wasCutShort, String reason) {}

  /**
   * Creates the record of a program that messages name by its host and entry, or pod and
   * deployment.
   */
  public ProgramLife(Address shown) {
    this.shown = shown;
  }

  /** The address under which messages name it. */
  public Address shown() {
    return shown;
  }

  /**
   * Notes that it replaces or joins pods that have run, so a failed start is part of the history.
   */
  public void followsOthers() {
    hasRun = true;
    wasReady = true;
    streak.succeeded(Long.MAX_VALUE);
  }

  /** Names the process that runs the program now. */
  public void runBy(BooleanSupplier halted) {
    isHalted = halted;
  }

  /** Sets the present start of the program; null once that has ended. */
  public void runsAs(@Nullable RunningProgram program) {
    running = program;
  }

  public Optional<RunningProgram> running() {
    return isHalted.getAsBoolean() ? Optional.empty() : Optional.ofNullable(running);
  }

  /** Sets the connections of a present start whose threads cannot be read. */
  public void connectsBy(Supplier<List<ConnectionState>> view) {
    connections = view;
  }

  /** Reads the threads and connections of any kind of program, between two turns. */
  public ProgramDump dump() {
    return running()
        .map(RunningProgram::dump)
        .orElseGet(
            () ->
                new ProgramDump(
                    shown.host(),
                    List.of(),
                    isHalted.getAsBoolean() ? List.of() : connections.get()));
  }

  public StartStreak streak() {
    return streak;
  }

  public RecentErrors errors() {
    return errors;
  }

  /** Notes an exception without a cause, whose stack the program has asked for. */
  public void logged(long nowNanos, RecentErrors.Root root) {
    problems.logged(root);
    errors.logged(nowNanos, root);
  }

  /**
   * Describes its last few distinct errors since a time, across its starts, the oldest first.
   * Without an exception, its last lines stand for them. A text may have several lines.
   */
  public List<String> errorsSince(long timeNanos) {
    return errors.since(timeNanos);
  }

  public void threadDied(long nowNanos, String name, RecentErrors.Root root) {
    errors.died(nowNanos, name, root);
    keep(new EndedThread(name, nowNanos, root.text()));
  }

  /** Keeps a thread's end only if it has been there since the start, unlike those of requests. */
  public void threadEnded(long begunNanos, long nowNanos, String name) {
    if (begunNanos < staffedNanos && nowNanos > staffedNanos && !endedThreads.containsKey(name)) {
      keep(new EndedThread(name, nowNanos, null));
    }
  }

  private void keep(EndedThread thread) {
    StartProblems.keepLast(endedThreads, thread.name(), thread, ENDED_MAX);
  }

  /** The last workers of its running start that have ended, and other threads that have died. */
  public List<EndedThread> endedThreads() {
    return running().isPresent() ? List.copyOf(endedThreads.values()) : List.of();
  }

  public CostUse costs() {
    return costs;
  }

  public void add(Mishap mishap) {
    mishaps.merge(mishap.label(), mishap, Mishap::plus);
  }

  /** Takes a live view of a new JVM's uncollected errors. Those of the former JVM become final. */
  public void watchUncollected(Collection<Mishap> view) {
    uncollected.forEach(this::add);
    uncollected = view;
  }

  public List<Mishap> mishaps() {
    return Stream.concat(mishaps.values().stream(), uncollected.stream()).toList();
  }

  /** The weak, soft and phantom references whose referents its latest JVM has kept alive. */
  public int keptReferents() {
    return keptReferents;
  }

  public void keepsReferents(int count) {
    keptReferents = count;
  }

  /** Notes that its first start no longer waits for other programs. */
  public void mayStart(long nowNanos) {
    heldBackNanos = nowNanos;
    streak.coming();
  }

  /** The time of that; 0 if it has not come. */
  public long heldBackNanos() {
    return heldBackNanos;
  }

  /** What its present start has missed or thrown. */
  public StartProblems problems() {
    return problems;
  }

  /** Begins the problems of a new start or set-up. */
  public void forgetProblems() {
    problems = new StartProblems();
  }

  public void started(long nowNanos) {
    hasRun |= startNanos >= 0 && !isDown;
    wasCutShort |= startNanos >= 0 && !isDown && isStartingUp();
    startNanos = nowNanos;
    isDown = false;
    isComplete = false;
    staffedNanos = 0;
    endedThreads.clear();
    streak.began(nowNanos);
  }

  /** Notes a stop signal, or an order to run again. It is absent until {@link #recovered}. */
  public void restarts(String words) {
    restart = words;
    streak.coming();
  }

  /** Notes that it is ready, or that no further start is planned. */
  public void recovered(long nowNanos) {
    restart = null;
    staffedNanos = nowNanos + WORKERS_NANOS;
  }

  /** Notes that the program does not serve until its next start, and why. */
  public void down(long nowNanos, boolean isError, Supplier<String> words) {
    last = new Failure(startNanos, startNanos < 0 ? 0 : nowNanos - startNanos, isError, words);
    hasRun |= last.lifeNanos() >= STARTED_NANOS;
    isDown = true;
  }

  /** Notes that the program does not serve until {@link #ready}. */
  public void awaitsSign(Supplier<String> words) {
    missingSign = words;
    hasSign = true;
  }

  public void ready() {
    hasRun |= missingSign != null;
    missingSign = null;
    wasReady = true;
  }

  /** Whether an earlier boot has planned its first start, which has not come yet. */
  public boolean awaitsFirstStart() {
    return isDown && startNanos < 0;
  }

  /** Notes that it is a ready-made server, whose first start no drawn fault meets. */
  public void markInfrastructure() {
    isInfrastructure = true;
  }

  /** Notes that it has turned out to be such a server. Its first port counts, or the usual one. */
  public void servesStore(StoreLogin login) {
    isInfrastructure = true;
    stores.merge(login.kind(), login, (old, _) -> login.port() == login.kind().port ? login : old);
  }

  public Optional<StoreLogin> loginFor(StoreLogin.Kind kind) {
    return Optional.ofNullable(stores.get(kind));
  }

  public boolean hasStarted() {
    return startNanos >= 0;
  }

  public boolean isInfrastructure() {
    return isInfrastructure;
  }

  /** Notes that it is an init container, and has done its work. */
  public void completed() {
    isComplete = true;
    ready();
  }

  /** Notes that it has exited by itself with status 0, or shows no sign of being a server. */
  public void takeForJob() {
    mayBeJob = true;
  }

  public boolean mayBeJob() {
    return mayBeJob;
  }

  /** Notes that it stays down by an order. */
  public void stopped(Stop way) {
    stop = way;
  }

  /** Null unless it does. */
  public @Nullable Stop stop() {
    return stop;
  }

  public boolean wasReady() {
    return wasReady;
  }

  /** The time since its present start; 0 while it is unready. */
  public long uptimeNanos(long nowNanos) {
    return isUnready() ? 0 : nowNanos - startNanos;
  }

  /** Whether it has a sign of readiness, and is down or has yet to give that. */
  public boolean isUnready() {
    return missingSign != null || (hasSign && isHalted.getAsBoolean());
  }

  /** Says why it does not serve now; empty if it does, or has ended without an error. */
  public Optional<String> absence() {
    if (isComplete) {
      return Optional.empty();
    } else if (isHalted.getAsBoolean()) {
      return Optional.of("It is killed.");
    }
    Failure failure = last;
    return isDown && failure != null
        ? Optional.of(failure.words().get())
        : Optional.ofNullable(missingSign)
            .map(Supplier::get)
            .or(() -> Optional.ofNullable(restart));
  }

  /** Whether it has yet to give its first sign of readiness. */
  public boolean isStartingUp() {
    return missingSign != null && !wasReady;
  }

  public Optional<Outage> outage(long quietFromNanos, long endNanos) {
    Supplier<String> sign = missingSign;
    return failure(quietFromNanos, endNanos)
        .or(
            () ->
                sign == null || isHalted.getAsBoolean()
                    ? Optional.empty()
                    : Optional.of(outage(wasReady, true, sign.get())));
  }

  private Optional<Outage> failure(long quietFromNanos, long endNanos) {
    Failure failure = last;
    // A halted program is excused, unless it has only ever failed.
    if (failure == null || (isHalted.getAsBoolean() && (hasRun || !isDown || startNanos < 0))) {
      return Optional.empty();
    }
    boolean isLooping =
        failure.startNanos() >= (hasRun ? quietFromNanos : 0)
            && endNanos - startNanos <= 2 * failure.lifeNanos() + MARGIN_NANOS;
    return isDown || isLooping
        ? Optional.of(outage(hasRun && !isStartingUp(), failure.isError(), failure.words().get()))
        : Optional.empty();
  }

  private Outage outage(boolean hasServed, boolean hasFailed, String reason) {
    return new Outage(shown, hasServed || wasCutShort, hasFailed, wasCutShort && !wasReady, reason);
  }
}
