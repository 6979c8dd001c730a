package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Costs;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.WorkPieces.Sign;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The places at which threads pay. A thread pays for the work that it takes, and not for a wake-up:
 * an overloaded one never sleeps.
 */
public final class CostHooks {
  private static final String CONCURRENT = "java/util/concurrent/";
  private static final String DELAYED = CONCURRENT + "ScheduledThreadPoolExecutor$DelayedWorkQueue";
  private static final String ADD_WORKER = CONCURRENT + "ThreadPoolExecutor.addWorker";
  private static final String POLL = ".poll(JLjava/util/concurrent/TimeUnit;)";

  private CostHooks() {}

  @Hook(at = ENTRY)
  public static void payForCall(String method) {
    Objects.requireNonNull(GuestJvm.current().costs()).payForCall(GuestThread.current(), method);
  }

  /** A result's type tells a method from its bridges. */
  @Hook(
      at = AFTER,
      of = {
        CONCURRENT + "ArrayBlockingQueue.take", CONCURRENT + "ArrayBlockingQueue" + POLL,
        CONCURRENT + "LinkedBlockingQueue.take", CONCURRENT + "LinkedBlockingQueue" + POLL,
        CONCURRENT + "LinkedTransferQueue.take", CONCURRENT + "LinkedTransferQueue" + POLL,
        CONCURRENT + "PriorityBlockingQueue.take", CONCURRENT + "PriorityBlockingQueue" + POLL,
        CONCURRENT + "SynchronousQueue.take", CONCURRENT + "SynchronousQueue" + POLL,
        CONCURRENT + "LinkedBlockingDeque.takeFirst",
            CONCURRENT + "LinkedBlockingDeque.pollFirst(J",
        CONCURRENT + "LinkedBlockingDeque.takeLast", CONCURRENT + "LinkedBlockingDeque.pollLast(J",
        CONCURRENT + "DelayQueue.take()Ljava/util/",
            CONCURRENT + "DelayQueue" + POLL + "Ljava/util/",
        DELAYED + ".take()Ljava/util/", DELAYED + POLL + "Ljava/util/"
      })
  public static @Nullable Object payForElement(@Nullable Object element) {
    if (element instanceof Runnable) {
      payForTask();
    } else {
      Costs.payFor(Sign.ELEMENT, element == null ? 0 : 1);
    }
    return element;
  }

  @Hook(at = BEFORE, of = CONCURRENT + "ForkJoinTask.doExec")
  public static void payForTask() {
    Costs.payFor(Sign.TASK, 1);
  }

  /** A worker's first task passes through no queue. */
  @Hook(at = BEFORE, of = ADD_WORKER)
  public static void beginWorker(Object pool, @Nullable Runnable firstTask) {
    Costs.addsWorker(firstTask == null ? 0 : 1);
  }

  @Hook(at = AFTER, of = ADD_WORKER)
  public static boolean endWorker(boolean isAdded) {
    Costs.addsWorker(null);
    return isAdded;
  }

  @Hook(at = AFTER, of = "sun/nio/ch/SelectorImpl.lockAndDoSelect")
  public static int payForChannels(int ready) {
    Costs.payFor(Sign.CHANNEL, ready);
    return ready;
  }
}
