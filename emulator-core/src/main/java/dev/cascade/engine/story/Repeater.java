package dev.cascade.engine.story;

import dev.cascade.engine.check.ProgramFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the {@link Repeats} of one run. */
public final class Repeater {
  /** A client's wait before it tries again. Pools check a connection that was idle for as long. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Rate limits count in seconds or minutes, so these few requests keep none closed; a guess. */
  private static final Duration PROBE_PERIOD = Duration.ofSeconds(61);

  private final RunningStory story;
  private final ProgramFaults faults;
  private final List<Attempt> tries = new ArrayList<>();
  private final List<Attempt> probes = new ArrayList<>();
  private boolean isAwaited;

  Repeater(RunningStory story, ProgramFaults faults) {
    this.story = story;
    this.faults = faults;
  }

  void begun(Attempt attempt) {
    Repeats order = story.plan().repeats();
    if (isAwaited || story.attemptsBegun() == order.attempt()) {
      (tries.size() < order.faults() ? tries : probes).add(attempt);
    }
    isAwaited = false;
  }

  /**
   * Returns what to wait for before a failed attempt is made again; empty if the story goes on.
   *
   * @throws AssertionError if the probes have been stuck for all their time
   */
  public Optional<Wait> after(Attempt failed) {
    Optional<Wait> wait = Optional.empty();
    if (!probes.isEmpty() && probes.getLast().equals(failed)) {
      wait = afterProbe(failed);
    } else if (!tries.isEmpty() && tries.getLast().equals(failed) && faults.met() == tries.size()) {
      wait = afterTry();
    }
    isAwaited = wait.isPresent();
    return wait;
  }

  private Optional<Wait> afterTry() {
    Repeats order = story.plan().repeats();
    if (tries.size() < order.faults()) {
      long endNanos = story.nowNanos();
      long pauseNanos = pauseAfter(tries.size() - 1).toNanos();
      return Optional.of(
          new Wait(
              PAUSE,
              () -> story.nowNanos() - pauseNanos >= Math.max(endNanos, story.faultEndNanos())));
    }
    return order.probeFor().isZero()
        ? Optional.empty()
        : Optional.of(story.settle(RunningStory.REST, () -> {}));
  }

  /**
   * The quiet time after a try, by its number from 0. The next try could cancel a timer that this
   * one has set, so that gets the time which it would have had alone.
   */
  public Duration pauseAfter(int number) {
    Repeats order = story.plan().repeats();
    return number < order.settled() ? order.pause() : PAUSE;
  }

  private Optional<Wait> afterProbe(Attempt failed) {
    Duration time = story.plan().repeats().probeFor();
    if (!failed.isStuck()) {
      return Optional.empty();
    } else if (failed.endNanos() - probes.getFirst().begunNanos() >= time.toNanos()) {
      throw new AssertionError(
          "The attempt still fails without a fault. " + failed.failure().orElseThrow());
    }
    return Optional.of(Wait.of(PROBE_PERIOD));
  }

  /** The times at which the attempt was made with a fault in store for it. */
  public List<Attempt> tries() {
    return List.copyOf(tries);
  }

  /** The times at which it was made after those. */
  public List<Attempt> probes() {
    return List.copyOf(probes);
  }

  /** The number of the try that goes on now, from 0; -1 if none does. */
  public int openTry() {
    return !tries.isEmpty() && !tries.getLast().hasEnded() ? tries.size() - 1 : -1;
  }
}
