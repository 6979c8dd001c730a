package dev.cascade.models.sparta;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * One version of the bucket ownership: a {@link Share} per service, in registration order. Bucket
 * positions are not stored, as they follow from the service names.
 *
 * @param version version of the whole allocation
 * @param shares each service's share, as {@link Share#encoded}
 */
public record Allocation(long version, List<Integer> shares) {
  public Allocation {
    shares = List.copyOf(shares);
  }

  /** Returns an allocation in which no service owns buckets. */
  static Allocation empty(int services) {
    return new Allocation(0, Collections.nCopies(services, Share.NONE.encoded()));
  }

  /** Returns an allocation in which every service owns its buckets and has finished all stages. */
  static Allocation full(int services, int stages) {
    return new Allocation(
        services, Collections.nCopies(services, new Share(true, stages).encoded()));
  }

  /** The share of a service. */
  Share share(int service) {
    return Share.decoded(shares.get(service));
  }

  /** Returns a copy with the changes applied and the given version. */
  Allocation with(List<Wire.Changed> changes, long newVersion) {
    List<Integer> changed = new ArrayList<>(shares);
    changes.forEach(change -> changed.set(change.service(), change.share()));
    return new Allocation(newVersion, changed);
  }

  /** The services whose shares differ, in order. */
  List<Integer> differences(Allocation other) {
    List<Integer> differing = new ArrayList<>();
    for (int service = 0; service < shares.size(); service++) {
      if (!shares.get(service).equals(other.shares.get(service))) {
        differing.add(service);
      }
    }
    return differing;
  }
}
