package dev.cascade.models.jvm;

import java.util.List;

/** The states that the drivers of each {@link Workload} publish. */
public final class WorkloadStates {
  private WorkloadStates() {}

  /** Whether a process takes itself for the leader. */
  public record Leadership(boolean isLeader) {}

  /** The leader that a process reports for a term. */
  public record Term(long number, String leader) {}

  /** A process's own name in a registry, and all names that it has last read there. */
  public record Registration(String name, List<String> listed) {}

  /** A version of a register, as it was read or written. */
  public record Version(int number, String value) {}
}
