package dev.cascade.study.audit.gate;

import dev.cascade.node.Profile;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the answers that lie between a part's old and new timeouts. */
public final class CallChallenges {
  private static final double NONE = Double.POSITIVE_INFINITY;

  /** A longer limit is not tried; our choice. */
  static final double LONGEST_SECONDS = 3600;

  /** Import writes ten years for a timeout that is switched off, as by gunicorn's 0. */
  private static final double OFF_SECONDS = 3650 * 86_400;

  /** Limits that differ by less are too close for a time of two digits. */
  private static final double LEAST_RATIO = 1.15;

  /** A timeout that grows by this factor holds threads so much longer that it is tried. */
  private static final double MUCH_LONGER = 4;

  /** Slow requests that are under way at once: one connection serves two for each. */
  private static final double AT_ONCE = 0.4;

  /** The number of slow requests in a run, at least. */
  private static final int REQUESTS = 12;

  private static final double QUICK_SECONDS = 0.01;
  private static final double RATE = 10;

  /** Seconds after which Linux itself gives up connecting, with tcp_syn_retries 6. */
  private static final double LONGEST_CONNECT = 131;

  /** A time to try, and whether its failure is an objection. */
  private record Wait(double seconds, String words, boolean objects) {}

  private final ChangedPart part;

  private CallChallenges(ChangedPart part) {
    this.part = part;
  }

  public static void addTo(ChangedPart part) {
    CallChallenges calls = new CallChallenges(part);
    for (Difference change :
        part.take("(call\\.|routes\\.)?(timeout|totalTimeout|retries\\.perTryTimeout)")) {
      CallPair.of(part, change).forEach(pair -> calls.addTimeout(change, pair));
    }
    for (Difference change : part.take("(call\\.|routes\\.)?connectTimeout")) {
      CallPair.of(part, change).stream().limit(1).forEach(pair -> calls.addConnect(change, pair));
    }
    part.take("call\\.connectionPool\\.pendingTimeout|queryWaitTimeout")
        .forEach(calls::addPoolWait);
    part.take("workerTimeout|statementTimeout").forEach(calls::addOwnLimit);
    part.take("keepAliveTimeout").forEach(calls::addKeepAlive);
    for (Difference change : part.take("upstreamIdleTimeout|call\\.connectionPool\\.idleTimeout")) {
      for (CallPair pair : CallPair.of(part, change)) {
        calls.addRace(
            change,
            part.label(),
            pair.callee(),
            side -> idle(pair.of(side)),
            side ->
                side.system().outline.callees(pair.of(side)).stream()
                    .mapToDouble(CallChallenges::keepAlive)
                    .min()
                    .orElse(0));
      }
    }
  }

  /** The time after which one attempt ends. */
  static double limit(CallSite site) {
    return Stream.of(site.get(Key.TOTAL_TIMEOUT), site.get(Key.RETRIES).get(Key.PER_TRY_TIMEOUT))
        .mapToDouble(one -> one.seconds(NONE))
        .reduce(site.timeoutSeconds(), Math::min);
  }

  private void addTimeout(Difference change, CallPair pair) {
    double old = part.all.wasGuess(change.setting()) ? NONE : limit(pair.old());
    double now = limit(pair.now());
    if (now > old) {
      addHang(change, pair);
    }
    if (now >= old
        && (change.key().endsWith("totalTimeout") || now < pair.now().timeoutSeconds())
        && seconds(change.after()) < seconds(change.before())
        && pair.now().retries() >= Math.max(1, pair.old().retries())) {
      part.leaveOpen(List.of(change), "it only limits the time for retries");
    }
    Outline outline = part.now.system().outline;
    DoubleStream others =
        DoubleStream.concat(
            statedBefore(),
            part.old.system().outline.callees(pair.old()).stream()
                .mapToDouble(callee -> stated(callee.config().get(Key.WORKER_TIMEOUT))));
    Wait wait =
        between(
            change,
            old,
            now,
            others,
            StatedNeed.ofAnswer(
                outline.callees(pair.now()), pair.now().path(), outline.nestedIn(pair.now())));
    Setting fallback = pair.now().get(Key.FALLBACK);
    if (wait != null && Differences.isStated(fallback) && fallback.text().equals("true")) {
      if (wait.seconds() > now) {
        part.leaveOpen(List.of(change), "no file tells whether its fallback is good enough");
      }
      wait =
          new Wait(wait.seconds(), wait.words() + " (counting the fallback as a failure)", false);
    }
    add(
        change,
        wait,
        "gives up on " + pair.callee(),
        pair.callee() + " needs %s to respond",
        (side, seconds) -> pair.caller(side).callee(pair.asksDatabase(), 1, seconds));
  }

