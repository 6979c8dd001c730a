package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.draft.Words;
import dev.cascade.importer.facts.Dimension;
import dev.cascade.importer.facts.Facts;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.importer.facts.Value;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.ByName;
import dev.cascade.scenario.config.Located;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The owner's facts, matched by name with the services and paths of one draft. */
final class Statements {
  /** The facts of one service; those of a group hold for each member. */
  record About(Service service, Location at, Facts.Part part) {
    /** Those of all requests, then those of each path. */
    Stream<Facts.Requests> requests() {
      return Stream.concat(Stream.of(part.all()), paths().stream().map(ByName.Item::value));
    }

    List<ByName.Item<Facts.Requests>> paths() {
      return part.paths().items();
    }
  }

  /** The facts of the calls to a service or group of the draft. */
  record Link(String target, Location at, Facts.Callee facts) {}

  final FactsFile file;
  final Draft draft;

  Statements(FactsFile file, Draft draft) {
    this.file = file;
    this.draft = draft;
  }

  List<About> services() {
    return file.facts.parts().stream()
        .flatMap(
            item ->
                behind(item.name()).stream()
                    .map(one -> new About(one, item.name().tree().location(), item.value())))
        .toList();
  }

  List<Link> links(Facts.Requests requests) {
    return requests.callees().stream()
        .flatMap(
            item ->
                name(item.name())
                    .map(name -> new Link(name, item.name().tree().location(), item.value()))
                    .stream())
        .toList();
  }

  List<Service> behind(Located<String> written) {
    return name(written).map(draft::behind).orElse(List.of());
  }

  List<String> names(List<Located<String>> written) {
    return written.stream().flatMap(one -> name(one).stream()).toList();
  }

  /** The service or group of a name, or the only service with this alias. It warns if none is. */
  Optional<String> name(Located<String> written) {
    List<String> aliased =
        draft.services.values().stream()
            .filter(one -> one.aliases.contains(written.value()))
            .map(one -> one.name)
            .toList();
    Optional<String> found =
        exactly(written.value())
            .or(() -> aliased.size() == 1 ? Optional.of(aliased.get(0)) : Optional.empty());
    if (found.isEmpty()) {
      file.warn(
          written.tree().location(),
          "No service is called %s, so this fact is left out. Maybe %s?",
          Shown.ifName(written.value(), "so"),
          Shown.name(
              Suggestion.nearest(written.value(), draft.services.keySet())
                  .orElse(
                      file.facts.remove().contains(written) ? "delete it" : "list it under add")));
    }
    return found;
  }

  Optional<String> exactly(String written) {
    return Stream.concat(draft.services.keySet().stream(), draft.groups.keySet().stream())
        .filter(name -> Merge.valid(name).equals(Merge.valid(written)))
        .findFirst();
  }

  /** Whether a name leads to a service to which one of the others leads. */
  boolean meets(@Nullable String name, List<String> others) {
    return name != null
        && others.stream()
            .anyMatch(other -> !Collections.disjoint(draft.behind(name), draft.behind(other)));
  }

  /** Tests whether some facts rule out the calls to a target; the further targets are allowed. */
  Predicate<String> denial(Facts.Requests requests, List<String> further) {
    List<String> never = names(requests.neverCalls());
    List<String> allowed =
        Stream.concat(links(requests).stream().map(Link::target), further.stream()).toList();
    for (Located<String> one : requests.neverCalls()) {
      if (name(one).filter(allowed::contains).isPresent()) {
        throw FactsFile.error(
            one.tree().location(),
            "Another fact says that it calls %s. Maybe remove one of the two?",
            Shown.name(one.value()));
      }
    }
    return target ->
        !meets(target, allowed) && (requests.onlyCalls() != null || meets(target, never));
  }

  /** A path as the service has it, or else with id for each placeholder. */
  static String path(Service service, Located<String> written) {
    String path = written.value();
    if (!path.matches("/[^\\s?#]{0,200}")) {
      throw FactsFile.error(
          written.tree().location(), "Expected a path such as /orders, without method and query.");
    }
    List<String> known = pathsOf(service);
    return Stream.of(path, Shown.probePath(path).toString(), Words.path(path, false))
        .filter(known::contains)
        .findFirst()
        .orElse(path.replaceAll("[^/]*[{}:<\\[*$][^/]*", Words.ID));
  }

  static List<String> pathsOf(Service service) {
    return Stream.concat(
            service.operations.stream().map(Operation::path), Assumptions.probedPaths(service))
        .toList();
  }

  /** Whether only probes ask for a path. */
  static boolean isCheck(Service service, ByName.Item<Facts.Requests> item) {
    String path = path(service, item.name());
    return item.value().rate() == null
        && Assumptions.probedPaths(service).anyMatch(path::equals)
        && service.operations.stream().noneMatch(one -> one.path().equals(path));
  }

  /** States a value of a service under a key, if the facts have one. */
  void put(
      Keys keys, String key, Service service, @Nullable Located<Value> value, Dimension dimension) {
    file.resolve(service, value, dimension, Names.plain(service.name + "-" + key, ""))
        .ifPresent(setting -> keys.state(key, setting));
  }

  /** Warns of each value that is given, as the model of the service has no use for it. */
  void refuse(Service service, @Nullable Located<?>... values) {
    for (Located<?> value : values) {
      if (value != null) {
        file.warn(
            value.tree().location(),
            "The fact in column %d is left out, as %s is emulated as a %s. Maybe %s?",
            value.tree().location().column(),
            Shown.name(service.name),
            service.role() == Role.SCHEDULED ? "scheduled job" : Model.of(service).word,
            service.decisions().roleEvidence().strength() == Strength.STATED
                ? "remove the fact"
                : "state its kind");
      }
    }
  }

  /** The settings of a call or a route that belong to its client. */
  Keys limits(About about, Link link) {
    Keys keys = new Keys();
    Service service = about.service();
    put(keys, "timeout", service, link.facts().timeout(), Dimension.TIMEOUT);
    put(keys, "retries.max", service, link.facts().retries(), Dimension.RETRIES);
    put(keys, CallLimits.POOL_SIZE, service, link.facts().pool(), Dimension.COUNT);
    // Calls that share a breaker must agree on it, so each gets the keys of all.
    for (Link other : about.requests().flatMap(one -> links(one).stream()).toList()) {
      Located<Facts.Breaker> given = other.facts().breaker();
      if (given != null && breakerOf(other).equals(breakerOf(link))) {
        Facts.Breaker breaker = given.value();
        keys.state(
            "circuitBreaker.name",
            new Keys.Setting(
                Shown.name(breakerOf(link)), FactsFile.origin(given.tree().location())));
        put(
            keys,
            "circuitBreaker.failureRateThreshold",
            service,
            breaker.failures(),
            Dimension.SHARE);
        put(keys, "circuitBreaker.slidingWindowSize", service, breaker.window(), Dimension.COUNT);
        put(
            keys,
            "circuitBreaker.minimumNumberOfCalls",
            service,
            breaker.window(),
            Dimension.COUNT);
        put(
            keys,
            "circuitBreaker.waitDurationInOpenState",
            service,
            breaker.openFor(),
            Dimension.TIME);
      }
    }
    return keys;
  }

  private static String breakerOf(Link link) {
    Located<Facts.Breaker> breaker = link.facts().breaker();
    return breaker == null
        ? ""
        : Merge.valid(Objects.requireNonNullElse(breaker.value().name(), link.target()));
  }
}
