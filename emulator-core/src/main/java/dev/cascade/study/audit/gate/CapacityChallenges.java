package dev.cascade.study.audit.gate;

import dev.cascade.node.Presets;
import dev.cascade.node.Profile;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives loads between a part's old and new capacity: of its slots, pools, CPU and replicas. */
public final class CapacityChallenges {
  /** Our choices: a smaller loss is too close to tell, and a larger one is tried as this one. */
  static final double LEAST_RATIO = 1.19;

  private static final double MOST_RATIO = 8;

  /** The share of a capacity at which it is expected to be borne. */
  private static final double BORNE = 0.93;

  /** Requests a second that a bench aims at, and beyond which its runs get long. */
  private static final double USUAL_RATE = 40;

  private static final double MAX_RATE = 200;

  /** Seconds for a request: far above a round trip, and below a worker's usual time limit. */
  private static final double LEAST_HOLD = 0.1;

  private static final double MOST_HOLD = 20;

  private static final String SLOTS = "workers|threads|maxInFlight|style|preset";
  private static final String REQUEST = "resources\\.requests\\.cpu";
  private static final String CPU = "resources\\.limits\\.cpu";

  /**
   * The replicas of both sides in some state.
   *
   * @param state a clause that ends with "and", or nothing
   */
  private record Replicas(String name, int old, int now, List<Difference> causes, String state) {}

  /** A bench without its users, for this time of each request and this rate. */
  private interface Stage {
    Bench of(Side side, int replicas, double seconds, double perSecond);
  }

  private final ChangedPart part;

  private CapacityChallenges(ChangedPart part) {
    this.part = part;
  }

  public static void addTo(ChangedPart part) {
    CapacityChallenges capacity = new CapacityChallenges(part);
    switch (part.now.part().kind()) {
      case SERVER, WORKER, PROXY, POOLER -> capacity.addAll();
      default -> capacity.addCpu(new Replicas("", 1, 1, List.of(), ""), true);
    }
    capacity.addConnections();
  }

  private static Setting hpa(Side side) {
    return side.part().outer().get(Key.HPA);
  }

  static int fewest(Side side) {
    return hpa(side).isGiven()
        ? (int) hpa(side).get(Key.MIN_REPLICAS).number(1)
        : side.part().replicas();
  }

  static int most(Side side) {
    return (int) hpa(side).get(Key.MAX_REPLICAS).number(side.part().replicas());
  }

  private Replicas replicas(String name, ToIntFunction<Side> count, String keys, String state) {
    return new Replicas(
        name, count.applyAsInt(part.old), count.applyAsInt(part.now), part.take(keys), state);
  }

  private void addAll() {
    boolean scales = hpa(part.old).isGiven() || hpa(part.now).isGiven();
    Replicas most =
        replicas(
            "",
            CapacityChallenges::most,
            hpa(part.now).isGiven() ? "hpa|hpa\\.maxReplicas" : "hpa|replicas",
            scales ? "it has all its pods, and " : "");
    if (part.now.part().isPod() && part.all.isGuess(part.now.part().outer().get(Key.REPLICAS))) {
      part.leaveOpen(most.causes(), "the new number is an assumption");
      most = new Replicas("", most.now(), most.now(), List.of(), "");
    }
    if (most.now() < 1) {
      part.leaveOpen(most.causes(), "no file tells whether it is still needed");
    }
    add(most, true);
    if (hpa(part.old).isGiven() && hpa(part.now).isGiven()) {
      part.take("replicas");
      add(
          replicas(
              "-at-rest",
              CapacityChallenges::fewest,
              "hpa\\.minReplicas",
              "a surge meets its fewest pods, and "),
          false);
      addTarget();
    } else if (hpa(part.now).isGiven() && fewest(part.now) < fewest(part.old)) {
      part.leaveOpen(part.changes("hpa|replicas"), "the load decides how many pods it keeps");
    } else {
      part.take("replicas");
    }
    add(
        replicas(
            "-in-rollout",
            this::available,
            "rollingUpdate\\.maxUnavailable",
            "a rollout takes pods away, and "),
        false);
  }

  /** The pods that a rollout leaves of the new side's; Kubernetes rounds a share down. */
  private int available(Side side) {
    Setting limit = side.part().outer().get(Key.ROLLING_UPDATE).get(Key.MAX_UNAVAILABLE);
    double given = limit.number(0);
    int all = fewest(part.now);
    return all - (int) (limit.text().endsWith("%") ? all * given / 100 : given);
  }

  /** The load at which the old autoscaler has just reached its most pods. */
  private void addTarget() {
    List<Difference> causes = part.take("hpa\\.averageUtilization");
    if (target(part.now) > target(part.old)) {
      causes = part.take("hpa\\.averageUtilization|" + REQUEST);
    }
    int old = Math.min(most(part.old), most(part.now));
    if (!causes.isEmpty() && target(part.old) > 0 && target(part.now) > 0) {
      int now =
          Math.max(fewest(part.now), (int) Math.ceil(old * target(part.old) / target(part.now)));
      String state =
          "a surge comes at a load for which it kept %d pods and now keeps %d, and "
              .formatted(old, now);
      add(new Replicas("-before-scaling", old, now, causes, state), false);
    }
  }

