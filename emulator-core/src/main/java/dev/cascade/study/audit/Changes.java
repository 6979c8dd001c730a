package dev.cascade.study.audit;

import dev.cascade.node.Presets;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Resource;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The usual changes at the places to which a mechanism points. */
final class Changes {
  /** A short time-out is this many times a call's usual 99th percentile, and no less than 50 ms. */
  private static final double TIMEOUT_FACTOR = 3;

  private static final double MIN_TIMEOUT_SECONDS = 0.05;

  /** The factor by which pools and threads grow, and queues shrink. */
  private static final int STEP = 4;

  private final Spot spot;
  private final Outline outline;
  private final Observation usual;
  private final List<Change> all = new ArrayList<>();

  /** The calls on the way to the faulty or the overloaded part. */
  private final List<CallSite> towards;

  private Changes(Spot spot, Outline outline, Observation usual) {
    this.spot = spot;
    this.outline = outline;
    this.usual = usual;
    Set<String> ends =
        spot.kind() == Kind.METASTABLE
            ? crowded().stream().map(Part::name).collect(Collectors.toCollection(TreeSet::new))
            : spot.faulty();
    this.towards =
        outline.calls.stream()
            .filter(site -> ends.isEmpty() || !Collections.disjoint(outline.usedBy(site), ends))
            .toList();
  }

  /** The changes to try, the least invasive first. */
  static List<Change> of(Spot spot, Outline outline, Observation usual) {
    Changes changes = new Changes(spot, outline, usual);
    switch (spot.kind()) {
      case METASTABLE -> changes.againstLoop();
      case SPREADS -> changes.againstSpread();
      case DIRECT -> changes.againstLoss();
    }
    Map<Map<String, String>, Change> distinct = new LinkedHashMap<>();
    changes.all.stream()
        .filter(change -> !change.values().isEmpty())
        .forEach(change -> distinct.putIfAbsent(change.values(), change));
    return List.copyOf(distinct.values());
  }

  private Change add(String words) {
    Change change = new Change(words);
    all.add(change);
    return change;
  }

  /** The parts that were measured to be overloaded, or else those that were hit. */
  private List<Part> crowded() {
    Stream<String> measured =
        spot.members().stream()
            .map(Effect::observation)
            .flatMap(
                seen ->
                    Stream.concat(
                        Stream.ofNullable(seen.resource()).map(Resource::entry),
                        seen.saturated().stream().map(Answer.Saturation::entry)));
    List<Part> parts =
        Stream.concat(
                Stream.ofNullable(spot.part()),
                measured.map(outline::part).filter(Objects::nonNull))
            .distinct()
            .limit(3)
            .toList();
    return parts.isEmpty()
        ? spot.faulty().stream().map(outline::part).filter(Objects::nonNull).limit(3).toList()
        : parts;
  }

  private static String callers(List<CallSite> sites) {
    return FindingWords.list(sites.stream().map(CallSite::words).distinct().toList());
  }

  private void againstLoop() {
    List<CallSite> retrying = towards.stream().filter(site -> site.retries() > 0).toList();
    Change budget = add("a retry budget of 10 %% for %s".formatted(callers(retrying)));
    Change jitter = add("back-off with full jitter for %s".formatted(callers(retrying)));
    for (CallSite site : retrying) {
      Setting retries = site.call().get(Key.RETRIES);
      budget
          .set(retries.get(Key.BUDGET).get(Key.RATIO), "10%")
          .set(retries.get(Key.BUDGET_PERCENT), "10%");
      jitter.set(retries.get(Key.BACKOFF), "{base: 1s, max: 30s, jitter: full}");
    }
    caches();
    for (Part part : crowded()) {
      queue(part);
      List<CallSite> direct = directCalls(List.of(part));
      breaker(direct, false);
      pool(direct, (int) Math.max(2, 2 * Math.ceil(part.cores())));
      probes(part);
    }
    crowded().forEach(this::capacity);
  }

  private void caches() {
    List<CallSite> cached =
        towards.stream().filter(site -> site.call().get(Key.CACHE).isGiven()).toList();
    for (String how : List.of("single-flight", "lease")) {
      Change change = add("coalescing of misses (%s) for %s".formatted(how, callers(cached)));
      cached.forEach(site -> change.set(site.call().get(Key.CACHE).get(Key.COALESCING), how));
    }
    outline.parts.values().stream()
        .filter(part -> part.config().get(Key.ORIGIN).isGiven())
        .forEach(
            part ->
                add("a cache lock in %s".formatted(part.label()))
                    .set(part.config().get(Key.ORIGIN).get(Key.CACHE_LOCK), true));
  }

