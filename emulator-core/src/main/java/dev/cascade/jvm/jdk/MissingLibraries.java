package dev.cascade.jvm.jdk;

import dev.cascade.engine.LowLevel;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Stacks;
import dev.cascade.jvm.process.Threads;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The native libraries that a process could not load. A program may fall back on Java; a thread
 * that ends for lack of one refuses the run.
 */
public final class MissingLibraries {
  /** HotSpot's message for each later use of a class whose initializer has failed. */
  private static final String UNINITIALIZED = "Could not initialize class ";

  private static final String REFUSAL = "Native code (%s) is not emulated.";
  private static final int FRAMES_MAX = 6;

  /** The latest library that each class has asked for, directly or through its calls. */
  private final Map<String, String> byClass = new TreeMap<>();

  /** The refusals for threads whose outermost method has caught such an error, by their ids. */
  private final Map<Long, String> givenUp = new TreeMap<>();

  private @Nullable String latest;

  /** Returns the error for the program. */
  UnsatisfiedLinkError refuse(String library) {
    latest = library;
    GuestThread thread = GuestThread.current();
    List<StackTraceElement> stack = thread.stack();
    stack.stream()
        .filter(frame -> frame.getModuleName() == null)
        .forEach(frame -> byClass.put(frame.getClassName(), library));
    Outside.run(() -> note(thread.jvm(), library, stack));
    return new UnsatisfiedLinkError(REFUSAL.formatted(library));
  }

  private static void note(GuestJvm jvm, String library, List<StackTraceElement> frames) {
    Error error = new UnsatisfiedLinkError(REFUSAL.formatted(library));
    ((LowLevel) jvm.env())
        .life()
        .errors()
        .refused(jvm.nowNanos(), ExceptionHooks.rootOf(error, frames));
  }

  /** Recalls a refusal if a logged exception follows from it. Call it outside the emulation. */
  @SuppressWarnings("ReferenceEquality") // equals would run code of the program
  void logged(GuestJvm jvm, Throwable thrown, List<StackTraceElement> frames) {
    if (errorIn(thrown) == thrown) {
      libraryOf(thrown, frames).ifPresent(library -> note(jvm, library, frames));
    }
  }

  private Optional<String> libraryOf(Throwable error, List<StackTraceElement> frames) {
    return Stream.concat(
            Stream.of(uninitializedClass(error)),
            frames.stream().map(StackTraceElement::getClassName))
        .map(byClass::get)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /**
   * Returns the cause of an exception that follows from a refusal, or null. It need not be the
   * refusal's own error: loaders replace that, or ignore it until a native method is called.
   */
  public @Nullable LinkageError errorIn(@Nullable Object thrown) {
    if (latest == null) {
      return null;
    }
    LinkageError error = Causes.innermost(thrown, UnsatisfiedLinkError.class);
    if (error != null) {
      return error;
    }
    error = Causes.innermost(thrown, NoClassDefFoundError.class);
    return error != null && byClass.containsKey(uninitializedClass(error)) ? error : null;
  }

  private static String uninitializedClass(Throwable error) {
    String message = error.getClass() == NoClassDefFoundError.class ? error.getMessage() : null;
    return message != null && message.startsWith(UNINITIALIZED)
        ? message.substring(UNINITIALIZED.length())
        : "";
  }

  /** Describes such an error of the calling thread. Call it outside the emulation. */
  public String describe(Throwable error) {
    List<StackTraceElement> frames =
        Stream.of(Outside.callProgram(error::getStackTrace))
            .filter(frame -> frame.getModuleName() == null)
            .toList();
    String library = libraryOf(error, frames).orElse(latest);
    return "The thread \"%s\" needs a native library (%s), and native code is not emulated. Maybe a setting selects an implementation in Java, such as a store in memory or gzip?"
            .formatted(GuestThread.current().thread().getName(), library)
        + frames.stream().limit(FRAMES_MAX).map(Stacks::line).collect(Collectors.joining());
  }

  /**
   * Notes a worker that catches everything in its outermost method, in place of a handler of
   * uncaught exceptions. A fallback lies deeper or in main, or names the error.
   */
  void caught(GuestThread thread, @Nullable Object thrown, boolean namesLinkageError) {
    LinkageError error = errorIn(thrown);
    long id = Threads.idOf(thread.thread());
    if (error == null || id == Threads.FIRST_ID) {
      return;
    }
    if (thread.stack().stream()
            .filter(frame -> !frame.getClassName().startsWith(Thread.class.getName()))
            .count()
        == 1) {
      if (namesLinkageError) {
        givenUp.remove(id);
      } else {
        givenUp.put(id, Outside.get(() -> describe(error)));
      }
    }
  }

  void ended(GuestThread thread) {
    String reason = givenUp.remove(Threads.idOf(thread.thread()));
    if (reason != null) {
      throw thread
          .jvm()
          .refuse(
              reason
                  + "\nThe thread caught that error, and ended. If it has a fallback, catch UnsatisfiedLinkError by name.",
              List.of());
    }
  }
}