  private void addConnect(Difference change, CallPair pair) {
    ToDoubleFunction<Side> limit = side -> pair.of(side).get(Key.CONNECT_TIMEOUT).seconds(NONE);
    double old = limit.applyAsDouble(part.old);
    double now = limit.applyAsDouble(part.now);
    // Only the run knows the default of a proxy, so it gets a time just below the old limit.
    if (!pair.now().isCall() && !pair.now().get(Key.CONNECT_TIMEOUT).isGiven()) {
      now = Math.min(old, LONGEST_CONNECT) * ChangedPart.MODEST;
    }
    Wait wait =
        between(
            change,
            old,
            now,
            DoubleStream.of(LONGEST_CONNECT, pair.old().isCall() ? limit(pair.old()) : NONE),
            StatedNeed.NONE);
    if (wait != null) {
      add(
          change,
          wait,
          "gives up on " + pair.callee(),
          "connecting to " + pair.callee() + " takes %s",
          (side, any) ->
              (pair.now().isCall()
                      ? new Bench(side.system())
                          .client(
                              part.label(),
                              "connectTimeout: " + Bench.limit(limit.applyAsDouble(side)))
                      : pair.caller(side, NONE))
                  .callee(false, 1, QUICK_SECONDS),
          late("latency", wait.seconds() / 2)); // each way
    }
  }

  private static Trigger late(String action, double seconds) {
    return new Trigger(action, Bench.CALLEE, null, Map.of("latency", Timetable.text(seconds)), 0);
  }

  private static double seconds(String written) {
    return written.matches(DurationText.PATTERN)
        ? DurationText.parse(written).toNanos() / 1e9
        : NONE;
  }

  /** Each request takes the only connection, and then waits for it. */
  private void addPoolWait(Difference change) {
    double old = seconds(change.before());
    double now = seconds(change.after());
    add(
        change,
        between(change, old, now, statedBefore(), StatedNeed.NONE),
        "stops waiting for a connection",
        "all connections of the pool are busy for %s",
        (side, seconds) -> {
          String pool =
              "connectionPool: {name: one, maxConnections: 1, pendingTimeout: %s}"
                  .formatted(Bench.limit(side.equals(part.old) ? old : now));
          return new Bench(side.system())
              .client(part.label(), "await: false, " + pool, pool)
              .callee(false, 1, seconds);
        });
  }

  private void add(
      Difference change,
      @Nullable Wait wait,
      String verb,
      String condition,
      BiFunction<Side, Double, Bench> bench,
      Trigger... triggers) {
    if (wait != null) {
      double seconds = wait.seconds();
      // A proxy's timeout is the same for all its routes, unless they have their own.
      part.challenge(
              "shorter-timeout",
              change.callee(),
              List.of(change),
              "%s %s earlier".formatted(part.label(), verb))
          .objectingIf(wait.objects())
          .add(
              condition.replace("%s", wait.words()) + ", and users wait for it",
              side ->
                  bench
                      .apply(side, seconds)
                      .users(part.label(), Math.min(RATE, AT_ONCE / seconds), 10 * seconds + 1),
              Math.max(2 * Timetable.BUCKET, seconds * REQUESTS / AT_ONCE),
              triggers);
    }
  }

