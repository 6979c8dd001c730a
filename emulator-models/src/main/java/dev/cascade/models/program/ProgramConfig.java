package dev.cascade.models.program;

import org.jspecify.annotations.Nullable;

/** The settings of a model that runs programs. Entries find each other through this; no API. */
public interface ProgramConfig {
  /** Returns null if no other program can wait for this entry. No API. */
  @Nullable Lifecycle lifecycle();
}
