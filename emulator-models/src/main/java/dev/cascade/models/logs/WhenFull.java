package dev.cascade.models.logs;

/** Behavior of a process when its log file or pipe is full. */
public enum WhenFull {
  /** It waits until the agent has read, as with a pipe. */
  BLOCK,
  /** The oldest lines that were not read are lost, as with files that are rotated. */
  ROTATE
}
