package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Joins what manifests and traces or metrics say into one draft, whose names are valid in a
 * scenario.
 */
final class Merge {
  /** Words that one source adds to a name and another leaves out. */
  private static final Pattern DECORATION =
      Pattern.compile("(service|svc|server|srv|deployment|app)$");

  private final Draft deployed;
  private final Draft traced;
  private final Draft merged = new Draft();
  private final Names names = new Names();

  /** The merged names by those of each source. */
  private final Map<String, String> ofDeployed = new LinkedHashMap<>();

  private final Map<String, String> ofGroups = new LinkedHashMap<>();
  private final Map<String, String> ofTraced = new LinkedHashMap<>();

  Merge(Draft deployed, Draft traced) {
    this.deployed = deployed;
    this.traced = traced;
    merged.measuredBy = traced.measuredBy;
    deployed.services.keySet().forEach(name -> ofDeployed.put(name, fresh(name)));
    deployed.groups.values().forEach(this::addGroup);
    deployed.services.values().forEach(this::addDeployed);
    deployed.callsTo.forEach((target, keys) -> merged.callsTo.put(deployedName(target), keys));
    match();
    traced.services.values().forEach(this::addTraced);
    deployed.entries.forEach(entry -> addEntry(entry, deployedName(entry.target())));
    traced.entries.forEach(entry -> addEntry(entry, tracedName(entry.target())));
    deployed.unusedEntries.forEach(
        entry ->
            merged.unusedEntries.add(
                new Draft.Entry(deployedName(entry.target()), null, null, entry.origin())));
    deployed.leftOut.forEach(name -> merged.leftOut.add(Names.plain(name, name)));
    merged.network.merge(traced.network);
    noteRealNames();
    merged.unemulatedFailures.addAll(deployed.unemulatedFailures);
    merged.invalid.addAll(deployed.invalid);
    merged.notes.addAll(deployed.notes);
    merged.notes.addAll(traced.notes);
  }

  private void noteRealNames() {
    List<String> pairs =
        merged.services.values().stream()
            .filter(service -> service.realName != null)
            .map(service -> service.realName + " is " + service.name)
            .toList();
    if (!pairs.isEmpty()) {
      merged.note(
          "", "Names in a scenario have only a to z, digits and hyphens: %s.", Shown.names(pairs));
    }
  }

  Draft draft() {
    return merged;
  }

  /** The merged name of a service of the traces. */
  String tracedName(String name) {
    return Objects.requireNonNull(ofTraced.get(name), name);
  }

  private String deployedName(String name) {
    return ofGroups.getOrDefault(name, ofDeployed.getOrDefault(name, name));
  }

  /** Whether a service of the traces is one of the manifests. */
  boolean isDeployed(String name) {
    return ofDeployed.containsValue(tracedName(name)) || ofGroups.containsValue(tracedName(name));
  }

  /** The nearest name that a scenario may have. */
  static String valid(String name) {
    String plain = Names.plain(name, "unnamed");
    return plain.matches("[0-9]+") ? "service-" + plain : plain;
  }

  private String fresh(String name) {
    return names.unique(valid(name));
  }

  private static @Nullable Shown realName(Service given) {
    return given.name.chars().allMatch(character -> character < 128)
        ? null
        : Shown.name(given.name);
  }

  /** Only servers can share a Service; for others, its first workload stands for all. */
  private void addGroup(Draft.Group group) {
    List<String> members =
        group.members().stream().map(member -> ofDeployed.getOrDefault(member, member)).toList();
    if (group.members().stream()
        .allMatch(member -> deployed.service(member).role() == Role.SERVER)) {
      String name = fresh(group.name());
      ofGroups.put(group.name(), name);
      Keys keys = new Keys();
      group
          .keys()
          .all()
          .forEach(
              (key, setting) ->
                  keys.put(key, renamed(setting.value(), group.members()), setting.origin()));
      merged.groups.put(name, new Draft.Group(name, members, group.origin(), keys));
    } else {
      ofGroups.put(group.name(), members.get(0));
      merged.note(
          Draft.Note.Kind.GAP,
          group.origin().detail(),
          "The Service %s selects several stores. Its calls all go to %s.",
          Shown.name(group.name()),
          Shown.name(members.get(0)));
    }
  }

