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
   * Hashes the program's frames in the system call that is under way, equally in each run; 0 if
   * there is none.
   */
  long callSite();

  /** Returns the user's innermost frame in that call, as {@code Shop.sell:42}; else empty. */
  String caller();

  /**
   * Returns the threads with an {@link OpenCall} that have neither begun nor ended an operation
   * since a time.
   */
  List<ThreadState> callersSilentSince(long timeNanos);
}
