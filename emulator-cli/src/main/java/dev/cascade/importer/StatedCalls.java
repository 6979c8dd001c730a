package dev.cascade.importer;

import dev.cascade.importer.Statements.About;
import dev.cascade.importer.Statements.Link;
import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Proxy;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.Dimension;
import dev.cascade.importer.facts.Facts;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Located;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies the facts about paths and calls, once each service has operations. */
final class StatedCalls {
  /** The path that a call to its own service asks for by default; it makes no calls. */
  private static final String SELF = "/self";

  private final Statements stated;
  private final FactsFile file;
  private final Draft draft;
  private final List<About> services;
  private final List<Service> traced;

  /** Takes a draft whose only operations are the measured ones. */
  StatedCalls(Statements stated) {
    this.stated = stated;
    this.file = stated.file;
    this.draft = stated.draft;
    this.services = stated.services();
    this.traced =
        draft.services.values().stream().filter(one -> !one.operations.isEmpty()).toList();
  }

  /** Whether the facts name a target under some paths of a service, and not for all. */
  boolean isOfPaths(Service service, String target) {
    return services.stream()
        .filter(about -> about.service().equals(service))
        .anyMatch(
            about ->
                !names(service, about.part().all(), target)
                    && about.paths().stream()
                        .anyMatch(
                            one ->
                                !Statements.isCheck(service, one)
                                    && names(service, one.value(), target)));
  }

  private boolean names(Service service, Facts.Requests requests, String target) {
    return stated.links(requests).stream()
        .anyMatch(link -> stated.meets(target, servers(service, link)));
  }

  /** Calls to a proxy go straight to the servers behind it for now; see {@link ProxyCalls}. */
  private List<String> servers(Service caller, Link link) {
    Service target = draft.behind(link.target()).get(0);
    Located<String> path = link.facts().path();
    if (target.proxy == null) {
      return List.of(link.target());
    }
    List<String> all =
        target.proxy.callers().stream()
            .filter(one -> one.name().equals(caller.name))
            .map(Proxy.Caller::target)
            .toList();
    return Proxies.exits(draft, target).stream()
        .filter(route -> path != null && route.takes(route.host(), path.value()))
        .map(Proxies::target)
        .findFirst()
        .filter(all::contains)
        .map(List::of)
        .orElse(all);
  }

  private void limitProcesses(About about) {
    Service service = about.service();
    if (Model.of(service) != Model.SERVICE) {
      stated.refuse(service, about.part().workerTimeout());
      return;
    }
    // As in the table of stacks, 3650d lifts a preset's limit.
    file.resolve(
            service,
            about.part().workerTimeout(),
            Dimension.TIMEOUT,
            service.name + "-worker-timeout")
        .map(one -> one.value().equals("none") ? new Keys.Setting("3650d", one.origin()) : one)
        .ifPresent(one -> service.config.state("workerTimeout", one));
  }

  void apply() {
    services.forEach(this::limitProcesses);
    services.forEach(this::addPaths);
    services.forEach(this::addAskedPaths);
    services.forEach(
        about ->
            eachPath(
                about,
                about.service().operations,
                (operation, facts) -> trim(about, operation, facts)));
    for (About about : services) {
      Service service = about.service();
      for (Operation operation : List.copyOf(service.operations)) {
        if (!operation.path().equals(SELF) && !Gaps.isStandIn(operation)) {
          apply(about, operation, about.part().all(), false);
        }
      }
      eachPath(
          about, service.operations, (operation, facts) -> apply(about, operation, facts, true));
      Service queue = service.statedQueue;
      if (queue != null
          && queue.role() == Role.BROKER
          && service.source == null
          && about.requests().noneMatch(facts -> names(service, facts, queue.name))) {
        // A server that only consumes does not need the broker to answer.
        service.operations.forEach(
            one ->
                callsTo(one, queue.name).stream()
                    .filter(call -> call.origin().kind() != Origin.Kind.MEASURED)
                    .forEach(call -> call.keys().put("share", "0%", FactsFile.origin(about.at()))));
      }
      // A request of unknown path makes each call as the first path that names it does.
      Set<String> seen = new LinkedHashSet<>();
      for (Link link :
          about.paths().stream()
              .filter(one -> !Statements.isCheck(service, one))
              .flatMap(one -> stated.links(one.value()).stream())
              .toList()) {
        if (!traced.contains(service)
            && stated.links(about.part().all()).stream()
                .noneMatch(one -> one.target().equals(link.target()))
            && seen.add(link.target())) {
          at(service.operations, Gaps.REQUEST)
              .ifPresent(any -> link(about, any, link, false, new ArrayList<>()));
        }
      }
    }
  }