  private Object renamed(Object value, List<String> members) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> renamed = new LinkedHashMap<>();
      map.forEach((key, inner) -> renamed.put(renamed(key, members), renamed(inner, members)));
      return renamed;
    }
    if (value instanceof List<?> list) {
      return list.stream().map(item -> renamed(item, members)).toList();
    }
    for (String member : members) {
      if (Shown.name(member).equals(value)) {
        return Shown.name(ofDeployed.getOrDefault(member, member));
      }
    }
    return value;
  }

  private void addDeployed(Service given) {
    Service service = merged.service(ofDeployed.getOrDefault(given.name, given.name));
    given.evidence().forEach(one -> service.report(one.renamed(this::deployedName)));
    service.realName = realName(given);
    service.isInCluster = given.isInCluster;
    service.real = given.real;
    service.declaration = given.declaration;
    service.proxy = given.proxy == null ? null : given.proxy.renamed(this::deployedName);
    service.isExternal = given.isExternal;
    service.slots = given.slots;
    service.omitsReplicas = given.omitsReplicas;
    given.guards.forEach((name, keys) -> service.guard(name).merge(keys));
    given.serverRoutes.forEach(
        one -> service.serverRoutes.add(one.withTarget(deployedName(Proxies.target(one)))));
    service.aliases.addAll(given.aliases);
    service.mayBeAbsent = given.mayBeAbsent;
    service.isMadeUp = given.isMadeUp;
    service.isDoubtfulWorker = given.isDoubtfulWorker;
    service.clues = given.clues.renamed(this::deployedName);
    service.deployment.merge(given.deployment);
    service.config.merge(given.config);
  }

  /**
   * Tries the stricter rules first, and gives each deployed service to one traced service at most.
   */
  private void match() {
    Map<String, Set<String>> candidates = new LinkedHashMap<>();
    deployed
        .services
        .values()
        .forEach(service -> candidates.put(ofDeployed.get(service.name), namesOf(service)));
    ofGroups.forEach(
        (name, group) ->
            candidates.merge(
                group,
                new LinkedHashSet<>(List.of(name)),
                (all, one) -> {
                  all.addAll(one);
                  return all;
                }));
    matchBy(
        candidates,
        (service, candidate) -> candidate.getKey().equals(Names.plain(service.name, "")));
    matchBy(
        candidates,
        (service, candidate) ->
            meet(namesOf(service), qualified(candidate.getValue()), name -> name)
                && isSameKind(service, candidate.getKey()));
    matchBy(
        candidates,
        (service, candidate) -> meet(Set.of(service.name), candidate.getValue(), Merge::letters));
    matchBy(
        candidates,
        (service, candidate) ->
            meet(namesOf(service), candidate.getValue(), Merge::letters)
                && isSameKind(service, candidate.getKey()));
    matchBy(
        candidates,
        (service, candidate) ->
            meet(Set.of(service.name), candidate.getValue(), Merge::stem)
                && isSameKind(service, candidate.getKey()));
    matchBy(
        candidates,
        (service, candidate) ->
            hasReleasePrefix(candidate.getKey(), Names.plain(service.name, "-"))
                && isSameKind(service, candidate.getKey()));
    matchBy(candidates, this::isSameStore);
    List<String> unmatched = new ArrayList<>();
    for (Service service : traced.services.values()) {
      if (!ofTraced.containsKey(service.name)) {
        ofTraced.put(service.name, fresh(service.name));
        unmatched.add(tracedName(service.name));
      } else if (!tracedName(service.name).equals(Names.plain(service.name, ""))) {
        merged.note(
            "",
            "The %s' %s is taken for %s.",
            traced.measuredBy,
            Shown.name(service.name),
            Shown.name(tracedName(service.name)));
      }
    }
    if (!deployed.services.isEmpty() && !unmatched.isEmpty()) {
      merged.note(
          Draft.Note.Kind.GAP,
          "",
          "Only the %s name %s. Replicas and resources are assumptions there.",
          traced.measuredBy,
          Shown.names(unmatched));
    }
  }

  private void matchBy(
      Map<String, Set<String>> candidates,
      BiPredicate<Service, Map.Entry<String, Set<String>>> rule) {
    for (Service service : traced.services.values()) {
      if (!ofTraced.containsKey(service.name)) {
        List<String> found =
            candidates.entrySet().stream()
                .filter(candidate -> rule.test(service, candidate))
                .map(Map.Entry::getKey)
                .toList();
        List<String> groups = found.stream().filter(merged.groups::containsKey).toList();
        List<String> best = groups.isEmpty() ? found : groups;
        if (best.size() == 1) {
          ofTraced.put(service.name, best.get(0));
          candidates.remove(best.get(0));
        }
      }
    }
  }

  /** Whether a name is another after a prefix that most workloads have, as a Helm release gives. */
  private boolean hasReleasePrefix(String deployedName, String name) {
    if (!deployedName.endsWith("-" + name)) {
      return false;
    }
    String prefix = deployedName.substring(0, deployedName.length() - name.length());
    return ofDeployed.values().stream().filter(other -> other.startsWith(prefix)).count()
        > Math.max(1, ofDeployed.size() / 2);
  }

  private boolean isSameKind(Service service, String candidate) {
    Service other = merged.services.get(candidate);
    return (other == null || other.role() == Role.WORKER ? Role.SERVER : other.role())
        == service.role();
  }

  /** Whether a traced store is of the same product as one that its callers are configured with. */
  private boolean isSameStore(Service store, Map.Entry<String, Set<String>> candidate) {
    Service other = merged.services.get(candidate.getKey());
    if (other == null || store.product() == null || !store.product().equals(other.product())) {
      return false;
    }
    return traced.services.values().stream()
        .filter(
            caller ->
                ofTraced.containsKey(caller.name)
                    && Calls.of(caller).anyMatch(call -> call.target().equals(store.name)))
        .map(caller -> merged.services.get(tracedName(caller.name)))
        .anyMatch(caller -> caller != null && caller.dependencies().containsKey(other.name));
  }

  private static Set<String> namesOf(Service service) {
    Set<String> all = new LinkedHashSet<>(service.aliases);
    all.add(service.name);
    return all;
  }

  /** Each name of a workload, such as that of its Service, with the workload's namespace. */
  private static Set<String> qualified(Set<String> names) {
    Set<String> qualified = new LinkedHashSet<>();
    for (String dotted : names) {
      int dot = dotted.indexOf('.');
      if (dot > 0) {
        names.forEach(name -> qualified.add(name + dotted.substring(dot)));
      }
    }
    return qualified;
  }

  private static boolean meet(Set<String> some, Set<String> others, UnaryOperator<String> form) {
    return some.stream()
        .map(form)
        .anyMatch(one -> !one.isEmpty() && others.stream().map(form).anyMatch(one::equals));
  }

  private static String letters(String name) {
    return Names.plain(name, "").replace("-", "");
  }

  private static String stem(String name) {
    return DECORATION.matcher(letters(name)).replaceFirst("");
  }

  private void addTraced(Service given) {
    String name = tracedName(given.name);
    Draft.Group group = merged.groups.get(name);
    List<String> members = group == null ? List.of(name) : group.members();
    List<String> seen = members.stream().filter(given.aliases::contains).toList();
    if (!seen.isEmpty() && seen.size() < members.size()) {
      merged.note(
          Draft.Note.Kind.GAP,
          "",
          "Of %s, the traces show only %s. The other versions make no calls here.",
          Shown.name(name),
          Shown.names(seen));
    }
    for (String member : seen.isEmpty() ? members : seen) {
      boolean isNew = !merged.services.containsKey(member);
      Service service = merged.service(member);
      if (isNew) {
        service.realName = realName(given);
      }
      if (isNew || (service.role() == Role.WORKER && given.role().isStore())) {
        given.decisions().identity().forEach(service::report);
        service.isExternal = given.isExternal;
      }
      // TracedQueues decides by the traces whether it is a worker.
      if (service.role() == Role.WORKER) {
        service.emulateAs(Role.SERVER);
      }
      addEvidence(given, service);
      service.deployment.merge(given.deployment);
      int replicas = Calls.behind(merged, name).stream().mapToInt(Placement::replicas).sum();
      service.config.merge(forEachOf(replicas, given.config));
      for (Operation operation : given.operations) {
        if (service.operations.stream().noneMatch(known -> known.path().equals(operation.path()))) {
          service.operations.add(
              new Operation(
                  operation.path(),
                  new Keys().merge(operation.keys()),
                  renamed(operation.calls())));
        }
      }
    }
  }

  /** Passes on what the traces say about a service's code. */
  private void addEvidence(Service given, Service service) {
    service.hasSpans |= !given.isExternal;
    service.scopes.addAll(given.scopes);
    service.untimedTargets.addAll(given.untimedTargets);
    given.callScopes.forEach(
        (target, scopes) ->
            service
                .callScopes
                .computeIfAbsent(tracedName(target), unused -> new LinkedHashSet<>())
                .addAll(scopes));
    service.runtime = service.runtime == null ? given.runtime : service.runtime;
    if (service.tracedCommand.isEmpty()) {
      service.tracedCommand.addAll(given.tracedCommand);
    }
    service.nonIdempotentPaths.addAll(given.nonIdempotentPaths);
  }

  /** Divides the threads and cores that were measured for all replicas together. */
  private static Keys forEachOf(int replicas, Keys config) {
    Keys each = new Keys().merge(config);
    config
        .all()
        .forEach(
            (key, setting) -> {
              if (replicas > 1
                  && setting.origin() instanceof Origin.Measured measured
                  && measured.isOfAllReplicas()
                  && setting.value() instanceof Number all) {
                double share = all.doubleValue() / replicas;
                each.put(key, Math.max(1, Math.round(share)), setting.origin());
              }
            });
    return each;
  }

  private List<Call> renamed(List<Call> calls) {
    List<Call> renamed = new ArrayList<>();
    calls.forEach(
        call ->
            renamed.add(
                new Call(
                    tracedName(call.target()),
                    call.path(),
                    call.origin(),
                    new Keys().merge(call.keys()),
                    renamed(call.then()))));
    return renamed;
  }

  private void addEntry(Draft.Entry entry, String target) {
    merged.entries.add(new Draft.Entry(target, entry.path(), entry.perSecond(), entry.origin()));
  }
}
