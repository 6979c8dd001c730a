package dev.cascade.node;

import java.time.Duration;
import java.util.Map;

/** Launches and terminates hosts during a run. */
public interface Fleet {
  /**
   * Launches a host from a template that this process's topology entry declares. It appears and
   * boots after the delay, and not before the shortest latency between hosts.
   *
   * @param name the host name, unique in the run; the caller numbers its hosts
   * @param arguments handed to the template's boot, values that are the same in every JVM
   * @return the future host; if its name is taken when it appears, the run fails
   * @throws IllegalArgumentException if the entry declares no such template
   */
  HostInfo launch(
      String template, String name, String zone, Duration delay, Map<String, String> arguments);

  /**
   * Launches a host from another entry's template, as an autoscaler does for the entry it scales.
   *
   * @param entry the entry that declares the template and owns the host
   */
  HostInfo launch(
      String entry,
      String template,
      String name,
      String zone,
      Duration delay,
      Map<String, String> arguments);

  /**
   * Removes a host permanently; its processes are lost, and messages to it are silently dropped.
   */
  void terminate(String name);
}
