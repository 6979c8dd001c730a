package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.RoundCounters;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets time pass in the loops of a process whose code does not show whether they wait or compute.
 *
 * <p>A loop that goes on and on in one turn gives way: rarely at first, so that a computation takes
 * no longer than on a real core, and then ever more often, so that a long wait stays cheap. If it
 * ends or blocks right after others have run, it has waited for them. From then on it gives way
 * early.
 */
public final class BusyLoops {
  /**
   * Batches before the first pause; a guess at 1 ms of the fastest loop. It is a prime, so that a
   * computation of a round size does not end right after it.
   */
  private static final int GAP_BATCHES_MAX = 1237;

  /** Batches between the pauses of a wait; as many rounds as in {@link GuestThread#spin}. */
  private static final int GAP_BATCHES_MIN = 2;

  /** Each gap over the one before. A guess, by which the shortest follows 40 million rounds. */
  private static final double GAP_RATIO = 0.97;

  /** Printed lines at which a loop counts as endless; a guess at several real seconds. */
  private static final int LINES_MAX = 3_000_000;

  /** The real time that a slow loop may take; as long as the watchdog allows a turn. */
  private static final int REAL_SECONDS_MAX = 30;

  /** By the id of a living thread, and the loop's name. */
  private final Map<Long, Map<String, Streak>> streaks = new TreeMap<>();

  private final Set<String> knownWaits = new TreeSet<>();

  /** The rounds since a thread has entered a loop, or has last waited in another way. */
  private static final class Streak {
    private long turn = -1;
    private int gapBatches;
    private int batches;
    private boolean hasJustPaused;
    private long lines;
    private long linesSeen;
    private long beganNanos;
    private long realNanos;
    private long realSeenNanos;
  }

  BusyLoops() {}

  /** Takes a report of {@link RoundCounters}. */
  @Hook(at = ENTRY)
  public static void endsBatch(String loop, int counter) {
    GuestThread thread = GuestThread.current();
    thread.leaveIfDead();
    thread.jvm().threads().busyLoops.count(thread, loop, counter == RoundCounters.BATCH);
  }

  private void count(GuestThread thread, String loop, boolean isFirstBatch) {
    GuestJvm jvm = thread.jvm();
    Streak streak =
        streaks
            .computeIfAbsent(Threads.idOf(thread.thread()), any -> new TreeMap<>())
            .computeIfAbsent(loop, any -> new Streak());
    if (isFirstBatch || streak.turn != jvm.threads().turns()) {
      conclude(loop, streak);
      streak.gapBatches = knownWaits.contains(loop) ? GAP_BATCHES_MIN : GAP_BATCHES_MAX;
      streak.batches = 0;
      streak.lines = 0;
      streak.realNanos = 0;
      streak.beganNanos = jvm.nowNanos();
    } else {
      countLines(jvm, streak);
      countRealTime(jvm, streak);
    }
    streak.hasJustPaused = ++streak.batches >= streak.gapBatches;
    if (streak.hasJustPaused) {
      thread.giveWay();
      streak.batches = 0;
      streak.gapBatches = Math.max(GAP_BATCHES_MIN, (int) (streak.gapBatches * GAP_RATIO));
    }
    streak.turn = jvm.threads().turns();
    streak.linesSeen = jvm.terminal().lines();
    streak.realSeenNanos = System.nanoTime();
  }

  /** A wait runs far quicker than real time. A loop that is slower computes, maybe for hours. */
  private static void countRealTime(GuestJvm jvm, Streak streak) {
    streak.realNanos += System.nanoTime() - streak.realSeenNanos;
    if (streak.realNanos > REAL_SECONDS_MAX * 1_000_000_000L
        && streak.realNanos > jvm.nowNanos() - streak.beganNanos
        && !Outside.get(() -> Hangs.IS_DEBUGGED)) {
      throw jvm.refuse(
          "A loop has run for %d real seconds without a wait. Maybe it never ends?"
              .formatted(REAL_SECONDS_MAX));
    }
  }

  /** The watchdog sees no loop that gives way, and one that prints could take hours. */
  private static void countLines(GuestJvm jvm, Streak streak) {
    streak.lines += jvm.terminal().lines() - streak.linesSeen;
    if (streak.lines > LINES_MAX) {
      throw jvm.refuse(
          "A loop has printed %d lines without a wait. Maybe it lacks a sleep?"
              .formatted(LINES_MAX));
    } else if (streak.lines > (long) GAP_BATCHES_MAX * RoundCounters.BATCH) {
      streak.gapBatches = GAP_BATCHES_MIN; // no real program prints faster than that
    }
  }

  private void conclude(String loop, Streak streak) {
    if (streak.hasJustPaused) {
      knownWaits.add(loop);
    }
  }

  void ended(GuestThread thread) {
    Map<String, Streak> own = streaks.remove(Threads.idOf(thread.thread()));
    if (own != null) {
      own.forEach(this::conclude);
    }
  }
}
