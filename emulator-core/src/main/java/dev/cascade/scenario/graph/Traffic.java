package dev.cascade.scenario.graph;

import dev.cascade.node.Demand;
import dev.cascade.node.Reference;
import dev.cascade.node.Router;
import dev.cascade.node.Surroundings;
import dev.cascade.scenario.TopologyEntry;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A demand with the Host header of its requests, by which a {@link Router} may select their target.
 *
 * @param host empty if they have none; null if it is unknown
 */
public record Traffic(Demand demand, @Nullable String host) {

  /** The router behind the name of an entry or of one of its workloads; null if it is none. */
  public static @Nullable Router router(TopologyEntry<?> entry, String name) {
    String service = Reference.service(name);
    Object config =
        service == null
            ? entry.config()
            : entry.deployed().stream()
                .filter(inside -> inside.name().equals(service))
                .<Object>map(inside -> inside.workload().config())
                .findFirst()
                .orElse(null);
    return config instanceof Router router ? router : null;
  }

  /** The Host header of the requests that an entry generates. */
  public static <C> String hostOf(TopologyEntry<C> entry) {
    return entry.model().requestHost(entry.config());
  }

  /** The traffic that this causes at the next hop, given the entry that owns its target. */
  public <C> List<Traffic> next(TopologyEntry<C> entry, Surroundings others) {
    List<Demand> demands = entry.model().demandsOnBehalf(entry.config(), demand, others);
    Router router = host == null ? null : router(entry, demand.target());
    if (router == null) {
      // Proxies pass a request on unchanged; a call for another path may set a header of its own.
      return demands.stream()
          .map(next -> new Traffic(next, next.path().equals(demand.path()) ? host : null))
          .toList();
    }
    int shares = demands.size();
    return router.ways(host, demand.path()).stream()
        .flatMap(way -> demands.stream().filter(next -> leadsTo(way, next, entry)))
        .map(
            next ->
                new Demand(
                    next.target(),
                    next.path(),
                    shares * next.perSecond(),
                    shares * next.perSecondIfAllFail()))
        .map(next -> new Traffic(next, host))
        .toList();
  }

  /** Pods name the services of their cluster without its name. */
  private static boolean leadsTo(Router.Way way, Demand next, TopologyEntry<?> entry) {
    return next.target().equals(way.target())
        || next.target().equals(Reference.name(entry.name(), way.target()));
  }

  /** A text that is equal for traffic that may be added up. */
  String key() {
    return String.join(" ", demand.target(), demand.path(), Objects.requireNonNullElse(host, ""));
  }

  Traffic plus(Traffic other) {
    return new Traffic(demand.plus(other.demand), Objects.equals(host, other.host) ? host : null);
  }
}
