package dev.cascade.testkit;

import dev.cascade.jvm.driver.StoryCalls;
import dev.cascade.jvm.story.AttemptCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The attempts of an {@link AtEachStep} test. Faults fall from an attempt until the end of the next
 * {@link #settle}. Other code prepares or checks, and meets none.
 */
public final class Story {
  private final AttemptCode attempts;

  /** Work without a result. It must throw if it fails; for a response, use a {@code Callable}. */
  @FunctionalInterface
  public interface Work {
    void run() throws Exception;
  }

  /** Two outcomes, in the order of their attempts. */
  public record Outcomes(boolean first, boolean second) {
    /** The number of attempts that have succeeded. */
    public int successes() {
      return (first ? 1 : 0) + (second ? 1 : 0);
    }
  }

  Story(AttemptCode attempts) {
    this.attempts = attempts;
  }

  /**
   * Does what a fault may disturb. In the run without a fault it must succeed.
   *
   * @return false if its last HTTP response is an error, if it throws an exception, or if it
   *     returns false or a status from 400 to 599. A future is awaited. It may have taken effect
   *     all the same
   * @throws AssertionError if the work does, also as the cause of an exception, unless that names
   *     the status of its HTTP error
   */
  public boolean attempt(Callable<?> work) {
    return attempts.attempt(work, false);
  }

  /** The same for work without a result. */
  public boolean attempt(Work work) {
    return attempt(callable(work));
  }

  /** As {@link #attempt(Callable)}, but in the run without a fault it must fail. */
  public boolean attemptExpectingRefusal(Callable<?> work) {
    return attempts.attempt(work, true);
  }

  /** The same for work without a result. */
  public boolean attemptExpectingRefusal(Work work) {
    return attemptExpectingRefusal(callable(work));
  }

  /**
   * Makes two attempts. Each is held at each of its steps while the other runs. In the run without
   * a fault, the first must succeed, and the second follows it.
   */
  public Outcomes attemptAtOnce(Callable<?> first, Callable<?> second) {
    List<Boolean> both = attempts.atOnce(first, second);
    return new Outcomes(both.get(0), both.get(1));
  }

  /** The same for work without a result. */
  public Outcomes attemptAtOnce(Work first, Work second) {
    return attemptAtOnce(callable(first), callable(second));
  }

  /** The same if only the first has a result. */
  public Outcomes attemptAtOnce(Callable<?> first, Work second) {
    return attemptAtOnce(first, callable(second));
  }

  /** The same if only the second has one. */
  public Outcomes attemptAtOnce(Work first, Callable<?> second) {
    return attemptAtOnce(callable(first), second);
  }

  /**
   * Sends nothing, and makes the next round of each periodic job the attempt. Call {@link #settle}
   * next.
   */
  public void attemptIdleRound() {
    attempts.attemptIdleRound();
  }

  /**
   * Names the request that follows the check, and must still have its effect. By default that is
   * the last attempt. Without {@link AtEachStep#endStates}, none is sent.
   */
  public void later(Callable<?> request) {
    attempts.later(request);
  }

  /** The same for work without a result. */
  public void later(Work request) {
    later(callable(request));
  }

  /** Kills the program of an entry or a host now. It starts again after a second. */
  public void kill(String program) {
    StoryCalls.kill(program);
  }

  /** Stops it for a time, as SIGSTOP does. The story goes on meanwhile. */
  public void pause(String program, Duration time) {
    StoryCalls.pause(program, time);
  }

  /** Loses all packets between two entries or hosts, until {@link #heal} or {@link #settle}. */
  public void partition(String one, String other) {
    StoryCalls.partition(one, other);
  }

  /** Ends the story's partitions. */
  public void heal() {
    StoryCalls.heal();
  }

  /**
   * Waits until the fault is over and all programs are ready, and then for 60 s of emulated time,
   * or for longer if the system has work after that.
   */
  public void settle() {
    attempts.settle(null);
  }

  /**
   * The same with another time. One below 60 s is never lengthened: if the system still works after
   * it, the point is inconclusive.
   */
  public void settle(Duration rest) {
    attempts.settle(rest);
  }

  private static Callable<?> callable(Work work) {
    return () -> {
      work.run();
      return true;
    };
  }
}
