package dev.cascade.study.audit.change;

import dev.cascade.node.Presets;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.DoubleStream;

/** Changes of calls, sized by the rates and times of the undisturbed run. */
public final class CallChanges {
  /** A short time-out is this many times a call's usual 99th percentile, and no less than 50 ms. */
  private static final double TIMEOUT_FACTOR = 3;

  private static final double MIN_TIMEOUT_SECONDS = 0.05;

  /** Our choices for a call that has no time-out, in seconds. */
  private static final double[] ROUND_TIMEOUTS = {10, 5, 2, 1, 0.5};

  /** Our choice: where its times are guesses, no call is cut off sooner than this. */
  private static final double MIN_GUESSED_SECONDS = 1;

  /** Our choices of back-off: a usual one, and one that spreads many clients over half a minute. */
  private static final String JITTER = "{base: 1s, max: 30s, jitter: full}";

  private static final String WIDE_JITTER = "{base: 30s, min: 1s, max: 5m, jitter: full}";

  private static final String OUTLIERS =
      "{consecutive5xx: 3, maxEjectionPercent: 50%, successfulActiveHealthCheckUnejectHost: false}";

  /** Our choice: far more than a handshake takes, and little of a fault's time. */
  private static final int CONNECT_SECONDS = 1;

  private final Outline outline;
  private final Observation usual;

  public CallChanges(Outline outline, Observation usual) {
    this.outline = outline;
    this.usual = usual;
  }

  private static String words(List<CallSite> sites) {
    return "calls " + Phrases.list(sites.stream().map(CallSite::words).distinct().toList());
  }

  /** The usual 99th percentile of a call. */
  private double seconds(CallSite site, double otherwise) {
    return usual
        .callSeconds()
        .getOrDefault(CallSite.label(site.caller()) + " " + outline.callName(site), otherwise);
  }

  private double leastTimeout(CallSite site) {
    return Math.max(
        outline.isLoadGuessed() ? MIN_GUESSED_SECONDS : MIN_TIMEOUT_SECONDS,
        TIMEOUT_FACTOR * seconds(site, Double.POSITIVE_INFINITY));
  }

  /** The longest round time-out with which waiting calls leave half of the slots; a short one. */
  public List<Change> firstTimeouts(Part caller, List<CallSite> sites) {
    List<CallSite> endless =
        sites.stream().filter(site -> Double.isInfinite(site.timeoutSeconds())).toList();
    double least = endless.stream().mapToDouble(this::leastTimeout).max().orElse(0);
    double fill = caller.slots() / endless.stream().mapToDouble(outline::perSecond).sum();
    double patience =
        outline.loads().stream().mapToDouble(CallSite::timeoutSeconds).min().orElse(0);
    List<Change> all = new ArrayList<>();
    DoubleStream.of(ROUND_TIMEOUTS)
        .filter(seconds -> seconds >= least && seconds <= Math.min(fill, patience) / 2)
        .limit(1)
        .mapToObj(Timetable::text)
        .forEach(
            time -> {
              Change change = new Change("a timeout of %s for %s".formatted(time, words(endless)));
              endless.forEach(site -> change.set(site.get(Key.TIMEOUT), time));
              all.add(change);
            });
    return all.isEmpty() ? List.of(shortTimeouts(endless)) : all;
  }

  public Change shortTimeouts(List<CallSite> sites) {
    Change values = withShortTimeouts(new Change(""), sites);
    List<String> times = values.values().values().stream().distinct().toList();
    return new Change(
        "%s for %s"
            .formatted(
                times.size() == 1 ? "a timeout of " + times.get(0) : "short timeouts",
                words(
                    sites.stream()
                        .filter(site -> leastTimeout(site) < site.timeoutSeconds())
                        .toList())),
        values.values());
  }

  private Change withShortTimeouts(Change change, List<CallSite> sites) {
    for (CallSite site : sites) {
      double seconds = leastTimeout(site);
      if (seconds < site.timeoutSeconds()) {
        change.set(site.get(Key.TIMEOUT), Timetable.text(seconds));
      }
    }
    return change;
  }

