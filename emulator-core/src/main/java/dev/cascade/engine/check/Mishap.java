package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.text.Masking;

/**
 * Failures of one kind in a host's program, after which the run has gone on.
 *
 * @param label the name of their count; those with equal labels are added up
 * @param timeNanos the time of the first
 * @param words a description of the first
 */
public record Mishap(
    Kind kind, String label, Address process, long timeNanos, String words, long count) {
  public Mishap {
    words = Masking.shown(words);
  }

  /** The last two fail the run at its end; the others are counted. */
  public enum Kind {
    DEAD_THREAD("Threads that died"),
    EXIT("Unplanned exits"),
    HUNG_SHUTDOWN("Shutdowns that needed SIGKILL"),
    CUT_OFF("Errors in futures that the program had no time to collect"),
    CAUGHT_ASSERTION("Failed assertions that a library has caught"),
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

  public static Mishap of(Kind kind, Address process, long timeNanos, String words) {
    return new Mishap(kind, kind.label, process, timeNanos, words, 1);
  }

  /** Counts it by its exception, so that the resets after a fault hide no other cause. */
  public Mishap causedBy(Class<?> exception) {
    String name = exception.getName().substring(exception.getName().lastIndexOf('.') + 1);
    return new Mishap(kind, label + " of " + name, process, timeNanos, words, count);
  }

  public Mishap as(Kind other) {
    return new Mishap(other, other.label, process, timeNanos, words, count);
  }

  /** Adds the count of later ones. */
  public Mishap plus(Mishap later) {
    return new Mishap(kind, label, process, timeNanos, words, count + later.count);
  }
}
