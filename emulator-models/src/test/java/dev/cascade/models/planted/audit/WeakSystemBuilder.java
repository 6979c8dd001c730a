package dev.cascade.models.planted.audit;

import static dev.cascade.models.planted.audit.Blueprint.call;

import dev.cascade.models.planted.Dice;
import dev.cascade.models.planted.audit.Blueprint.Service;
import dev.cascade.models.planted.audit.Weakness.Mechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Draws a system: a front end, one main path with a weakness, and six to eight minor paths with a
 * single point of failure each. Consecutive seeds go through all mechanisms.
 */
final class WeakSystemBuilder {
  private static final String LIGHT = "cpu: {p50: 3ms, p99: 12ms}";
  private static final String SERVICES =
      "ads audio avatars badges billing catalog coupons fraud geo invoices ledger loyalty maps media"
          + " notes orders photos prices quotes ranking ratings reviews routes search sessions"
          + " shipping stock tags tax tickets wallet weather";
  private static final String PATHS =
      "about account basket compare contact deals export feed gifts help history inbox offers"
          + " profile returns settings status wishes";

  /** The second weaknesses of pairs; they need no store, so they fit beside any first one. */
  private static final List<Mechanism> SECONDS =
      List.of(Mechanism.SHARED_THREADS, Mechanism.RETRY_STORM, Mechanism.COSTLY_FALLBACK);

  /** The calls that a replica serves within the timeout of a retry storm, at least. */
  private static final int STORM_QUEUE = 15;

  private final long seed;
  private final boolean isWeak;
  private final Dice dice;
  private final Mechanism mechanism;
  private final Blueprint system;
  private final Service front;
  private final String entrance;
  private final List<String> serviceNames = new ArrayList<>(List.of(SERVICES.split(" ")));
  private final List<String> pathNames = new ArrayList<>(List.of(PATHS.split(" ")));

  private String frontCheck = "/health";
  private int warmup = 10;

  /** Makes the same draws with and without the weakness. */
  WeakSystemBuilder(long seed, boolean isWeak) {
    this.seed = seed;
    this.isWeak = isWeak;
    dice = new Dice(seed);
    List<Mechanism> mechanisms = List.of(Mechanism.values());
    mechanism = mechanisms.get(Math.floorMod(seed, mechanisms.size()));
    system =
        new Blueprint(
            dice.percent(45) || mechanism == Mechanism.LIVENESS_UNDER_LOAD, dice.percent(50));
    front = system.service(dice.oneOf(List.of("web", "gateway", "portal")), dice.between(2, 3));
    boolean hasBalancer =
        !system.onKubernetes && (dice.percent(50) || mechanism == Mechanism.DEEP_READINESS);
    entrance = hasBalancer ? "lb" : system.target(front.name);
  }

  /** Two weaknesses and no minor paths. Consecutive seeds go through all pairings. */
  WeakSystem buildPair() {
    Mechanism second = SECONDS.get(Math.floorMod(seed / Mechanism.values().length, SECONDS.size()));
    Weakness planted = plant(dice.between(9, 12));
    boolean isFrontSound = front.threads == Blueprint.AMPLE_THREADS;
    // With fewer threads, the front end cannot queue enough calls for any to time out.
    boolean admitsStorm = front.threads * front.replicas > STORM_QUEUE;
    Weakness other =
        second == Mechanism.RETRY_STORM && admitsStorm
            ? retryStorm(dice.between(4, 6))
            : second == Mechanism.SHARED_THREADS && isFrontSound
                ? entryThreads(planted.victim())
                : costlyFallback(backEnd(2), dice.between(4, 6));
    return finish(planted, other, List.of(), List.of());
  }

  WeakSystem build() {
    List<Blow> singlePoints = new ArrayList<>();
    List<String> minorPaths = new ArrayList<>();
    int minors = dice.between(6, 8);
    int before = dice.between(0, minors);
    while (minorPaths.size() < before) {
      minorPaths.add(minorPath(singlePoints));
    }
    Weakness planted = plant(dice.between(9, 12));
    while (minorPaths.size() < minors) {
      minorPaths.add(minorPath(singlePoints));
    }
    Weakness smaller = null;
    if (dice.percent(40) && (mechanism.isMetastable() || mechanism.spreads())) {
      smaller = mechanism.isMetastable() ? retryStorm(2) : sharedThreads(backEnd(1), 1, 2);
    }
    return finish(planted, smaller, singlePoints, minorPaths);
  }

