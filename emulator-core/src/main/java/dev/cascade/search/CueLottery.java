package dev.cascade.search;

import dev.cascade.engine.check.Cues;
import dev.cascade.node.Address;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Picks the cues of a run after which a fault is drawn. */
final class CueLottery {
  /** Sorts of cues that are counted apart; a power of two. */
  private static final int SORTS = 1024;

  private final RandomStream random;
  private final long periodNanos;
  private final long salt;
  private final long fromNanos;
  private final double cueChance;
  private final double followChance;
  private final double repeatChance;
  private final int[] seen = new int[SORTS];
  private final long[] silentUntilNanos = new long[SORTS];
  private int left;

  CueLottery(
      RandomStream random, long beginNanos, long longestWaitNanos, long periodNanos, int perRun) {
    this.random = random;
    this.periodNanos = periodNanos;
    this.salt = random.nextLong();
    this.fromNanos = beginNanos + (random.chance(0.3) ? 0 : random.nextLong(longestWaitNanos));
    this.cueChance = random.pick(List.of(0.0, 0.1, 0.3, 0.9));
    this.followChance = random.pick(List.of(0.0, 0.2, 0.45));
    this.repeatChance = random.chance(0.5) ? 0 : random.pick(List.of(0.3, 0.6, 0.9));
    this.left = repeatChance > 0 ? 2 * perRun : 1 + random.nextInt(perRun);
  }

  /** It picks no further cue. */
  void spendAll() {
    left = 0;
  }

  boolean isSpent() {
    return left == 0;
  }

  /** Whether the start or end of a fault is the cue for another. */
  boolean isFollowed() {
    return random.chance(followChance);
  }

  /** Returns the stream for the fault that follows a cue; null if none does. */
  @Nullable RandomStream picks(long nowNanos, Cues.Kind kind, String label, Address process) {
    long sort = Hash64.mix(salt + 31L * label.hashCode() + kind.name().hashCode());
    RandomStream choices = repeatChance > 0 ? repeated(sort, process, nowNanos) : single(sort);
    if (choices == null || nowNanos < fromNanos) {
      return null;
    }
    left--;
    return choices;
  }

  /** Follows half of the sorts of cues, and the rarer one is, the sooner: votes, not heartbeats. */
  private @Nullable RandomStream single(long sort) {
    int count = ++seen[(int) sort & (SORTS - 1)];
    return sort < 0 && random.chance(cueChance * 3 / (count + 2)) ? random : null;
  }

  /**
   * Answers a quarter of the sorts with the same fault again and again, whenever a host gives one
   * after a silence: each new leader is cut off, say. Independent draws rarely form such a chain.
   */
  private @Nullable RandomStream repeated(long sort, Address process, long nowNanos) {
    int slot = (int) Hash64.combine(sort, process.hostKey()) & (SORTS - 1);
    boolean endsSilence = nowNanos >= silentUntilNanos[slot];
    silentUntilNanos[slot] = nowNanos + periodNanos / 25;
    if (sort >>> 62 != 0 || !endsSilence || !random.chance(repeatChance)) {
      return null;
    }
    return random.fork(sort + " " + random.nextInt(2));
  }
}
