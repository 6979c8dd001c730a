package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Proxy;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives calls and routes the breakers, bulkheads and time limiters that their service names. */
final class Guards {
  /** Words that the name of a guard or of its callee may have beside the other's. */
  private static final Pattern SUFFIX =
      Pattern.compile("(?<=.)(service|client|api|circuit|breaker|cb|bulkhead){1,3}$");

  private Guards() {}

  /** Ties each guard without a route to the calls of the one callee that has its name. */
  static void tie(Draft draft) {
    List<String> tied = new ArrayList<>();
    List<String> untied = new ArrayList<>();
    for (Service service : draft.services.values()) {
      List<Call> calls = tieRoutes(draft, service);
      List<Keys> users =
          Stream.concat(
                  Calls.ofRequests(service).map(Call::keys),
                  Proxies.routes(service).stream().map(Proxy.Route::keys))
              .toList();
      users.forEach(keys -> adopt(service, keys));
      Map<String, String> byTarget = new TreeMap<>();
      for (String name : service.guards.keySet()) {
        if (service.serverRoutes.stream().anyMatch(route -> name.equals(nameIn(route.keys())))
            || users.stream().map(Guards::nameIn).anyMatch(name::equals)) {
          continue;
        }
        List<String> targets =
            calls.stream()
                .map(Call::target)
                .distinct()
                .filter(target -> stem(target).equals(stem(name)))
                .toList();
        if (targets.size() == 1 && byTarget.putIfAbsent(targets.get(0), name) == null) {
          service.guard(name).put("name", Shown.name(targets.get(0)), Origin.STRUCTURE);
          tied.add(service.name + " to " + targets.get(0));
        } else {
          untied.add(service.name);
        }
      }
      calls.forEach(
          call ->
              Optional.ofNullable(byTarget.get(call.target()))
                  .ifPresent(name -> call.keys().put(Proxy.GUARD, name, Origin.STRUCTURE)));
    }
    note(
        draft,
        "Resilience4j's instances are assumed to guard the calls that they are named after: %s.",
        tied);
    note(
        draft,
        "Resilience4j's instances are left out where no file shows their calls: %s.",
        untied);
  }

  /** Guards the calls that stand for the routes of a server, and returns its other calls. */
  private static List<Call> tieRoutes(Draft draft, Service service) {
    // Spans may be named after something else than the requests' paths.
    boolean showsPaths =
        service.operations.stream()
            .anyMatch(one -> service.serverRoutes.stream().anyMatch(route -> mayTake(route, one)));
    List<Call> rest = new ArrayList<>();
    List<String> unrouted = new ArrayList<>();
    List<String> unsure = new ArrayList<>();
    for (Operation operation : service.operations) {
      for (Call call : Calls.flat(operation.calls()).toList()) {
        List<Proxy.Route> routes =
            service.serverRoutes.stream()
                .filter(one -> call.target().equals(one.target()))
                .toList();
        List<Proxy.Route> guarded =
            routes.stream().filter(one -> nameIn(one.keys()) != null).toList();
        boolean isRouted = service.serverRoutes.stream().anyMatch(one -> mayTake(one, operation));
        routes.stream()
            .filter(one -> one.takes(one.host(), operation.path()))
            .findFirst()
            .or(() -> guarded.stream().filter(one -> isRouted || !showsPaths).findFirst())
            .map(one -> nameIn(one.keys()))
            .ifPresentOrElse(
                name -> call.keys().put(Proxy.GUARD, name, Origin.STRUCTURE), () -> rest.add(call));
        if (!isRouted && !guarded.isEmpty()) {
          unrouted.add(service.name + operation.path());
        } else if (!operation.path().endsWith(Gaps.REQUEST)
            && guarded.stream()
                .anyMatch(one -> one.match() == Proxy.Match.UNKNOWN || one.path().equals("/"))) {
          unsure.add(service.name + operation.path());
        }
      }
    }
    note(
        draft,
        showsPaths
            ? "Assumed to be a gateway's own endpoints, without the routes' breakers: %s."
            : "No route fits these endpoints; they are assumed to have the routes' breakers: %s.",
        unrouted);
    note(
        draft,
        "Assumed to take a route with its breaker, but may be a gateway's own endpoints: %s.",
        unsure);
    return rest;
  }

