package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.RecentErrors;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Stacks;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Notes the exceptions that a program logs, whatever its logger's format and file. */
public final class ExceptionHooks {
  private static final long MESSAGE = UNSAFE.objectFieldOffset(Throwable.class, "detailMessage");

  /** Without a message, these only serve to look at the stack. */
  private static final List<Class<?>> PLAIN =
      List.of(Throwable.class, Exception.class, RuntimeException.class);

  private static final int FRAMES_MAX = 2;
  private static final int TEXT_LENGTH_MAX = 400;

  private ExceptionHooks() {}

  /** Each logger asks for the stacks of an exception and of all its causes. */
  @Hook(at = AFTER, of = "java/lang/Throwable.getOurStackTrace")
  public static StackTraceElement[] stackRead(StackTraceElement[] frames, Throwable thrown) {
    GuestJvm jvm = GuestJvm.current();
    Outside.run(() -> note(jvm, thrown, List.of(frames)));
    return frames;
  }

  /** Runs no code of the program. */
  @SuppressWarnings("ReferenceEquality") // equals would
  private static void note(GuestJvm jvm, Throwable thrown, List<StackTraceElement> frames) {
    if (Causes.innermost(thrown, Throwable.class) == thrown
        && (!PLAIN.contains(thrown.getClass()) || messageOf(thrown) != null)) {
      ((LowLevel) jvm.env()).life().logged(jvm.nowNanos(), rootOf(thrown, frames));
    }
    jvm.part(MissingLibraries.class).logged(jvm, thrown, frames);
  }

  /** Describes an exception without a cause. Call it outside the emulation. */
  public static RecentErrors.Root rootOf(Throwable thrown, List<StackTraceElement> frames) {
    String message = messageOf(thrown);
    String text = thrown.getClass().getName() + (message == null ? "" : ": " + message);
    return new RecentErrors.Root(
        text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) + "..." : text,
        () ->
            Stacks.withoutEmulation(frames).stream()
                .filter(frame -> frame.getModuleName() == null)
                .limit(FRAMES_MAX)
                .map(Stacks::line)
                .collect(Collectors.joining()));
  }

  private static @Nullable String messageOf(Throwable thrown) {
    return thrown.getClass() == NullPointerException.class
        ? thrown.getMessage()
        : (String) UNSAFE.getReference(thrown, MESSAGE);
  }
}
