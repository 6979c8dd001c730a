package dev.cascade.engine.check;

import dev.cascade.fault.Fault;
import dev.cascade.node.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The progress of a story: a test's method that runs as a program, and ends the run. */
public final class StoryLog {
  /** The entry of the program that runs the test's method. */
  public static final String ENTRY = "story";

  /** Attempts and settlings that are kept; a story has a few. */
  private static final int ATTEMPTS_MAX = 1000;

  private final LongSupplier clock;
  private final SortedMap<Address, ProgramLife> programs;
  private final ProgramFaults faults;
  private final List<Attempt> attempts = new ArrayList<>();
  private final NavigableSet<Long> settlings = new TreeSet<>();
  private Phase phase = Phase.STARTING;
  private long endNanos = Long.MAX_VALUE;
  private boolean isSettled = true;
  private boolean hasPair;
  private long ownFaultsEndNanos;
  private Consumer<Fault> injector = fault -> {};
  private @Nullable String secondFailure;
  private @Nullable Duration shortSettling;
  private @Nullable String skipped;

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
    OVER
  }

  /**
   * An attempt whose outcome a run without faults must have.
   *
   * @param failure null if it has succeeded
   */
  public record Attempt(boolean expectsRefusal, @Nullable String failure, long endNanos) {}

  public StoryLog(
      LongSupplier clock, SortedMap<Address, ProgramLife> programs, ProgramFaults faults) {
    this.clock = clock;
    this.programs = programs;
    this.faults = faults;
  }

  /** Ends the run at a time, unless its story has begun by then. */
  public void mustBeginBy(long timeNanos) {
    endNanos = timeNanos;
  }

  public boolean isOver(long nowNanos) {
    return phase == Phase.OVER || (phase == Phase.STARTING && nowNanos >= endNanos);
  }

  public long nowNanos() {
    return clock.getAsLong();
  }

  public Phase phase() {
    return phase;
  }

  public void enter(Phase next) {
    phase = next;
    hasPair |= next == Phase.LEADING;
    if (next == Phase.ACTING || next == Phase.LEADING) {
      isSettled = false;
      shortSettling = null;
    }
  }

  public void add(boolean expectsRefusal, @Nullable String failure) {
    if (attempts.size() < ATTEMPTS_MAX) {
      attempts.add(new Attempt(expectsRefusal, failure, clock.getAsLong()));
    }
  }

  /** Takes the time of the settling if that is below the default, and else null. */
  public void settled(@Nullable Duration ifShort) {
    phase = Phase.PLAIN;
    if (settlings.size() < ATTEMPTS_MAX) {
      settlings.add(clock.getAsLong());
    }
    isSettled = true;
    shortSettling = ifShort == null ? shortSettling : ifShort;
  }

  /** Notes the outcome of the second of two attempts at once; null for a success. */
  public void addSecond(@Nullable String failure) {
    secondFailure = failure == null ? secondFailure : failure;
  }

  /** Says how the second of two attempts at once has failed; empty if none has. */
  public Optional<String> secondFailure() {
    return Optional.ofNullable(secondFailure);
  }

  /** Sets what begins the story's own faults, each one nanosecond later. */
  public void injectWith(Consumer<Fault> injection) {
    injector = injection;
  }

  /** Begins a fault of the story itself. Settling waits for its end. */
  public void inject(Fault fault) {
    Duration length = Objects.requireNonNullElse(fault.duration(), Duration.ZERO);
    ownFaultsEndNanos = Math.max(ownFaultsEndNanos, clock.getAsLong() + length.toNanos());
    injector.accept(fault);
  }

  /** The hosts of the programs that have a name, as their entry's or their own. */
  public List<Address> programsOf(String name) {
    return programs.keySet().stream()
        .filter(one -> one.host().equals(name) || one.process().equals(name))
        .toList();
  }

  /** The time of the last reset, or the end of the last delay. */
  public long faultEndNanos() {
    return faults.lastEndNanos();
  }

  /** Whether a delayed write waits. */
  public boolean isDelaying() {
    return clock.getAsLong() < faults.lastEndNanos();
  }

  /** Notes an assumption that does not hold. */
  public void skip(String reason) {
    skipped = reason;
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

  /** The time since the last reset, delay or fault of the story's own; negative while one lasts. */
  public long undisturbedNanos() {
    return clock.getAsLong() - Math.max(ownFaultsEndNanos, faults.lastEndNanos());
  }

  public List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  /** The end of the first settling after a time; the largest long if there is none. */
  public long settledAfter(long timeNanos) {
    return Objects.requireNonNullElse(settlings.ceiling(timeNanos), Long.MAX_VALUE);
  }

  /** Whether a settling has followed its last attempt. */
  public boolean isSettled() {
    return isSettled;
  }

  /** Whether it has made two attempts at once. */
  public boolean hasPair() {
    return hasPair;
  }

  /** The time of the last settling below the default, unless an attempt has followed. */
  public Optional<Duration> shortSettling() {
    return Optional.ofNullable(shortSettling);
  }

  public Optional<String> skipped() {
    return Optional.ofNullable(skipped);
  }
}
