package dev.cascade.node;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A component type that scenarios can place. Models are discovered by {@link
 * java.util.ServiceLoader}, so a user's jar can add one.
 *
 * @param <C> its configuration, a record that Jackson reads and whose constructor checks relations
 */
public interface Model<C> {
  /** The model's name in scenarios, such as {@code service}. */
  String name();

  /** One sentence for {@code cascade list models}. */
  String summary();

  /** Lower-case names of the products that it models: {@code postgres} for a database. */
  default List<String> products() {
    return List.of();
  }

  /**
   * The record that an entry's {@code config} is read into, by Jackson's annotations. A key may be
   * left out if its component is {@code @Nullable}, has a {@code JsonProperty.defaultValue},
   * written as in the file, or is a list or map, which is then empty.
   */
  Class<C> configType();

  /**
   * Its kind and its limits with this configuration, for audits. If it is empty, an audit infers
   * them from keys such as {@code threads} and {@code queries}.
   */
  default Optional<Profile> profile(C config) {
    return Optional.empty();
  }

  /** Whether its workers are slots for connections, as in a database, and not threads. */
  default boolean workersAreConnections() {
    return false;
  }

  /** Puts an entry's processes on hosts. Called once for each entry in every shard. */
  void place(Placement<C> placement);

  /** The same, for a model whose processes depend on the settings of other entries. */
  default void place(Placement<C> placement, Surroundings others) {
    place(placement);
  }

  /**
   * Other entries that this configuration refers to; they must exist and have one of the allowed
   * models.
   */
  default List<Reference> references(C config) {
    return List.of();
  }

  /**
   * The entry's edges in the system's graph. Unless overridden, it calls all of its {@link
   * #references}.
   */
  default List<Dependency> dependencies(String entry, C config, Surroundings others) {
    return references(config).stream().map(to -> Dependency.calls(entry, to.entry())).toList();
  }

  /**
   * Those of its services that are programs of their own, such as a cluster's deployments. Each is
   * a node of the system's graph.
   */
  default List<String> workloads(C config) {
    return List.of();
  }

  /**
   * The workloads that it runs by other models. Scenarios can use their metrics and events, and a
   * reference to one of them is checked against its model.
   */
  default List<Deployed> deployed(C config) {
    return List.of();
  }

  /** The one of those with this name; a model with many should find it without listing all. */
  default Optional<Deployed> deployed(C config, String name) {
    return deployed(config).stream().filter(inside -> inside.name().equals(name)).findFirst();
  }

  /** Services that other entries can address individually, as {@code <entry>/<service>}. */
  default List<String> services(C config) {
    return List.of();
  }

  /**
   * Checks a service that another entry refers to.
   *
   * @throws IllegalArgumentException with the reason if the entry exposes no service of that name
   */
  default void checkService(C config, String service) {
    List<String> services = services(config);
    if (!services.contains(service)) {
      throw new IllegalArgumentException(
          "The service ("
              + service
              + ") does not exist."
              + (services.isEmpty()
                  ? " Maybe target the whole entry?"
                  : Suggestion.maybe(service, services)));
    }
  }

  /** Validates an entry against the other entries; called when a scenario is loaded. */
  default void check(String entry, C config, Surroundings others) {}

  /**
   * What the entry's processes never use with this configuration. A fault that impairs only this
   * gets a warning, and a run with it cannot pass. By default any fault may affect them.
   */
  default List<Facility> unused(String entry, C config, Surroundings others) {
    return List.of();
  }

  /**
   * Whether its processes apply {@link Env#slowdown(WireRequest)} to their costs. Otherwise a
   * scenario cannot aim the fault {@code slow} at them.
   */
  default boolean takesSlowdown() {
    return false;
  }

  /**
   * Whether the entry's hosts talk mainly to each other, as members of a gossip pool do. A fault of
   * links that spares those between them then gets a warning.
   */
  default boolean talksMainlyToPeers(C config) {
    return false;
  }

  /**
   * If all processes that it {@link Placement#starts starts} after boot are numbered, their names
   * up to the number: {@code pod-web-} for {@code pod-web-1} and {@code pod-web-1.proxy}. A fault
   * aimed at another name then gets a warning.
   */
  default List<String> numberedProcesses(String entry, C config, Surroundings others) {
    return List.of();
  }

  /**
   * The names of a workload's or service's processes up to their numbers, as in {@link
   * #numberedProcesses}; faults aimed at {@code <entry>/<name>} act on these. Empty if it has none.
   */
  default List<String> processesOf(C config, String name) {
    return List.of();
  }

  /** Today's name of a process that a fault may still call by its name in an earlier release. */
  default String currentProcessName(String process) {
    return process;
  }

