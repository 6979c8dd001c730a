package dev.cascade.engine.agent;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Watches the turns of one copy. It keeps the first failure and throws it when the turn ends, since
 * futures and libraries swallow what is thrown inside them.
 */
public final class Sentry {
  private static final ThreadLocal<@Nullable Sentry> IN_TURN = new ThreadLocal<>();

  private final String host;
  private final List<String> allowed;
  private final boolean detects;
  private final @Nullable Emulator emulator;
  private final Set<Object> generators = Collections.newSetFromMap(new WeakHashMap<>());
  private volatile @Nullable Throwable failure; // a foreign thread may set it
  private volatile boolean isRefused;
  private boolean mayBeInitializing;

  /** The state from which {@link Redirect}s answer a copy's calls. */
  public interface Emulator {
    /** The start of a run; code often takes a time stamp of 0 for "never". */
    Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** Draws the first value of System.nanoTime, which differs between machines. */
    static long nanoOrigin(Random random) {
      return random.nextLong(1L << 40, 1L << 50);
    }

    Instant now();

    long nanoTime();

    Random random();

    /** Whether a host's code is running, and not the engine's. */
    boolean isInTurn();

    /** Whether the running code has allowed a method's real calls. */
    boolean allows(String caller);

    /** Learns of a refusal at once, before any code can swallow it. */
    void refused(IllegalStateException refusal);

    /** Learns that a static initializer hands work to a real thread, which is not refused. */
    void initializerUsesThread(String caller);

    /** Learns the operands of a comparison or subtraction, which may be times. */
    void comparing(double first, double second, String caller);

    /** Learns that a method is about to add to a blocking queue. */
    void feeding(Object queue, String caller);

    /** Says what to do about a call that no redirect answers, in whole sentences. */
    String advice(RealCall.Kind kind, String caller);
  }

  /** Marks a stage whose callbacks and timeouts stay on its host. */
  public interface OwnStage {}

  /** Creates a sentry that redirects nothing. */
  public Sentry(String host, List<String> allowed, boolean detects) {
    this(host, allowed, detects, null);
  }

  public Sentry(String host, List<String> allowed, boolean detects, @Nullable Emulator emulator) {
    this.emulator = emulator;
    this.host = host;
    this.allowed = allowed;
    this.detects = detects;
  }

  /** The sentry of the copy that this thread is running; null if there is none. */
  static @Nullable Sentry current() {
    return IN_TURN.get();
  }

  /** Sets the sentry of all that this thread runs outside a {@link #turn}. */
  public static void use(@Nullable Sentry sentry) {
    IN_TURN.set(sentry);
  }

  @Nullable Emulator emulator() {
    return emulator;
  }

  /** Whether the first failure is a refusal, and not an exception of the code. */
  public boolean isRefused() {
    return isRefused;
  }

  /** Runs a turn of the copy, and throws its first failure. */
  public void turn(Runnable work) {
    Sentry outer = current();
    IN_TURN.set(this);
    try {
      work.run();
    } catch (RuntimeException | AssertionError thrown) {
      fail(thrown);
    } finally {
      IN_TURN.set(outer);
    }
    if (detects) {
      Instrumenting.checkComplete();
    }
    Throwable first = failure;
    if (first instanceof RuntimeException unchecked) {
      throw unchecked;
    } else if (first instanceof Error error) {
      throw error;
    } else if (first != null) {
      throw new IllegalStateException(first);
    }
  }

  /** Runs work of the test itself, whose calls are neither checked nor redirected. */
  public static void outsideTurn(Runnable work) {
    Sentry inTurn = current();
    IN_TURN.set(null);
    try {
      work.run();
    } finally {
      IN_TURN.set(inTurn);
    }
  }

