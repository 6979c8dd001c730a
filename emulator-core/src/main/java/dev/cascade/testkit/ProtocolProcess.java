package dev.cascade.testkit;

import dev.cascade.node.BufferedDisk;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A process with fields, timers and a disk. {@link Processes#of} creates an instance for each
 * start, so a crash loses the fields and the timers. Its methods work from {@link #onStart} on, not
 * in a constructor or a field's initializer.
 */
public abstract class ProtocolProcess {
  private record Started(
      Env<Object> env, TimerScheduler<Object> timers, BufferedDisk<Object> disk) {}

  private @Nullable Started started;

  protected ProtocolProcess() {}

  /** Runs at each start, before any message: the place to read the disk and to set timers. */
  protected void onStart() {}

  /** Handles a message from the network, a timer or a finished sync. */
  protected abstract void onMessage(Object message);

  /** Returns the access to the network, the clock, random numbers and the invariants. */
  protected final Env<Object> env() {
    return started().env();
  }

  /** Returns the host's files. A change is safe from a crash only after a sync. */
  protected final BufferedDisk<Object> disk() {
    return started().disk();
  }

  /** Delivers a message to this process once. Replaces the timer of an equal message. */
  protected final void after(Duration delay, Object message) {
    started().timers().startSingleTimer(message, delay);
  }

  /** Delivers a message after each period. Replaces the timer of an equal message. */
  protected final void every(Duration period, Object message) {
    started().timers().startTimerWithFixedDelay(message, period);
  }

  /** Cancels the timer of an equal message, if any, even if the message is in the mailbox. */
  protected final void cancel(Object message) {
    started().timers().cancel(message);
  }

  final Behavior<Object> behavior(Env<Object> env, TimerScheduler<Object> timers) {
    if (started != null) {
      throw new IllegalStateException(
          ("The supplier for %s returned an instance of %s a second time, so its fields would"
                  + " outlive a crash or a run. Maybe call the constructor inside the supplier?")
              .formatted(env.self(), getClass().getName()));
    }
    started = new Started(env, timers, env.bufferedDisk(Disk.Lifetime.MACHINE));
    dispatchStart();
    return Behaviors.receiveMessage(
        message -> {
          dispatch(message);
          return Behaviors.same();
        });
  }

  void dispatchStart() {
    onStart();
  }

  void dispatch(Object message) {
    onMessage(message);
  }

  private Started started() {
    if (started == null) {
      throw new IllegalStateException(
          ("%s uses env(), disk() or a timer before its start. Maybe move that from the"
                  + " constructor or the field's initializer to onStart()?")
              .formatted(getClass().getName()));
    }
    return started;
  }
}
