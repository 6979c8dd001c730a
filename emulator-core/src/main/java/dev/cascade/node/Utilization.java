package dev.cascade.node;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The utilization of one of an entry's resources at its offered load, estimated from its
 * configuration alone.
 *
 * @param resource the resource: cores, threads or disks
 * @param share the fraction needed; above 1 the entry cannot serve all requests
 */
public record Utilization(String resource, double share) {

  /** The resource that limits the entry; none if it has no hosts yet. */
  public static Optional<Utilization> busiest(List<Utilization> resources) {
    return resources.stream()
        .filter(resource -> Double.isFinite(resource.share()))
        .max(Comparator.comparingDouble(Utilization::share));
  }
}
