package dev.cascade.jvm.process;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.FullMemory;
import dev.cascade.engine.LowLevel;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.node.Env;
import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/** One emulated JVM, from its start to its end. */
public final class GuestJvm {
  private final Env<Object> env;
  private final Launch launch;
  private final Observer observer;
  private final boolean sharesAllClasses;
  private final long seed;
  private final long startNanos;
  private final Threads threads;
  private final Statics statics;
  private final Monitors monitors = new Monitors();
  private final Descriptors descriptors = new Descriptors(this);
  private final Terminal terminal = new Terminal(this);
  private final Long2LongHashMap draws = new Long2LongHashMap(-1);
  private final List<Object> parts = new ArrayList<>();
  private final List<Runnable> endings = new ArrayList<>();
  private @Nullable Costs costs;
  private @Nullable StallPlaces stallPlaces;
  private @Nullable Throwable failure;
  private @Nullable Integer status;
  private long readNanos;
  private long instantNanos;
  private boolean isDead;
  private boolean isKilled;

  /**
   * The process around a JVM. It is called outside the emulation, and must run no code of the
   * program.
   */
  public interface Observer {
    void printed(String line);

    /** A thread ends with an exception. */
    void uncaught(GuestThread thread, Throwable thrown);

    /** A thread has ended, with or without one. */
    default void ended(GuestThread thread) {}

    /** A future of the JDK keeps an AssertionError, or the LinkageError of refused native code. */
    void swallowed(Throwable error);

    /** The program takes such an error out of a future. */
    void collected(Throwable error);

    /**
     * A handler of the program catches a failed assertion, or an exception that it has caused.
     *
     * @param takesAnyError whether the handler is for Throwable or Error
     */
    void caught(AssertionError error, boolean takesAnyError);

    /** The JVM has ended by itself. */
    void exited(int status);
  }

  /**
   * Creates a JVM without threads.
   *
   * @param layouts finds the static fields of a class by its id
   * @param sharesAllClasses whether it has shared classes, and no sign of a class loader of its own
   */
  public GuestJvm(
      Env<Object> env,
      Launch launch,
      IntFunction<StaticLayout> layouts,
      boolean sharesAllClasses,
      Observer observer) {
    FullMemory.reserve();
    endIfOutOfMemory(new OutOfMemoryError()); // links that method while there is memory
    this.sharesAllClasses = sharesAllClasses;
    this.env = env;
    this.launch = launch;
    this.observer = observer;
    this.seed = env.random("jvm").nextLong();
    this.startNanos = env.monotonicNanos();
    this.statics = new Statics(layouts);
    this.threads = new Threads(this);
  }

  public static GuestJvm current() {
    return GuestThread.current().jvm();
  }

  /** A thread calls it through {@link GuestThread#systemCall}. */
  public Env<Object> env() {
    return env;
  }

  /** The name of its host, or of its pod. */
  public String hostName() {
    return ((LowLevel) env).programHost().name();
  }

  public Launch launch() {
    return launch;
  }

  public Threads threads() {
    return threads;
  }

  /** Gives it costs, before its first turn. */
  public void charge(List<Costs.Rule> rules, CpuThreads cpu) {
    costs = new Costs(this, rules, cpu);
    onEnd(cpu::cancelAll);
  }

  /** Returns null if all its code is free. */
  public @Nullable Costs costs() {
    return costs;
  }

  /**
   * Lets stalls hold its threads, before its first turn.
   *
   * @param isOwn tells the names of the user's classes
   */
  public void allowStalls(Predicate<String> isOwn) {
    stallPlaces = new StallPlaces(this, isOwn);
  }

  /** Returns null if no stall may hit it. */
  public @Nullable StallPlaces stallPlaces() {
    return stallPlaces;
  }

  public Monitors monitors() {
    return monitors;
  }

  public Statics statics() {
    return statics;
  }

  public Descriptors descriptors() {
    return descriptors;
  }

  public Terminal terminal() {
    return terminal;
  }

  Observer observer() {
    return observer;
  }

  /** The time since the start of the run. */
  public long nowNanos() {
    return env.monotonicNanos();
  }

  /** The same for nanoTime, which the program's readings move ahead of the engine. */
  public long shownNanos() {
    return Math.max(nowNanos(), readNanos);
  }

