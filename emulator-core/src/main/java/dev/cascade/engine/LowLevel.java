package dev.cascade.engine;

/** The engine's {@code Env} as an emulated operating system needs it; no API. */
public interface LowLevel {
  /** Whether a crash has fallen inside this turn, so that the process has no further effect. */
  boolean isHalted();
}
