package dev.cascade.node;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a proxy that selects each request's target by its host and path. A {@link
 * Demand} has no host, so the proxy's model divides it evenly among the targets that may get it.
 * The system's graph and the audit narrow that down where they know the host.
 */
public interface Router {
  /**
   * One route of the proxy.
   *
   * @param number its place among the {@link #ways()}, from 0
   * @param timeout the time for which the proxy waits for an answer
   */
  record Way(int number, String target, Duration timeout) {}

  /** All routes, in the order in which they are tried. */
  List<Way> ways();

  /**
   * The routes that may take a request: at most one if its host is known.
   *
   * @param host its Host header; empty if it has none, null if that is unknown
   */
  List<Way> ways(@Nullable String host, String path);
}
