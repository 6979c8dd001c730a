package dev.cascade.node;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A model's view of all scenario entries, for validating one of its own. */
public interface Surroundings {
  /** The configurations of this type, by entry. */
  <T> SortedMap<String, T> configs(Class<T> type);

  /** The model of an entry or of a workload that it has {@link Model#deployed}, if it is known. */
  default Optional<String> model(String entry) {
    return Optional.empty();
  }

  /**
   * The model and settings of an entry or of a part that it has deployed, if that is a workload.
   */
  default Optional<WorkloadConfig<?>> workload(String entry) {
    return Optional.empty();
  }

  /** The settings of a workload, on hosts or in pods; null unless they have this type. */
  default <T> @Nullable T config(String entry, Class<T> type) {
    return workload(entry)
        .<Object>map(WorkloadConfig::config)
        .filter(type::isInstance)
        .map(type::cast)
        .orElseGet(() -> configs(type).get(entry));
  }

  /** The replicas of an entry; 0 if there is none of that name. */
  int replicas(String entry);

  /**
   * The cores that one replica of a workload may use: those of its pod, or else those of its host.
   */
  default double cores(String entry, double ofHost) {
    return ofHost;
  }

  /**
   * The paths served by an entry or one of its services ({@code <entry>/<service>}); unknown if
   * there is none of that name.
   */
  Offer offer(String entry);

  /** Maximum requests per second that an entry can serve; infinite if unknown. */
  double capacityPerSecond(String entry);

  /** An entry's response time for a path in seconds, without queueing; 0 if unknown. */
  default double secondsToAnswer(String entry, String path) {
    return 0;
  }

  /** The entries and services that are known to answer requests, in the order of their names. */
  List<String> offering();

  /**
   * Reports a scenario error.
   *
   * @param entry the entry that contains the error
   * @param where a key of its configuration, or a text in it
   * @param message the error text, with the values in brackets, then {@code Maybe …}
   */
  void problem(String entry, String where, String message);

  /** Like {@link #problem}, but the scenario can still be run. */
  default void warning(String entry, String where, String message) {}

  /** Warns of a setting without effect, unless a preset gave it. */
  default void warning(String entry, IdleKey idle) {
    warning(entry, idle.key(), idle.message());
  }

  /** Declares, during {@link Model#check}, a pool that keeps connections open. */
  default void claim(PoolClaim pool) {}

  /** The pools that all entries declare to a target. */
  default List<PoolClaim> pools(String target) {
    return List.of();
  }

  /** Declares, during {@link Model#check}, a path that is requested from a target. */
  default void request(String target, String path) {}

  /** The paths that all entries declare to a target, or to a proxy in front of it. */
  default List<String> requestedPaths(String target) {
    return List.of();
  }
}
