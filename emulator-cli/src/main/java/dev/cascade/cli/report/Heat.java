package dev.cascade.cli.report;

/** The five shades of a heat map, on a page and in a terminal. */
public final class Heat {
  private static final int LEVELS = 5;

  private Heat() {}

  /** Returns the shade of a share, from 0 to 4; only none and all get the outer two. */
  public static int level(double share) {
    if (share <= 0) {
      return 0;
    }
    return share >= 1 ? LEVELS - 1 : Math.max(1, Math.min(LEVELS - 2, (int) (share * LEVELS)));
  }
}
