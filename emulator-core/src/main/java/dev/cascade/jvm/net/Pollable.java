package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptor;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.os.net.IpSocket;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A socket or pipe. Only a write blocks by itself: after any other call that is {@link
 * #UNAVAILABLE}, the JDK polls and tries again.
 */
abstract class Pollable implements Descriptor {
  // The events of poll(2), on Linux and macOS.
  static final int IN = IpSocket.IN;
  static final int OUT = IpSocket.OUT;
  static final int ERROR = IpSocket.ERROR;
  static final int HANG_UP = IpSocket.HANG_UP;

  // The codes of sun.nio.ch.IOStatus.
  static final int END = -1;
  static final int UNAVAILABLE = -2;

  boolean isBlocking = true;
  boolean isClosing;

  private final List<Watch> watches = new ArrayList<>();

  /** An interest in some events; errors always count. */
  static final class Watch {
    final Pollable target;
    private final int wanted;
    private final Runnable onReady;

    Watch(Pollable target, int wanted, Runnable onReady) {
      this.target = target;
      this.wanted = wanted;
      this.onReady = onReady;
    }

    int events() {
      return (target.isClosing ? IN | OUT | HANG_UP : target.events()) & (wanted | ERROR | HANG_UP);
    }

    void start() {
      target.watches.add(this);
    }

    void stop() {
      target.watches.remove(this);
    }
  }

  static Pollable of(int number) throws IOException {
    return (Pollable) GuestJvm.current().descriptors().get(number);
  }

  static Pollable of(FileDescriptor descriptor) throws IOException {
    return of(Descriptors.numberOf(descriptor));
  }

  /** The events that are pending. */
  abstract int events();

  /** Writes as much as there is room for; returns the number of bytes, or {@link #UNAVAILABLE}. */
  abstract int writeSome(@Nullable Object base, long offset, int length) throws IOException;

  @Override
  public final int write(@Nullable Object base, long offset, int length) throws IOException {
    int done = writeSome(base, offset, length);
    while (isBlocking && done > 0 && done < length && await(OUT, GuestThread.NEVER) == OUT) {
      done += writeSome(base, offset + done, length - done);
    }
    return done;
  }

  @Override
  public final void preClose() {
    isClosing = true;
    changed();
  }

  /** Wakes those whose events are pending. */
  final void changed() {
    for (Watch watch : watches) {
      if (watch.events() != 0) {
        watch.onReady.run();
      }
    }
  }

  /** Waits for some events, and returns those that are pending. */
  final int await(int wanted, long untilNanos) {
    Watch watch = new Watch(this, wanted, GuestThread.current()::wake);
    awaitAny(List.of(watch), untilNanos, false);
    return watch.events();
  }

  /**
   * Waits until one of the calling thread's watches has an event.
   *
   * @param parks whether an interrupt ends the wait, as in a virtual thread
   */
  static void awaitAny(List<Watch> watches, long untilNanos, boolean parks) {
    GuestThread thread = GuestThread.current();
    thread.spin();
    watches.forEach(Watch::start);
    thread.polls(watches.size() == 1 ? watches.get(0).target : null);
    boolean hasTime = true;
    while (hasTime && !hasEvent(watches) && !(parks && thread.isInterrupted())) {
      hasTime = thread.await(untilNanos, parks ? Thread.State.WAITING : Thread.State.RUNNABLE);
    }
    thread.polls(null);
    watches.forEach(Watch::stop);
    if (!hasTime) {
      thread.polledInVain();
    }
  }

  private static boolean hasEvent(List<Watch> watches) {
    for (Watch watch : watches) {
      if (watch.events() != 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * The deadline of a poll; a negative time has none. Linux lets it end a thousandth late, by 100
   * ms at most, and programs that then test for "longer than" rely on that.
   */
  static long deadline(long millis) {
    if (millis <= 0) {
      return millis < 0 ? GuestThread.NEVER : 0;
    }
    long end = GuestThread.current().deadlineAfter(TimeUnit.MILLISECONDS.toNanos(millis));
    long slackMillis = Math.min(millis / 1000, 100);
    return end == GuestThread.NEVER ? end : end + TimeUnit.MILLISECONDS.toNanos(slackMillis);
  }

  /** Returns a result without progress. Time passes for a program that asks again and again. */
  static int idle(int result) {
    GuestThread.current().spin();
    return result;
  }

  static byte[] load(@Nullable Object base, long offset, int length) {
    byte[] bytes = new byte[length];
    UNSAFE.copyMemory(base, offset, bytes, Internals.BYTES, length);
    return bytes;
  }

  static int store(byte[] bytes, @Nullable Object base, long offset) {
    UNSAFE.copyMemory(bytes, Internals.BYTES, base, offset, bytes.length);
    return bytes.length;
  }
}
