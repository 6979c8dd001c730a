package dev.cascade.scenario;

import dev.cascade.node.Demand;
import dev.cascade.node.IdleKey;
import dev.cascade.node.Offer;
import dev.cascade.node.PoolClaim;
import dev.cascade.node.Reference;
import dev.cascade.node.Router;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WorkloadConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The entries of a scenario, as models see them. */
final class Neighbours implements Surroundings {
  private final SortedMap<String, TopologyEntry<?>> entries;
  private final Complaints complaints;
  private final Complaints warnings;
  private final BiConsumer<String, IdleKey> idleKeys;

  /** Queries in progress, to break cycles between entries. */
  private final TreeSet<String> asking = new TreeSet<>();

  /** Limit on nested calls, to avoid a stack overflow. */
  private static final int MAX_DEPTH = 100;

  /**
   * Cached request durations by entry and path; without it, mutual calls would take too long to
   * estimate.
   */
  private final TreeMap<String, Double> seconds = new TreeMap<>();

  /** Cached offers by entry: each load asks, and a proxy compares all routes with all paths. */
  private final Map<String, Offer> offers;

  /** The declared pools by caller, name and target; null unless this view collects them. */
  private @Nullable SortedMap<String, PoolClaim> claims;

  /** The declared paths by target; null unless this view collects them. */
  private @Nullable SortedMap<String, TreeSet<String>> requested;

  /** Receives an entry's problems and their locations. */
  interface Complaints {
    void hear(String entry, String where, String message);
  }

  /**
   * Creates a view of the entries.
   *
   * @param entries entries by name; not copied, since each of thousands may need its own view
   */
  Neighbours(SortedMap<String, TopologyEntry<?>> entries, Complaints complaints) {
    this(entries, new TreeMap<>(), complaints, (entry, where, message) -> {}, (entry, idle) -> {});
  }

  Neighbours(
      SortedMap<String, TopologyEntry<?>> entries,
      Map<String, Offer> offers,
      Complaints complaints,
      Complaints warnings,
      BiConsumer<String, IdleKey> idleKeys) {
    this.idleKeys = idleKeys;
    this.entries = entries;
    this.offers = offers;
    this.warnings = warnings;
    this.complaints = complaints;
  }

  /** Entries by name. */
  static SortedMap<String, TopologyEntry<?>> byName(List<TopologyEntry<?>> topology) {
    SortedMap<String, TopologyEntry<?>> entries = new TreeMap<>();
    topology.forEach(entry -> entries.put(entry.name(), entry));
    return entries;
  }

  @Override
  public <T> SortedMap<String, T> configs(Class<T> type) {
    SortedMap<String, T> found = new TreeMap<>();
    entries.forEach(
        (name, entry) -> {
          if (type.isInstance(entry.config())) {
            found.put(name, type.cast(entry.config()));
          }
        });
    return found;
  }

  @Override
  public Optional<String> model(String entry) {
    return Optional.ofNullable(entries.get(Reference.owner(entry)))
        .map(found -> found.modelOf(Reference.service(entry)).name());
  }

  @Override
  public Optional<WorkloadConfig<?>> workload(String entry) {
    return Optional.ofNullable(entries.get(Reference.owner(entry)))
        .flatMap(found -> found.workloadOf(Reference.service(entry)));
  }

  @Override
  public int replicas(String entry) {
    TopologyEntry<?> found = entries.get(entry);
    return found == null ? 0 : found.replicas();
  }

  @Override
  public Offer offer(String entry) {
    TopologyEntry<?> found = entries.get(Reference.owner(entry));
    if (found == null || !asking.add(entry)) {
      return Offer.UNKNOWN;
    }
    try {
      // A nested answer depends on where a cycle was broken.
      return asking.size() > 1
          ? offer(entry, found)
          : offers.computeIfAbsent(entry, name -> offer(name, found));
    } finally {
      asking.remove(entry);
    }
  }

  private <C> Offer offer(String name, TopologyEntry<C> entry) {
    return entry.model().offer(name, entry.config(), this);
  }

  @Override
  public double capacityPerSecond(String entry) {
    TopologyEntry<?> found = entries.get(Reference.owner(entry));
    if (found == null || !asking.add(entry)) {
      return Double.POSITIVE_INFINITY;
    }
    try {
      return capacityPerSecond(entry, found);
    } finally {
      asking.remove(entry);
    }
  }

