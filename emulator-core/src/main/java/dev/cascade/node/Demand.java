package dev.cascade.node;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The peak load that one entry puts on another, estimated from its configuration alone.
 *
 * @param target the entry that receives the requests
 * @param path the requested path
 * @param perSecond peak requests per second
 * @param perSecondIfAllFail worst-case requests per second, with all retries and empty caches
 */
@RecordBuilder
public record Demand(String target, String path, double perSecond, double perSecondIfAllFail) {

  /** Adds another demand for the same target and path. */
  public Demand plus(Demand other) {
    return DemandCopy.of(this)
        .perSecond(perSecond + other.perSecond)
        .perSecondIfAllFail(perSecondIfAllFail + other.perSecondIfAllFail)
        .build();
  }

  /** Returns this demand at its worst-case rate, when all attempts fail. */
  public Demand atWorst() {
    return DemandCopy.of(this).perSecond(perSecondIfAllFail).build();
  }

  /** Returns this demand behind a cache: zero normally, unchanged in the worst case. */
  public Demand onlyAtWorst() {
    return DemandCopy.of(this).perSecond(0).build();
  }

  /** The sum of the demands, in requests per second. */
  public static double total(List<Demand> demands) {
    return demands.stream().mapToDouble(Demand::perSecond).sum();
  }
}
