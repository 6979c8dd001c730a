package dev.cascade.engine.check;

import dev.cascade.node.Address;

/**
 * Failures of one kind in a host's program, after which the run has gone on.
 *
 * @param timeNanos the time of the first
 * @param words a description of the first
 */
public record Mishap(Kind kind, Address process, long timeNanos, String words, long count) {
  /** The last two fail the run at its end; the others are counted. */
  public enum Kind {
    DEAD_THREAD("Threads that died of an exception"),
    EXIT("Unplanned exits"),
    HUNG_SHUTDOWN("Shutdowns that needed SIGKILL"),
    CUT_OFF("Errors in futures that the program had no time to collect"),
    SWALLOWED_ASSERTION("Swallowed assertions"),
    SWALLOWED_REFUSAL("Swallowed refusals of native code");

    public final String label;

    Kind(String label) {
      this.label = label;
    }

    public boolean failsRun() {
      return this == SWALLOWED_ASSERTION || this == SWALLOWED_REFUSAL;
    }
  }

  public Mishap as(Kind other) {
    return new Mishap(other, process, timeNanos, words, count);
  }

  /** Adds the count of later ones. */
  public Mishap plus(Mishap later) {
    return new Mishap(kind, process, timeNanos, words, count + later.count);
  }
}
