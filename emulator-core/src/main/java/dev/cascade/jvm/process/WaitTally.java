package dev.cascade.jvm.process;

/** Counts whether the waits at one place have ended together with their threads' operations. */
public final class WaitTally {
  /** A wake-up follows at once if it comes within this; 20 times its longest latency. */
  private static final long PROMPT_NANOS = 1_000_000;

  /** Prompt wake-ups that are no coincidence; a guess. */
  private static final int PROMPT_MIN = 2;

  private long prompt;
  private long late;

  /** Takes the time from the end of a thread's last open operation to the end of its wait. */
  void add(long delayNanos) {
    if (delayNanos <= PROMPT_NANOS) {
      prompt++;
    } else {
      late++;
    }
  }

  /** Whether threads wait there for their operations, and for nothing else. */
  public boolean isForOperations() {
    return prompt >= PROMPT_MIN && late == 0;
  }
}
