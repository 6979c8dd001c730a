package dev.cascade.run;

/** Receives updates during a run; called on the run's thread while the engine is paused. */
public interface RunListener {
  /** Ignores all updates. */
  RunListener NONE = new RunListener() {};

  /** A tick has passed. */
  default void onProgress(Progress progress) {}

  /** Several seconds have passed on the wall clock since the last snapshot. */
  default void onSnapshot(Snapshot snapshot) {}

  /** Sharing the hosts makes the run much slower than one thread would be; told once at most. */
  default void onSlowdown(Slowdown slowdown) {}

  /** An entry was added to the journal. */
  default void onJournal(JournalEntry entry) {}
}
