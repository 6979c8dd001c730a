package dev.cascade.models.planted;

import java.util.List;
import java.util.Random;

/** The random choices of one case; {@link Random} gives the same numbers in every JDK. */
public final class Dice {
  /** Spreads small seeds, whose first numbers are otherwise nearly equal. */
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final Random random;

  public Dice(long seed) {
    long spread = seed * GOLDEN_RATIO;
    random = new Random(spread ^ (spread >>> 29));
  }

  /** A whole number, both bounds included. */
  public int between(int least, int most) {
    return least + random.nextInt(most - least + 1);
  }

  public boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Removes one of the choices and returns it. */
  public <T> T take(List<T> choices) {
    return choices.remove(random.nextInt(choices.size()));
  }
}
