package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Proxy;
import dev.cascade.importer.draft.Proxy.Route;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.stack.StackTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Decides which proxies become balancers: those without spans. */
final class Proxies {
  private final Draft draft;
  private final Set<Service> kept = new LinkedHashSet<>();
  private final Set<Service> open = new LinkedHashSet<>();

  private Proxies(Draft draft) {
    this.draft = draft;
  }

  /** Leaves a proxy to those services only; the others are servers like any. */
  static void settle(Draft draft) {
    Proxies proxies = new Proxies(draft);
    draft.services.values().stream().filter(one -> isPublished(draft, one)).forEach(proxies::keep);
    draft.services.values().forEach(proxies::keep);
    for (Service service : draft.services.values()) {
      if (!proxies.kept.contains(service)) {
        makeServer(service);
      }
    }
    proxies.kept.forEach(proxies::publishIfUncalled);
    ProxyCalls.bypass(draft);
  }

  /** Takes a service's routes away; the calls that stand for them will keep their guards. */
  static void makeServer(Service service) {
    service.serverRoutes.addAll(passing(service));
    service.proxy = null;
  }

  /** A balancer keeps connections to all its targets or to none, and some servers close each. */
  static void settleIdleTimeouts(Draft draft, StackTable table) {
    for (Service proxy : draft.services.values()) {
      if (passing(proxy).stream()
          .flatMap(route -> Calls.behind(draft, target(route)).stream())
          .anyMatch(server -> !keepsConnections(server, table))) {
        proxy.config.remove("upstreamIdleTimeout");
      }
    }
  }

  private static boolean keepsConnections(Service server, StackTable table) {
    return server.proxy != null
        || server.config.get("keepAliveTimeout") != null
        || Optional.ofNullable(server.config.get("preset"))
            .flatMap(preset -> table.find(preset.value().toString()))
            .filter(stack -> stack.values().at("keepAliveTimeout") != null)
            .isPresent();
  }

  static boolean isPublished(Draft draft, Service service) {
    return draft.entries.stream()
        .anyMatch(entry -> Calls.behind(draft, entry.target()).contains(service));
  }

  static List<Route> routes(Service service) {
    return service.proxy == null ? List.of() : service.proxy.routes();
  }

  /** The routes that lead to a service or group. */
  static List<Route> passing(Service service) {
    return routes(service).stream().filter(route -> route.target() != null).toList();
  }

  static String target(Route route) {
    return Objects.requireNonNull(route.target());
  }

  /** Keeps a proxy and those behind it, without the routes that close a circle of proxies. */
  private void keep(Service service) {
    Proxy proxy = service.proxy;
    if (proxy == null || !service.operations.isEmpty() || kept.contains(service)) {
      return;
    }
    open.add(service);
    List<Route> routes = new ArrayList<>();
    for (Route route : proxy.routes()) {
      List<Service> behind =
          route.target() == null ? List.of() : Calls.behind(draft, route.target());
      boolean leadsOn = !behind.isEmpty() && behind.stream().noneMatch(open::contains);
      routes.add(leadsOn ? route : route.withTarget(null));
      if (leadsOn) {
        behind.forEach(this::keep);
      }
    }
    open.remove(service);
    service.proxy = proxy.with(routes);
    List<String> targets = passing(service).stream().map(Proxies::target).toList();
    if (!targets.isEmpty()) {
      kept.add(service);
      service.disconnect(target -> !targets.contains(target));
    }
  }

  /** Users must be its callers if no service is, other than those behind it. */
  private void publishIfUncalled(Service proxy) {
    Set<Service> behind = Calls.reachedFrom(draft, List.of(proxy));
    boolean isCalled =
        draft.services.values().stream()
            .filter(
                one -> one.proxy != null || (one.role() == Role.SERVER && !behind.contains(one)))
            .anyMatch(one -> Calls.callees(draft, one).contains(proxy.name));
    if (!isCalled && !isPublished(draft, proxy)) {
      draft.entries.add(
          new Draft.Entry(proxy.name, null, null, Origin.guessed("a proxy that nobody calls")));
    }
  }

  /** The routes by which requests leave a proxy, or those behind it, for a server. */
  static List<Route> exits(Draft draft, Service proxy) {
    List<Route> exits = new ArrayList<>();
    Set<Service> seen = new LinkedHashSet<>();
    for (Deque<Service> next = new ArrayDeque<>(List.of(proxy)); !next.isEmpty(); ) {
      for (Route route : passing(next.pop())) {
        Service first = Calls.behind(draft, target(route)).get(0);
        if (first.proxy == null) {
          exits.add(route);
        } else if (seen.add(first)) {
          next.add(first);
        }
      }
    }
    return exits;
  }
}
