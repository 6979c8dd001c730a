package dev.cascade.jvm.driver;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.StoryLog;
import dev.cascade.engine.check.StoryLog.Phase;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The calls by which a story's program tells the engine of its progress. The program sees this very
 * class, so it takes only types of the JDK. No API.
 */
public final class StoryCalls {
  private StoryCalls() {}

  /** The method begins. Its thread is a driver's, whose exceptions fail the run. */
  public static void begin() {
    var unused = DriverCalls.ofCaller();
    enter(Phase.PLAIN);
  }

  public static void beginAttempt() {
    enter(Phase.ACTING);
  }

  public static void beginFirstOfTwo() {
    enter(Phase.LEADING);
  }

  public static void beginSecondOfTwo() {
    enter(Phase.FOLLOWING);
  }

  /** Takes null as the failure of one that has succeeded. */
  public static void attempted(boolean expectsRefusal, @Nullable String failure) {
    tell(log -> log.add(expectsRefusal, failure));
  }

  public static void attemptedSecond(@Nullable String failure) {
    tell(log -> log.addSecond(failure));
  }

  public static boolean isDelaying() {
    return ask(StoryLog::isDelaying);
  }

  /** Whether an entry or a host of this name runs a program. */
  public static boolean hasProgram(String name) {
    return ask(log -> !log.programsOf(name).isEmpty());
  }

  public static void kill(String name, Duration downtime) {
    tell(
        log ->
            log.programsOf(name)
                .forEach(one -> log.inject(new Fault.Crash(Target.of(one.toString()), downtime))));
  }

  public static void pause(String name, Duration time) {
    tell(log -> log.inject(new Fault.Pause(Target.of(name), time)));
  }

  public static void partition(String one, String other) {
    tell(
        log ->
            log.inject(
                new Fault.Partition(
                    Target.of(one), Target.of(other), Direction.BOTH, Fault.Cut.SWALLOW, null)));
  }

  public static void heal() {
    tell(log -> log.inject(new Fault.Heal(null)));
  }

  /** See {@link StoryLog#settled}. */
  public static void settled(@Nullable Duration ifShort) {
    tell(log -> log.settled(ifShort));
  }

  public static void skip(String reason) {
    tell(log -> log.skip(reason));
  }

  public static void endMethod() {
    enter(Phase.AFTER);
  }

  public static void endRun() {
    enter(Phase.OVER);
  }

  /** Says which program does not serve now; null if all do. */
  public static @Nullable String absence() {
    return ask(StoryLog::absence).orElse(null);
  }

  /** See {@link StoryLog#undisturbedNanos}. */
  public static long undisturbedNanos() {
    return ask(StoryLog::undisturbedNanos);
  }

  /** Lets the story's clients learn of the connections that a power cut has ended. */
  public static void probeConnections() {
    GuestThread thread = GuestThread.current();
    thread.systemRun(thread.jvm().part(ProcessSockets.class)::probeConnections);
  }

  public static void endDelays() {
    LowLevel env = (LowLevel) GuestJvm.current().env();
    Outside.run(() -> env.programFaults().endDelays());
  }

  private static void enter(Phase phase) {
    tell(log -> log.enter(phase));
  }

  private static void tell(Consumer<StoryLog> change) {
    LowLevel env = (LowLevel) GuestJvm.current().env();
    Outside.run(() -> change.accept(env.story()));
  }

  private static <T> T ask(Function<StoryLog, T> question) {
    LowLevel env = (LowLevel) GuestJvm.current().env();
    return Outside.get(() -> question.apply(env.story()));
  }
}