  private void queue(Part part) {
    Setting queue = part.config().get(Key.QUEUE);
    if (queue.get(Key.DISCIPLINE).isAccepted() && queue.isGiven()) {
      add("a newest-first queue in %s".formatted(part.label()))
          .set(queue.get(Key.DISCIPLINE), "lifo");
      for (int divisor : List.of(STEP, STEP * STEP)) {
        long capacity = Math.round(queue.get(Key.CAPACITY).number(0) / divisor);
        add("a queue of %d in %s".formatted(capacity, part.label()))
            .set(queue.get(Key.CAPACITY), capacity);
      }
    }
    add("deadlines in %s, which drop expired requests".formatted(part.label()))
        .set(part.config().get(Key.DEADLINES), true);
  }

  private List<CallSite> directCalls(List<Part> parts) {
    return outline.calls.stream()
        .filter(site -> !Collections.disjoint(outline.callees(site), parts))
        .toList();
  }

  private void againstSpread() {
    Part meeting = spot.part();
    if (meeting == null) {
      againstLoop();
      return;
    }
    probes(meeting);
    List<CallSite> leaving =
        towards.stream().filter(site -> site.caller().equals(meeting.name())).toList();
    List<Setting> endpoints =
        leaving.stream().map(CallSite::endpoint).filter(Objects::nonNull).distinct().toList();
    boolean isAsync = meeting.config().get(Key.STYLE).text().equals("async");
    int given = (int) meeting.config().get(isAsync ? Key.MAX_IN_FLIGHT : Key.THREADS).number(0);
    int threads = given < Presets.NO_LIMIT ? given : ample(leaving);
    List<CallSite> pooled =
        outline.calls.stream()
            .filter(
                site ->
                    site.caller().equals(meeting.name())
                        && site.call().get(Key.CONNECTION_POOL).get(Key.NAME).isGiven())
            .toList();
    int slots =
        pooled.stream()
            .mapToInt(
                site ->
                    (int)
                        site.call()
                            .get(Key.CONNECTION_POOL)
                            .get(Key.MAX_CONNECTIONS)
                            .number(threads))
            .min()
            .orElse(threads);
    for (int limit :
        threads == 0 ? List.<Integer>of() : List.of(threads, Math.min(threads, slots))) {
      int each = Math.max(1, meeting.workers() * limit / 2 / Math.max(1, endpoints.size()));
      Change bulkhead =
          add(
              "a bulkhead of %d requests for %s in %s"
                  .formatted(
                      each,
                      FindingWords.list(
                          endpoints.stream()
                              .map(endpoint -> endpoint.get(Key.PATH).text())
                              .toList()),
                      meeting.label()));
      endpoints.forEach(endpoint -> bulkhead.set(endpoint.get(Key.MAX_CONCURRENCY), each));
    }
    pool(leaving, Math.max(1, threads / 2 / Math.max(1, leaving.size())));
    timeouts(add("short time-outs for %s".formatted(callers(leaving))), leaving);
    breaker(leaving, true);
    Change larger =
        add("connection pools %d times as large in %s".formatted(STEP, meeting.label()));
    pooled.stream()
        .map(site -> site.call().get(Key.CONNECTION_POOL).get(Key.MAX_CONNECTIONS))
        .filter(size -> size.number(1) < Presets.NO_LIMIT)
        .forEach(size -> larger.set(size, (int) (STEP * size.number(1))));
    caches();
    queue(meeting);
    capacity(meeting);
  }

  /** A number of open requests far above that of some calls without a fault, by Little's law. */
  private int ample(List<CallSite> sites) {
    double open =
        sites.stream()
            .mapToDouble(
                site ->
                    outline.perSecond(site)
                        * usual
                            .callSeconds()
                            .getOrDefault(
                                CallSite.label(site.caller()) + " " + outline.callName(site), 0.0))
            .sum();
    return (int) Math.min(Presets.NO_LIMIT, STEP * STEP * Math.max(1, Math.ceil(open)));
  }

