package dev.cascade.engine;

import java.util.List;

/**
 * How several JVMs shared a run.
 *
 * @param members statistics of each JVM, the coordinator first
 * @param losses JVMs that were lost on the way
 */
public record Teamwork(List<Member> members, List<Loss> losses) {
  public Teamwork {
    members = List.copyOf(members);
    losses = List.copyOf(losses);
  }

  /**
   * One JVM's share.
   *
   * @param name its address and process ID
   * @param hosts number of hosts that it ran
   * @param events number of events that it processed
   * @param windows number of windows, the same for all
   * @param messages messages that it sent at the end of windows
   * @param parcels emulated messages and notices in those
   * @param bytes size of those messages
   * @param waitedNanos wall-clock time that it waited for each JVM, in member order
   */
  public record Member(
      String name,
      int hosts,
      long events,
      long windows,
      long messages,
      long parcels,
      long bytes,
      List<Long> waitedNanos) {
    public Member {
      waitedNanos = List.copyOf(waitedNanos);
    }
  }
}
