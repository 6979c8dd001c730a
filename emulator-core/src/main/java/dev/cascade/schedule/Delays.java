package dev.cascade.schedule;

import dev.cascade.random.RandomStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Delays a few messages, picked at random by send order, by a random share of the slack that their
 * links allow (after delay-bounded scheduling, Emmi, Qadeer and Rakamarić, POPL 2011).
 */
public final class Delays {
  private final Map<Long, Double> chosen = new LinkedHashMap<>();
  private long sent;

  /**
   * Picks the messages to delay.
   *
   * @param random for this schedule alone
   */
  public Delays(Schedule schedule, RandomStream random) {
    for (int i = 0; i < schedule.depth(); i++) {
      chosen.put((long) random.nextInt(schedule.steps()), 1 - random.nextDouble());
    }
  }

  /**
   * Returns the arrival time of the next message.
   *
   * @param drawnNanos its arrival time without a delay
   * @param latestNanos its latest allowed arrival time
   */
  public long arrivalNanos(long drawnNanos, long latestNanos) {
    Double share = chosen.get(sent++);
    return share == null || latestNanos <= drawnNanos
        ? drawnNanos
        : drawnNanos + Math.round((latestNanos - drawnNanos) * share);
  }
}