  /** The cores that each pod uses where its autoscaler is content. */
  private static double target(Side side) {
    Setting resources = side.resources();
    Setting request = resources.get(Key.REQUESTS).get(Key.CPU);
    Setting share = hpa(side).get(Key.AVERAGE_UTILIZATION);
    double given = share.number(0);
    return (share.text().endsWith("%") || given > 1 ? given / 100 : given)
        * (request.isGiven() ? request : resources.get(Key.LIMITS).get(Key.CPU)).cores();
  }

  /** With all replicas, the limits of each are tried too. */
  private void add(Replicas replicas, boolean isWhole) {
    if ((!isWhole && replicas.causes().isEmpty()) || replicas.old() < 1 || replicas.now() < 1) {
      return;
    }
    boolean areKnown =
        knowsSlots(part.old) && knowsSlots(part.now) && stack(part.old).equals(stack(part.now));
    List<Difference> ofSlots = isWhole ? part.take(SLOTS) : List.of();
    boolean isOtherCount = !replicas.causes().isEmpty();
    boolean bySlots = areKnown && (!ofSlots.isEmpty() || Double.isFinite(slots(part.now)));
    if (!areKnown) {
      part.leaveOpen(ofSlots, "the slots of one side are an assumption, or those of another stack");
    } else if (!ofSlots.isEmpty() || (isOtherCount && bySlots)) {
      between(
          "fewer-slots",
          null,
          replicas,
          ofSlots,
          CapacityChallenges::slots,
          "each request or job takes %s",
          (side, count, seconds, rate) ->
              new Bench(side.system())
                  .server(
                      part.label(),
                      count,
                      Bench.program(side.part()),
                      Bench.work("hold", seconds)));
    }
    if (!part.changes(CPU).isEmpty() ? isWhole || !bySlots : isOtherCount && !bySlots) {
      addCpu(replicas, isWhole);
    }
    if (isWhole) {
      addPools(replicas);
    }
  }

  /** The product of its preset, without a variant such as gunicorn's kind of worker. */
  private static String stack(Side side) {
    return side.part().config().get(Key.PRESET).text().split("-", 2)[0];
  }

  private boolean knowsSlots(Side side) {
    return side.part().kind() != Profile.Kind.PROXY
        && Stream.of(Key.THREADS, Key.WORKERS, Key.MAX_IN_FLIGHT)
            .map(side.part().config()::get)
            .noneMatch(side.equals(part.old) ? part.all::wasGuess : part.all::isGuess);
  }

  /** Those of one replica; infinite if it has no such limit. */
  static double slots(Side side) {
    double each = side.part().slots() / Math.max(1, side.part().replicas());
    return each < Presets.NO_LIMIT ? each : Double.POSITIVE_INFINITY;
  }

  private static double cpuLimit(Side side) {
    double cores = side.resources().get(Key.LIMITS).get(Key.CPU).cores();
    return cores > 0 ? cores : Double.POSITIVE_INFINITY;
  }

  private void addCpu(Replicas replicas, boolean isWhole) {
    List<Difference> own = isWhole ? part.take(CPU) : List.of();
    boolean hasLimit = Double.isFinite(Math.min(cpuLimit(part.old), cpuLimit(part.now)));
    ToDoubleFunction<Side> limit = side -> hasLimit ? cpuLimit(side) : 1;
    // A thread uses one core at most.
    ToDoubleFunction<Side> threads =
        side ->
            knowsSlots(side) && Differences.isStated(side.part().config().get(Key.WORKERS))
                ? Math.min(Bench.CORES, slots(side))
                : Bench.CORES;
    between(
        "less-cpu",
        null,
        replicas,
        own,
        side -> Math.min(limit.applyAsDouble(side), threads.applyAsDouble(side)),
        "each request or job needs %s of CPU" + (hasLimit ? "" : ", with a core for each replica"),
        (side, count, seconds, rate) -> {
          Map<String, String> program = Bench.threads(threads.applyAsDouble(side), 1);
          double cores = limit.applyAsDouble(side);
          if (Double.isFinite(cores)) {
            program.put("resources", "{limits: {cpu: %dm}}".formatted(Math.round(1000 * cores)));
          }
          return new Bench(side.system())
              .server(part.label(), count, program, Bench.work("cpu", seconds));
        });
  }