  /** Whether a call shares a pool that limits it. */
  private static boolean sharesALimit(CallSite site) {
    Setting pool = site.call().get(Key.CONNECTION_POOL);
    return pool.get(Key.NAME).isGiven()
        && pool.get(Key.MAX_CONNECTIONS).number(0) < Presets.NO_LIMIT;
  }

  private void timeouts(Change change, List<CallSite> sites) {
    for (CallSite site : sites) {
      Double p99 =
          usual.callSeconds().get(CallSite.label(site.caller()) + " " + outline.callName(site));
      double seconds =
          p99 == null
              ? Double.POSITIVE_INFINITY
              : Math.max(MIN_TIMEOUT_SECONDS, TIMEOUT_FACTOR * p99);
      if (seconds < site.timeoutSeconds()) {
        change.set(site.call().get(Key.TIMEOUT), Timetable.text(seconds));
      }
    }
  }

  private void breaker(List<CallSite> sites, boolean withTimeouts) {
    List<CallSite> open =
        sites.stream()
            .filter(site -> site.isCall() && !site.call().get(Key.CIRCUIT_BREAKER).isGiven())
            .toList();
    Change change =
        add(
            "a circuit breaker%s for %s"
                .formatted(withTimeouts ? " behind a short time-out" : "", callers(open)));
    open.forEach(
        site ->
            change.set(
                site.call().get(Key.CIRCUIT_BREAKER),
                "{slidingWindowSize: 20, minimumNumberOfCalls: 10, waitDurationInOpenState: 5s, permittedNumberOfCallsInHalfOpenState: 3}"));
    timeouts(change, withTimeouts ? open : List.of());
  }

  private void pool(List<CallSite> sites, int size) {
    List<CallSite> own =
        sites.stream().filter(site -> site.isCall() && !sharesALimit(site)).toList();
    Change change =
        add("at most %d open calls, and none waiting, for %s".formatted(size, callers(own)));
    own.stream()
        .map(site -> site.call().get(Key.CONNECTION_POOL))
        .forEach(
            pool ->
                change
                    .set(pool.get(Key.MAX_CONNECTIONS), size)
                    .set(pool.get(Key.MAX_PENDING_REQUESTS), 0));
  }

  /** A probe that needs a thread or a dependency takes pods out when they are needed most. */
  private void probes(Part part) {
    Change both =
        new Change("readiness and liveness probes of %s that only connect".formatted(part.label()));
    for (Key key : List.of(Key.READINESS, Key.LIVENESS)) {
      Setting probe = part.outer().get(key);
      if (probe.isGiven() && !probe.get(Key.TYPE).text().matches("tcp|exec")) {
        Change change =
            add("a %s probe of %s that only connects".formatted(key.text, part.label()))
                .set(probe.get(Key.TYPE), "tcp");
        if (probe.get(Key.PATH).isGiven()) {
          change.set(probe.get(Key.PATH), "null");
        }
        both.values().putAll(change.values());
      }
    }
    all.add(both);
  }

  private void capacity(Part part) {
    Key key = part.config().get(Key.WORKERS).isGiven() ? Key.WORKERS : Key.THREADS;
    Setting slots = part.config().get(key);
    add("%d times the %s in %s".formatted(STEP, key.text, part.label()))
        .set(slots, (long) (STEP * slots.number(1)));
    Setting limit =
        (part.isPod() ? part.outer() : part.config())
            .get(Key.RESOURCES)
            .get(Key.LIMITS)
            .get(Key.CPU);
    Setting cores = limit.isGiven() || part.isPod() ? limit : part.config().get(Key.CORES);
    if (cores.cores() > 0) {
      add("twice the CPU for %s".formatted(part.label()))
          .set(cores, BigDecimal.valueOf(2 * cores.cores()).stripTrailingZeros().toPlainString());
    }
    replicas(
        add("%d replicas of %s".formatted(2 * part.replicas(), part.label())),
        part,
        2 * part.replicas());
  }

  /** More replicas of a store would not share its data. */
  private static Change replicas(Change change, Part part, int count) {
    if (part.config().get(Key.QUERIES).isAccepted() || part.isCache()) {
      return change;
    }
    Setting hpa = part.outer().get(Key.HPA);
    if (hpa.isGiven()) {
      change
          .set(hpa.get(Key.MIN_REPLICAS), count)
          .set(
              hpa.get(Key.MAX_REPLICAS),
              (int) Math.max(count, hpa.get(Key.MAX_REPLICAS).number(1)));
    }
    return change.set(part.outer().get(Key.REPLICAS), count);
  }