  private static boolean mayTake(Proxy.Route route, Operation operation) {
    String path = operation.path();
    return path.endsWith(Gaps.REQUEST)
        || path.equals("/other")
        || route.match() == Proxy.Match.UNKNOWN
        || route.takes(route.host(), path);
  }

  /** A breaker that the owner states under the name of a guard is that guard's, and corrects it. */
  private static void adopt(Service service, Keys keys) {
    Keys.Setting given = keys.get("circuitBreaker.name");
    String name = given == null ? "" : Service.guardName(given.value().toString());
    Keys guard = service.guards.get(name);
    if (given != null && guard != null) {
      guard.state("name", given);
      keys.state(Proxy.GUARD, new Keys.Setting(name, Origin.STRUCTURE));
      Lines.inside(keys, "circuitBreaker")
          .all()
          .forEach(
              (key, setting) -> {
                guard.state("circuitBreaker." + key, setting);
                keys.remove("circuitBreaker." + key);
              });
    }
  }

  private static void note(Draft draft, String format, List<String> subjects) {
    if (!subjects.isEmpty()) {
      draft.note(Draft.Note.Kind.GAP, "", format, Shown.names(new TreeSet<>(subjects)));
    }
  }

  private static String stem(String name) {
    return SUFFIX.matcher(Service.guardName(name)).replaceFirst("");
  }

  /** The name of the guard of a call or route; null if it has none. */
  static @Nullable String nameIn(Keys keys) {
    Keys.Setting name = keys.get(Proxy.GUARD);
    return name == null ? null : name.value().toString();
  }

  private static Shown shown(Service service, String name) {
    Keys.Setting given = service.guard(name).get("name");
    return (given != null && given.value() instanceof Shown shown)
        ? shown
        : Shown.of("guard-%d", List.copyOf(service.guards.keySet()).indexOf(name) + 1);
  }

  /**
   * Replaces the name of a guard by its keys. Those that must be equal for all its users stand
   * once, in the configuration.
   */
  static void write(Lines lines, Service service, Keys keys) {
    String name = nameIn(keys);
    if (name == null) {
      return;
    }
    keys.remove(Proxy.GUARD);
    Keys guard = service.guard(name);
    Shown shown = shown(service, name);
    BiFunction<String, Keys, Object> shared =
        (kind, own) ->
            lines.shared(
                List.of(service.name, Names.plain(shown.toString(), "guard"), kind),
                new Keys().put("name", shown, Origin.STRUCTURE).merge(own),
                Origin.STRUCTURE);
    Keys written = new Keys();
    Optional.ofNullable(guard.get("totalTimeout"))
        .filter(time -> !keys.isStated("timeout") && !service.config.isStated("timeout"))
        .ifPresent(time -> written.put("totalTimeout", time.value(), time.origin()));
    Keys breaker = Lines.inside(guard, "circuitBreaker");
    if (!breaker.all().isEmpty() && keys.get("circuitBreaker.name") == null) {
      written.put("circuitBreaker", shared.apply("breaker", breaker), Origin.STRUCTURE);
    }
    Keys bulkhead = Lines.inside(guard, "takes");
    if (!bulkhead.all().isEmpty()) {
      if (bulkhead.get("maxWait") == null) {
        bulkhead.put("whenEmpty", "fail", Origin.STRUCTURE);
      }
      written.put("takes", List.of(shared.apply("bulkhead", bulkhead)), Origin.STRUCTURE);
    }
    keys.merge(written);
  }
}