  public void countClockReading(long nanos) {
    readNanos = Math.max(readNanos + nanos, nowNanos());
  }

  /** Counts a reading of the wall clock that shows more than milliseconds. */
  public void countInstantReading(long nanos) {
    instantNanos = Math.max(instantNanos + nanos, nowNanos());
  }

  /** The host's wall clock, which those readings move ahead of the engine. */
  public long wallNanos() {
    return env.nowNanos() + Math.max(0, instantNanos - nowNanos());
  }

  public long startNanos() {
    return startNanos;
  }

  /** Differs between all starts of a run. */
  public long seed() {
    return seed;
  }

  /**
   * Draws a number. The JDK fills its caches only in the first run of a real JVM, and may draw for
   * that. So a draw shifts only those of its own purpose and turn.
   */
  public long draw(long purpose) {
    long count = Math.max(draws.get(purpose) + 1, threads.turns() << Integer.SIZE);
    draws.put(purpose, count);
    return Hash64.mix(Hash64.combine(Hash64.combine(seed, purpose), count));
  }

  /** Gives it the state that some hooks keep for each process. */
  public void add(Object part) {
    parts.add(part);
  }

  public <T> T part(Class<T> type) {
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i).getClass() == type) {
        return type.cast(parts.get(i));
      }
    }
    throw new IllegalStateException("The process has no " + type.getName());
  }

  /** Adds what the engine does after the last thread has ended, also by a crash or with the run. */
  public void onEnd(Runnable action) {
    endings.add(action);
  }

  /** Fails the run after this turn. */
  public void fail(Throwable cause) {
    failure = failure == null ? cause : failure;
  }

  /** Fails the run with the calling thread's stack, which a program cannot catch; never returns. */
  public Error refuse(String reason) {
    return refuse(reason, List.of(GuestThread.current()));
  }

  /** Does the same with the stacks of these threads. */
  public Error refuse(String reason, List<GuestThread> shown) {
    GuestThread thread = GuestThread.current();
    thread.leaveIfDead();
    Outside.run(() -> fail(refusal(reason, shown)));
    throw thread.stop();
  }

  /** Refuses the use of something that has leaked out of its process. */
  public Error refuseForeign(String thing) {
    throw refuse(
        "The program uses a %s of another process, probably from a static field of the JDK. Please report this stack."
            .formatted(thing));
  }

  /** Returns a failure that a search does not count as a find. */
  public static CannotEmulateException refusal(String reason, List<GuestThread> shown) {
    return new CannotEmulateException(new IllegalStateException(reason + Stacks.of(shown)));
  }

  /** Ends the process from one of its threads; never returns. */
  public Error halt(int exitStatus) {
    status = exitStatus;
    throw GuestThread.current().stop();
  }

  /** Fails the run, and lets the calling thread unwind first. */
  void abort(Throwable cause) {
    fail(cause);
    isDead = true;
  }

  /** Fails the run if the real JVM's lack of memory has caused an exception. */
  public void endIfOutOfMemory(@Nullable Object thrown) {
    OutOfMemoryError full = Causes.innermost(thrown, OutOfMemoryError.class);
    if (full != null && FullMemory.isReal(full)) {
      FullMemory.release();
      abort(full);
    }
  }

  boolean sharesAllClasses() {
    return sharesAllClasses;
  }

  boolean isHalted() {
    return isDead || ((LowLevel) env).isHalted();
  }

  boolean isFrozen() {
    return ((LowLevel) env).isFrozen();
  }

  public boolean isDead() {
    return isDead;
  }

  void afterTurn() {
    Throwable thrown = failure;
    Integer exitStatus = status;
    if (thrown != null) {
      kill();
      throw Internals.rethrow(thrown);
    } else if (exitStatus != null) {
      terminal.finish();
      kill();
      observer.exited(exitStatus);
    }
  }

  /** Ends it as SIGKILL does: no finally block of the program runs. Only the engine calls it. */
  public void kill() {
    if (!isKilled) {
      isKilled = true;
      isDead = true;
      threads.kill();
      statics.clear();
      List.copyOf(endings).forEach(Runnable::run);
    }
  }
}