  private WeakSystem finish(
      Weakness planted,
      @Nullable Weakness smaller,
      List<Blow> singlePoints,
      List<String> minorPaths) {
    if (system.onKubernetes) {
      front.podSettings.add("nodePorts: [30080]");
      front.podSettings.add("readiness: {path: %s, period: 5s}".formatted(frontCheck));
    } else if (entrance.equals("lb")) {
      system.entry(
          "lb",
          "balancer",
          "target: %s, healthyPanicThreshold: 0%%, healthCheck: {path: %s}"
              .formatted(front.name, frontCheck));
    }
    // Only a property says that the slow answers after one fault of a pair are harmless.
    boolean hasProperties = dice.percent(40) || mechanism == Mechanism.PAIR;
    String spec =
        "seed: %s\nwarmup: %ss\n".formatted(seed, warmup)
            + system.yaml()
            + (hasProperties ? properties() : "");
    return new WeakSystem(
        seed, spec, planted, smaller, singlePoints, minorPaths, system.targets, system.loadNames);
  }

  private Weakness plant(int rate) {
    return switch (mechanism) {
      case RETRY_STORM -> retryStorm(rate);
      case SHARED_THREADS -> sharedThreads(frontOrBackEnd(), rate, dice.between(3, 4));
      case COLD_CACHE -> coldCache(rate);
      case POOL_IN_TRANSACTION -> poolInTransaction(rate);
      case DEEP_READINESS -> deepReadiness(rate);
      case LIVENESS_UNDER_LOAD -> livenessUnderLoad(rate);
      case GRAY_REPLICA -> grayReplica(rate);
      case PAIR -> dice.percent(50) ? timeoutsThatAddUp(rate) : bulkheadsThatAddUp(rate);
      case COSTLY_FALLBACK -> costlyFallback(frontOrBackEnd(), rate);
    };
  }

  /** One request a second, to one service or a chain of two, of which the last has one replica. */
  private String minorPath(List<Blow> singlePoints) {
    String path = dice.take(pathNames);
    Service single = leaf(1);
    String call = call(single.name, "get", "timeout: %sms".formatted(100 * dice.between(3, 6)));
    if (dice.percent(20)) {
      call = call(backEnd(2).serve(path, LIGHT, call).name, path, "timeout: 800ms");
    }
    front.serve(path, LIGHT, call);
    singlePoints.add(Blow.of("crash", system.target(single.name), ""));
    return load(path, 1, "timeout: 3s");
  }

  /** A server is 50 to 60 % busy, so four attempts a request overload it for good. */
  private Weakness retryStorm(int rate) {
    String path = dice.take(pathNames);
    Service server = backEnd(dice.between(1, 2));
    int millis = 10 * dice.between(50, 60) * server.replicas / rate;
    int timeout = Math.max(1000, STORM_QUEUE * millis);
    server.threads = 1;
    server.queue = 2 * timeout / millis;
    server.serve(path, "cpu: %sms".formatted(millis));
    String patience = "timeout: %sms".formatted(timeout) + (isWeak ? ", retries: {max: 3}" : "");
    boolean usersRetry = dice.percent(40);
    front.serve(path, LIGHT, call(server.name, path, usersRetry ? "timeout: 30s" : patience));
    return new Weakness(
        Mechanism.RETRY_STORM,
        List.of(front.name),
        load(path, rate, usersRetry ? patience : "timeout: %sms".formatted(5 * timeout)),
        List.of(Blow.of("pause", system.target(server.name), "")));
  }

  /** The database bears a third of the load, and answers too late to refill the cache. */
  private Weakness coldCache(int rate) {
    String path = dice.take(pathNames);
    String cache = dice.oneOf(List.of("redis", "memcached"));
    system.entry(cache, "cache", "maxMemory: 64Mi");
    system.entry(
        "db",
        "database",
        "cores: %s, maxConnections: 60, queries: [{name: get, path: /get, cpu: %sms}]"
            .formatted(isWeak ? 1 : 8, 3000 / rate));
    String read = "timeout: 1s, cache: {target: %s, timeout: 200ms}".formatted(cache);
    route(frontOrBackEnd(), path, LIGHT, call("db", "get", read));
    // The load rises slowly at first, so that the cache fills.
    warmup = 60;
    addLoad(
        path,
        ("executor: ramping-arrival-rate, startRate: 0.5/s, timeout: 3s, keys: {count: %s},"
                + " stages: [{target: 2/s, duration: 30s}, {target: %s/s, duration: 25s}]")
            .formatted(dice.between(20, 30), rate));
    return new Weakness(
        mechanism, List.of(front.name), "/" + path, List.of(Blow.of("crash", cache, "")));
  }

