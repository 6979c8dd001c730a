package dev.cascade.node;

/**
 * The memory of a container, to which all its actors add. The kernel kills the container in the
 * instant in which it exceeds its limit; the rest of that turn has no effect. All memory is freed
 * when the container ends.
 */
public interface Memory {
  /** Allocates bytes. */
  void take(long bytes);

  /**
   * Frees bytes that were taken.
   *
   * @throws IllegalArgumentException if fewer were taken
   */
  void release(long bytes);

  /** Adds a steady leak, which lasts until the container ends and rests while it is paused. */
  void leak(double bytesPerSecond);

  /** The bytes in use now, leaks included. */
  long usedBytes();

  /** Ends the container, as for its memory limit, once it uses more than this. */
  void limitHeap(long bytes);

  /**
   * Stops all actors of the container but the calling one and its children, as a garbage collector
   * does.
   *
   * @param reason names the pause in metrics and events
   */
  void stopOthers(String reason);

  /** Ends the pause that {@link #stopOthers} began. */
  void resumeOthers();
}
