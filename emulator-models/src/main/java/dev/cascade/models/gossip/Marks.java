package dev.cascade.models.gossip;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Numbers the facts that circulate, for the agents' {@link Seen} bits. Updates that act alike share
 * a number: all deaths of one incarnation, whoever declared them. When a window of numbers is used
 * up, the next begins, and facts that still circulate get new ones.
 */
final class Marks {
  static final int NONE = -1;

  /** Numbers in a window: at most 16 kB an agent, and three facts about each of 41,000 members. */
  static final int WINDOW = 1 << 17;

  /**
   * Alive messages circulate for minutes and others for seconds, so each kind takes its numbers in
   * runs of one cache line of bits.
   */
  private static final int RUN = 512;

  private record Fact(int member, boolean isIntent, int value, int accuser) {}

  private final int window;
  private final Map<Fact, Integer> marks = new LinkedHashMap<>();
  private final int[] nextInRun = new int[2];
  private int first;
  private int end;

  Marks(int window) {
    this.window = window;
  }

  /** The first number of the present window. */
  int first() {
    return first;
  }

  /** Returns the number of an update's fact in the present window. */
  int of(Update update) {
    if (update.mark < first) {
      boolean namesAccuser = !update.isIntent && Rank.is(update.value, Rank.SUSPECT);
      int accuser = namesAccuser ? update.from : Roster.NOBODY;
      Fact fact = new Fact(update.member, update.isIntent, update.value, accuser);
      Integer known = marks.get(fact);
      update.mark = known == null ? next(update.isAlive ? 0 : 1) : known;
      marks.put(fact, update.mark);
    }
    return update.mark;
  }

  private int next(int kind) {
    if (nextInRun[kind] % RUN == 0) {
      if (end - first >= window) {
        first = end;
        marks.clear();
        nextInRun[1 - kind] = 0;
      }
      nextInRun[kind] = end;
      end = Math.addExact(end, RUN);
    }
    return nextInRun[kind]++;
  }
}
