package dev.cascade.run;

import java.util.Arrays;
import java.util.Locale;

/** Why a run ended. */
public enum Ending {
  /** It reached its configured duration. */
  COMPLETED,
  /** The steady-state check failed, so the method was not started. */
  STEADY_STATE,
  /** A property deviated from its expected result, and fail-fast was on. */
  FAIL_FAST,
  /** It reached its wall-clock time limit. */
  TIME_LIMIT,
  /** It was stopped on request. */
  STOPPED,
  /** A defect of a model, a property or the engine. */
  FAILED;

  /** The name used in files. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether the run got far enough for a verdict: it completed or failed fast. */
  public boolean isWhole() {
    return this == COMPLETED || this == FAIL_FAST;
  }

  /** Whether this name, as used in files, denotes a run that completed or failed fast. */
  public static boolean isWhole(String word) {
    return Arrays.stream(values()).anyMatch(one -> one.isWhole() && one.word().equals(word));
  }
}
