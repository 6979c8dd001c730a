package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Monitors;
import java.util.Objects;

/** Monitors, and the waits in them. */
public final class MonitorHooks {
  private MonitorHooks() {}

  @Hook(at = ENTRY)
  public static void enter(Object monitor) {
    enterAs(monitor, Monitors.Kind.PROGRAM);
  }

  @Hook(at = ENTRY)
  public static void enterJdkBlock(Object monitor) {
    enterAs(monitor, Monitors.Kind.JDK_BLOCK);
  }

  @Hook(at = ENTRY)
  public static void enterJdkMethod(Object monitor) {
    enterAs(monitor, Monitors.Kind.JDK_METHOD);
  }

  private static void enterAs(Object monitor, Monitors.Kind kind) {
    GuestThread thread = GuestThread.current();
    thread.jvm().monitors().enter(thread, Objects.requireNonNull(monitor), kind);
  }

  @Hook(at = ENTRY)
  public static void exitMonitor() {
    GuestThread thread = GuestThread.current();
    thread.jvm().monitors().exit(thread);
  }

  @Hook(at = INSTEAD, of = "java/lang/Thread.holdsLock")
  public static boolean holdsLock(Object monitor) {
    return GuestJvm.current().monitors().isHeldBy(GuestThread.current(), monitor);
  }

  @Hook(at = INSTEAD, of = "java/lang/Object.wait(J)")
  public static void await(Object monitor, long millis) throws InterruptedException {
    GuestThread thread = GuestThread.current();
    thread
        .jvm()
        .monitors()
        .await(
            thread,
            monitor,
            millis == 0 ? GuestThread.NEVER : thread.deadlineAfter(ThreadHooks.nanosOf(millis)));
  }

  @Hook(at = INSTEAD, of = "java/lang/Object.notify")
  public static void signalOne(Object monitor) {
    signal(monitor, false);
  }

  @Hook(at = INSTEAD, of = "java/lang/Object.notifyAll")
  public static void signalAll(Object monitor) {
    signal(monitor, true);
  }

  private static void signal(Object monitor, boolean isForAll) {
    GuestThread thread = GuestThread.current();
    thread.jvm().monitors().requireOwner(thread, monitor);
    thread.jvm().monitors().signal(monitor, isForAll);
  }
}
