package dev.cascade.cli.process;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.run.Design;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;

/** How a command ended, as the shell sees it. */
public enum ExitCode {
  /** All was as expected. */
  AS_EXPECTED(0),
  /** The result was inconclusive. */
  INCONCLUSIVE(3),
  /** A property deviated from what was expected. */
  DEVIATED(1),
  /** The time limit ended it. */
  TIME_LIMIT(4),
  /** Ctrl-C or SIGTERM ended it: 128 and the number of SIGINT. */
  INTERRUPTED(130),
  /** A wrong option, or a scenario that cannot be run. */
  USAGE(2),
  /** A defect of a model or of Cascade: BSD's EX_SOFTWARE. */
  INTERNAL(70);

  public final int code;

  ExitCode(int code) {
    this.code = code;
  }

  public static ExitCode of(RunResult result) {
    Ending ending = result.end().ending();
    return switch (ending) {
      case FAILED -> result.verdict() == Verdict.FAIL ? DEVIATED : ofFailed(result);
      case STOPPED -> INTERRUPTED;
      case TIME_LIMIT -> TIME_LIMIT;
      default -> of(result.verdict());
    };
  }

  /** The code for a failed run. A program that cannot start, or is refused, is the user's input. */
  public static ExitCode ofFailed(RunResult result) {
    return Design.runsPrograms(result.scenario())
            && CannotEmulateException.caused(result.end().failure())
        ? USAGE
        : INTERNAL;
  }

  public static ExitCode of(Verdict verdict) {
    return switch (verdict) {
      case PASS -> AS_EXPECTED;
      case FAIL -> DEVIATED;
      case INCONCLUSIVE -> INCONCLUSIVE;
    };
  }

  /** The verdict that this code stands for; inconclusive if it is about something else. */
  public Verdict verdict() {
    return this == AS_EXPECTED
        ? Verdict.PASS
        : this == DEVIATED ? Verdict.FAIL : Verdict.INCONCLUSIVE;
  }

  /** The more severe of two exit codes. */
  public ExitCode or(ExitCode other) {
    return other.compareTo(this) > 0 ? other : this;
  }
}