  private void againstLoss() {
    Part part = spot.part();
    switch (spot.family()) {
      case WHOLE -> {
        if (part != null && part.replicas() == 1 && spot.needsPart()) {
          Change more =
              replicas(
                  new Change(
                      "a second replica of %s, and retries in its callers".formatted(part.label())),
                  part,
                  2);
          if (!more.values().isEmpty()) {
            replicas(add("a second replica of " + part.label()), part, 2);
            all.add(retries(more, directCalls(List.of(part))));
            avoid(List.of(part));
          }
        }
        List<CallSite> optional =
            towards.stream()
                .filter(site -> site.call().get(Key.FALLBACK).text().equals("true"))
                .toList();
        timeouts(add("short time-outs for %s".formatted(callers(optional))), optional);
        breaker(optional, true);
      }
      case GRAY_REPLICA, LOST_REPLICA, FAILOVER -> {
        avoid(Stream.ofNullable(part).toList());
        Stream.ofNullable(part).forEach(this::capacity);
      }
      case ROLLOUT -> {
        if (part != null) {
          add("a pause of 5s before pods of %s stop, and a graceful end".formatted(part.label()))
              .set(part.outer().get(Key.PRE_STOP), "5s")
              .set(part.outer().get(Key.ON_SIGTERM), "finish");
          add("no unavailable pods in a rollout of %s".formatted(part.label()))
              .set(part.outer().get(Key.ROLLING_UPDATE).get(Key.MAX_UNAVAILABLE), 0)
              .set(part.outer().get(Key.ROLLING_UPDATE).get(Key.MAX_SURGE), 1);
          Setting readiness = part.outer().get(Key.READINESS);
          if (!readiness.isGiven()) {
            add("a readiness probe for " + part.label()).set(readiness, "{type: tcp, period: 2s}");
          }
          avoid(List.of(part));
        }
      }
      case LOST_ZONE, LOST_NODE -> {
        Set<String> used =
            spot.victims().stream()
                .flatMap(flow -> outline.usedBy(flow).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        List<Part> parts =
            outline.parts.values().stream().filter(one -> used.contains(one.name())).toList();
        List<Part> single =
            parts.stream().filter(one -> one.replicas() == 1 && one.isPod()).toList();
        Change more = add("a second replica of each server that has one");
        single.forEach(one -> replicas(more, one, 2));
        avoid(parts);
      }
      case EMPTY_CACHE,
          BURST,
          PAIR,
          RELEASE,
          SLOW_START,
          LATE_PROBE,
          RESTART,
          DRAIN,
          FULL_POOLS,
          BETWEEN_LIMITS ->
          againstLoop();
    }
  }

  /** Changes by which callers avoid a bad replica. */
  private void avoid(List<Part> parts) {
    List<CallSite> sites = directCalls(parts);
    List<CallSite> choosing =
        sites.stream()
            .filter(site -> !site.isLoad() && site.call().get(Key.LB_POLICY).isAccepted())
            .toList();
    Change least = add("least-request balancing for %s".formatted(callers(choosing)));
    Change outliers = add("outlier detection for %s".formatted(callers(choosing)));
    for (CallSite site : choosing) {
      least.set(site.call().get(Key.LB_POLICY), "least-request");
      outliers.set(
          site.call().get(Key.OUTLIER_DETECTION),
          "{consecutive5xx: 3, maxEjectionPercent: 50%, successfulActiveHealthCheckUnejectHost: false}");
    }
    retries(add("retries of unanswered requests for %s".formatted(callers(sites))), sites);
    timeouts(add("short time-outs for %s".formatted(callers(sites))), sites);
  }

  private static Change retries(Change change, List<CallSite> sites) {
    sites.stream()
        .filter(site -> !site.call().get(Key.RETRIES).isGiven())
        .forEach(
            site ->
                change.set(
                    site.call().get(Key.RETRIES),
                    site.isCall() || site.isLoad()
                        ? "{max: 4, retryOn: [reset], budget: {ratio: 100%, burst: 100}}"
                        : "{max: 2, retryOn: [reset]}"));
    return change;
  }
}