  private static double stated(Setting timeout) {
    return Differences.isStated(timeout) ? timeout.seconds(NONE) : NONE;
  }

  /** The stated limits of the baseline's requests on their way to the part, and in it. */
  private DoubleStream statedBefore() {
    return DoubleStream.concat(
        DoubleStream.of(stated(part.old.part().config().get(Key.WORKER_TIMEOUT))),
        part.old.callers().stream()
            .mapToDouble(site -> Differences.isStated(site.get(Key.TIMEOUT)) ? limit(site) : NONE)
            .max()
            .stream());
  }

  /**
   * A time that the baseline bore with all its limits, or null. A stated need decides a first limit
   * and a modest cut.
   */
  private @Nullable Wait between(
      Difference change, double old, double now, DoubleStream others, StatedNeed need) {
    double borne = others.reduce(old, Math::min);
    if (borne <= now) {
      return null;
    }
    if (now > LONGEST_SECONDS || borne < LEAST_RATIO * now) {
      part.leaveOpen(
          List.of(change), now > LONGEST_SECONDS ? ChangedPart.TOO_HIGH : ChangedPart.TOO_CLOSE);
      return null;
    }
    boolean isFirst = old >= OFF_SECONDS && Differences.isStated(change.setting());
    if (need.isCutOff(isFirst ? NONE : borne, now)) {
      // The bench's time has two digits, which must not round it below the limit.
      double seconds =
          Math.min(Math.max(need.amount(), LEAST_RATIO * now), ChangedPart.between(borne, now));
      return new Wait(seconds, Timetable.text(seconds) + need.source(), true);
    }
    // A default that comes back contradicts the file that had lifted it.
    boolean wasLifted =
        !isFirst && change.before().equals("none") && !part.all.isGuess(change.setting());
    boolean objects = ((!isFirst && old < NONE) || wasLifted) && ChangedPart.isDeepCut(borne, now);
    double withRoom = ChangedPart.ROOM * need.amount();
    if (!objects && need.isComplete() && withRoom < now) {
      part.aboveNeed.add(change);
      return new Wait(withRoom, Timetable.text(withRoom) + need.source(), false);
    }
    double seconds = ChangedPart.between(borne, now);
    return new Wait(seconds, Timetable.text(seconds), objects);
  }

  /** A longer wait is tried where nobody is left to want the answer. */
  private void addHang(Difference change, CallPair pair) {
    double old = pair.old().longestSeconds();
    double now = pair.now().longestSeconds();
    double slots = CapacityChallenges.slots(part.now);
    double patience =
        part.now.system().outline.loads().stream()
            .mapToDouble(CallSite::timeoutSeconds)
            .max()
            .orElse(0);
    boolean outwaits = Double.isInfinite(now) || (limit(pair.old()) < patience && now > patience);
    if (!pair.now().isCall() || !outwaits || now < MUCH_LONGER * old) {
      return;
    }
    if (Double.isInfinite(slots) || old > LONGEST_SECONDS) {
      part.leaveOpen(List.of(change), "waiting calls fill no limit that is known");
      return;
    }
    double fill = Math.max(2.5 * old, Math.min(20, now / 2));
    part.challenge(
            "longer-timeout",
            pair.callee(),
            List.of(change),
            "Calls to %s that hang can fill %s".formatted(pair.callee(), part.label()))
        .add(
            "%s hangs, a replica of %s calls it %s times a minute, and other requests do not need it"
                .formatted(pair.callee(), part.label(), Bench.number(60 * slots / fill)),
            side ->
                new Bench(side.system())
                    .server(
                        part.label(),
                        1,
                        Bench.program(part.now.part()),
                        pair.endpoint(side, "/hang", Map.of()) + ", {path: " + Bench.PATH + "}")
                    .callee(pair.asksDatabase(), 1, 100 * fill)
                    .load("bench-callers", part.label(), "/hang", slots / fill, old + 1, 0)
                    .users(part.label(), Math.min(RATE, 20 / old), old + 1),
            4 * fill + 30);
  }

