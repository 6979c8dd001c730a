package dev.cascade.node;

/** Starts and stops processes on the caller's own host, as an init system or a kubelet does. */
public interface HostControl {
  /**
   * Starts a sibling process that can outlive the caller. If a process of that name is still
   * stopping, the new one starts once it has stopped.
   *
   * @return its address, at which it listens from the caller's next turn on
   * @throws IllegalStateException if a process of that name runs
   */
  <D> Address start(String process, ProcessSpec<D> spec);

  /**
   * Kills a process or one of its children at once, or cancels its pending start. Its state,
   * mailbox and connections are lost, and its last turn has no effect.
   */
  void kill(String process);

  /**
   * Kills a process, if it runs, and starts it again as the host's boot started it first. A process
   * that restarts itself does so last, as nothing that it does afterwards has an effect.
   *
   * @throws IllegalArgumentException if the boot starts none of that name
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default void restart(String process) {
    throw notImplemented("restart");
  }

  /**
   * CPU time that a process of this host and its children have used since it was started, in
   * nanoseconds, as its cgroup would report it. 0 if none of that name runs.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default long cpuNanos(String process) {
    throw notImplemented("cpuNanos");
  }

  /** Whether a process of that name runs on this host. */
  boolean isRunning(String process);

  private UnsupportedOperationException notImplemented(String method) {
    return new UnsupportedOperationException(
        "%s does not implement HostControl.%s. Maybe override it?"
            .formatted(getClass().getName(), method));
  }
}
