package dev.cascade.engine.dump;

import java.util.List;

/** Reads the state of a program between two turns. That changes no run. */
public interface RunningProgram {
  ProgramDump dump();

  /**
   * Returns the threads with an {@link OpenCall} that have neither begun nor ended an operation
   * since a time.
   */
  List<ThreadState> callersSilentSince(long timeNanos);
}
