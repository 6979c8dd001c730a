package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.ConcurrencyProbes.go;
import static dev.cascade.models.jvm.ConcurrencyProbes.nap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.world.Slow;
import dev.cascade.testkit.EmulationAssertions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A loop that waits lets time pass, and one that computes takes next to none. */
@OnLinux
class BusyWaitScenarioTest {
  static final class Loops {
    private static volatile boolean isReady;
    private static int remaining;

    /** Gets three items, after 10, 20 and 30 ms. */
    private static Queue<Integer> deliveries() {
      Queue<Integer> queue = new ConcurrentLinkedQueue<>();
      for (int item : List.of(1, 2, 3)) {
        after(10 * item, () -> queue.add(item));
      }
      return queue;
    }

    private static void after(int millis, Runnable action) {
      go(
          () -> {
            nap(millis);
            action.run();
          });
    }

    /** A wait may notice a change one pause of 1 ms late, so this rounds down to 5 ms. */
    private static long millisSince(long startNanos) {
      return (System.nanoTime() - startNanos) / 5_000_000 * 5;
    }

    public static Object countsItemsAndMisses() {
      long start = System.nanoTime();
      Queue<Integer> queue = deliveries();
      long misses = 0;
      for (int received = 0; received < 3; ) {
        Integer item = queue.poll();
        if (item == null) {
          misses++;
        } else {
          received++;
        }
      }
      return misses > 0 ? millisSince(start) : -1;
    }

    public static Object scansQueues() {
      long start = System.nanoTime();
      Queue<?>[] queues = {new ArrayDeque<>(), deliveries()};
      while (true) {
        for (Queue<?> queue : queues) {
          if (queue.poll() != null) {
            return millisSince(start);
          }
        }
      }
    }

    public static Object checksUnderAMonitor() {
      long start = System.nanoTime();
      boolean[] isSet = {false};
      after(
          5,
          () -> {
            synchronized (isSet) {
              isSet[0] = true;
            }
          });
      boolean seen;
      do {
        synchronized (isSet) {
          seen = isSet[0];
        }
      } while (!seen);
      return millisSince(start);
    }

    /** The only loop is the pool's. */
    public static Object resubmitsItself() throws InterruptedException {
      ExecutorService pool = Executors.newSingleThreadExecutor();
      pool.execute(
          new Runnable() {
            @Override
            public void run() {
              if (isReady) {
                pool.shutdown();
              } else {
                if (remaining++ == 0) {
                  go(() -> isReady = true);
                }
                pool.execute(this);
              }
            }
          });
      return pool.awaitTermination(1, TimeUnit.SECONDS);
    }

    /** In Java 17, a waiter that gives up may spin until the one before it leaves. */
    public static Object leavesAFairQueue() {
      SynchronousQueue<String> queue = new SynchronousQueue<>(true);
      int[][] startsAndTimeouts = {{0, 24}, {2, 16}, {4, 8}, {40, 4}, {80, 24}, {82, 4}};
      for (int[] waiter : startsAndTimeouts) {
        remaining++;
        after(
            waiter[0],
            new FutureTask<>(
                () -> queue.poll(waiter[1], TimeUnit.MILLISECONDS) == null ? remaining-- : 0));
      }
      nap(110);
      return remaining;
    }

    private static long missesUntilAnItem(Queue<Integer> queue) {
      long misses = 0;
      while (queue.poll() == null) {
        misses++;
      }
      return misses;
    }

    public static Object secondWaitIsCheap() {
      Queue<Integer> queue = deliveries();
      return missesUntilAnItem(queue) > 100 * missesUntilAnItem(queue);
    }

    private static void step() {
      remaining--;
    }

    public static Object computes() {
      after(0, () -> isReady = true);
      for (long i = 0; i < 6_000_000; i++) {
        step();
      }
      int stride = 3;
      for (long i = 0; i < 18_000_000; i += stride) {
        step();
      }
      for (int one : Collections.nCopies(6_000_000, 1)) {
        remaining += one;
      }
      for (int i = 0; i < 6; i++) {
        remaining = 1_000_000;
        while (remaining > 0) {
          step();
        }
      }
      return isReady ? "interrupted" : "one turn";
    }

    public static Object computesWithoutACounter() {
      long start = System.nanoTime();
      for (int i = 0; i < 3; i++) {
        remaining = 3_000_000;
        while (remaining > 0) {
          step();
        }
      }
      return millisSince(start);
    }

    public static void countsForever() {
      System.out.println("counting");
      for (long odd = 1; odd != 0; odd += 2) {
        step();
      }
    }

    public static void computesForever() {
      while (true) {
        remaining += "x".repeat(5000).hashCode();
      }
    }

    public static void startsThreadsForever() {
      while (true) {
        go(LockSupport::park);
        nap(1);
      }
    }

    public static Object printsForever() {
      while (true) {
        System.out.write('\n');
      }
    }
  }

  @Slow
  @ParameterizedTest
  @CsvSource({
    "countsItemsAndMisses, 30",
    "scansQueues, 10",
    "checksUnderAMonitor, 5",
    "resubmitsItself, true",
    "leavesAFairQueue, 0",
    "secondWaitIsCheap, true"
  })
  void waitEndsWhenAnotherThreadHasActed(String probe, String result) {
    Probes.assertGives(Loops.class, probe, result);
  }

  @Slow
  @ParameterizedTest
  @CsvSource({"computes, one turn", "computesWithoutACounter, 0"})
  void computationIsNotTakenForAWait(String probe, String result) {
    Probes.assertGives(Loops.class, probe, result);
  }

  /** The watchdog waits for half a minute of real time. */
  @Tag("long")
  @Test
  void searchDoesNotRepeatAStuckRun() {
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    var emulation =
        Programs.emulation(Programs.of(1, Loops.class, "countsForever").logging(lines::add));

    assertThat(
            Programs.failureOf(
                () ->
                    EmulationAssertions.assertThat(emulation).under(FaultKind.delays()).holdsIn(1)))
        .contains("stuck in one turn", "Loops.countsForever");
    assertThat(lines).filteredOn(line -> line.endsWith("counting")).hasSize(1);
  }

  @Tag("long")
  @Test
  void endlessLoopWithCostlyRoundsIsRefused() {
    assertThat(Probes.failureOf(Loops.class, "computesForever"))
        .contains("real seconds without a wait", "Loops.computesForever");
  }

  @Tag("long")
  @Test
  void tooManyThreadsAreRefusedHoweverLongTheirEndTakes() {
    assertThat(Probes.failureOf(Loops.class, "startsThreadsForever"))
        .contains("more than 12000 threads", "Loops.startsThreadsForever");
  }

  @Slow
  @Test
  void loopThatOnlyPrintsIsRefusedWithItsLine() {
    assertThat(Probes.failureOf(Loops.class, "printsForever"))
        .contains("lines without a wait", "Loops.printsForever");
  }
}