  /** Applies the facts of health checks, after those of frameworks are added. */
  void applyToChecks() {
    for (About about : services) {
      Service service = about.service();
      for (var item : about.paths()) {
        String path = Statements.path(service, item.name());
        if (Model.of(service) == Model.SERVICE
            && Statements.isCheck(service, item)
            && at(service.healthChecks, path).isEmpty()) {
          service.healthChecks.add(
              new Operation(
                  path,
                  new Keys()
                      .put(
                          "path",
                          Shown.name(path),
                          FactsFile.origin(item.name().tree().location())),
                  List.of()));
        }
      }
      service.healthChecks.replaceAll(one -> copy(one, one.path()));
      eachPath(
          about,
          service.healthChecks,
          (check, facts) -> {
            trim(about, check, facts);
            apply(about, check, facts, true);
          });
      for (Link link : stated.links(about.part().all())) {
        service.healthChecks.forEach(
            check ->
                callsTo(check, link.target())
                    .forEach(call -> call.keys().merge(stated.limits(about, link))));
      }
      warnOfUnused(about);
    }
  }

  private static void eachPath(
      About about, List<Operation> operations, BiConsumer<Operation, Facts.Requests> action) {
    about
        .paths()
        .forEach(
            item ->
                at(operations, Statements.path(about.service(), item.name()))
                    .ifPresent(one -> action.accept(one, item.value())));
  }

  private static Optional<Operation> at(List<Operation> operations, String path) {
    return operations.stream().filter(one -> one.path().equals(path)).findFirst();
  }

  private List<Call> callsTo(Operation operation, String target) {
    return Calls.flat(operation.calls())
        .filter(call -> stated.meets(call.target(), List.of(target)))
        .toList();
  }

  private static boolean hasPaths(Service service) {
    return Model.of(service) == Model.SERVICE || Model.of(service) == Model.DATABASE;
  }

  private void addPaths(About about) {
    Service service = about.service();
    service.operations.replaceAll(one -> copy(one, one.path()));
    for (var item : about.paths()) {
      if (hasPaths(service) && !Statements.isCheck(service, item)) {
        addPath(service, Statements.path(service, item.name()));
      } else if (!hasPaths(service) && service.proxy == null) {
        stated.refuse(service, item.name());
      }
    }
  }

  /** Only where no path of a target is known can a call name any. */
  private void addAskedPaths(About about) {
    for (Link link : about.requests().flatMap(one -> stated.links(one).stream()).toList()) {
      Located<String> written = link.facts().path();
      if (written == null) {
        continue;
      }
      List<Service> members = draft.behind(link.target());
      for (Service callee : members) {
        String path = Statements.path(callee, written);
        boolean isKnown =
            traced.contains(callee)
                || services.stream()
                    .anyMatch(
                        one ->
                            one.service().equals(callee)
                                && one.paths().stream()
                                    .anyMatch(item -> !Statements.isCheck(callee, item)));
        if (!hasPaths(callee)) {
          stated.refuse(callee, callee.proxy == null ? written : null);
        } else if (!isKnown
            || members.stream().anyMatch(one -> Statements.pathsOf(one).contains(path))) {
          addPath(callee, path);
        } else {
          file.warn(
              written.tree().location(),
              "%s has no path %s. Maybe %s?",
              Shown.name(callee.name),
              Shown.name(path),
              Shown.name(
                  Suggestion.nearest(path, Statements.pathsOf(callee))
                      .orElse("list it under its paths")));
        }
      }
    }
  }

