package dev.cascade.models.jvm;

import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.jvm.driver.ProgramException;
import dev.cascade.jvm.driver.ProgramInspector;
import dev.cascade.jvm.jdk.MissingLibraries;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Stacks;
import dev.cascade.os.Timers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The errors in one JVM's futures that the program has not collected. Those from one place in the
 * code count as one, since allOf or a loop over futures delivers only the first. That also bounds
 * their number.
 *
 * <p>A library that catches any error may log it or pass it on as a value, which cannot be
 * followed. Such an assertion is only counted, unless another handler or a future gets it later.
 */
final class UncollectedErrors {
  /**
   * The time that a program has to collect one, before a fault or the run's end stops it; a guess.
   */
  private static final long GRACE_NANOS = 1_000_000_000;

  private final GuestJvm jvm;
  private final Timers timers;
  private final Map<List<String>, Mishap> byPlace = new LinkedHashMap<>();

  /** The same as the run would judge them if the JVM stopped now. */
  private final Map<List<String>, Mishap> judged = new LinkedHashMap<>();

  UncollectedErrors(GuestJvm jvm, ProgramLife life) {
    this.jvm = jvm;
    this.timers = new Timers(jvm.env());
    jvm.onEnd(timers::cancelAll);
    life.watchUncollected(judged.values());
  }

  void add(Throwable error) {
    ProgramException copy = ProgramException.copyOf(error);
    List<String> place = placeOf(copy);
    if (byPlace.containsKey(place)) {
      return;
    }
    GuestThread thread = GuestThread.current();
    boolean isAssertion = error instanceof AssertionError;
    String words =
        isAssertion
            ? "A task in the thread \"%s\" threw %s"
                .formatted(thread.thread().getName(), copy.withPlace())
            : jvm.part(MissingLibraries.class).describe(error);
    Mishap mishap =
        Mishap.of(
            isAssertion ? Mishap.Kind.SWALLOWED_ASSERTION : Mishap.Kind.SWALLOWED_REFUSAL,
            jvm.env().self(),
            jvm.nowNanos(),
            words + "\nA Future kept that error, and the program never collected it.");
    Mishap recent = mishap.as(Mishap.Kind.CUT_OFF);
    byPlace.put(place, mishap);
    judged.put(place, recent);
    // A timer, because a paused program cannot collect anything.
    thread.systemRun(() -> timers.after(GRACE_NANOS, () -> judged.replace(place, recent, mishap)));
  }

  /** Call it at the begin of the handler. */
  void noteHandler(AssertionError error, boolean takesAnyError) {
    if (!takesAnyError && judged.isEmpty()) {
      return;
    }
    ProgramException copy = ProgramException.copyOf(error);
    List<String> place = placeOf(copy);
    if (byPlace.containsKey(place)) {
      return;
    }
    StackTraceElement own = copy.ownFrame().orElse(null);
    StackTraceElement handler = GuestThread.current().stack().stream().findFirst().orElse(null);
    if (!takesAnyError || own == null || handler == null || collects(handler)) {
      judged.remove(place);
    } else {
      String words =
          "It failed at %s:%d, and %s caught it: %s"
              .formatted(
                  own.getFileName(),
                  own.getLineNumber(),
                  handler.getClassName(),
                  copy.toString().strip().replaceAll("\\s+", " "));
      judged.putIfAbsent(
          place, Mishap.of(Mishap.Kind.CAUGHT_ASSERTION, jvm.env().self(), jvm.nowNanos(), words));
    }
  }

  /** Awaitility ignores only the errors that it was told to, and throws the others again. */
  private boolean collects(StackTraceElement handler) {
    return ProgramInspector.isOwn(jvm, handler)
        || handler.getClassName().startsWith("org.awaitility.");
  }

  void remove(Throwable error) {
    if (!judged.isEmpty()) {
      List<String> place = placeOf(ProgramException.copyOf(error));
      byPlace.remove(place);
      judged.remove(place);
    }
  }

  /** Ends the grace, as the program has exited by itself. */
  void expire() {
    judged.putAll(byPlace);
  }

  /** Removes the assertions, and describes the first. A last check has its own verdict for them. */
  Optional<String> takeAssertion() {
    Optional<String> first =
        judged.values().stream()
            .filter(one -> one.kind() == Mishap.Kind.SWALLOWED_ASSERTION)
            .findFirst()
            .map(Mishap::words);
    judged.values().removeIf(one -> one.kind() == Mishap.Kind.SWALLOWED_ASSERTION);
    return first;
  }

  /** The frames of the task, without those of the pool or stage that has called it. */
  private static List<String> placeOf(ProgramException copy) {
    return Stream.of(copy.getStackTrace())
        .takeWhile(
            frame ->
                !frame
                    .getClassName()
                    .matches(
                        "java\\.util\\.concurrent\\.(FutureTask|ForkJoinTask|CompletableFuture).*"))
        .map(Stacks::line)
        .distinct()
        .toList();
  }
}
