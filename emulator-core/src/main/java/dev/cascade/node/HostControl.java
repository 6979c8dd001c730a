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
   */
  void restart(String process);

  /**
   * CPU time that a process of this host and its children have used since it was started, in
   * nanoseconds, as its cgroup would report it. 0 if none of that name runs.
   */
  long cpuNanos(String process);

  /**
   * Memory that a process of this host and the containers among its children use now, in bytes. 0
   * if none of that name runs.
   */
  long memoryBytes(String process);

  /** Memory that all processes of this host use now, in bytes. */
  long hostMemoryBytes();

  /**
   * Sets the memory that the host's containers have together; unlimited before. Beyond it the
   * kernel kills by {@link Container#oomScoreAdj}, and for a leak within a second.
   */
  void limitHostMemory(long bytes);

  /**
   * Makes the whole host stall for a time whenever its memory is used up, before the kernel kills:
   * Linux first evicts and rereads the pages of all programs.
   */
  void thrashBeforeKilling(Duration stall);

  /**
   * Limits the ports that the host's processes share for connections to other hosts, as behind
   * source NAT. A process with {@link Env#limitPorts} uses its own instead.
   */
  void limitHostPorts(EphemeralPorts ports);

  /**
   * Lets the caller's later messages use the CPU quota and weight of a running process, like a
   * command that is executed in its container. No effect if none of that name runs.
   */
  void joinCpuOf(String process);

  /**
   * Replaces the {@link ProcessSpec#onExit} listener of a running process, as a restarted kubelet
   * adopts containers.
   *
   * @return whether a process of that name runs
   */
  boolean watch(String process, Consumer<Exit> listener);

  /** Whether a process of that name runs and is stopped, as by SIGSTOP. */
  boolean isPaused(String process);

  /** Whether a process of that name runs, and has its port open; see {@link Env#listen}. */
  boolean listens(String process);

  /** Whether a process of that name runs on this host. */
  boolean isRunning(String process);
}