  /** Calls that wait 3 to 4 s take all threads, and the time-out is 8 s or more. */
  private Weakness sharedThreads(Service server, int rate, int culpritRate) {
    Service culprit = leaf(dice.between(1, 2));
    server.threads = culpritRate * dice.between(3, 4) / server.replicas + 1;
    server.queue = 20;
    String settings =
        "timeout: %ss".formatted(dice.between(8, 12))
            + (isWeak ? "" : bulkhead(server.threads / 3));
    flow(server, culpritRate, "timeout: 15s", LIGHT, call(culprit.name, "get", settings));
    return spreading(Mechanism.SHARED_THREADS, culprit, flow(server, rate, "timeout: 2s", LIGHT));
  }

  /** Calls that hang take the 120 threads of the front end in 12 s, also from another's victim. */
  private Weakness entryThreads(String victim) {
    Service culprit = leaf(dice.between(1, 2));
    front.threads = 120 / front.replicas;
    String settings = "timeout: 50s" + (isWeak ? "" : bulkhead(front.threads / 3));
    flow(front, 10, "timeout: 5s", LIGHT, call(culprit.name, "get", settings));
    return spreading(Mechanism.SHARED_THREADS, culprit, victim);
  }

  /** Three transactions a second hold a connection while they call another service. */
  private Weakness poolInTransaction(int rate) {
    Service server = frontOrBackEnd();
    Service culprit = leaf(dice.between(1, 2));
    system.entry("db", "database", "queries: [{name: get, path: /get, cpu: 2ms}]");
    String query =
        call(
            "db",
            "get",
            "timeout: 2s, connectionPool: {name: db, maxConnections: %s, pendingTimeout: 500ms}"
                .formatted(dice.between(6, 8) / server.replicas));
    String slow = call(culprit.name, "get", "timeout: %ss".formatted(dice.between(6, 10)));
    flow(server, 3, "timeout: 15s", LIGHT + (isWeak ? ", transaction: db" : ""), query, slow);
    return spreading(mechanism, culprit, flow(server, rate, "timeout: 3s", LIGHT, query));
  }

  /** The front end's check calls a service that only a minor path needs. */
  private Weakness deepReadiness(int rate) {
    Service culprit = leaf(dice.between(1, 2));
    String call = call(culprit.name, "get", "timeout: 500ms");
    front.serve("ready", "cpu: 1ms", call);
    frontCheck = isWeak ? "/ready" : "/health";
    flow(front, dice.between(1, 2), "timeout: 3s", LIGHT, call);
    return spreading(mechanism, culprit, flow(frontOrBackEnd(), rate, "timeout: 3s", LIGHT));
  }

  /** Probes queue behind requests, and a pod that returns alone is overloaded at once. */
  private Weakness livenessUnderLoad(int rate) {
    // Four of six pods must be up at once to bear the load, which hardly happens by chance.
    Service server = backEnd(6);
    server.threads = 4;
    server.queue = 40;
    server.podSettings.add("readiness: {type: tcp, period: 2s}");
    server.podSettings.add("startup: {cpu: {distribution: uniform, min: 10s, max: 50s}}");
    server.podSettings.add("startupProbe: {type: tcp, period: 2s, failureThreshold: 60}");
    server.podSettings.add(
        "liveness: {%s, period: 3s, timeout: 2s}"
            .formatted(isWeak ? "path: /health" : "type: tcp"));
    int millis = dice.between(56, 62) * 10 * server.replicas * server.threads / rate;
    String victim = flow(server, rate, "timeout: 5s", "cpu: 5ms, hold: %sms".formatted(millis));
    return new Weakness(
        mechanism,
        List.of(front.name),
        victim,
        List.of(Blow.of(Blow.BURST, victim.substring(1) + "-users", "rate: 3x")));
  }