  /** Fails the run at the end of the turn. */
  public void fail(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  /** Fails the run, and returns an exception for the caller to throw. */
  public IllegalStateException refuse(String message) {
    IllegalStateException refusal = new IllegalStateException(message);
    if (failure == null) {
      isRefused = true;
    }
    fail(refusal);
    if (emulator != null) {
      emulator.refused(refusal);
    }
    return refusal;
  }

  public IllegalStateException refuseToBlock(String call) {
    return refuse("The code calls %s, %s".formatted(call, RealCall.Kind.BLOCKING.explanation()));
  }

  /** Refuses the use of a service of the host by anything but its own copy. */
  public void checkTurn(String service) {
    Sentry caller = current();
    if (!equals(caller)) {
      throw (caller == null ? this : caller)
          .refuse(
              ("The %s of %s is used by %s. Maybe a field is shared between copies or runs, or the"
                      + " code has a thread of its own? Use it only in that host's tasks.")
                  .formatted(
                      service,
                      host,
                      caller == null
                          ? "the thread (" + Thread.currentThread().getName() + ")"
                          : "the code on " + caller.host));
    }
  }

  /** Notes a random generator that this copy has seeded. */
  public void own(Object generator) {
    if (emulator == null || !isInitializingClass()) {
      generators.add(generator);
    }
  }

  boolean owns(Object generator) {
    return generators.contains(generator);
  }

  /** Judges a call that is about to be made. */
  void check(RealCall rule, @Nullable Object[] values, String call, String caller) {
    if (!detects
        || !isConcerned(rule, caller)
        || !applies(rule, values)
        || allowed.contains(caller)
        || (emulator != null && emulator.allows(caller))) {
      return;
    }
    if (!rule.concernsInitializers() && isInitializingClass()) {
      if (emulator != null && rule.kind() == RealCall.Kind.THREAD) {
        emulator.initializerUsesThread(caller);
      }
      return;
    }
    if (emulator != null) {
      throw refuse(
          "%s calls %s%s, %s. %s"
              .formatted(
                  caller, call, place(), rule.kind().harm(), emulator.advice(rule.kind(), caller)));
    }
    IllegalStateException refusal =
        refuse(
            "%s calls %s, %s%s If the call cannot affect the result, allow it with JavaCode.allowing(\"%s\")."
                .formatted(caller, call, rule.kind().explanation(), RealCall.hint(caller), caller));
    if (rule.kind().mustNotRun()) {
      throw refusal;
    }
  }

  private boolean isConcerned(RealCall rule, String caller) {
    if (emulator == null) {
      return !rule.isStrict() && !Origins.isFramework(caller);
    }
    return emulator.isInTurn() && !Origins.isRuntime(caller);
  }

  /** The innermost line of the user's code or of a library in this turn, in brackets; or empty. */
  public static String place() {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(
            frames ->
                frames
                    .takeWhile(frame -> !isTurn(frame))
                    .filter(frame -> Origins.isUsers(frame.getDeclaringClass()))
                    .findFirst()
                    .map(frame -> " (%s:%s)".formatted(frame.getFileName(), frame.getLineNumber()))
                    .orElse(""));
  }

  private boolean applies(RealCall rule, @Nullable Object[] values) {
    try {
      return rule.applies().test(this, values);
    } catch (RuntimeException | Error broken) { // the caller might swallow it
      fail(broken);
      throw broken;
    }
  }

  /** A class is initialized once in a JVM, so a verdict on that would depend on earlier tests. */
  static boolean isInitializingClass() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .takeWhile(frame -> !isTurn(frame))
                    .anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
  }

  void initializerBegins() {
    mayBeInitializing = true;
  }

  /**
   * As {@link #isInitializingClass} for users' classes on one thread, but it seldom walks the
   * stack.
   */
  public boolean isInUsersInitializer() {
    mayBeInitializing = mayBeInitializing && isInitializingClass();
    return mayBeInitializing;
  }

  private static boolean isTurn(StackWalker.StackFrame frame) {
    return frame.getClassName().equals("dev.cascade.engine.Shard")
        || (frame.getClassName().equals(Sentry.class.getName())
            && frame.getMethodName().equals("turn"));
  }
}
