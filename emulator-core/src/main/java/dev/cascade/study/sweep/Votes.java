package dev.cascade.study.sweep;

import dev.cascade.property.Result;

/**
 * In how many runs a property held, was violated, or could not be judged.
 *
 * @param holds runs in which it held
 * @param violated runs in which it was violated
 * @param unknown runs that were inconclusive
 */
public record Votes(int holds, int violated, int unknown) {
  /** All runs. */
  public int runs() {
    return holds + violated + unknown;
  }

  /**
   * Returns the majority result of the conclusive runs, violated on a tie; unknown if most runs are
   * inconclusive or there are none.
   */
  public Result majority() {
    if (holds + violated == 0 || unknown > holds + violated) {
      return Result.UNKNOWN;
    }
    return violated >= holds ? Result.VIOLATED : Result.HOLDS;
  }

  /** Whether all runs have the same result. */
  public boolean isUnanimous() {
    return runs() > 0 && (holds == runs() || violated == runs() || unknown == runs());
  }

  /**
   * Returns {@code ✓}, {@code ✗} or {@code ?} if all runs agree, otherwise violated and total
   * counts.
   */
  @Override
  public String toString() {
    if (runs() == 0) {
      return "-";
    } else if (holds == runs()) {
      return "✓";
    } else if (violated == runs()) {
      return "✗";
    }
    return unknown == runs() ? "?" : violated + "/" + runs();
  }
}
