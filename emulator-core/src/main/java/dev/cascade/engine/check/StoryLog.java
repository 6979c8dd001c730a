package dev.cascade.engine.check;

import dev.cascade.node.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The progress of a story: a test's method that runs as a program, and ends the run. */
public final class StoryLog {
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
  public record Attempt(boolean expectsRefusal, @Nullable String failure) {}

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

  public void add(Attempt attempt) {
    if (attempts.size() < ATTEMPTS_MAX) {
      attempts.add(attempt);
    }
  }

  /** Takes the time of the settling if that is below the default, and else null. */
  public void settled(@Nullable Duration ifShort) {
    phase = Phase.PLAIN;
    if (settlings.size() < ATTEMPTS_MAX) {
      settlings.add(clock.getAsLong());
    }
    isSettled = true;
    shortSettling = ifShort;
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

  /** The time since a fault has last reset or delayed a write; negative while a delay lasts. */
  public long undisturbedNanos() {
    return clock.getAsLong() - faults.lastEndNanos();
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

  /** The time of its last settling, if that was below the default and no attempt has followed. */
  public Optional<Duration> shortSettling() {
    return Optional.ofNullable(shortSettling);
  }

  public Optional<String> skipped() {
    return Optional.ofNullable(skipped);
  }
}