  public Change breaker(List<CallSite> sites, boolean withTimeouts) {
    List<CallSite> open =
        sites.stream()
            .filter(site -> site.isCall() && !site.call().get(Key.CIRCUIT_BREAKER).isGiven())
            .toList();
    Change change =
        new Change(
            "a circuit breaker%s for %s"
                .formatted(
                    withTimeouts && !shortTimeouts(open).values().isEmpty()
                        ? " behind a short timeout"
                        : "",
                    words(open)));
    open.forEach(
        site ->
            change.set(
                site.call().get(Key.CIRCUIT_BREAKER),
                "{slidingWindowSize: 20, minimumNumberOfCalls: 10, waitDurationInOpenState: 5s, permittedNumberOfCallsInHalfOpenState: 3}"));
    return withShortTimeouts(change, withTimeouts ? open : List.of());
  }

  /**
   * Gives each callee a copy of the breaker that some calls share with others, and of the bulkhead
   * with its name. Each is written whole, as its text may be a value of the configuration that the
   * others use too.
   */
  public static Change ownBreakers(Outline outline, Part part, List<CallSite> leaving) {
    Change change =
        new Change(
            "a circuit breaker for each callee of %s, in place of a shared one"
                .formatted(part.label()));
    for (String name : leaving.stream().map(CallChanges::breakerName).distinct().toList()) {
      List<CallSite> sharing =
          outline.calls.stream()
              .filter(site -> site.caller().equals(part.name()) && breakerName(site).equals(name))
              .toList();
      if (name.isEmpty() || sharing.stream().map(CallSite::target).distinct().count() < 2) {
        continue;
      }
      for (CallSite site : sharing) {
        String own = name + "-" + CallSite.label(site.target()).replaceAll("[^A-Za-z0-9]", "-");
        Setting breaker = site.get(Key.CIRCUIT_BREAKER);
        change.set(breaker, renamed(breaker, name, own));
        List<String> takes =
            site.get(Key.TAKES).items().stream().map(take -> renamed(take, name, own)).toList();
        if (!takes.isEmpty()) {
          change.set(site.get(Key.TAKES), takes);
        }
      }
    }
    return change;
  }

  private static String breakerName(CallSite site) {
    return site.get(Key.CIRCUIT_BREAKER).get(Key.NAME).text();
  }

  private static String renamed(Setting named, String from, String to) {
    Map<String, String> keys = Change.keys(named);
    if (named.get(Key.NAME).text().equals(from) && !named.get(Key.SCOPE).text().equals("shared")) {
      keys.put(Key.NAME.text, to);
    }
    return Change.flow(keys);
  }

  /** Publishing that does not hold up the rest of a request. */
  public static Change notAwaited(List<CallSite> sites) {
    List<CallSite> own = sites.stream().filter(site -> site.endpoint() != null).toList();
    Change change =
        new Change(
            "publishing in the background from %s, where a failure goes unnoticed"
                .formatted(words(own)));
    own.forEach(site -> change.set(site.call().get(Key.AWAIT), false));
    return change;
  }

  public static List<Change> calmerRetries(List<CallSite> sites) {
    // Clients that hold a connection would stay away for good once a budget is used up.
    List<CallSite> retrying =
        sites.stream()
            .filter(
                site ->
                    site.retries() > 0
                        && !(site.isLoad() && site.timeoutSeconds() > Timetable.LONG_RECOVERY))
            .toList();
    List<CallSite> returning =
        sites.stream()
            .filter(site -> site.retries() > 0 || site.call().get(Key.STREAM).isGiven())
            .toList();
    Change budget = new Change("a retry budget of 10 %% for %s".formatted(words(retrying)));
    Change jitter = new Change("back-off with full jitter for %s".formatted(words(returning)));
    Change wide =
        new Change(
            "back-off with jitter over 30s for %s"
                .formatted(words(returning.stream().filter(CallSite::isLoad).toList())));
    for (CallSite site : returning) {
      Setting retries = site.get(Key.RETRIES);
      Setting stream = site.call().get(Key.STREAM);
      Setting backoff = stream.isGiven() ? stream.get(Key.RECONNECT) : retries.get(Key.BACKOFF);
      jitter.set(backoff, JITTER);
      if (site.isLoad()) { // a server's request cannot wait this long
        wide.set(backoff, WIDE_JITTER);
      }
      if (retrying.contains(site)) {
        budget
            .set(retries.get(Key.BUDGET).get(Key.RATIO), "10%")
            .set(retries.get(Key.BUDGET_PERCENT), "10%");
      }
    }
    return List.of(budget, jitter, wide);
  }

