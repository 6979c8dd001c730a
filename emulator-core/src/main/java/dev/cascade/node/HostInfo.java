package dev.cascade.node;

/**
 * Public information about a host.
 *
 * @param name unique in a run, {@code [a-z0-9-]+}
 * @param zone the host's zone, or the empty string
 * @param entry the entry of the scenario's topology that it belongs to
 * @param template its boot template, one of those its model declared
 */
public record HostInfo(String name, String zone, String entry, String template) {
  public HostInfo {
    Address.of(name, "x"); // checks the name
  }
}