  /** Operator actions on an entry, in addition to the engine's built-in faults. */
  default List<Action<C, ?>> actions() {
    return List.of();
  }

  /** The metrics that its processes keep. */
  default List<MetricInfo> metrics() {
    return List.of();
  }

  /**
   * Conditions on the states that processes publish. Entries may repeat one under the same name. A
   * run with any has a single shard.
   */
  default List<Invariant> invariants(C config) {
    return List.of();
  }

  /** Whether a small run takes seconds, not milliseconds. Shrinking then tries few other seeds. */
  default boolean hasCostlyRuns() {
    return false;
  }

  /**
   * Tells from the published states whether one of its hosts does its share again, for example as a
   * member of its cluster. Until then a search counts the host as failed, for {@code atOnce}. If
   * absent, a host has recovered when its fault ends.
   */
  default Optional<BiPredicate<HostInfo, World>> readiness() {
    return Optional.empty();
  }

  /** The events that its processes record. */
  default List<EventInfo> events() {
    return List.of();
  }

  /**
   * Words for its events and counters; of those for one name, the first that matches counts. An
   * event without any is told by its name, and a counter is not told.
   */
  default List<Phrase> phrases() {
    return Phrase.beside(getClass());
  }

  /**
   * Expected load at each place, for {@code cascade plan}: sentences with numbers, worked out from
   * the configuration alone.
   */
  default List<String> estimates(String entry, C config, int replicas) {
    return List.of();
  }

  /**
   * The request paths that an entry serves; called when a scenario is loaded.
   *
   * @param entry its name, or that of one of its services, {@code <entry>/<service>}
   */
  default Offer offer(String entry, C config, Surroundings others) {
    return Offer.UNKNOWN;
  }

  /**
   * Maximum requests per second that an entry can serve, given all its replicas and backends;
   * infinite if unbounded or unknown.
   *
   * @param entry its name, or that of one of its services, {@code <entry>/<service>}
   */
  default double capacityPerSecond(String entry, C config, Surroundings others) {
    return Double.POSITIVE_INFINITY;
  }

  /**
   * Utilization of each of an entry's resources under the given load; empty if unknown.
   *
   * @param entry its name, or that of one of its services, {@code <entry>/<service>}
   * @param asked the requests that reach it, by path
   */
  default List<Utilization> utilization(
      String entry, C config, List<Demand> asked, Surroundings others) {
    double capacity = capacityPerSecond(entry, config, others);
    return Double.isInfinite(capacity)
        ? List.of()
        : List.of(new Utilization("capacity", Demand.total(asked) / capacity));
  }

  /** Response time in seconds without queueing; 0 if unknown. */
  default double secondsToAnswer(String entry, C config, String path, Surroundings others) {
    return 0;
  }

  /** The peak load that an entry itself generates on others; empty if not known in advance. */
  default List<Demand> demands(C config, int replicas) {
    return List.of();
  }

  /** The peak load that an entry itself generates, for models where it depends on other entries. */
  default List<Demand> demands(C config, int replicas, Surroundings others) {
    return demands(config, replicas);
  }

  /**
   * The load that an entry itself generates, by the name of the entry or workload that sends it.
   */
  default SortedMap<String, List<Demand>> demandsBySender(
      String entry, C config, int replicas, Surroundings others) {
    SortedMap<String, List<Demand>> demands = new TreeMap<>();
    demands.put(entry, demands(config, replicas, others));
    return demands;
  }

  /** The Host header of the requests that an entry itself generates; empty if they have none. */
  default String requestHost(C config) {
    return "";
  }

  /**
   * The Host header of the calls that it makes for a request.
   *
   * @param askedPath the path of that request
   * @param isCall selects the calls by their target, as the settings have it, and their path
   * @return empty if they have none; null if it is unknown, or differs between them
   */
  default @Nullable String callHost(
      C config, String askedPath, BiPredicate<String, String> isCall) {
    return null;
  }

  /** Its estimates for the phases of a timeline and for memory, for {@code cascade plan}. */
  default Forecast<C> forecast() {
    return new Forecast<>() {};
  }

  /** The entries whose incoming requests become this entry's work, as with a queue's workers. */
  default List<Subscription> subscriptions(String entry, C config, Surroundings others) {
    return List.of();
  }

  /** The downstream load caused by an incoming demand; empty if unknown. */
  default List<Demand> demandsOnBehalf(C config, Demand asked) {
    return List.of();
  }

  /** The same for a model whose downstream load also depends on other entries. */
  default List<Demand> demandsOnBehalf(C config, Demand asked, Surroundings others) {
    return demandsOnBehalf(config, asked);
  }
}
