package dev.cascade.importer;

import dev.cascade.importer.Statements.About;
import dev.cascade.importer.Statements.Link;
import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Proxy;
import dev.cascade.importer.draft.Proxy.Route;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.facts.Dimension;
import dev.cascade.importer.facts.Facts;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.importer.proxy.ProxyReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Located;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the facts that say which services exist, what they are, and whom they call. */
final class StatedParts {
  /** More are probably a typing error, and the check run would take very long; a guess. */
  private static final int MAX_REPLICAS = 10_000;

  private final Statements stated;
  private final FactsFile file;
  private final Draft draft;
  private final Map<String, Claim.OfRole> kinds = new LinkedHashMap<>();

  StatedParts(Statements stated, StackTable table) {
    this.stated = stated;
    this.file = stated.file;
    this.draft = stated.draft;
    for (Product row : table.products().all()) {
      row.words().forEach(word -> kinds.putIfAbsent(word, new Claim.Runs(row)));
      kinds.put(row.name(), new Claim.Runs(row));
      kinds.put(word(row.kind()), new Claim.Runs(row.kind(), null));
    }
    Stream.of(Role.SERVER, Role.WORKER, Role.SCHEDULED)
        .forEach(role -> kinds.put(word(role), new Claim.HasRole(role)));
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Adds services and evidence. The fits to traces and metrics build on these. */
  void declare() {
    for (var added : file.facts.add().items()) {
      if (stated.exactly(added.name().value()).isEmpty()) {
        draft.service(Merge.valid(added.name().value())).isExternal = true;
      }
    }
    stated.services().forEach(this::describe);
    stated.services().forEach(this::connect);
  }

  /** Applies all facts to the draft of all sources. */
  void apply() {
    file.facts.remove().forEach(this::remove);
    declare();
    stated.services().forEach(this::route);
    stated.services().forEach(this::employ);
  }

  private void remove(Located<String> written) {
    String[] parts = written.value().split("(?=/)", 2);
    for (Service service : stated.behind(new Located<>(parts[0], written.tree()))) {
      if (parts.length == 1) {
        remove(service.name, written.tree().location());
        continue;
      }
      String path = Statements.path(service, new Located<>(parts[1], written.tree()));
      List<String> owner = List.of(service.name);
      if (!service.operations.removeIf(one -> one.path().equals(path))) {
        file.warn(
            written.tree().location(),
            "No trace or metric shows this path of %s.",
            Shown.name(service.name));
      }
      draft.entries.removeIf(one -> path.equals(one.path()) && stated.meets(one.target(), owner));
      draft
          .services
          .values()
          .forEach(
              caller ->
                  Calls.remove(
                      caller,
                      call -> call.path().equals(path) && stated.meets(call.target(), owner)));
    }
  }

  private void remove(String name, Location at) {
    draft.services.values().forEach(caller -> cut(caller, name::equals, at));
    draft.services.remove(name);
    draft.groups.remove(name);
    draft.entries.removeIf(entry -> entry.target().equals(name));
    for (Draft.Group group : List.copyOf(draft.groups.values())) {
      List<String> rest = group.members().stream().filter(one -> !one.equals(name)).toList();
      if (rest.isEmpty()) {
        remove(group.name(), at);
      } else if (!rest.equals(group.members())) {
        if (!group.keys().all().isEmpty()) { // they may name the member
          draft.note(
              Draft.Note.Kind.GAP,
              FactsFile.origin(at).place(),
              "The weights and routes of %s are left out, as a member is removed.",
              Shown.name(group.name()));
        }
        draft.groups.put(
            group.name(), new Draft.Group(group.name(), rest, group.origin(), new Keys()));
      }
    }
  }

  private void cut(Service caller, Predicate<String> isDenied, Location at) {
    Stream.concat(
            caller.dependencies().keySet().stream(),
            caller.decisions().rejectedCalls().keySet().stream())
        .filter(isDenied)
        .forEach(target -> report(caller, new Claim.NeverCalls(target), at));
    caller.disconnect(isDenied);
    Calls.remove(caller, call -> isDenied.test(call.target()));
    if (caller.proxy != null) {
      caller.proxy =
          caller.proxy.with(
              caller.proxy.routes().stream()
                  .map(
                      one ->
                          one.target() != null && isDenied.test(one.target())
                              ? one.withTarget(null)
                              : one)
                  .toList());
    }
  }

  private static void report(Service service, Claim claim, Location at) {
    service.report(claim, Strength.STATED, FactsFile.origin(at));
  }

  private void describe(About about) {
    Service service = about.service();
    Facts.Part part = about.part();
    Located<String> kind = part.kind();
    if (kind != null) {
      Claim.OfRole claim = kinds.get(kind.value());
      if (claim == null) {
        throw FactsFile.error(
            kind.tree().location(),
            "This kind is unknown. Maybe %s?",
            Shown.name(
                Suggestion.nearest(kind.value(), kinds.keySet())
                    .orElse("server, worker, database, cache or queue")));
      }
      if (claim.role().isStore() && service.hasSpans && Calls.of(service).findAny().isPresent()) {
        throw FactsFile.error(
            kind.tree().location(),
            "A store makes no calls, but the %s show some of this service.",
            draft.measuredBy);
      }
      if (claim.role() != service.role() && service.role().isStore()) {
        List.copyOf(service.config.all().keySet()).forEach(service.config::remove);
      }
      boolean keepsMake =
          claim instanceof Claim.Runs runs
              && runs.product() == null
              && runs.kind() == service.kind();
      report(service, keepsMake ? new Claim.HasRole(claim.role()) : claim, kind.tree().location());
      if (!(claim instanceof Claim.Runs runs && runs.kind() == Product.Kind.PROXY)) {
        Proxies.makeServer(service);
      } else if (service.proxy == null) {
        service.proxy = new Proxy(ProxyReader.unknownLimits(), List.of(), false);
      }
    }
    service.isExternal = Objects.requireNonNullElse(part.outside(), service.isExternal);
    stated.put(service.deployment, "replicas", service, part.replicas(), Dimension.COUNT);
    if (part.replicas() != null && service.replicas() > MAX_REPLICAS) {
      throw FactsFile.error(
          about.at(),
          "Expected at most %d replicas. Maybe state a part of them, and of the load?",
          MAX_REPLICAS);
    }
    stated.put(service.statedSlots, "workers", service, part.processes(), Dimension.COUNT);
    stated.put(service.statedSlots, "threads", service, part.threads(), Dimension.COUNT);
  }

  private void connect(About about) {
    Service service = about.service();
    Facts.Requests all = about.part().all();
    List<Link> links = new ArrayList<>(stated.links(all));
    about.paths().stream()
        .filter(one -> !Statements.isCheck(service, one))
        .forEach(one -> links.addAll(stated.links(one.value())));
    List<String> targets = new ArrayList<>(links.stream().map(Link::target).toList());
    Located<String> queue = about.part().consumes();
    if (queue != null) {
      stated
          .name(queue)
          .ifPresent(
              name -> {
                targets.add(name);
                report(service, new Claim.Calls(name), queue.tree().location());
              });
    }
    Predicate<String> isDenied = stated.denial(all, targets);
    // Traces do not show a proxy without spans, but the servers behind it.
    List<String> routed =
        targets.stream()
            .flatMap(name -> draft.behind(name).stream())
            .flatMap(one -> Proxies.exits(draft, one).stream())
            .map(Proxies::target)
            .filter(name -> Calls.of(service).anyMatch(call -> call.target().equals(name)))
            .toList();
    cut(service, isDenied.and(name -> !routed.contains(name)), about.at());
    if (all.onlyCalls() != null) {
      report(service, new Claim.CallsNoOthers(), about.at());
    }
    for (Link link : links) {
      List<Service> callees = draft.behind(link.target());
      if (!callees.contains(service)) {
        // A group and its member are one target.
        String known =
            Stream.concat(
                    service.dependencies().keySet().stream(),
                    Proxies.passing(service).stream().map(Proxies::target))
                .filter(one -> draft.behind(one).containsAll(callees))
                .findFirst()
                .orElse(link.target());
        report(service, new Claim.Calls(known), link.at());
      }
      Located<String> path = link.facts().path();
      if (path != null) {
        service
            .statedPaths
            .computeIfAbsent(link.target(), any -> new LinkedHashSet<>())
            .add(path.value());
      }
    }
  }

  /** The paths of a proxy are routes, and each target without one gets a route of unknown path. */
  private void route(About about) {
    Service service = about.service();
    Proxy proxy = service.proxy;
    if (proxy == null || !service.operations.isEmpty()) {
      return;
    }
    List<Route> routes = new ArrayList<>(proxy.routes());
    for (var item : about.paths()) {
      String path = prefix(item.name().value());
      Predicate<String> isDenied = stated.denial(item.value(), List.of());
      List<Link> links = stated.links(item.value());
      Predicate<Route> isHere =
          one -> one.match() != Proxy.Match.UNKNOWN && prefix(one.path()).equals(path);
      links.stream()
          .skip(1)
          .forEach(
              link ->
                  file.warn(
                      link.at(),
                      "A route has one target, so %s gets another.",
                      Shown.name(link.target())));
      if (links.isEmpty() && item.value().rate() == null && routes.stream().noneMatch(isHere)) {
        file.warn(item.name().tree().location(), "%s has no such route.", Shown.name(service.name));
      }
      routes.replaceAll(
          one ->
              isHere.test(one) && one.target() != null && isDenied.test(one.target())
                  ? one.withTarget(null)
                  : one);
      for (Link link : links.stream().limit(1).toList()) {
        if (routes.stream().noneMatch(isHere.and(leadsTo(link)))) {
          routes.removeIf(isHere.or(leadsTo(link).and(one -> one.match() == Proxy.Match.UNKNOWN)));
          routes.add(
              (int) routes.stream().takeWhile(one -> !one.takes(one.host(), path)).count(),
              new Route(
                  "",
                  Proxy.Match.SEGMENTS,
                  path,
                  null,
                  link.target(),
                  FactsFile.origin(link.at()),
                  new Keys()));
        }
        limit(routes, isHere, about, link);
      }
    }
    service
        .dependencies()
        .forEach(
            (target, origin) -> {
              boolean isStated =
                  about
                      .requests()
                      .flatMap(one -> stated.links(one).stream())
                      .anyMatch(link -> link.target().equals(target));
              if ((isStated || proxy.routes().isEmpty())
                  && routes.stream()
                      .noneMatch(one -> stated.meets(one.target(), List.of(target)))) {
                routes.add(Route.to(target, origin));
              }
            });
    for (Link link : stated.links(about.part().all())) {
      stated.refuse(service, link.facts().path());
      limit(routes, any -> true, about, link);
    }
    service.proxy = proxy.with(routes);
  }

  /** A route's path without the slash, wildcard or placeholder at its end. */
  static String prefix(String path) {
    return "/" + path.replaceFirst("/?([*{].*)?$", "").replaceFirst("^/", "");
  }

  private Predicate<Route> leadsTo(Link link) {
    return route -> stated.meets(route.target(), List.of(link.target()));
  }

  private void limit(List<Route> routes, Predicate<Route> isMeant, About about, Link link) {
    Facts.Callee facts = link.facts();
    if (draft.behind(link.target()).get(0).role().isStore()) {
      file.warn(
          link.at(),
          "No load takes a proxy's route to a store. If its requests need the store, state kind: server.");
    }
    stated.refuse(about.service(), facts.share(), facts.repeat(), facts.pool());
    Keys limits = stated.limits(about, link);
    limits.remove(CallLimits.POOL_SIZE);
    Keys.Setting max = limits.remove("retries.max");

    Located<Boolean> optional = facts.optional();
    if (optional != null) {
      limits.state(
          "fallback",
          new Keys.Setting(optional.value(), FactsFile.origin(optional.tree().location())));
    }
    routes.replaceAll(
        one -> isMeant.and(leadsTo(link)).test(one) ? limited(one, limits, max) : one);
  }

  /** A route's retries are one mapping, whose other keys stay. */
  private static Route limited(Route route, Keys limits, Keys.@Nullable Setting max) {
    Keys keys = new Keys().merge(route.keys()).merge(limits);
    Keys.Setting read = keys.get("retries");
    if (max != null && !keys.isStated("retries")) {
      Map<Object, Object> retries = new LinkedHashMap<>();
      if (read != null && read.value() instanceof Map<?, ?> others) {
        retries.putAll(others);
      }
      retries.put("max", max.value());
      keys.state("retries", new Keys.Setting(retries, max.origin()));
    }
    return route.withKeys(keys);
  }

  /** A consumer is a worker, unless it answers requests: the models cannot do both. */
  private void employ(About about) {
    Service service = about.service();
    Located<String> queue = about.part().consumes();
    if (queue == null) {
      return;
    }
    for (Service store : stated.behind(queue)) {
      if (!store.role().isStore() || store.equals(service)) {
        stated.refuse(store, queue);
        continue;
      }
      service.statedQueue = store;
      List<Located<String>> users = file.facts.users();
      boolean hasUsers =
          about.requests().anyMatch(one -> one.rate() != null)
              || (users == null
                  ? Proxies.isPublished(draft, service)
                  : stated.meets(service.name, stated.names(users)));
      if (about.part().kind() == null && !hasUsers && service.operations.isEmpty()) {
        report(service, new Claim.HasRole(Role.WORKER), queue.tree().location());
      }
    }
  }
}
