package dev.cascade.models.planted.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A generated system with its truth.
 *
 * @param spec the scenario's spec, without a duration and a method
 * @param smaller the second of a pair, or one of the planted one's class on a minor path; null if
 *     there is none
 * @param singlePoints the crashes of services that have one replica, and that minor paths need
 * @param minorPaths the paths that need them
 * @param targets all services and entries, as the targets of faults
 */
record WeakSystem(
    long seed,
    String spec,
    Weakness planted,
    @Nullable Weakness smaller,
    List<Blow> singlePoints,
    List<String> minorPaths,
    List<String> targets,
    List<String> loads) {

  static WeakSystem of(long seed) {
    return new WeakSystemBuilder(seed, true).build();
  }

  /** The same system with the usual remedy of each weakness. */
  WeakSystem repaired() {
    return new WeakSystemBuilder(seed, false).build();
  }

  /** Runs an experiment, and measures the victim of a weakness. */
  Damage damage(Weakness weakness, List<Blow> blows) {
    return Damage.of(spec, blows, List.of(weakness.victim()), weakness.mechanism().isMetastable())
        .get(0);
  }
}
