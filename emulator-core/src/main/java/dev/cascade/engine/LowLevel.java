package dev.cascade.engine;

import dev.cascade.engine.check.ProgramLife;

/** The engine's {@code Env} as an emulated operating system needs it; no API. */
public interface LowLevel {
  /** Whether a crash has fallen inside this turn, so that the process has no further effect. */
  boolean isHalted();

  /** Adds a line to the run's log of programs. That changes no run. */
  void print(String line);

  /** Returns the record of this address's program, which this process runs from now on. */
  ProgramLife life();
}
