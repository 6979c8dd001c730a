package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.cli.importer.draft.Proxy;
import dev.cascade.cli.importer.draft.Proxy.Route;
import dev.cascade.cli.importer.draft.Service;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.importer.stack.StackTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Decides which proxies become balancers: those without spans that users can reach. */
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
    for (Service service : draft.services.values()) {
      if (!proxies.kept.contains(service)) {
        service.proxy = null;
      }
    }
    draft.services.values().stream().filter(one -> one.proxy == null).forEach(proxies::bypass);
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
    return draft.entries.stream().anyMatch(entry -> entry.target().equals(service.name));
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
      service.dependencies.keySet().retainAll(targets);
    }
  }

  /** The files do not tell the path of a service's call to a proxy, and so not its route. */
  private void bypass(Service caller) {
    for (Service proxy : kept) {
      Origin origin = caller.dependencies.remove(proxy.name);
      if (origin != null) {
        String target = proxy.name;
        while (draft.services.containsKey(target) && draft.service(target).proxy != null) {
          List<Route> routes = passing(draft.service(target));
          target =
              target(
                  routes.stream()
                      .filter(route -> route.takes(route.host(), "/"))
                      .findFirst()
                      .orElse(routes.get(0)));
        }
        if (!Calls.behind(draft, target).contains(caller)) {
          caller.dependencies.putIfAbsent(target, origin);
          draft.note(
              origin.detail(),
              "%s names the proxy %s. The guess is a call straight to %s.",
              Shown.name(caller.name),
              Shown.name(proxy.name),
              Shown.name(target));
        }
      }
    }
  }
}
