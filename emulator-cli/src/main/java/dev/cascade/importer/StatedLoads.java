package dev.cascade.importer;

import dev.cascade.importer.Statements.About;
import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.Dimension;
import dev.cascade.importer.facts.Facts;
import dev.cascade.importer.facts.Value;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.ByName;
import dev.cascade.scenario.config.Located;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the facts about requests from outside. */
final class StatedLoads {
  private final Statements stated;
  private final Draft draft;
  private final Routing routing;
  private final Names names;
  private final List<Load> loads;

  /** The paths that routes ask of their targets, by the names of their loads. */
  private final Map<String, String> asked = new LinkedHashMap<>();

  StatedLoads(Statements stated, Routing routing, Names names, List<Load> loads) {
    this.stated = stated;
    this.draft = stated.draft;
    this.routing = routing;
    this.names = names;
    this.loads = loads;
  }

  /** Exposes the services that have users or a rate, unless a proxy leads to them. */
  static void expose(Statements stated) {
    Draft draft = stated.draft;
    List<Located<String>> users = stated.file.facts.users();
    List<String> exposed = new ArrayList<>(stated.names(users == null ? List.of() : users));
    if (users != null) {
      draft.entries.removeIf(
          one ->
              one.path() == null
                  && !exposed.contains(one.target())
                  && draft.behind(one.target()).stream().allMatch(server -> server.proxy == null));
    }
    stated.services().stream()
        .filter(one -> one.requests().anyMatch(facts -> facts.rate() != null))
        .forEach(one -> exposed.add(one.service().name));
    for (String name : exposed) {
      Service first = draft.behind(name).get(0);
      if (first.role() == Role.SERVER
          && !Proxies.isPublished(draft, first)
          && (first.proxy != null
              || draft.services.values().stream()
                  .flatMap(one -> Proxies.passing(one).stream())
                  .noneMatch(route -> stated.meets(route.target(), List.of(name))))) {
        draft.entries.add(new Draft.Entry(name, null, null, Origin.STRUCTURE));
      }
    }
  }

  /** Changes the loads. A rate of 0 leaves its load in the list. */
  void apply() {
    List<Located<String>> users = stated.file.facts.users();
    if (users != null) {
      List<String> entries = stated.names(users);
      loads.removeIf(
          load ->
              entries.stream().noneMatch(name -> passes(load, name))
                  && draft.behind(load.target()).get(0).role() != Role.BROKER);
      for (Located<String> user : users) {
        stated
            .name(user)
            .filter(name -> loads.stream().noneMatch(load -> passes(load, name)))
            .ifPresent(name -> add(name, null, user));
      }
    }
    stated.services().stream()
        .filter(one -> one.service().proxy != null)
        .forEach(one -> one.paths().forEach(route -> redirect(one.service(), route)));
    // A proxy's rate is shared by the loads that have none of their own.
    for (boolean ofProxies : List.of(false, true)) {
      for (var item : stated.file.facts.parts()) {
        stated
            .name(item.name())
            .filter(name -> (draft.behind(name).get(0).proxy != null) == ofProxies)
            .ifPresent(name -> apply(name, item.value()));
      }
    }
    stated.services().forEach(this::warnOfIdlePaths);
  }

  private boolean passes(Load load, String name) {
    return stated.meets(name, List.of(load.target())) || stated.meets(name, load.proxies());
  }

  private static String prefix(String path) {
    return StatedParts.prefix(path).replaceFirst("/?$", "/");
  }

  /** Whether a load takes a route of a proxy, and no longer one. */
  private boolean takes(Load load, Service proxy, ByName.Item<Facts.Requests> route) {
    String own = prefix(route.name().value());
    String path = load.path() + "/";
    return passes(load, proxy.name)
        && path.startsWith(own)
        && stated.links(route.value()).stream().limit(1).allMatch(one -> passes(load, one.target()))
        && Proxies.passing(proxy).stream()
            .noneMatch(
                one ->
                    one.takes(load.host(), load.path())
                        && prefix(one.path()).length() > own.length());
  }

