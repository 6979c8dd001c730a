package dev.cascade.property;

import dev.cascade.metrics.HostMetrics;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A drawn history in plain arrays, with outages, gaps and processes that die. Index t is the tick
 * that ends at second t. Its conditions read the arrays, and share no code with expressions.
 */
final class GeneratedRun {
  private static final int DEAD = -1;

  final int ticks;
  final int warmup;

  /** Times of the events, in seconds; one at a whole second follows that tick, as a step does. */
  final List<Double> triggers = new ArrayList<>();

  final List<Double> responses = new ArrayList<>();
  private final int[] good;
  private final int[] bad;

  /** The gauge of each of two processes at the end of each tick; one changes at a time. */
  private final int[][] threads;

  /** The truths that a condition has within a tick, by the data after a time; none without data. */
  interface Truths {
    List<Boolean> in(int tick, double after);
  }

  /** A condition as an expression and as plain code; the window is 0 if it has no length. */
  record Check(String text, int window, Truths truths) {}

  GeneratedRun(RandomStream random) {
    ticks = 6 + random.nextInt(20);
    warmup = random.nextInt(3);
    good = new int[ticks + 1];
    bad = new int[ticks + 1];
    threads = new int[ticks + 1][];
    threads[0] = new int[] {DEAD, DEAD};
    int phase = 0; // healthy, failing, mixed or silent
    for (int t = 1; t <= ticks; t++) {
      phase = random.chance(0.25) ? random.nextInt(4) : phase;
      good[t] = phase % 2 == 0 ? 1 + random.nextInt(3) : 0;
      bad[t] = phase == 1 || phase == 2 ? 1 + random.nextInt(3) : 0;
      threads[t] = threads[t - 1].clone();
      if (t == 1 || random.chance(0.4)) {
        threads[t][random.nextInt(2)] = random.chance(0.35) ? DEAD : random.nextInt(6);
      }
      if (random.chance(0.12)) {
        triggers.add(t - 1 + random.nextInt(2) / 2.0);
      }
      if (random.chance(0.2)) {
        responses.add(t - 0.25);
      }
    }
  }

  /** Lets Cascade judge a property on this history. */
  PropertyResult judge(PropertySpec property) {
    Emulated run = new Emulated(warmup).watching(property);
    for (int t = 1; t <= ticks; t++) {
      for (double offset = 0; offset < 1; offset += 0.25) {
        if (triggers.contains(t - 1 + offset)) {
          run.event(offset, "leader-lost");
        }
        if (responses.contains(t - 1 + offset)) {
          run.event(offset, "node-ready");
        }
      }
      for (int i = 0; i < good[t] + bad[t]; i++) {
        run.a.counter("requests_total", "outcome", i < good[t] ? "ok" : "error").increment();
        run.a
            .histogram("wait_seconds", "path", "/")
            .record(Duration.ofSeconds(i < good[t] ? 1 : 9));
      }
      for (int process = 0; process < 2; process++) {
        HostMetrics host = process == 0 ? run.a : run.b;
        if (threads[t][process] == DEAD) {
          host.close();
        } else {
          host.gauge("threads").set(threads[t][process]);
        }
      }
      run.tick();
    }
    return run.finish();
  }

  Check drawCheck(RandomStream random) {
    int window = random.nextInt(5);
    String over = window == 0 ? "" : ", '%ds'".formatted(window);
    String ok = "'requests_total{outcome=\"ok\"}'";
    String errors = (window == 0 ? "total" : "increase") + "('requests_total{outcome=\"error\"}'";
    return switch (random.nextInt(9)) {
      case 0 ->
          counted(
              "ratio(" + ok + ", 'requests_total'" + over + ") > 0.7",
              window,
              (ups, downs, seconds) ->
                  ups + downs == 0 ? List.of() : List.of(10 * ups > 7 * (ups + downs)));
      case 1 ->
          counted(
              "rate(" + ok + over + ") >= 1",
              window,
              (ups, downs, seconds) -> List.of(ups >= seconds));
      case 2 ->
          counted(errors + over + ") < 1", window, (ups, downs, seconds) -> List.of(downs < 1));
      case 3 ->
          counted(errors + over + ") > 2", window, (ups, downs, seconds) -> List.of(downs > 2));
      case 4 ->
          counted(
              "quantile(1.0, 'wait_seconds'" + over + ") < 5",
              window,
              (ups, downs, seconds) -> ups + downs == 0 ? List.of() : List.of(downs == 0));
      case 5 ->
          gauged(
              "sum(gauge('threads')) >= 3",
              t -> hasBegun(t) ? List.of(alive(t).sum() >= 3) : List.of());
      case 6 ->
          gauged(
              "sum(gauge('threads')) < 3",
              t -> hasBegun(t) ? List.of(alive(t).sum() < 3) : List.of());
      case 7 -> gauged("count(gauge('threads')) >= 1", t -> List.of(alive(t).count() >= 1));
      default ->
          gauged(
              "max(gauge('threads')) >= 3",
              t -> alive(t).max().stream().mapToObj(most -> most >= 3).toList());
    };
  }

  private interface OfCounts {
    List<Boolean> of(int good, int bad, int seconds);
  }

  private Check counted(String text, int window, OfCounts condition) {
    return new Check(
        text,
        window,
        (tick, after) -> {
          int from = Math.max((int) Math.ceil(after), window == 0 ? 0 : tick - window);
          return condition.of(
              Arrays.stream(good, from + 1, tick + 1).sum(),
              Arrays.stream(bad, from + 1, tick + 1).sum(),
              tick - from);
        });
  }

  /** A tick has the gauges' last values, and their first ones unless a process started in it. */
  private Check gauged(String text, IntFunction<List<Boolean>> atEndOf) {
    return new Check(
        text,
        0,
        (tick, after) -> {
          List<Boolean> truths = new ArrayList<>(atEndOf.apply(tick));
          if (tick - 1 > after && alive(tick).count() <= alive(tick - 1).count()) {
            truths.addAll(atEndOf.apply(tick - 1));
          }
          return truths;
        });
  }

  private IntStream alive(int tick) {
    return Arrays.stream(threads[tick]).filter(value -> value != DEAD);
  }

  private boolean hasBegun(int tick) {
    return IntStream.rangeClosed(0, tick).anyMatch(t -> alive(t).count() > 0);
  }

  @Override
  public String toString() {
    return "warm-up %d, triggers %s, responses %s%ngood %s%nbad  %s%nthreads %s"
        .formatted(
            warmup,
            triggers,
            responses,
            Arrays.toString(good),
            Arrays.toString(bad),
            Arrays.deepToString(threads));
  }
}