  private void addPools(Replicas replicas) {
    for (Difference change : part.take("call\\.connectionPool\\.maxConnections")) {
      CallPair calls = CallPair.of(part, change).stream().findFirst().orElse(null);
      if (calls == null) {

        continue;
      }
      if (change.setting().number(0)
              > calls.old().call().get(Key.CONNECTION_POOL).get(Key.MAX_CONNECTIONS).number(0)
          && part.now.system().outline.callees(calls.now()).stream()
              .anyMatch(callee -> part.all.isGuess(callee.config().get(Key.MAX_CONNECTIONS)))) {
        part.leaveOpen(
            List.of(change),
            "the connections that %s allows are an assumption".formatted(change.callee()));
      }
      between(
          "smaller-pool",
          change.callee(),
          new Replicas("", replicas.old(), replicas.now(), List.of(), replicas.state()),
          List.of(change),
          side -> {
            Setting pool = calls.of(side).call().get(Key.CONNECTION_POOL);
            double each =
                pool.isGiven() ? pool.get(Key.MAX_CONNECTIONS).number(0) : Presets.NO_LIMIT;
            return Math.min(slots(side), each * side.part().processes());
          },
          "each call to " + change.callee() + " takes %s",
          (side, count, seconds, rate) ->
              new Bench(side.system())
                  .server(
                      part.label(),
                      count,
                      Bench.program(side.part()),
                      calls.endpoint(side, Bench.PATH, Map.of("timeout", "none")))
                  .callee(calls.asksDatabase(), 1, seconds));
    }
  }

  /** The limits of databases, poolers and proxies, each on a server with that many threads. */
  private void addConnections() {
    boolean isOne = part.now.part().kind() == Profile.Kind.DATABASE;
    for (Difference change : part.take("maxConnections|poolSize|maxClientConn")) {
      if (part.all.wasGuess(change.setting()) || part.all.isGuess(change.setting())) {
        part.leaveOpen(List.of(change), "one of the two is an assumption");
        continue;
      }
      ToDoubleFunction<Side> units =
          side -> side.part().config().named(change.key()).number(Presets.NO_LIMIT);
      between(
          "fewer-connections",
          null,
          new Replicas("", isOne ? 1 : most(part.old), isOne ? 1 : most(part.now), List.of(), ""),
          List.of(change),
          units,
          "each request holds one of these connections for %s",
          (side, count, seconds, rate) ->
              new Bench(side.system())
                  .server(
                      part.label(),
                      count,
                      Bench.threads(Math.min(units.applyAsDouble(side), 2 * rate * seconds), 1),
                      Bench.work("hold", seconds)));
    }
  }

  /**
   * Adds a load that only the old side should bear, if there is one.
   *
   * @param units the slots or cores of one replica
   * @param cost a clause with a place for the time for which a request holds a unit
   */
  private void between(
      String name,
      @Nullable String callee,
      Replicas replicas,
      List<Difference> own,
      ToDoubleFunction<Side> units,
      String cost,
      Stage stage) {
    List<Difference> causes = Stream.concat(own.stream(), replicas.causes().stream()).toList();
    // Fewer hosts in the same proportion bear the same share.
    int common =
        BigInteger.valueOf(replicas.old()).gcd(BigInteger.valueOf(replicas.now())).intValue();
    if (causes.isEmpty() || common == 0) {
      return;
    }
    double each = units.applyAsDouble(part.now);
    double now = each * replicas.now() / common;
    double all = units.applyAsDouble(part.old) * replicas.old() / common;
    double old = Math.min(MOST_RATIO * now, all);
    if (old <= now) {
      return;
    }
    old = Math.max(Math.min(old, MAX_RATE * MOST_HOLD), Math.min(old, LEAST_RATIO * now));
    double least = LEAST_HOLD * Math.min(1, each);
    double seconds =
        round(Math.max(Math.max(least, Math.min(1, old / USUAL_RATE)), old / MAX_RATE));
    if (old < LEAST_RATIO * now || seconds > MOST_HOLD) {
      part.leaveOpen(causes, seconds > MOST_HOLD ? ChangedPart.TOO_HIGH : ChangedPart.TOO_CLOSE);
      return;
    }
    double alone = seconds / Math.min(1, Math.min(each, units.applyAsDouble(part.old)));
    double patience = 2 * alone + 1;
    double between = BORNE * old / seconds;
    double below = BORNE * now / seconds;
    ToIntFunction<Side> count =
        side -> (side.equals(part.old) ? replicas.old() : replicas.now()) / common;
    part.challenge(
            (own.isEmpty() ? "fewer-replicas" : name) + replicas.name(),
            callee,
            causes,
            part.label() + " sustains less load")
        .at(
            new Challenge.Rates(
                between * common,
                below * common,
                stage
                    .of(part.now, count.applyAsInt(part.now), seconds, below)
                    .users(part.label(), below, patience),
                replicas.name().isEmpty()))
        .objectingIf(ChangedPart.isDeepCut(all, now) && !causes.equals(part.changes(REQUEST)))
        .add(
            replicas.state().replace("it has", part.label() + " has")
                + cost.replace("%s", Timetable.text(seconds)),
            side ->
                stage
                    .of(side, count.applyAsInt(side), seconds, between)
                    .users(part.label(), between, patience),
            // The backlog must outgrow the users' patience.
            2 * patience + 10 + patience / (between / below * BORNE - 1));
  }

  /** The seconds as a file has them. */
  private static double round(double seconds) {
    return DurationText.parse(Timetable.text(seconds)).toNanos() / 1e9;
  }
}
