package dev.cascade.node;

/**
 * An edge of the system's graph, as a model declares it.
 *
 * @param from the entry, or one of its workloads as {@code <entry>/<workload>}
 * @param to another entry, or one of its services
 * @param kind what one does to the other
 */
public record Dependency(String from, String to, Kind kind) {

  /** The kind of relation between two parts of a system. */
  public enum Kind {
    /** Sends it requests or data. */
    CALLS,
    /** Starts, stops or configures its parts, as an autoscaler does. */
    CONTROLS
  }

  /** One sends requests or data to the other. */
  public static Dependency calls(String from, String to) {
    return new Dependency(from, to, Kind.CALLS);
  }

  /** One starts, stops or configures parts of the other. */
  public static Dependency controls(String from, String to) {
    return new Dependency(from, to, Kind.CONTROLS);
  }
}
