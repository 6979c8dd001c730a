package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports the errors that enter futures, and those that the program takes out again. */
public final class FutureHooks {
  private static final String TASK = "java/util/concurrent/FutureTask.";
  private static final String FORKED = "java/util/concurrent/ForkJoinTask.";
  private static final String STAGE = "java/util/concurrent/CompletableFuture.";
  private static final Class<?> FAILED_RESULT =
      Internals.type("java/util/concurrent/CompletableFuture$AltResult");
  private static final Class<?> CANCELLER =
      Internals.type("java/util/concurrent/CompletableFuture$Canceller");
  private static final long FAILURE = UNSAFE.objectFieldOffset(FAILED_RESULT, "ex");
  private static final long OUTCOME = UNSAFE.objectFieldOffset(FutureTask.class, "outcome");

  /** The last error that a process has given to a callback. */
  private @Nullable Throwable handled;

  /** The last error that it has taken out in any way, and in which turn. */
  private @Nullable Throwable taken;

  private long takenInTurn;

  /** An error that only wraps the interrupt of a cancellation is no failure. */
  @Hook(at = BEFORE, of = TASK + "setException")
  public static void taskFailed(FutureTask<?> task, Throwable thrown) {
    if (errorIn(thrown) != null
        && !(task.isCancelled() && Causes.innermost(thrown, InterruptedException.class) != null)) {
      failed(thrown);
    }
  }

  /** Only the first failure of a parallel computation reaches its root, and so its caller. */
  @Hook(at = BEFORE, of = FORKED + "trySetThrown")
  public static void forkFailed(ForkJoinTask<?> task, Throwable thrown) {
    if (errorIn(thrown) != null
        && !task.isDone()
        && !(task instanceof CountedCompleter<?> part && part.getCompleter() != null)) {
      failed(thrown);
    }
  }

  @Hook(
      at = BEFORE,
      of = {
        STAGE + "encodeThrowable(Ljava/lang/Throwable;)",
        STAGE + "failedFuture",
        STAGE + "failedStage"
      })
  public static void failed(@Nullable Throwable thrown) {
    Throwable error = errorIn(thrown);
    if (error != null) {
      GuestThread.current().reportSwallowed(error);
    }
  }

  /** A stage that passes on the failure of its source adds nothing. */
  @Hook(at = BEFORE, of = STAGE + "encodeThrowable(Ljava/lang/Throwable;L")
  public static void dependentFailed(Throwable thrown, Object resultOfSource) {
    if (failureIn(resultOfSource) == null) {
      failed(thrown);
    }
  }

  /** A wrapper that reads an error only to put it back, as AsyncHttpClient's, collects nothing. */
  @Hook(at = BEFORE, of = STAGE + "completeExceptionally")
  public static void completed(CompletableFuture<?> stage, @Nullable Throwable thrown) {
    Throwable error = errorIn(thrown);
    if (error != null && (!stage.isDone() || ofProcess().hasJustRead(error))) {
      failed(thrown);
    }
  }

  private boolean hasJustRead(Throwable error) {
    return error.equals(taken)
        && !error.equals(handled)
        && takenInTurn == GuestJvm.current().threads().turns();
  }

  private static FutureHooks ofProcess() {
    return GuestJvm.current().part(FutureHooks.class);
  }

  /** A failure in the callback of whenComplete is only attached to an earlier one. */
  @Hook(at = BEFORE, of = "java/lang/Throwable.addSuppressed")
  public static void suppressed(Throwable earlier, @Nullable Throwable thrown) {
    Throwable error = errorIn(thrown);
    if (error != null
        && GuestThread.current().stack().stream()
            .limit(2)
            .anyMatch(frame -> frame.getClassName().equals(CompletableFuture.class.getName()))) {
      failed(thrown);
    }
  }