  /** Calls to one slow replica of four fill the connection pool that all four share. */
  private Weakness grayReplica(int rate) {
    Service replicas = leaf(4);
    replicas.podSettings.add("readiness: {type: tcp}");
    String settings =
        "timeout: %ss, lbPolicy: round-robin, connectionPool: {maxConnections: %s, pendingTimeout: 300ms}"
            .formatted(dice.between(8, 10), isWeak ? 2 : 100);
    Service caller = backEnd(2);
    return new Weakness(
        mechanism,
        List.of(replicas.name),
        flow(caller, rate, "timeout: 12s", LIGHT, call(replicas.name, "get", settings)),
        List.of(new Blow("delay", system.target(replicas.name), true, "latency: 20s", 40)));
  }

  /** Two optional calls in turn may each take 60 to 75 % of the time for which users wait. */
  private Weakness timeoutsThatAddUp(int rate) {
    Service first = leaf(2);
    Service second = leaf(2);
    int millis = dice.between(1200, 1500);
    String optional = "fallback: true, timeout: %sms".formatted(isWeak ? millis : 300);
    String victim =
        flow(
            frontOrBackEnd(),
            rate,
            "timeout: 2s",
            LIGHT,
            call(first.name, "get", optional),
            call(second.name, "get", optional));
    return pair(first, second, victim);
  }

  /** Two bulkheads each leave threads for other requests, but not together. */
  private Weakness bulkheadsThatAddUp(int rate) {
    Service server = backEnd(1);
    server.threads = 8;
    server.queue = 20;
    Service first = leaf(2);
    Service second = leaf(2);
    String optional = "fallback: true, timeout: 8s" + bulkhead(isWeak ? 6 : 3);
    flow(server, 2, "timeout: 15s", LIGHT, call(first.name, "get", optional));
    flow(server, 2, "timeout: 15s", LIGHT, call(second.name, "get", optional));
    return pair(first, second, flow(server, rate, "timeout: 2s", LIGHT));
  }

  /** Three fallbacks a second need twice the cores that there are. */
  private Weakness costlyFallback(Service server, int rate) {
    server.cores = 1;
    server.threads = 8;
    server.queue = 10;
    Service culprit = leaf(dice.between(1, 2));
    int millis = dice.between(600, 750) * server.replicas;
    String optional =
        "timeout: 300ms, fallback: true, fallbackCost: {cpu: %sms}".formatted(isWeak ? millis : 5);
    flow(server, 3, "timeout: 5s", LIGHT, call(culprit.name, "get", optional));
    return spreading(Mechanism.COSTLY_FALLBACK, culprit, flow(server, rate, "timeout: 2s", LIGHT));
  }

  private Weakness spreading(Mechanism kind, Service culprit, String victim) {
    return new Weakness(kind, List.of(culprit.name), victim, List.of(hang(culprit)));
  }

  private Weakness pair(Service first, Service second, String victim) {
    return new Weakness(
        mechanism, List.of(first.name, second.name), victim, List.of(hang(first), hang(second)));
  }

  private Blow hang(Service service) {
    return Blow.of("delay", system.target(service.name), "latency: 20s");
  }

  private static String bulkhead(int size) {
    return ", connectionPool: {maxConnections: %s, maxPendingRequests: 0}".formatted(size);
  }

  private Service leaf(int replicas) {
    return backEnd(replicas).serve("get", "cpu: 2ms, hold: %sms".formatted(dice.between(5, 30)));
  }

  private Service backEnd(int replicas) {
    return system.service(dice.take(serviceNames), replicas);
  }

  private Service frontOrBackEnd() {
    return dice.percent(50) ? front : backEnd(2);
  }

  /** Adds an endpoint with its users, and returns its path. */
  private String flow(Service server, int rate, String users, String work, String... calls) {
    String path = dice.take(pathNames);
    route(server, path, work, calls);
    return load(path, rate, users);
  }

  private void route(Service server, String path, String work, String... calls) {
    server.serve(path, work, calls);
    if (!server.name.equals(front.name)) {
      front.serve(path, LIGHT, call(server.name, path, "timeout: 14s"));
    }
  }

  private String load(String path, int rate, String settings) {
    addLoad(path, "executor: constant-arrival-rate, rate: %s/s, %s".formatted(rate, settings));
    return "/" + path;
  }

  private void addLoad(String path, String settings) {
    system.paths.add(path);
    system.loadNames.add(path + "-users");
    system.loads.add(
        "{name: %s-users, target: %s, path: /%s, %s}".formatted(path, entrance, path, settings));
  }

  private String properties() {
    return system.paths.stream()
        .map(path -> "  - {name: %s-works, always: success('/%s') > 90%%}\n".formatted(path, path))
        .collect(Collectors.joining("", "properties:\n", ""));
  }
}
