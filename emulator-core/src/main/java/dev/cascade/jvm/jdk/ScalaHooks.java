package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.ScalaFutures;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import org.jspecify.annotations.Nullable;

/** Follows failed assertions through the futures of Scala. */
public final class ScalaHooks {
  private static final String FAILURE = ScalaFutures.FAILURE.replace('/', '.');

  /** The error that the last callback has got, unless it was collected before. */
  private @Nullable AssertionError offered;

  @Hook(at = ENTRY)
  public static void scalaFutureCompleted(@Nullable Object result) {
    HandedErrors.keep(thrownIn(result));
  }

  /** Scala's own callbacks, as those of zip and sequence, only pass an error on. */
  @Hook(at = ENTRY)
  public static void scalaCallback(@Nullable Object callback, @Nullable Object argument) {
    Object thrown = argument instanceof Throwable ? argument : thrownIn(argument);
    if (thrown == null || callback == null) {
      return;
    }
    String reader = Loaders.sourceNameOf(callback.getClass());
    AssertionError error = reader.startsWith("scala.") ? null : HandedErrors.uncollectedIn(thrown);
    GuestJvm.current().part(ScalaHooks.class).offered = error;
    if (error != null) {
      HandedErrors.pass(error, reader);
    }
  }

  @Hook(at = ENTRY)
  @SuppressWarnings("ReferenceEquality") // equals would run the program's code
  public static void scalaRecoveryDeclined(@Nullable Object thrown) {
    AssertionError error = Causes.innermost(thrown, AssertionError.class);
    if (error != null && error == GuestJvm.current().part(ScalaHooks.class).offered) {
      HandedErrors.forget(error);
      HandedErrors.keep(error);
    }
  }

  /** The cases of andThen give their argument back if none matches. */
  @Hook(at = ENTRY)
  public static void scalaCasesReturned(@Nullable Object result) {
    scalaRecoveryDeclined(thrownIn(result));
  }

  /** A future's own reads do not count, except that for Await.result. */
  @Hook(at = ENTRY)
  public static void scalaFailureRead(Object failure) {
    AssertionError error = HandedErrors.uncollectedIn(thrownIn(failure));
    if (error == null) {
      return;
    }
    boolean isAwaited = false;
    for (StackTraceElement frame : GuestThread.current().stack()) {
      String type = frame.getClassName();
      if (type.startsWith("scala.concurrent.") && !isAwaited) {

        isAwaited = frame.getMethodName().equals("result");
        if (!isAwaited) {
          return;
        }
      } else if (!type.startsWith("scala.") && frame.getModuleName() == null) {
        HandedErrors.pass(error, type);
        return;
      }
    }
  }

  @Hook(at = ENTRY)
  public static void scalaErrorProjected(@Nullable Object thrown) {
    AssertionError error = HandedErrors.uncollectedIn(thrown);
    if (error != null) {
      HandedErrors.collect(error);
    }
  }

  private static @Nullable Object thrownIn(@Nullable Object result) {
    return result != null && result.getClass().getName().equals(FAILURE)
        ? UNSAFE.getReference(result, UNSAFE.objectFieldOffset(result.getClass(), "exception"))
        : null;
  }
}
