package dev.cascade.importer;

import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a system that its loads reach. A fault elsewhere harms nobody, which would be a false
 * answer.
 */
final class Coverage {
  /** Services from which on a lack of calls between them is suspicious; a guess. */
  private static final int SEVERAL = 3;

  private final Draft draft;
  private final List<Service> services;
  private final List<String> unreached;
  private final Map<Service, Set<String>> askedPaths = new LinkedHashMap<>();

  Coverage(Draft draft, List<Load> loads) {
    this.draft = draft;
    this.services = draft.services.values().stream().filter(Coverage::isForRequests).toList();
    loads.forEach(load -> ask(load.target(), load.path()));
    services.stream().filter(one -> one.role().isBackground()).forEach(one -> ask(one.name, ""));
    this.unreached =
        services.stream()
            .filter(one -> !askedPaths.containsKey(one))
            .map(one -> one.name)
            .filter(name -> loads.stream().noneMatch(load -> load.proxies().contains(name)))
            .toList();
  }

  /** Follows a path (all, if it is unknown), health checks, and other dependencies. */
  private void ask(String target, String path) {
    for (Service service : draft.behind(target)) {
      if (askedPaths.computeIfAbsent(service, any -> new LinkedHashSet<>()).add(path)) {
        var own = service.operations.stream().filter(one -> one.path().equals(path)).toList();
        var asked = own.isEmpty() ? service.operations : own;
        Stream.concat(asked.stream(), service.healthChecks.stream())
            .flatMap(one -> Calls.flat(one.calls()))
            .forEach(call -> ask(call.target(), call.path()));
        service.dependencies().keySet().stream()
            .filter(name -> Calls.of(service).noneMatch(call -> call.target().equals(name)))
            .forEach(name -> ask(name, path));
      }
    }
  }

  /**
   * Notes the services that no request reaches, and the stores that only a proxy's variables name.
   */
  void note() {
    if (!unreached.isEmpty()) {
      draft.notes.add(
          0,
          Draft.Note.of(
              Draft.Note.Kind.GAP,
              "",
              "No request reaches %s, so faults there harm nobody. Maybe add traces, or their callers in %s?",
              Shown.names(unreached),
              FactsFile.COMMITTED));
    }
    for (Service service : services) {
      service
          .decisions()
          .rejectedCalls()
          .forEach(
              (target, call) -> {
                if (service.proxy != null
                    && !call.strength().isWeak()
                    && draft.behind(target).stream().anyMatch(one -> one.role().isStore())
                    && service
                        .decisions()
                        .denialOf(call)
                        .filter(one -> one.strength() == Strength.STATED)
                        .isEmpty()) {
                  draft.note(
                      Draft.Note.Kind.GAP,
                      call.origin().place(),
                      "Left out: the calls of the proxy %s to %s. If its requests need them, state that it is a server.",
                      Shown.name(service.name),
                      Shown.name(target));
                }
              });
    }
  }

  /** The reasons why a run without failures does not show a healthy system, as clauses. */
  List<String> doubts() {
    List<String> doubts = new ArrayList<>();
    Set<String> called =
        services.stream()
            .flatMap(one -> Calls.callees(draft, one).stream())
            .collect(Collectors.toSet());
    long alone =
        services.stream()
            .filter(
                one ->
                    !called.contains(one.name)
                        && Calls.callees(draft, one).isEmpty()
                        && !areCallsKnown(one))
            .count();
    if (2 * unreached.size() > services.size()) {
      doubts.add(
          "no request reaches %d of %d services".formatted(unreached.size(), services.size()));
    } else if (alone >= SEVERAL && 2 * alone > services.size()) {
      doubts.add(
          "%d of %d services have no known call or caller".formatted(alone, services.size()));
    }
    draft.unemulatedFailures.forEach(failure -> doubts.add(failure + ", which is not emulated"));
    return doubts;
  }

  /** The services in which each request or job makes each call, for lack of traces and facts. */
  List<String> assumedCalls(Statements stated) {
    List<Service> withPaths =
        stated.services().stream()
            .filter(
                one ->
                    one.paths().stream().anyMatch(path -> !Statements.isCheck(one.service(), path)))
            .map(Statements.About::service)
            .toList();
    return services.stream()
        .filter(one -> !one.hasSpans && one.proxy == null && one.keptIn == null)
        .filter(one -> !one.role().isStore() && Calls.ofRequests(one).findAny().isPresent())
        .filter(one -> one.role().isBackground() ? !areCallsKnown(one) : !withPaths.contains(one))
        .map(one -> one.name)
        .toList();
  }

  static boolean areCallsKnown(Service service) {
    return service.hasSpans
        || service.evidence().stream().anyMatch(one -> one.claim() instanceof Claim.CallsNoOthers);
  }

  /** Whether it is meant to be on the path of a request or job. */
  static boolean isForRequests(Service service) {
    return service.kind() != Product.Kind.TELEMETRY && service.kind() != Product.Kind.REGISTRY;
  }
}
