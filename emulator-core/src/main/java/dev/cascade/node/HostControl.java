package dev.cascade.node;

import java.time.Duration;
import java.util.function.Consumer;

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

  /**
   * Memory that a process of this host and the containers among its children use now, in bytes. 0
   * if none of that name runs.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default long memoryBytes(String process) {
    throw notImplemented("memoryBytes");
  }

  /**
   * Memory that all processes of this host use now, in bytes.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default long hostMemoryBytes() {
    throw notImplemented("hostMemoryBytes");
  }

  /**
   * Sets the memory that the host's containers have together; unlimited before. Beyond it the
   * kernel kills by {@link Container#oomScoreAdj}, and for a leak within a second.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default void limitHostMemory(long bytes) {
    throw notImplemented("limitHostMemory");
  }

  /**
   * Makes the whole host stall for a time whenever its memory is used up, before the kernel kills:
   * Linux first evicts and rereads the pages of all programs.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default void thrashBeforeKilling(Duration stall) {
    throw notImplemented("thrashBeforeKilling");
  }

  /**
   * Limits the ports that the host's processes share for connections to other hosts, as behind
   * source NAT. A process with {@link Env#limitPorts} uses its own instead.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default void limitHostPorts(EphemeralPorts ports) {
    throw notImplemented("limitHostPorts");
  }

  /**
   * Lets the caller's later messages use the CPU quota and weight of a running process, like a
   * command that is executed in its container. No effect if none of that name runs.
   *
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default void joinCpuOf(String process) {
    throw notImplemented("joinCpuOf");
  }

  /**
   * Replaces the {@link ProcessSpec#onExit} listener of a running process, as a restarted kubelet
   * adopts containers.
   *
   * @return whether a process of that name runs
   * @throws UnsupportedOperationException by default; Cascade's own hosts implement it
   */
  default boolean watch(String process, Consumer<Exit> listener) {
    throw notImplemented("watch");
  }

  /** Whether a process of that name runs and is stopped, as by SIGSTOP; false by default. */
  default boolean isPaused(String process) {
    return false;
  }

  /** Whether a process of that name runs, and has its port open; see {@link Env#listen}. */
  default boolean listens(String process) {
    return isRunning(process);
  }

  /** Whether a process of that name runs on this host. */
  boolean isRunning(String process);

  private UnsupportedOperationException notImplemented(String method) {
    return new UnsupportedOperationException(
        "%s does not implement HostControl.%s. Maybe override it?"
            .formatted(getClass().getName(), method));
  }
}
