package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Costs;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The places at which threads pay. A thread pays for the work that it takes, and not for a wake-up:
 * an overloaded one never sleeps.
 */
public final class CostHooks {
  private static final String CONCURRENT = "java/util/concurrent/";
  private static final String DELAYED = CONCURRENT + "ScheduledThreadPoolExecutor$DelayedWorkQueue";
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
    } else if (element != null) {
      var unused = payForInput(1);
    }
    return element;
  }

  @Hook(at = BEFORE, of = CONCURRENT + "ForkJoinTask.doExec")
  public static void payForTask() {
    Costs costs = GuestJvm.current().costs();
    if (costs != null) {
      costs.payForTask(GuestThread.current());
    }
  }

  @Hook(at = AFTER, of = "sun/nio/ch/SelectorImpl.lockAndDoSelect")
  public static int payForInput(int pieces) {
    Costs costs = GuestJvm.current().costs();
    if (costs != null && pieces > 0) {
      costs.payForInput(GuestThread.current(), pieces);
    }
    return pieces;
  }
}
