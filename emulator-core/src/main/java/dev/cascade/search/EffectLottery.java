package dev.cascade.search;

import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.List;

/**
 * Picks the effects of a run before which a fault is drawn. It has a random stream of its own, and
 * picks none in a third of the runs.
 */
final class EffectLottery {
  /** Sorts of effects that are counted apart; a power of two. */
  private static final int SORTS = 1024;

  /** Earlier effects of a turn that belong to the sort of the next one. */
  private static final int CONTEXT_MAX = 4;

  private final RandomStream random;
  private final long salt;
  private final long fromNanos;
  private final long countsFromNanos;
  private final double chance;
  private final int ignoredBits;
  private final int[] seen = new int[SORTS];
  private int left;

  EffectLottery(RandomStream random, long beginNanos, long periodNanos) {
    this.random = random;
    this.salt = random.nextLong();
    this.fromNanos = beginNanos + (random.chance(0.3) ? 0 : random.nextLong(periodNanos));
    this.chance = random.pick(List.of(0.25, 0.6));
    this.ignoredBits = random.nextInt(4); // it follows all, 1/2, 1/4 or 1/8 of the sorts
    this.countsFromNanos = random.chance(0.5) ? 0 : fromNanos; // then common sorts get their turn
    this.left = random.pick(List.of(0, 0, 1, 1, 3, 8));
  }

  /**
   * Whether to draw a fault now. The rarer a sort is, the sooner; the second send of a broadcast is
   * another sort than the first.
   *
   * @param earlier the effects of this instant
   */
  boolean picks(long nowNanos, TurnEffect effect, List<TurnEffect> earlier) {
    if (left <= 0 || nowNanos < countsFromNanos) {
      return false;
    }
    long sort = sortOf(salt, effect, earlier);
    int count = ++seen[(int) sort & (SORTS - 1)];
    return nowNanos >= fromNanos
        && Long.numberOfLeadingZeros(sort) >= ignoredBits
        && random.chance(chance * 3 / (count + 2));
  }

  /** A fault was drawn. */
  void spend() {
    left--;
  }

  /** It picks no further effect. */
  void spendAll() {
    left = 0;
  }

  RandomStream random() {
    return random;
  }

  /** Hashes an effect with the last ones of its process in this instant. */
  static long sortOf(long salt, TurnEffect effect, List<TurnEffect> earlier) {
    long sort = mix(salt, effect);
    for (TurnEffect other :
        earlier.subList(Math.max(0, earlier.size() - CONTEXT_MAX), earlier.size())) {
      sort = other.process().equals(effect.process()) ? mix(sort, other) : sort;
    }
    return sort;
  }

  private static long mix(long sort, TurnEffect effect) {
    long label = Patterns.withoutDigits(effect.label());
    return Hash64.mix(sort + 31 * label + effect.kind().name().hashCode());
  }
}