  public List<Change> coalescing(List<CallSite> sites) {
    List<CallSite> cached =
        sites.stream().filter(site -> site.call().get(Key.CACHE).isGiven()).toList();
    List<Change> all = new ArrayList<>();
    for (String how : List.of("single-flight", "lease")) {
      Change change = new Change("coalescing of misses (%s) for %s".formatted(how, words(cached)));
      cached.forEach(site -> change.set(site.call().get(Key.CACHE).get(Key.COALESCING), how));
      all.add(change);
    }
    for (Part part : outline.parts.values()) {
      Setting origin = part.config().get(Key.ORIGIN);
      if (origin.isGiven()) {
        all.add(
            new Change("a cache lock in " + part.label()).set(origin.get(Key.CACHE_LOCK), true));
      }
    }
    return all;
  }

  /** Limits that keep the work with these calls to half of a part's slots, or of its pool. */
  public List<Change> bulkheads(Part part, List<CallSite> leaving) {
    List<Setting> endpoints =
        leaving.stream().map(CallSite::endpoint).filter(Objects::nonNull).distinct().toList();
    boolean isAsync = part.config().get(Key.STYLE).text().equals("async");
    int given = (int) part.config().get(isAsync ? Key.MAX_IN_FLIGHT : Key.THREADS).number(0);
    int threads = given < Presets.NO_LIMIT ? given : ample(leaving);
    int slots =
        poolSizes(part).stream().mapToInt(size -> (int) size.number(threads)).min().orElse(threads);
    String paths = Phrases.list(endpoints.stream().map(Setting::route).toList());
    List<Change> all = new ArrayList<>();
    for (int limit :
        threads == 0 ? List.<Integer>of() : List.of(threads, Math.min(threads, slots))) {
      int each = Math.max(1, part.workers() * limit / 2 / Math.max(1, endpoints.size()));
      Change bulkhead =
          new Change(
              "a bulkhead of %d %s for %s in %s"
                  .formatted(each, each == 1 ? "request" : "requests", paths, part.label()));
      endpoints.forEach(endpoint -> bulkhead.set(endpoint.get(Key.MAX_CONCURRENCY), each));
      all.add(bulkhead);
    }
    all.add(openAtMost(leaving, Math.max(1, threads / 2 / Math.max(1, leaving.size()))));
    return all;
  }

  /** In a small server, a share of the slots is too little for the usual load of each endpoint. */
  public static Change roomyBulkheads(Part part, List<CallSite> leaving) {
    List<Setting> endpoints =
        leaving.stream().map(CallSite::endpoint).filter(Objects::nonNull).distinct().toList();
    double slots = part.slots() / Math.max(1, part.replicas());
    if (endpoints.size() < 2 || slots >= Presets.NO_LIMIT) {
      return new Change("");
    }
    long each = Math.max(1, (long) (LimitChanges.STEP * slots / (endpoints.size() + 1)));
    Change change =
        LimitChanges.moreSlots(part)
            .and(
                "a bulkhead of %d requests for each of %s"
                    .formatted(
                        each, Phrases.list(endpoints.stream().map(Setting::route).toList())));
    endpoints.forEach(endpoint -> change.set(endpoint.get(Key.MAX_CONCURRENCY), each));
    return change;
  }

  /** A number of open requests far above that of some calls without a fault, by Little's law. */
  private int ample(List<CallSite> sites) {
    double open =
        sites.stream().mapToDouble(site -> outline.perSecond(site) * seconds(site, 0)).sum();
    return (int)
        Math.min(
            Presets.NO_LIMIT, LimitChanges.STEP * LimitChanges.STEP * Math.max(1, Math.ceil(open)));
  }