  private void addOwnLimit(Difference change) {
    Part own = part.now.part();
    List<CallSite> calls =
        part.now.system().outline.calls.stream()
            .filter(site -> site.caller().equals(own.name()))
            .toList();
    Wait wait =
        between(
            change,
            seconds(change.before()),
            seconds(change.after()),
            statedBefore(),
            StatedNeed.ofAnswer(List.of(own), null, calls));
    add(change, wait, "ends long requests", "a request needs %s", this::alone);
  }

  private Bench alone(Side side, double seconds) {
    Bench bench = new Bench(side.system());
    String operation = Bench.work("hold", seconds);
    if (side.part().kind() != Profile.Kind.DATABASE) {
      return bench.server(part.label(), 1, Bench.program(side.part()), operation);
    }
    Map<String, String> config = Change.keys(side.part().config(), "replication", "levels");
    config.put("queries", "[" + operation + "]");
    return bench.entry(part.label(), "database", 1, config);
  }

  private static double keepAlive(Part server) {
    return server.config().get(Key.KEEP_ALIVE_TIMEOUT).seconds(0);
  }

  /** The time for which a caller keeps an idle connection; 0 if it is not known to. */
  private static double idle(CallSite site) {
    return site.call()
        .get(Key.UPSTREAM_IDLE_TIMEOUT)
        .seconds(site.get(Key.CONNECTION_POOL).get(Key.IDLE_TIMEOUT).seconds(0));
  }

  /**
   * Where no caller is known to keep connections, a stated time was meant for a balancer outside.
   */
  private void addKeepAlive(Difference change) {
    double old = keepAlive(part.old.part());
    double now = keepAlive(part.now.part());
    if (now < old) {
      boolean wasStated = Differences.isStated(part.old.part().config().named(change.key()));
      double idle =
          part.now.callers().stream()
              .mapToDouble(CallChallenges::idle)
              .filter(time -> time > 0 && time < old)
              .max()
              .orElse(wasStated ? ChangedPart.between(old, now) : NONE);
      addRace(change, "a caller", part.label(), any -> idle, side -> keepAlive(side.part()));
    }
  }

  /**
   * Each request is under way for 3 % of the idle time, in the middle of which the server closes.
   */
  private void addRace(
      Difference change,
      String caller,
      String server,
      ToDoubleFunction<Side> idle,
      ToDoubleFunction<Side> keepAlive) {
    double closes = keepAlive.applyAsDouble(part.now);
    double kept = idle.applyAsDouble(part.now);
    if (closes == 0
        || closes > LONGEST_SECONDS
        || kept == 0
        || (kept >= closes && idle.applyAsDouble(part.old) >= keepAlive.applyAsDouble(part.old))) {
      part.leaveOpen(List.of(change), "the files show no new race for idle connections");
      return;
    }
    part.challenge(
            "keep-alive-race",
            change.callee(),
            List.of(change),
            server + " closes connections that are still in use")
        .add(
            "%s keeps idle connections for %s, and requests that are not retried come just as %s closes them after %s"
                .formatted(caller, Timetable.text(kept), server, Timetable.text(closes)),
            side -> {
              Map<String, String> program = Bench.threads(REQUESTS, 1);
              program.put(
                  "keepAliveTimeout",
                  Bench.limit(Math.max(QUICK_SECONDS, keepAlive.applyAsDouble(side))));
              return new Bench(side.system())
                  .client(
                      part.label(),
                      "connectionPool: {maxConnections: 1, idleTimeout: %s}"
                          .formatted(
                              Bench.limit(Math.max(QUICK_SECONDS, idle.applyAsDouble(side)))))
                  .server(Bench.CALLEE, 1, program, Bench.work("hold", 0))
                  .users(part.label(), 1 / (1.015 * closes), closes);
            },
            3 * REQUESTS * closes,
            late("delay", 0.03 * closes));
  }
}
