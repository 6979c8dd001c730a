package dev.cascade.models.planted;

import dev.cascade.models.planted.PlantedEpisode.Causes;
import dev.cascade.models.planted.PlantedEpisode.End;
import dev.cascade.models.planted.PlantedEpisode.Reason;
import dev.cascade.models.planted.PlantedEpisode.Resource;
import dev.cascade.models.planted.PlantedEpisode.Window;
import dev.cascade.models.planted.Shop.Excess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Plants episodes in a {@link Shop}, one after the other, and calculates their truth.
 *
 * <p>A resource is either used to less than 0.6 or to {@link #OVERLOAD}. Under an overload u the
 * wait grows by u - 1 seconds a second, so requests begin to fail when it reaches the users'
 * patience, or when a short queue is full. Afterwards the backlog drains at the spare capacity.
 */
final class Planter {
  private static final double OVERLOAD = 1.5;

  /** Each of two steps that are needed together multiplies the utilization: 0.23, 0.59, 1.5. */
  private static final double HALF_OF_OVERLOAD = 2.55;

  /** Seconds by which an answer may be off, as it works on intervals. */
  static final int SLACK = 5;

  /** Seconds by which a start may precede its cause, for the same reason. */
  private static final int EARLY = 2;

  /** Allows for Poisson arrivals, which fill and drain a queue faster or slower than the mean. */
  private static final double CHANCE = 1.6;

  /**
   * Seconds until a client that a full listen queue left half connected sends for the last time,
   * even if it has given up: 0.2 s, doubled eight times (docs/reference/scenario/tcp.md).
   */
  private static final double HALF_CONNECTED = 51.2;

  private static final int CALM = 30;

  private final long seed;
  private final Dice dice;
  private final Shop shop;
  private final Method method;
  private final int warmup;

  /** The time at which the next episode's first step may run. */
  private int now;

  /** Whether the episode under construction lasts to the end of the run. */
  private boolean endless;

  private @Nullable String stages;

  Planter(long seed) {
    this.seed = seed;
    dice = new Dice(seed);
    shop = new Shop(dice);
    method = new Method(dice);
    warmup = dice.percent(30) ? 20 : 0;
  }

  PlantedCase plant() {
    int most = shop.excess == Excess.USER_TIMES_OUT_LATE ? 2 : 3;
    int count = dice.percent(6) ? 0 : Math.min(most, dice.oneOf(List.of(1, 1, 1, 2, 2, 3)));
    List<PlantedEpisode> episodes = new ArrayList<>();
    now = warmup + dice.between(25, 40);
    int duration = 120;
    for (int left = count; left > 0; left--) {
      endless = left == 1 && dice.percent(20);
      PlantedEpisode episode;
      if (episodes.isEmpty() && warmup > 0 && shop.excess != Excess.RETRIED && dice.percent(40)) {
        now = warmup - dice.between(2, 6);
        episode = dice.percent(50) ? outage() : starvation();
      } else {
        // Leaves a step for each later episode, and one for a decoy.
        episode = dice.oneOf(recipes(method.room() - left, left == 1)).get();
      }
      episodes.add(episode);
      Window to = episode.end().to();
      duration = to == null ? episode.from().latest() + CALM : to.latest() + CALM;
      now = duration + dice.between(0, 10);
    }
    new Decoys(dice, shop, method).add(episodes, duration, stages != null);
    return new PlantedCase(
        seed, warmup, duration, shop.yaml(stages), method.byTime(), List.copyOf(episodes));
  }

  /** The recipes that suit the system and need no more than so many steps. */
  private List<Supplier<PlantedEpisode>> recipes(int steps, boolean last) {
    if (shop.excess == Excess.RETRIED && last) {
      return List.of(() -> retryStorm(steps >= 2));
    }
    List<Supplier<PlantedEpisode>> recipes = new ArrayList<>(List.of(this::outage, this::slowLink));
    if (steps >= 2) {
      recipes.add(this::eitherOfTwo);
    }
    if (shop.excess == Excess.RETRIED) {
      return recipes; // Any time-out would start the storm.
    }
    recipes.add(() -> silence(steps >= 2));
    recipes.add(this::starvation);
    if (shop.hasStore()) {
      recipes.add(this::slowStore);
    }
    if (shop.cache && steps >= 2 && !method.has("memo")) {
      recipes.addAll(List.of(this::lostCache, this::lostCache));
    }
    if (stages == null && !method.has("change-rate")) {
      // Patient users need a long surge to fail, which takes too many events.
      boolean surges = shop.excess != Excess.USER_TIMES_OUT_LATE;
      if (surges) {
        recipes.add(this::ramp);
      }
      if (surges && steps >= 2) {
        recipes.addAll(List.of(this::surge, this::surge));
      }
      if (steps >= 3 && (shop.isCpuBound() || shop.hasStore())) {
        recipes.addAll(List.of(this::together, this::together, this::together));
      }
    }
    return recipes;
  }

  /** A dependency, or one replica of {@code web}, refuses connections. */
  private PlantedEpisode outage() {
    boolean replica = shop.webReplicas > 1 && dice.percent(30);
    String entry = replica ? "web" : dice.oneOf(shop.dependencies());
    Integer until = until(Math.max(now, warmup) + dice.between(15, 35));
    Step step =
        method.fault(now, until, replica ? "action: crash, target: web-1/server" : refusal(entry));
    Causes causes = Causes.allOf(step);
    End end = faultEnds(until, 0, step);
    return new PlantedEpisode(
        "outage", from(now, 0), shop.loadsOf(entry), "errors", causes, null, end);
  }

  /** Two outages on one path overlap, so that removing either changes nothing. */
  private PlantedEpisode eitherOfTwo() {
    List<String> path = shop.dependencies();
    path.remove("search");
    Integer until = until(now + dice.between(15, 35));
    Step crash = method.fault(now, until, crash(dice.oneOf(path)));
    Step cut = method.fault(now + dice.between(0, 1), until, cut(dice.oneOf(path), "refuse"));
    Causes causes = new Causes(List.of(crash, cut), true);
    End end = faultEnds(until, 0, crash, cut);
    return new PlantedEpisode(
        "either", from(now, 1), shop.loadsOf("orders"), "errors", causes, null, end);
  }

  /** A dependency answers nothing, until the fault ends or an operator repairs it. */
  private PlantedEpisode silence(boolean mayRepair) {
    // Behind orders, or at it, a short queue would turn the silence into errors.
    List<String> entries = shop.dependencies();
    entries.remove("store");
    boolean pause = dice.percent(50);
    String entry = dice.oneOf(entries);
    pause &= !(entry.equals("orders") && shop.excess == Excess.REJECTED);
    String keys = pause ? "action: pause, target: " + entry : cut(entry, "swallow");
    int length = shop.patience() + dice.between(15, 25);
    Integer until = until(now + length);
    // Open calls time out, and what waited before them or in the paused process arrives at once.
    double tail = shop.callTimeout() + drain(shop.rate * length, shop.rate);
    Step step;
    End end;
    if (until != null && mayRepair && dice.percent(40)) {
      step = method.add(now, keys);
      String repairKeys =
          pause ? "action: resume, target: " + entry : "action: heal, step: " + step.name();
      Step repair = method.add(until, repairKeys, step);
      end = ends(until, tail, new Reason("step", List.of(repair.name())));
    } else {
      step = method.fault(now, until, keys);
      end = faultEnds(until, tail, step);
    }
    return new PlantedEpisode(
        "silence",
        from(now, shop.patience()),
        shop.loadsOf(entry),
        shop.silence(),
        Causes.allOf(step),
        null,
        end);
  }

  /** Requests take five times as long or more, and none fails. */
  private PlantedEpisode slowLink() {
    String entry = dice.oneOf(shop.calleesOfWeb());
    Integer until = until(now + dice.between(20, 40));
    Step step = method.fault(now, until, delay("web", entry, dice.between(1200, 1500) / 1e3));
    Causes causes = Causes.allOf(step);
    End end = faultEnds(until, 2, step);
    return new PlantedEpisode(
        "slow-link", from(now, 2), shop.loadsOf(entry), "latency", causes, null, end);
  }

  /** A neighbour takes so much CPU of a dependency that the usual load overloads it. */
  private PlantedEpisode starvation() {
    List<String> entries = shop.dependencies();
    entries.remove("store");
    entries.removeIf(entry -> entry.equals("orders") && !shop.isCpuBound());
    if (entries.isEmpty()) {
      return outage();
    }
    String entry = dice.oneOf(entries);
    boolean bottleneck = entry.equals("orders");
    double used = bottleneck ? shop.utilization() : Shop.IDLE_UTILIZATION;
    Overload overload = overload(now, shop.rate, shop.rate, bottleneck);
    Step step = method.fault(now, overload.until(), takeCpu(entry, OVERLOAD / used));
    return overload.episode(
        "starvation", shop.loadsOf(entry), Causes.allOf(step), Shop.cpuOf(entry), endOf(step));
  }

  /** A slow link makes requests hold the bottleneck's threads or connections for longer. */
  private PlantedEpisode slowStore() {
    Overload overload = overload(now, shop.rate, shop.rate, true);
    Step step = method.fault(now, overload.until(), weaken(OVERLOAD / shop.utilization()));
    return atBottleneck("slow-store", overload, Causes.allOf(step), endOf(step));
  }

  /** The catalog is short of CPU, which matters only while its cache is down. */
  private PlantedEpisode lostCache() {
    int second = now + dice.between(5, 20);
    Overload overload = overload(second, shop.rate, shop.rate, false);
    boolean cacheFirst = dice.percent(50);
    Integer until = overload.until();
    Step cpu =
        method.fault(
            cacheFirst ? second : now, until, takeCpu("catalog", OVERLOAD / Shop.IDLE_UTILIZATION));
    Step crash =
        method.fault(
            cacheFirst ? now : second,
            until == null ? null : overload.latestEnd() + SLACK,
            "action: crash, target: memo/cache");
    return overload.episode(
        "lost-cache",
        shop.loadsOf("catalog"),
        Causes.allOf(cpu, crash),
        Shop.cpuOf("catalog"),
        endOf(cpu));
  }

  /** The bottleneck is weakened and the load rises; either alone leaves it at 0.59. */
  private PlantedEpisode together() {
    int second = now + dice.between(0, 15);
    double rate = shop.rate * HALF_OF_OVERLOAD;
    Overload overload = overload(second, rate, rate, true);
    boolean faultFirst = dice.percent(50);
    Step fault =
        method.fault(faultFirst ? now : second, overload.until(), weaken(HALF_OF_OVERLOAD));
    Step rise = method.add(faultFirst ? second : now, changeRate(rate));
    if (!endless) {
      method.add(overload.latestEnd() + SLACK, changeRate(shop.rate), rise);
    }
    return atBottleneck("together", overload, Causes.allOf(fault, rise), endOf(fault));
  }

  /** A step raises the load, at once or slowly, and another lowers it. */
  private PlantedEpisode surge() {
    endless = false; // It would take too many events.
    int over = dice.percent(40) ? dice.between(15, 25) : 0;
    double peak = OVERLOAD * shop.capacity();
    Overload overload = overload(now + over, peak, shop.rate, true).beginningAt(now);
    Step rise = method.add(now, changeRate(peak) + (over == 0 ? "" : ", over: " + over + "s"));
    Step fall = method.add(overload.causeEnd(), changeRate(shop.rate), rise);
    return atBottleneck(
        "surge",
        overload,
        Causes.allOf(rise),
        new Reason("step", List.of(fall.name())),
        new Reason("load-fell", List.of(fall.name(), Shop.SHOPPERS)));
  }

  /** The load outgrows the bottleneck by itself. */
  private PlantedEpisode ramp() {
    int over = dice.between(20, 30);
    double peak = OVERLOAD * shop.capacity();
    Overload overload = overload(now + over, peak, shop.rate, true).beginningAt(now);
    String stage = "{target: %s/s, duration: %ss}";
    long top = shoppersFor(peak);
    List<String> all = new ArrayList<>();
    all.add(stage.formatted(shop.shoppers, now));
    all.add(stage.formatted(top, over));
    if (!endless) {
      all.add(stage.formatted(top, overload.causeEnd() - now - over));
      all.add(stage.formatted(shop.shoppers, 1));
    }
    stages = all.toString();
    return atBottleneck(
        "ramp", overload, Causes.allOf(), new Reason("load-fell", List.of(Shop.SHOPPERS)));
  }

  /**
   * A pause fills the queue beyond the users' patience; their five attempts then use the bottleneck
   * to 1.7. Only a load of 2/s, ten attempts a second, lets it drain.
   */
  private PlantedEpisode retryStorm(boolean mayCure) {
    int length = dice.between(12, 18);
    int lifetime = Shop.ATTEMPTS * shop.patience();
    Step pause = method.fault(now, now + length, "action: pause, target: orders");
    End end = new End(null, List.of(), List.of("retries"), true);
    if (mayCure && dice.percent(40)) {
      int at = now + length + dice.between(35, 45);
      int low = 2;
      Step cure = method.add(at, changeRate(low), pause);
      double tail = lifetime + HALF_CONNECTED + drain(shop.waiting(0), low * Shop.ATTEMPTS);
      End cured =
          ends(
              at,
              tail,
              new Reason("step", List.of(cure.name())),
              new Reason("load-fell", List.of(cure.name(), Shop.SHOPPERS)));
      end = new End(cured.to(), cured.reasons(), end.sustainers(), true);
    }
    return new PlantedEpisode(
        "retry-storm",
        from(now, lifetime),
        shop.loadsOf("orders"),
        "timeouts",
        Causes.allOf(pause),
        shop.resource(),
        end);
  }

  /**
   * The course of an overload.
   *
   * @param causeEnd when demand falls below capacity, unless it is endless
   * @param tail seconds that the backlog then takes to drain
   */
  private record Overload(Window from, String kind, int causeEnd, double tail, boolean endless) {
    @Nullable Integer until() {
      return endless ? null : causeEnd;
    }

    int latestEnd() {
      return to(causeEnd, tail).latest();
    }

    /** The same overload after a slow rise, during which requests may already be slower. */
    Overload beginningAt(int start) {
      return new Overload(new Window(start - EARLY, from.latest()), kind, causeEnd, tail, endless);
    }

    PlantedEpisode episode(
        String recipe, List<String> loads, Causes causes, Resource resource, Reason... reasons) {
      return new PlantedEpisode(
          recipe, from, loads, kind, causes, resource, ends(until(), tail, reasons));
    }
  }

  /** An overload by so many requests a second, of which {@code rateAfter} remain afterwards. */
  private Overload overload(int start, double rate, double rateAfter, boolean atBottleneck) {
    double surplus = rate - rate / OVERLOAD;
    boolean rejects = atBottleneck && shop.excess == Excess.REJECTED;
    double onset =
        rejects
            ? CHANCE * Shop.PLACES / surplus
            : (rate > 2 * shop.rate ? 1.2 : CHANCE) * shop.patience() / (OVERLOAD - 1)
                + shop.patience();
    Window from = from(start, onset);
    int causeEnd = from.latest() + dice.between(8, 12) + (rejects ? 5 : shop.patience());
    // A slow rise adds to the backlog for a few seconds before the start.
    double backlog = rejects ? Shop.PLACES : surplus * (causeEnd - start + SLACK);
    double tail = shop.patience() + drain(backlog, rateAfter);
    return new Overload(from, rejects ? "errors" : shop.silence(), causeEnd, tail, endless);
  }

  private PlantedEpisode atBottleneck(
      String recipe, Overload overload, Causes causes, Reason... reasons) {
    return overload.episode(recipe, shop.loadsOf("orders"), causes, shop.resource(), reasons);
  }

  /** The most seconds that the bottleneck takes for a backlog while requests go on arriving. */
  private double drain(double backlog, double rate) {
    return CHANCE * backlog / (shop.capacity() - rate);
  }

  private Window from(int cause, double onset) {
    return new Window(cause - EARLY, (int) Math.ceil(Math.max(cause + onset, warmup)) + SLACK);
  }

  private static Window to(int causeEnd, double tail) {
    return new Window(causeEnd - SLACK, causeEnd + (int) Math.ceil(tail) + SLACK);
  }

  private @Nullable Integer until(int time) {
    return endless ? null : time;
  }

  private static End faultEnds(@Nullable Integer until, double tail, Step... faults) {
    return ends(until, tail, endOf(faults));
  }

  private static Reason endOf(Step... faults) {
    return new Reason("fault-ended", Causes.allOf(faults).names());
  }

  private static End ends(@Nullable Integer until, double tail, Reason... reasons) {
    return until == null
        ? new End(null, List.of(), List.of(), false)
        : new End(to(until, tail), List.of(reasons), List.of(), tail > 0);
  }

  /** The fault that divides the bottleneck's capacity by a factor. */
  private String weaken(double factor) {
    return shop.hasStore()
        ? delay("orders", "store", shop.slotSeconds() * (factor - 1))
        : takeCpu("orders", factor);
  }

  private static String takeCpu(String entry, double factor) {
    return "action: cpu, target: %s, percent: %s%%"
        .formatted(entry, Math.round(1e4 * (1 - 1 / factor)) / 100.0);
  }

  private static String delay(String caller, String callee, double roundTripSeconds) {
    return "action: latency, target: %s, against: %s, latency: %s"
        .formatted(caller, callee, Shop.time(roundTripSeconds / 2));
  }

  private String refusal(String entry) {
    return dice.percent(60) ? crash(entry) : cut(entry, "refuse");
  }

  private String crash(String entry) {
    return "action: crash, target: " + shop.process(entry);
  }

  private static String cut(String entry, String how) {
    return "action: partition, target: %s, cut: %s".formatted(entry, how);
  }

  /** The step that brings all loads of the bottleneck together to this rate. */
  private String changeRate(double total) {
    return "action: change-rate, target: shoppers, rate: " + shoppersFor(total) + "/s";
  }

  private long shoppersFor(double total) {
    return Math.round(total) - (shop.rate - shop.shoppers);
  }
}
