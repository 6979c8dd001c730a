package dev.cascade.engine.check;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the programs that fail at each start, and wait for nothing that may yet come. Only those
 * starts count that began after all other programs were as ready as they will get, and all faults
 * were over.
 */
public final class FailingStarts {
  /** The time in which a system recovers from a fault; a guess. */
  private static final long RECOVERY_NANOS = 10_000_000_000L;

  /** A program that is held back learns within this time that it may start. */
  private static final long RELEASE_NANOS = 1_000_000_000;

  /** Different causes in a text; each takes half a screen. */
  private static final int SHOWN_MAX = 3;

  private final Collection<ProgramLife> programs;
  private final ProgramFaults faults;
  private int openSteps;
  private long recoveredNanos;

  /** Takes a live view of the programs. */
  public FailingStarts(Collection<ProgramLife> programs, ProgramFaults faults) {
    this.programs = programs;
    this.faults = faults;
  }

  /** Notes a fault or an operator's action. One that is never undone stays in force. */
  public void stepBegins() {
    openSteps++;
  }

  public void stepEnds(long nowNanos) {
    openSteps--;
    recoveredNanos = nowNanos + RECOVERY_NANOS;
  }

  /** Names each such program with its cause, but only one of those that fail alike. */
  public Optional<String> describe(long nowNanos) {
    List<ProgramLife> failing =
        programs.stream().filter(one -> one.streak().isComplete(nowNanos)).toList();
    if (failing.isEmpty() || openSteps > 0) {
      return Optional.empty();
    }
    long steadyNanos = steadyNanos(nowNanos);
    if (nowNanos - RELEASE_NANOS < steadyNanos
        || failing.stream().anyMatch(one -> one.streak().fromNanos() < steadyNanos)) {
      return Optional.empty();
    }
    Map<String, ProgramLife> byWay = new LinkedHashMap<>();
    failing.forEach(one -> byWay.putIfAbsent(one.streak().way(), one));
    return Optional.of(
        byWay.values().stream()
            .limit(SHOWN_MAX)
            .map(
                one ->
                    "%s has failed %d starts in a row in the same way. %s"
                        .formatted(one.shown().host(), StartStreak.LENGTH, one.streak().cause()))
            .collect(Collectors.joining("\n")));
  }

  /** A story's own program is left out, as its idle run prepares nothing for the others. */
  private long steadyNanos(long nowNanos) {
    long hitNanos = faults.lastEndNanos();
    return programs.stream()
        .filter(one -> !one.streak().isComplete(nowNanos))
        .filter(one -> !RunsStories.isOwn(one.shown().process()))
        .mapToLong(one -> one.streak().steadyNanos())
        .reduce(Math.max(recoveredNanos, hitNanos == 0 ? 0 : hitNanos + RECOVERY_NANOS), Math::max);
  }
}
