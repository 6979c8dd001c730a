package dev.cascade.jvm.story;

import dev.cascade.jvm.driver.StoryCalls;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Runs the Java code of attempts, and tells the engine how their clients think they have ended. */
public final class AttemptCode {
  /** Causes may form a circle. */
  private static final int CAUSES_MAX = 20;

  private final Duration lead;

  /** Takes the time after the leading one of two attempts in which its work may still be held. */
  AttemptCode(Duration lead) {
    this.lead = lead;
  }

  /** Returns whether it is confirmed. */
  public boolean attempt(Callable<?> work, boolean expectsRefusal) {
    while (true) {
      Object attempt = StoryCalls.beginAttempt(expectsRefusal);
      boolean isConfirmed = run(attempt, work);
      if (isConfirmed || !StoryCalls.awaitRepeat(attempt)) {
        return isConfirmed;
      }
    }
  }

  /** Begins the one that follows when a fault holds the other, or else after that has ended. */
  public List<Boolean> atOnce(Callable<?> first, Callable<?> second) {
    boolean isSwapped = StoryCalls.isSwapped();
    Object leading = StoryCalls.beginOneOfTwo(true);
    FutureTask<Boolean> leader = new FutureTask<>(() -> run(leading, isSwapped ? second : first));
    new Thread(leader, "attempt").start();
    StoryCalls.awaitHold(leading, lead);
    boolean hasFollowed = run(StoryCalls.beginOneOfTwo(false), isSwapped ? first : second);
    StoryCalls.release();
    boolean hasLed = outcomeOf(leader);
    return isSwapped ? List.of(hasFollowed, hasLed) : List.of(hasLed, hasFollowed);
  }

  private static boolean outcomeOf(FutureTask<Boolean> attempt) {
    try {
      return attempt.get();
    } catch (ExecutionException failed) {
      throw (Error) Objects.requireNonNull(failed.getCause());
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("The story's thread was interrupted.", interrupted);
    }
  }

  /** It throws only errors. */
  private static boolean run(Object attempt, Callable<?> work) {
    String failure = null;
    boolean isConfirmed;
    try {
      failure = failureIn(work.call(), attempt);
    } catch (Exception | AssertionError failed) {
      AssertionError assertion = assertionIn(failed);
      if (assertion != null
          && !StoryCalls.excuses(attempt, String.valueOf(assertion.getMessage()))) {
        StoryCalls.noteAssertion(attempt);
        throw assertion;
      }
      System.out.println("The attempt failed: " + failed);
      failure = "It threw " + failed;
    } finally {
      isConfirmed = StoryCalls.endAttempt(attempt, failure);
    }
    return isConfirmed;
  }

  private static @Nullable AssertionError assertionIn(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; depth < CAUSES_MAX && cause != null; depth++) {
      if (cause instanceof AssertionError assertion) {
        return assertion;
      }
      cause = cause.getCause();
    }
    return null;
  }

  /** Returns null for a success. An object's status matters where the bytes cannot be read. */
  private static @Nullable String failureIn(@Nullable Object returned, Object attempt)
      throws Exception {
    Object result = returned instanceof Future<?> promised ? promised.get() : returned;
    if (result != null
        && result.getClass().getSimpleName().endsWith("ResponseSpec")
        && !StoryCalls.hasStatus(attempt)) {
      return "It returned a ResponseSpec of Spring, which shows no status. Maybe go on to returnResult or toEntity?";
    }
    Object response = result instanceof HttpURLConnection http ? http.getResponseCode() : result;
    Optional<Integer> status = ReturnedStatus.refusalIn(response);
    if (ReturnedStatus.in(response).isEmpty() && !(result instanceof Boolean)) {
      StoryCalls.leaveToBytes(attempt);
    } else if (status.isPresent()) {
      StoryCalls.noteStatus(attempt, status.get());
      return (result instanceof Integer
              ? "It returned %d, which counts as an HTTP status."
              : "Its response has the status %d.")
          .formatted(status.get());
    }
    return Boolean.FALSE.equals(result) ? "It returned false." : null;
  }
}
