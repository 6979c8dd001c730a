package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Costs;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.util.Objects;
import java.util.concurrent.ForkJoinWorkerThread;

/**
 * The places at which threads pay. A ThreadPoolExecutor's worker is a lock, which its thread
 * acquires once for each task, whichever way that came. So is the worker in a library's copy.
 */
public final class CostHooks {
  private static final String LOCK = "java/util/concurrent/locks/AbstractQueuedSynchronizer";
  private static final String FORKED = "java/util/concurrent/ForkJoinTask.doExec";

  private CostHooks() {}

  @Hook(at = ENTRY)
  public static void payForCall(String method) {
    Objects.requireNonNull(GuestJvm.current().costs()).payForCall(GuestThread.current(), method);
  }

  @Hook(at = AFTER, of = LOCK + ".acquire(I)")
  public static void beginTask(Object lock) {
    if (isWorker(lock)) {
      Costs.beginTask();
    }
  }

  /** A worker also unlocks at its start. So does any thread that has interrupted an idle one. */
  @Hook(at = BEFORE, of = LOCK + ".release(I)")
  public static void endTask(Object lock) {
    if (isWorker(lock)) {
      GuestThread.current().unlocks(lock);
      if (Costs.chargesTasks() && Outside.get(() -> isInWorkerLoop(lock))) {
        Costs.awaitTask();
      }
    }
  }

  private static boolean isWorker(Object lock) {
    return lock instanceof Runnable
        && lock.getClass().getName().endsWith(".ThreadPoolExecutor$Worker");
  }

  private static boolean isInWorkerLoop(Object worker) {
    String name = worker.getClass().getName();
    String pool = name.substring(0, name.lastIndexOf('$'));
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .filter(frame -> frame.getClassName().equals(pool))
                    .limit(1)
                    .anyMatch(frame -> frame.getMethodName().equals("runWorker")));
  }

  @Hook(at = BEFORE, of = FORKED)
  public static void beginForkedTask() {
    if (GuestThread.current().thread() instanceof ForkJoinWorkerThread) {
      Costs.beginTask();
    }
  }

  @Hook(at = AFTER, of = FORKED + "()V")
  public static void endForkedTask() {
    if (GuestThread.current().thread() instanceof ForkJoinWorkerThread) {
      Costs.awaitTask();
    }
  }
}