  /** The sizes of the pools that a part's calls share. */
  private List<Setting> poolSizes(Part part) {
    return outline.calls.stream()
        .filter(site -> site.caller().equals(part.name()))
        .map(site -> site.call().get(Key.CONNECTION_POOL))
        .filter(pool -> pool.get(Key.NAME).isGiven())
        .map(pool -> pool.get(Key.MAX_CONNECTIONS))
        .toList();
  }

  public Change largerPools(Part part) {
    Change larger =
        new Change(
            "connection pools %d times as large in %s".formatted(LimitChanges.STEP, part.label()));
    poolSizes(part).stream()
        .filter(size -> size.number(1) < Presets.NO_LIMIT)
        .forEach(size -> larger.set(size, (int) (LimitChanges.STEP * size.number(1))));
    return larger;
  }

  /** Whether a call shares a pool that limits it. */
  private static boolean sharesALimit(CallSite site) {
    Setting pool = site.call().get(Key.CONNECTION_POOL);
    return pool.get(Key.NAME).isGiven()
        && pool.get(Key.MAX_CONNECTIONS).number(0) < Presets.NO_LIMIT;
  }

  public static Change openAtMost(List<CallSite> sites, int size) {
    List<CallSite> own =
        sites.stream().filter(site -> site.isCall() && !sharesALimit(site)).toList();
    Change change =
        new Change("a concurrency limit of %d, with no queue, for %s".formatted(size, words(own)));
    own.stream()
        .map(site -> site.call().get(Key.CONNECTION_POOL))
        .forEach(
            pool ->
                change
                    .set(pool.get(Key.MAX_CONNECTIONS), size)
                    .set(pool.get(Key.MAX_PENDING_REQUESTS), 0));
    return change;
  }

  /** Changes by which callers avoid a bad replica. */
  public List<Change> avoidance(List<CallSite> sites) {
    List<CallSite> choosing =
        sites.stream()
            .filter(site -> !site.isLoad() && site.call().get(Key.LB_POLICY).isAccepted())
            .toList();
    Change least = new Change("least-request balancing for %s".formatted(words(choosing)));
    Change outliers = new Change("outlier detection for %s".formatted(words(choosing)));
    for (CallSite site : choosing) {
      least.set(site.call().get(Key.LB_POLICY), "least-request");
      outliers.set(site.call().get(Key.OUTLIER_DETECTION), OUTLIERS);
    }
    return List.of(
        least,
        outliers,
        retrying(
            new Change("retries on timeouts and resets for %s".formatted(words(sites))), sites),
        shortTimeouts(sites));
  }

  /** A host that is down refuses nothing: its callers must give up on it, and then avoid it. */
  public static Change failingOver(Change replicas, List<CallSite> sites) {
    List<Setting> waits =
        sites.stream()
            .filter(site -> site.timeoutSeconds() > CONNECT_SECONDS)
            .map(site -> site.get(Key.CONNECT_TIMEOUT))
            .filter(limit -> limit.isAccepted() && !limit.isGiven())
            .toList();
    String limit = waits.isEmpty() ? "" : " with a connect timeout of " + CONNECT_SECONDS + "s";
    String how = sites.stream().anyMatch(CallSite::isLoad) ? ", as by a load balancer" : "";
    Change change = replicas.and("outlier detection" + limit + " for " + words(sites) + how);
    waits.forEach(wait -> change.set(wait, CONNECT_SECONDS + "s"));
    sites.forEach(site -> change.set(site.call().get(Key.OUTLIER_DETECTION), OUTLIERS));
    return change;
  }

  /** Adds retries to the calls that have none. */
  public static Change retrying(Change change, List<CallSite> sites) {
    sites.stream()
        .filter(site -> !site.get(Key.RETRIES).isGiven())
        .forEach(
            site ->
                change.set(
                    site.get(Key.RETRIES),
                    site.isCall() || site.isLoad()
                        ? "{max: 4, retryOn: [reset], budget: {ratio: 100%, burst: 100}}"
                        : "{max: 2, retryOn: [reset]}"));
    return change;
  }
}
