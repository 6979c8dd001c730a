package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Evidence;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.stack.StackTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Fills in, as guesses, the operations and sizes that no file gives. */
final class Gaps {
  /** The path of the one operation that a service without traces gets. */
  static final String REQUEST = "/request";

  /** The path of an operation that makes no calls; it ends a circle of services. */
  static final String CALLBACK = "/callback";

  /** The path of an operation with the configured calls that no trace shows. */
  private static final String UNTRACED = "/untraced";

  /** The path of an operation whose time is part of its caller's own. */
  private static final String UNTIMED = "/untimed";

  /** Requests that one guessed request may cause; beyond it, callees make no further calls. */
  private static final int MAX_VISITS = 50;

  /** The key of a deployment whose nodes serve only their own pods. */
  static final String TRAFFIC_POLICY = "externalTrafficPolicy";

  private static final Origin OWN_TIME = Origin.guessed("a small request; traces would measure it");

  private final Draft draft;
  private final Set<String> traced = new LinkedHashSet<>();
  private final Set<String> open = new LinkedHashSet<>();
  private final Map<String, Integer> visits = new TreeMap<>();

  private final StatedCalls stated;

  private Gaps(Draft draft, StatedCalls stated) {
    this.stated = stated;
    this.draft = draft;
  }

  /** Gives each service the operations that its callers need. */
  static void fillOperations(Draft draft, StackTable table, StatedCalls stated) {
    Proxies.settle(draft);
    Poolers.settle(draft, table);
    Queues.settle(draft, table);
    Gaps gaps = new Gaps(draft, stated);
    List<Service> services = List.copyOf(draft.services.values());
    services.stream()
        .filter(service -> !service.operations.isEmpty())
        .forEach(service -> gaps.traced.add(service.name));

    draft.groups.keySet().forEach(group -> gaps.equalize(Calls.behind(draft, group)));
    // Circles are cut at the call that leads back towards the users.
    draft.entries.forEach(entry -> Calls.behind(draft, entry.target()).forEach(gaps::fill));
    services.stream().filter(service -> !isCalled(draft, service)).forEach(gaps::fill);
    services.forEach(gaps::fill);
    stated.apply();
    draft.groups.keySet().forEach(group -> gaps.equalize(Calls.behind(draft, group)));
    Messaging.settle(draft, table);
    noteAssumedServers(draft);
  }