  private void addPath(Service service, String path) {
    Operation added =
        traced.contains(service)
            ? new Operation(path, Gaps.ownTime(), new ArrayList<>())
            : copy(service.operations.get(0), path);
    added
        .calls()
        .removeIf(
            call ->
                isOfPaths(service, call.target())
                    && services.stream()
                        .filter(one -> one.service().equals(service))
                        .flatMap(one -> one.paths().stream())
                        .noneMatch(
                            one ->
                                Statements.path(service, one.name()).equals(path)
                                    && names(service, one.value(), call.target())));
    Gaps.add(service, added);
  }

  private static Operation copy(Operation operation, String path) {
    return new Operation(
        path, new Keys().merge(operation.keys()), Calls.without(operation.calls(), any -> false));
  }

  private void trim(About about, Operation operation, Facts.Requests facts) {
    Predicate<String> isDenied = stated.denial(facts, List.of());
    List<Call> rest =
        Calls.without(
            operation.calls(),
            call ->
                (isDenied.test(call.target())
                        || proxiesTo(about.service(), call.target()).anyMatch(isDenied))
                    && !names(about.service(), facts, call.target()));
    operation.calls().clear();
    operation.calls().addAll(rest);
  }

  private Stream<String> proxiesTo(Service caller, String target) {
    return draft.services.values().stream()
        .filter(
            one ->
                one.proxy != null
                    && one.proxy.callers().stream()
                        .anyMatch(
                            by -> by.name().equals(caller.name) && by.target().equals(target)))
        .map(one -> one.name);
  }

  private void apply(About about, Operation operation, Facts.Requests facts, boolean isOfPath) {
    Service service = about.service();
    Keys.Setting cpu = operation.keys().get("cpu");
    boolean isMeasured =
        traced.contains(service) && !Objects.equals(cpu, Gaps.ownTime().get("cpu"));
    stated.put(operation.keys(), "cpu", service, facts.cpu(), Dimension.TIME);
    stated.put(operation.keys(), "hold", service, facts.hold(), Dimension.TIME);
    List<Call> placed = new ArrayList<>();
    for (Link link : service.role().isStore() ? List.<Link>of() : stated.links(facts)) {
      boolean isDenied =
          about.paths().stream()
              .anyMatch(
                  one ->
                      Statements.path(service, one.name()).equals(operation.path())
                          && stated.denial(one.value(), List.of()).test(link.target()));
      // Measurements show which paths make a call, unless it is rare.
      boolean isRare =
          link.facts().share() != null
              && Calls.of(service)
                  .noneMatch(
                      call ->
                          call.origin().kind() == Origin.Kind.MEASURED
                              && stated.meets(call.target(), List.of(link.target())));
      link(about, operation, link, isOfPath || (!isDenied && (!isMeasured || isRare)), placed);
    }
  }

  /** Changes an operation's calls to a target; those that a fact has placed keep their paths. */
  private void link(
      About about, Operation operation, Link link, boolean mayAdd, List<Call> placed) {
    Service service = about.service();
    for (String target : servers(service, link)) {
      List<Service> callees = draft.behind(target);
      Service callee = Poolers.behind(draft, callees.get(0));
      Optional<String> asked =
          Optional.ofNullable(link.facts().path())
              .map(one -> Statements.path(callee, one))
              .filter(one -> at(callee.operations, one).isPresent());
      List<Call> all = callsTo(operation, target);
      List<Call> calls =
          all.stream().filter(call -> asked.map(call.path()::equals).orElse(true)).toList();
      Optional<Call> movable =
          all.stream()
              .filter(
                  call ->
                      call.origin().kind() != Origin.Kind.MEASURED
                          && !placed.contains(call)
                          && operation.calls().contains(call))
              .findFirst();
      if (calls.isEmpty() && (mayAdd || movable.isPresent()) && callee.role() != Role.WORKER) {
        String path = asked.orElse(callees.contains(service) ? SELF : Gaps.mainPath(callee));
        if (!leadsTo(target, path, operation, new LinkedHashSet<>())) {
          if (path.equals(SELF)) {
            callees.forEach(one -> Gaps.add(one, new Operation(SELF, Gaps.ownTime(), List.of())));
          }
          Call call =
              new Call(
                  target,
                  path,
                  FactsFile.origin(link.at()),
                  movable.map(Call::keys).orElse(new Keys()),
                  List.of());
          movable.ifPresentOrElse(
              old -> operation.calls().set(operation.calls().indexOf(old), call),
              () -> operation.calls().add(call));
          calls = List.of(call);
        } else if (!callee.equals(service.source)
            && !(callees.contains(service) && path.equals(operation.path()))) {
          file.warn(
              link.at(),
              "This call would come back to %s for ever, and is cut short. Maybe name a path that does not call back?",
              Shown.name(service.name));
          calls = movable.stream().toList();
        }
      }
      placed.addAll(calls);
      calls.forEach(call -> set(call.keys(), about, link));
    }
  }