  /** A balancer rewrites no path, so the target gets a copy of the asked one below the route. */
  private void redirect(Service proxy, ByName.Item<Facts.Requests> route) {
    Located<String> written =
        route.value().callees().stream().findFirst().map(one -> one.value().path()).orElse(null);
    if (written == null) {
      return;
    }
    List<Load> assumed =
        loads.stream()
            .filter(
                one ->
                    takes(one, proxy, route) && one.path().endsWith(Gaps.REQUEST) && !traced(one))
            .toList();
    if (assumed.isEmpty()) {
      stated.file.warn(
          written.tree().location(), "No assumed load takes this route, so its path is left out.");
    }
    String start = prefix(route.name().value());
    for (Load load : assumed) {
      List<Service> servers = draft.behind(load.target());
      String path = Statements.path(servers.get(0), written);
      String below = (path + "/").startsWith(start) ? path : start + path.substring(1);
      if (servers.stream().allMatch(one -> Gaps.alsoServe(one, path, below))) {
        asked.put(load.name(), path);
        loads.set(
            loads.indexOf(load),
            routing.lead(
                new Load(load.name(), load.target(), below, load.perSecond(), load.origin())));
      }
    }
  }

  private String pathOf(Load load) {
    return asked.getOrDefault(load.name(), load.path());
  }

  private void apply(String name, Facts.Part part) {
    Service service = draft.behind(name).get(0);
    List<Load> guessed =
        loads.stream()
            .filter(
                load ->
                    stated.meets(name, List.of(load.target()))
                        && load.stated() == null
                        && !asked.containsKey(load.name())
                        && !traced(load))
            .toList();
    for (var item : part.paths().items()) {
      String path = Statements.path(service, item.name());
      Predicate<Load> isHere =
          load -> service.proxy == null ? pathOf(load).equals(path) : takes(load, service, item);
      if (rate(name, path, item.value().rate(), isHere) && part.all().rate() == null) {
        loads.removeAll(guessed);
      }
    }
    rate(name, null, part.all().rate(), any -> true);
  }

  private boolean traced(Load load) {
    return draft.entries.stream()
        .anyMatch(one -> one.target().equals(load.target()) && load.path().equals(one.path()));
  }

  /** Divides a rate among some loads as theirs are; false if there is no such rate. */
  private boolean rate(
      String name,
      @Nullable String path,
      @Nullable Located<Value> written,
      Predicate<Load> isHere) {
    Keys.Setting given =
        stated.file.resolve(draft.behind(name).get(0), written, Dimension.RATE, "").orElse(null);
    if (written == null || given == null) {
      return false;
    }
    Predicate<Load> isMeant = isHere.and(load -> passes(load, name) && load.stated() == null);
    if (loads.stream().noneMatch(isMeant)) {
      add(name, path, written);
    }
    double sum = loads.stream().filter(isMeant).mapToDouble(Load::perSecond).sum();
    loads.replaceAll(load -> isMeant.test(load) ? load.at(given, load.perSecond() / sum) : load);
    return true;
  }

  private void add(String name, @Nullable String path, Located<?> written) {
    Service service = draft.behind(name).get(0);
    if (service.proxy != null) {
      stated.file.warn(
          written.tree().location(),
          "No load without a rate takes this way through %s. Maybe state the rate at the server behind it?",
          Shown.name(name));
    } else if (service.role().isBackground() || (path != null && service.operations.isEmpty())) {
      stated.refuse(service, written);
    } else {
      String own =
          names.unique(
              Names.plain(
                  name
                      + "-"
                      + Names.plain(
                          path == null ? "" : path,
                          service.role() == Role.BROKER ? "producers" : "users"),
                  "users"));
      loads.add(
          routing.lead(
              Load.unobserved(
                  own, name, path == null ? Gaps.mainPath(Poolers.behind(draft, service)) : path)));
    }
  }

  private void warnOfIdlePaths(About about) {
    Service service = about.service();
    for (var item : about.paths()) {
      String path = Statements.path(service, item.name());
      Stream<String> askers =
          Stream.concat(
              loads.stream().filter(one -> pathOf(one).equals(path)).map(Load::target),
              draft.services.values().stream()
                  .flatMap(Calls::of)
                  .filter(one -> one.path().equals(path))
                  .map(Call::target));
      if (service.operations.stream().anyMatch(one -> one.path().equals(path))
          && Assumptions.probedPaths(service).noneMatch(path::equals)
          && !stated.meets(service.name, askers.toList())) {
        stated.file.warn(
            item.name().tree().location(),
            "No load, call or probe asks %s for %s. Maybe %s?",
            Shown.name(service.name),
            Shown.name(path),
            Shown.name(
                Suggestion.nearest(
                        path,
                        Statements.pathsOf(service).stream()
                            .filter(one -> !one.equals(path))
                            .toList())
                    .orElse("give it a rate")));
      }
    }
  }
}