  @Hook(at = BEFORE, of = TASK + "report")
  public static void taskRead(FutureTask<?> task) {
    collect(UNSAFE.getReference(task, OUTCOME));
  }

  @Hook(
      at = AFTER,
      of = {FORKED + "getException", TASK + "exceptionNow", STAGE + "exceptionNow"})
  public static @Nullable Throwable exceptionRead(@Nullable Throwable thrown) {
    collect(thrown);
    return thrown;
  }

  @Hook(
      at = BEFORE,
      of = {STAGE + "reportGet", STAGE + "reportJoin"})
  public static void stageRead(@Nullable Object result) {
    collect(failureIn(result));
  }

  @Hook(
      at = BEFORE,
      of = {STAGE + "uniHandle", STAGE + "uniExceptionally"})
  public static void handled(Object dependent, Object result) {
    passToCallback(failureIn(result));
  }

  /** The JDK's own callback for orTimeout only cancels the timer. */
  @Hook(at = BEFORE, of = STAGE + "uniWhenComplete")
  public static void observed(Object dependent, Object result, Object callback) {
    if (callback.getClass() != CANCELLER) {
      passToCallback(failureIn(result));
    }
  }

  /** The JDK calls the function of exceptionallyCompose in several places. */
  @Hook(at = BEFORE, of = STAGE + "uniComposeExceptionallyStage")
  public static @Nullable Function<Throwable, ?> recovering(
      Object stage, @Nullable Object executor, @Nullable Function<Throwable, ?> recovery) {
    return recovery == null
        ? null
        : thrown -> {
          passToCallback(thrown);
          return recovery.apply(thrown);
        };
  }

  /** To ask for a cancellation would run the program's code, so each interrupt counts as one. */
  @Hook(at = ENTRY)
  public static void libraryFutureFailed(Object receiver, @Nullable Object thrown) {
    if (receiver instanceof Future
        && thrown instanceof Throwable error
        && Causes.innermost(error, InterruptedException.class) == null) {
      failed(error);
    }
  }

  @Hook(at = ENTRY)
  public static void libraryFutureRead(@Nullable Object thrown) {
    collect(thrown);
  }

  @Hook(at = ENTRY)
  public static void errorWithoutHandler(@Nullable Object thrown) {
    failed((Throwable) thrown);
  }

  private static @Nullable Object failureIn(@Nullable Object result) {
    return result != null && result.getClass() == FAILED_RESULT
        ? UNSAFE.getReference(result, FAILURE)
        : null;
  }

  private static void passToCallback(@Nullable Object thrown) {
    Throwable error = thrown == null ? null : errorIn(thrown);
    if (error != null) {
      ofProcess().handled = error;
      collect(error);
    }
  }

  private static void collect(@Nullable Object thrown) {
    Throwable error = thrown instanceof Throwable ? errorIn(thrown) : null;
    if (error != null && !isDiscardingRead()) {
      ofProcess().taken = error;
      ofProcess().takenInTurn = GuestJvm.current().threads().turns();
      GuestThread.current().reportCollected(error);
    }
  }

  /** The JDK's invokeAll waits with get, and ignores its exception. */
  private static boolean isDiscardingRead() {
    List<StackTraceElement> stack = GuestThread.current().stack();
    for (int i = 1; i < stack.size(); i++) {
      if (stack.get(i).getModuleName() != null
          && stack.get(i).getMethodName().equals("invokeAll")
          && stack.get(i - 1).getMethodName().equals("get")) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the cause that must not stay unseen, or null. A lack of memory ends the run at once.
   */
  private static @Nullable Throwable errorIn(@Nullable Object thrown) {
    GuestJvm jvm = GuestJvm.current();
    jvm.endIfOutOfMemory(thrown);
    GuestThread.current().leaveIfDead();
    Throwable missing = jvm.part(MissingLibraries.class).errorIn(thrown);
    return missing != null ? missing : Causes.innermost(thrown, AssertionError.class);
  }
}