  /** Others may only wait for the start of a worker, as with depends_on. */
  private static void noteAssumedServers(Draft draft) {
    Map<String, Boolean> onlyHinted = new TreeMap<>();
    for (Service caller : draft.services.values()) {
      caller
          .decisions()
          .calls()
          .forEach(
              (target, call) ->
                  onlyHinted.merge(target, call.strength().isWeak(), Boolean::logicalAnd));
    }
    List<String> names =
        draft.services.values().stream()
            .filter(one -> onlyHinted.getOrDefault(one.name, false))
            .filter(
                one ->
                    one.role() == Role.SERVER
                        && !one.isExternal
                        && !one.hasSpans
                        && one.proxy == null)
            .filter(one -> one.decisions().roleEvidence().strength().isWeak())
            .filter(
                one ->
                    one.evidence().stream().map(Evidence::claim).noneMatch(Claim.serves()::equals))
            .map(one -> one.name)
            .toList();
    if (!names.isEmpty()) {
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "Assumed to be servers, though they may be workers, until you state their `kind` in .cascade/system.yaml: %s.",
          Shown.names(names));
    }
  }

  static boolean isCalled(Draft draft, Service service) {
    return draft.services.values().stream()
        .anyMatch(caller -> Calls.callees(draft, caller).contains(service.name));
  }

  private void fill(Service service) {
    if (visits.putIfAbsent(service.name, 1) != null) {
      return;
    }
    if (service.proxy != null || service.role() == Role.POOLER) {
      service
          .dependencies()
          .keySet()
          .forEach(name -> Calls.behind(draft, name).forEach(this::fill));
      return;
    }
    open.add(service.name);
    if (traced.contains(service.name)) {
      addUntracedCalls(service);
    } else if (!service.role().isStore()) {
      List<Call> calls = new ArrayList<>();
      service.operations.add(
          new Operation(REQUEST, service.isExternal ? outsideTime(service) : ownTime(), calls));

      service
          .dependencies()
          .forEach(
              (target, origin) -> {
                if (service.source == null
                    || !isQueue(target)
                    || mayPublish(service, draft.service(target))) {
                  call(service, target, origin).ifPresent(calls::add);
                }
              });
    } else {
      if (service.role() == Role.DATABASE) {
        service.operations.add(new Operation("/query", ownTime(), List.of()));
      }
      if (!service.dependencies().isEmpty()) {
        draft.note(
            service.dependencies().values().iterator().next().detail(),
            "Left out: the calls of %s to %s. Stores and brokers make no calls here.",
            Shown.name(service.name),
            Shown.names(service.dependencies().keySet()));
        service.disconnect(any -> true);
      }
    }
    open.remove(service.name);
  }

  private static Keys outsideTime(Service api) {
    Object near = Keys.map("p50", "5ms", "p99", "25ms");
    Object far = Keys.map("p50", "100ms", "p99", "500ms");
    return isFar(api)
        ? new Keys()
            .put(
                "hold",
                new Keys.Guess(
                    "hold", far, List.of(near, Keys.map("p50", "300ms", "p99", "1500ms"))),
                Origin.guessed("an API across the internet; traces would measure it"))
        : new Keys()
            .put(
                "hold",
                new Keys.Guess("hold", near, List.of(far)),
                Origin.guessed("a quick API nearby; traces would measure it"));
  }

  /** Whether a service is a server outside the files and outside their cluster. */
  static boolean isFar(Service service) {
    return service.isExternal && !service.mayBeAbsent && service.role() == Role.SERVER;
  }

  static Keys ownTime() {
    return new Keys().put("cpu", Keys.map("p50", "1ms", "p99", "5ms"), OWN_TIME);
  }

  private Optional<Call> call(Service caller, String target, Origin origin) {
    List<Service> callees = Calls.behind(draft, target);
    if (callees.isEmpty() || callees.contains(caller)) {
      return Optional.empty();
    }
    boolean isCircle = callees.stream().anyMatch(callee -> open.contains(callee.name));
    callees.forEach(this::fill);
    Service first = callees.get(0);
    int more =
        callees.stream().mapToInt(callee -> visits.getOrDefault(callee.name, 1)).max().orElse(1);
    String path = mainPath(Poolers.behind(draft, first));
    // A traced operation may lead back to the caller, which this search does not follow.
    boolean mayReturn =
        traced.contains(first.name)
            && Calls.of(first).findAny().isPresent()
            && traced.contains(caller.name);
    boolean mayFeedItself =
        caller.role() == Role.WORKER
            && !isQueue(target)
            && callees.stream().anyMatch(this::publishes);
    if (isCircle
        || mayReturn
        || mayFeedItself
        || (more > 1 && visits.getOrDefault(caller.name, 1) + more > MAX_VISITS)) {
      path = CALLBACK;
      more = 1;
      callees.forEach(callee -> add(callee, new Operation(CALLBACK, ownTime(), List.of())));
    }
    visits.merge(caller.name, more, Integer::sum);
    return Optional.of(new Call(target, path, origin, new Keys(), List.of()));
  }

  /** A worker sends a message for each job, unless that would come back to it for ever. */
  private boolean mayPublish(Service worker, Service queue) {
    Set<Service> fed = new LinkedHashSet<>(List.of(queue));
    for (int known = 0; known < fed.size(); ) {
      known = fed.size();
      fed.addAll(
          Calls.reachedFrom(
              draft, fed.stream().flatMap(one -> Queues.workersOf(draft, one).stream()).toList()));
    }
    if (fed.contains(worker) && !queue.equals(worker.source)) {
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "Left out: the messages from %s to %s, which could come back to it.",
          Shown.name(worker.name),
          Shown.name(queue.name));
    }
    return !fed.contains(worker);
  }

  private boolean isQueue(String name) {
    return draft.services.containsKey(name) && Model.of(draft.service(name)).holdsMessages();
  }

  /** Whether a service may send a message to a queue, itself or through others. */
  private boolean publishes(Service service) {
    return Calls.reachedFrom(draft, List.of(service)).stream()
        .anyMatch(reached -> isQueue(reached.name));
  }

  /** The path that a caller without traces asks for. */
  static String mainPath(Service service) {
    if (!service.operations.isEmpty()) {
      return service.operations.get(0).path();
    }
    return switch (Model.of(service)) {
      case CACHE -> "/get";
      case BROKER -> "/" + Queues.topicsOf(service).get(0);
      default -> "/";
    };
  }

  /**
   * If the caller has no spans, or no store of a kind has, the callee's time is part of the
   * caller's own: each operation gets a call that costs nothing. Other calls would have shown in
   * the traces, and get no load.
   */
  private void addUntracedCalls(Service service) {
    Set<String> seen =
        Calls.of(service)
            .flatMap(call -> Calls.behind(draft, call.target()).stream())
            .map(callee -> callee.name)
            .collect(Collectors.toSet());
    List<Operation> operations = List.copyOf(service.operations);
    List<Call> rare = new ArrayList<>();
    service
        .dependencies()
        .forEach(
            (target, origin) -> {
              List<Service> callees = Calls.behind(draft, target);
              if (callees.isEmpty()
                  || callees.contains(service.source)
                  || stated.isOfPaths(service, target)
                  || callees.stream().anyMatch(callee -> seen.contains(callee.name))) {
                return;
              }
              Service callee = Poolers.behind(draft, callees.get(0));
              boolean isStore = callee.role() == Role.DATABASE || callee.role() == Role.CACHE;
              boolean isHidden =
                  !service.hasSpans
                      || service.untimedTargets.contains(target)
                      || (isStore
                          && traced.stream()
                              .noneMatch(name -> draft.service(name).role() == callee.role()));
              if (isHidden) {
                callees.forEach(this::fill);
                String path = mainPath(callee);
                if (!callee.operations.isEmpty()) {
                  path = callee.role() == Role.DATABASE ? UNTRACED : UNTIMED;
                  for (Service one : callees) {
                    add(Poolers.behind(draft, one), new Operation(path, new Keys(), List.of()));
                  }
                }
                for (Operation operation : operations) {
                  if (!isStandIn(operation)) {
                    operation.calls().add(new Call(target, path, origin, untimedKeys(), List.of()));
                  }
                }
                draft.note(
                    Draft.Note.Kind.GAP,
                    origin.detail(),
                    "No %s shows %s call %s. One call per request is assumed.",
                    evidence(),
                    Shown.name(service.name),
                    Shown.name(target));
              } else {
                call(service, target, origin).ifPresent(rare::add);
                draft.note(
                    Draft.Note.Kind.GAP,
                    origin.detail(),
                    "No %s shows %s call %s. The call is in its endpoint %s, which gets no load.",
                    evidence(),
                    Shown.name(service.name),
                    Shown.name(target),
                    UNTRACED);
              }
            });
    if (!rare.isEmpty()) {
      add(service, new Operation(UNTRACED, ownTime(), rare));
    }
  }

  /** Whether an operation only ends a call, and makes none. */
  static boolean isStandIn(Operation operation) {
    return operation.path().equals(UNTIMED) || operation.path().equals(CALLBACK);
  }

  /** Metrics show paths, but not which of them make such a call. */
  private Keys untimedKeys() {
    return draft.measuredBy.equals("traces")
        ? new Keys()
        : new Keys()
            .put(
                "share",
                new Keys.Guess("share-of-untimed", "100%", List.of("0%")),
                Origin.guessed("each request makes the calls that no metric times"));
  }

  private String evidence() {
    return draft.measuredBy.equals("traces") ? "trace" : "metric";
  }

  /** Each member of a group must answer whatever is asked of the group. */
  private void equalize(List<Service> members) {
    for (Service member : members) {
      for (Service other : members) {
        for (Operation operation : List.copyOf(other.operations)) {
          add(member, new Operation(operation.path(), ownTime(), List.of()));
        }
      }
    }
  }

  /** Gives a server without traces its operation under one more path. */
  static void alsoServe(Service server, String path) {
    alsoServe(server, mainPath(server), path);
  }

  /** The same for the operation at a known path; false if there is none. */
  static boolean alsoServe(Service server, String known, String path) {
    Optional<Operation> found =
        server.operations.stream().filter(one -> one.path().equals(known)).findFirst();
    found.ifPresent(one -> add(server, new Operation(path, one.keys(), one.calls())));
    return found.isPresent();
  }

  static void add(Service service, Operation operation) {
    if (service.operations.stream().noneMatch(known -> known.path().equals(operation.path()))) {
      service.operations.add(operation);
    }
  }

  /**
   * Gives each service its replicas, and a database room for its load.
   *
   * @param busyThreads the mean number of requests in each service at the scenario's load
   */
  static void fillSettings(Draft draft, Function<Service, Double> busyThreads) {
    for (Service service : draft.services.values()) {
      service.deployment.merge(
          new Keys().put("replicas", 1, Origin.guessed("no file gives their number")));
      // Four times the mean leaves room for bursts.
      long needed =
          (long) Math.ceil(4 * busyThreads.apply(service) / Placement.replicas(service) / 100)
              * 100;
      Origin forLoad = Origin.guessed("four times what the traced load needs");
      Keys guesses = new Keys();
      leaveOutUnfit(draft, service);
      settleTrafficPolicy(draft, service);
      switch (Model.of(service)) {
        case DATABASE -> {
          service.config.remove("queue");
          Keys.Setting threads = service.config.remove("threads");
          if (threads != null) {
            guesses
                .put("maxConnections", threads.value(), threads.origin())
                .put(
                    "queue",
                    Keys.map("capacity", 1000),
                    Origin.guessed("queries that wait for a connection"));
          } else if (needed > 100) {
            guesses.put("maxConnections", needed, forLoad);
          }
        }
        case SERVICE -> {
          if (service.role() == Role.SCHEDULED) {
            guesses
                .put("jobs.name", "run", Origin.STRUCTURE)
                .put("jobs.every", "1m", Origin.guessed("the schedule is in the code"))
                .merge(Assumptions.firstRun(service))
                .put("jobs.path", REQUEST, Origin.STRUCTURE);
          }
        }
        case WORKER, CONSUMER, BALANCER, CACHE, POOLER, QUEUE, BROKER -> {}
      }
      service.config.merge(guesses);
    }
  }

  /** The cloud's balancer finds the nodes with pods by a request, which only a server answers. */
  private static void settleTrafficPolicy(Draft draft, Service service) {
    Keys.Setting policy = service.deployment.get(TRAFFIC_POLICY);
    if (policy == null) {
      return;
    }
    boolean isServer = Model.of(service) == Model.SERVICE;
    if (!isServer) {
      service.deployment.remove(TRAFFIC_POLICY);
    }
    draft.note(
        Draft.Note.Kind.GAP,
        policy.origin().detail(),
        isServer
            ? "The balancer of %s checks its pods here, not kube-proxy, so overload can take a node out."
            : "Left out: the externalTrafficPolicy of %s.",
        Shown.name(service.name));
  }

  /** Databases do not scale by themselves here, and a queue is one broker. */
  private static void leaveOutUnfit(Draft draft, Service service) {
    Model model = Model.of(service);
    Keys.Setting autoscaler =
        model == Model.DATABASE || model.holdsMessages() ? service.deployment.remove("hpa") : null;
    if (autoscaler != null) {
      draft.note(
          Draft.Note.Kind.GAP,
          autoscaler.origin().detail(),
          "Left out: the autoscaler of %s.",
          Shown.name(service.name));
    }
    Keys.Setting replicas = service.deployment.get("replicas");
    if (replicas != null
        && ((Placement.replicas(service) > 1 && (model == Model.QUEUE || model == Model.DATABASE))
            || (model.holdsMessages() && service.isInCluster))) {
      draft.note(
          model == Model.QUEUE && Placement.replicas(service) > 1
              ? Draft.Note.Kind.GAP
              : Draft.Note.Kind.DETAIL,
          replicas.origin().detail(),
          model == Model.BROKER
              ? "%s runs on hosts of its own; its resources, probes and budgets are left out."
              : model == Model.QUEUE
                  ? "%s becomes one queue outside the cluster; its replicas and probes are left out."
                  : "%s becomes a primary with replicas on hosts of their own; its probes and budgets are left out.",
          Shown.name(service.name));
    }
  }
}