  private <C> double capacityPerSecond(String name, TopologyEntry<C> entry) {
    return entry.model().capacityPerSecond(name, entry.config(), this);
  }

  @Override
  public double secondsToAnswer(String entry, String path) {
    TopologyEntry<?> found = entries.get(Reference.owner(entry));
    String request = entry + " " + path;
    Double known = seconds.get(request);
    if (known != null || found == null || asking.size() >= MAX_DEPTH || !asking.add(request)) {
      return known == null ? 0 : known;
    }
    try {
      double took = secondsToAnswer(entry, found, path);
      seconds.put(request, took);
      return took;
    } finally {
      asking.remove(request);
    }
  }

  private <C> double secondsToAnswer(String name, TopologyEntry<C> entry, String path) {
    return entry.model().secondsToAnswer(name, entry.config(), path, this);
  }

  @Override
  public List<String> offering() {
    return entries.values().stream()
        .flatMap(entry -> names(entry).stream())
        .filter(
            name -> {
              List<String> paths = offer(name).paths();
              return paths != null && !paths.isEmpty();
            })
        .toList();
  }

  /** The names by which an entry can be called: its own, and those of its services. */
  static <C> List<String> names(TopologyEntry<C> entry) {
    List<String> names = new ArrayList<>();
    names.add(entry.name());
    entry
        .model()
        .services(entry.config())
        .forEach(service -> names.add(Reference.name(entry.name(), service)));
    return names;
  }

  @Override
  public void problem(String entry, String where, String message) {
    complaints.hear(entry, where, message);
  }

  @Override
  public void warning(String entry, String where, String message) {
    warnings.hear(entry, where, message);
  }

  @Override
  public void warning(String entry, IdleKey idle) {
    idleKeys.accept(entry, idle);
  }

  @Override
  public void claim(PoolClaim pool) {
    if (claims != null) {
      claims.put(String.join(" ", pool.caller(), pool.pool(), pool.target()), pool);
    }
  }

  @Override
  public List<PoolClaim> pools(String target) {
    if (claims != null) {
      return List.of(); // a check that runs only to declare its own
    }
    SortedMap<String, PoolClaim> declared = new TreeMap<>();
    Map<String, Integer> most = new TreeMap<>();
    Neighbours collector = new Neighbours(entries, (entry, where, message) -> {});
    collector.claims = declared;
    entries.values().forEach(entry -> collector.collect(entry, most));
    return declared.values().stream()
        .filter(pool -> pool.target().equals(target))
        .map(pool -> pool.growingTo(most.getOrDefault(pool.caller(), 0)))
        .toList();
  }

  @Override
  public void request(String target, String path) {
    TopologyEntry<?> found = entries.get(Reference.owner(target));
    if (requested != null
        && found != null
        && requested.computeIfAbsent(target, name -> new TreeSet<>()).add(path)) {
      passOn(found, target, path);
    }
  }

  /** Follows a request through a proxy or an ingress. Other programs declare their own calls. */
  private <C> void passOn(TopologyEntry<C> entry, String target, String path) {
    if (names(entry).contains(target)
        && workload(target).map(program -> program.config() instanceof Router).orElse(true)) {
      entry
          .model()
          .demandsOnBehalf(entry.config(), new Demand(target, path, 1, 1), this)
          .forEach(next -> request(next.target(), next.path()));
    }
  }

  @Override
  public List<String> requestedPaths(String target) {
    if (claims != null) {
      return List.of(); // a check that runs only to declare its own
    }
    Neighbours collector = new Neighbours(entries, (entry, where, message) -> {});
    SortedMap<String, TreeSet<String>> declared = new TreeMap<>();
    collector.requested = declared;
    collector.claims = new TreeMap<>();
    entries.values().forEach(entry -> collector.collect(entry, new TreeMap<>()));
    return List.copyOf(declared.getOrDefault(target, new TreeSet<>()));
  }

  private <C> void collect(TopologyEntry<C> entry, Map<String, Integer> mostReplicas) {
    entry.model().check(entry.name(), entry.config(), this);
    mostReplicas.putAll(entry.model().forecast().mostReplicas(entry.name(), entry.config(), this));
  }
}
