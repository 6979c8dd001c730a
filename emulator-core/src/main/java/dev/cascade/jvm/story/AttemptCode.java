package dev.cascade.jvm.story;

import dev.cascade.jvm.driver.StoryCalls;
import dev.cascade.jvm.story.store.Stores;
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

  /** A pool may hand out a broken connection once more after its server is back; a guess. */
  private static final int RESENDS_MAX = 3;

  private final Duration lead;
  private boolean hasUnreadAttempt;
  private @Nullable Callable<?> lastWork;
  private @Nullable Callable<?> laterWork;

  /** Takes the time after the leading one of two attempts in which its work may still be held. */
  AttemptCode(Duration lead) {
    this.lead = lead;
  }

  /** Returns whether it is confirmed. */
  public boolean attempt(Callable<?> work, boolean expectsRefusal) {
    beforeAttempt(work);
    for (int resends = expectsRefusal ? 0 : RESENDS_MAX; ; resends--) {
      Object attempt = StoryCalls.beginAttempt(expectsRefusal);
      boolean isConfirmed = run(attempt, work);
      if (isConfirmed
          || !(StoryCalls.awaitRepeat(attempt) || (resends > 0 && StoryCalls.awaitResend()))) {
        return isConfirmed;
      }
    }
  }

  public void attemptIdleRound() {
    beforeAttempt(null);
    StoryCalls.attemptIdleRound();
  }

  private void beforeAttempt(@Nullable Callable<?> work) {
    lastWork = work;
    hasUnreadAttempt = StoryCalls.readsStates();
    if (hasUnreadAttempt && !StoryCalls.hasReadStart()) {
      if (StoryCalls.skipsIds()) {
        Stores.skipIds();
      }
      if (!StoryCalls.skipsStart()) {
        Stores.read();
      }
    }
  }

  /** Takes null for the default time. */
  public void settle(@Nullable Duration rest) {
    StoryCalls.settle(rest);
    afterSettling();
  }

  /** Follows each settling, also that of a first start. */
  void afterSettling() {
    hasUnreadAttempt = false;
    if (StoryCalls.readsStates() && StoryCalls.hasReadStart()) {
      Stores.read();
    }
  }

  public void later(Callable<?> request) {
    laterWork = request;
  }

  /** Returns whether it has sent one. Its thread may never end. */
  boolean sendLater() {
    Callable<?> work = laterWork == null ? lastWork : laterWork;
    if (work == null || hasUnreadAttempt || !StoryCalls.sendsLater()) {
      return false;
    }
    StoryCalls.endMethod();
    Object request = StoryCalls.beginLater(laterWork == null);
    Thread sender = new Thread(() -> send(request, work), "later request");
    sender.setDaemon(true);
    sender.start();
    StoryCalls.awaitLater();
    Stores.read();
    return true;
  }

  private static void send(Object request, Callable<?> work) {
    String failure;
    try {
      failure = failureIn(work.call(), request);
    } catch (Exception | AssertionError failed) {
      System.out.println("The later request failed: " + failed);
      failure = "It threw " + failed;
    }
    var _ = StoryCalls.endAttempt(request, failure);
  }

  /** Begins the one that follows when a fault holds the other, or else after that has ended. */
  public List<Boolean> atOnce(Callable<?> first, Callable<?> second) {
    beforeAttempt(first);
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