  private void set(Keys keys, About about, Link link) {
    stated.limits(about, link).all().forEach(keys::state);
    stated.put(keys, "share", about.service(), link.facts().share(), Dimension.SHARE);
    stated.put(keys, "repeat", about.service(), link.facts().repeat(), Dimension.NUMBER);
    Located<Boolean> optional = link.facts().optional();
    if (optional != null) {
      if (!optional.value()) {
        keys.remove("await");
      }
      keys.state(
          "fallback",
          new Keys.Setting(optional.value(), FactsFile.origin(optional.tree().location())));
    }
  }

  private boolean leadsTo(String target, String path, Operation goal, Set<String> seen) {
    return seen.add(target + path)
        && draft.behind(target).stream()
            .flatMap(
                one ->
                    Stream.concat(
                        at(one.operations, path).stream(),
                        Queues.workersOf(draft, one).stream()
                            .flatMap(worker -> worker.operations.stream())))
            .anyMatch(
                one ->
                    one.equals(goal)
                        || Calls.flat(one.calls())
                            .anyMatch(call -> leadsTo(call.target(), call.path(), goal, seen)));
  }

  private void warnOfUnused(About about) {
    Service service = about.service();
    Facts.Part part = about.part();
    Model model = Model.of(service);
    if (model != Model.SERVICE && model != Model.WORKER && !service.statedSlots.all().isEmpty()) {
      stated.refuse(service, part.processes(), part.threads());
    }
    if (service.source == null
        && draft.services.values().stream().noneMatch(one -> service.equals(one.keptIn))
        && (service.statedQueue != null
            || (part.kind() != null
                && service.decisions().role() != service.role()
                && service.role() == Role.SERVER))) {
      draft.note(
          Draft.Note.Kind.GAP,
          FactsFile.origin(about.at()).place(),
          "%s answers requests, so its work in the background is left out. Its requests make all its calls.",
          Shown.name(service.name));
    }
    if (part.folder() != null
        && (service.declaration == null
            || file.facts.parts().stream()
                .noneMatch(one -> Merge.valid(one.name().value()).equals(service.name)))) {
      file.warn(
          part.folder().tree().location(),
          "A folder is read only under the name of a deployed workload.");
    }
    for (Facts.Requests facts : about.requests().toList()) {
      file.checkSource(facts.source());
      if (service.operations.isEmpty()) {
        stated.refuse(service, facts.cpu(), facts.hold());
      }
      for (Link link : stated.links(facts)) {
        file.checkSource(link.facts().source());
        List<String> targets = Calls.of(service).map(Call::target).toList();
        boolean needsCall = service.proxy == null && !stated.limits(about, link).all().isEmpty();
        if (!stated.meets(link.target(), targets)
            && (needsCall
                || !stated.meets(link.target(), List.copyOf(service.dependencies().keySet())))) {
          file.warn(
              link.at(),
              "This fact is left out: here the %s %s cannot call %s.",
              model.word,
              Shown.name(service.name),
              Shown.name(link.target()));
        }
      }
    }
  }
}
