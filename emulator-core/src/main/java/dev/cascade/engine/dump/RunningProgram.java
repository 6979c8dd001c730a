package dev.cascade.engine.dump;

import java.util.List;

/** Reads the state of a program between two turns. That changes no run. */
public interface RunningProgram {
  ProgramDump dump();

  /** Whether its threads can be stalled. */
  boolean hasPlaces();

  /** The places at which they have been, and can be stalled. */
  List<ReachedPlace> places();

  /**
   * The code that makes a system call.
   *
   * @param hash that of the program's frames, equal in each run
   * @param caller the user's innermost frame, as {@code Shop.sell:42}; empty if there is none
   */
  record CallSite(long hash, String caller) {
    public static final CallSite NONE = new CallSite(0, "");
  }

  /** That of the system call that is under way. */
  CallSite callSite();

  /**
   * Returns the threads with an {@link OpenCall} that have neither begun nor ended an operation
   * since a time.
   */
  List<ThreadState> callersSilentSince(long timeNanos);
}
