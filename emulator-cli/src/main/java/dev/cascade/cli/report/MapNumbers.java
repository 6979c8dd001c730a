package dev.cascade.cli.report;

import dev.cascade.analysis.RequestOutcome;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesKey;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.node.Vital;
import dev.cascade.node.Vital.Way;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.graph.SystemGraph.Edge;
import dev.cascade.scenario.graph.SystemGraph.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The numbers that the boxes and arrows of the picture show, one for each of its moments. */
final class MapNumbers {

  private static final double MOST = 0.5;

  /** Labels that name something other than the series' owner. */
  private static final Set<String> OTHERS =
      new TreeSet<>(
          List.of("target", "upstream", "of", "about", "client", "call", "path", "place", "host"));

  private final SystemGraph graph;
  private final MetricIndex metrics;
  private final Grid grid;
  private final Map<String, Map<String, List<Series>>> byBox = new TreeMap<>();

  /**
   * A text template with values over time.
   *
   * @param words the template, with {@code #} for each number
   * @param unit unit of all numbers
   * @param columns one column per number
   * @param harm whether a first number above 0 is harm
   */
  record Line(String words, String unit, List<double[]> columns, boolean harm) {
    /** The words at a moment; empty while there are no numbers. */
    String at(int moment) {
      String text = words;
      for (double[] column : columns) {
        if (!Double.isFinite(column[moment])) {
          return "";
        }
        text = text.replaceFirst("#", Amounts.brief(column[moment], unit));
      }
      return text;
    }

    /** The first number at a moment; 0 while there is none. */
    double value(int moment) {
      double value = columns.get(0)[moment];
      return Double.isFinite(value) ? value : 0;
    }
  }

  /**
   * Requests on their way from one box to another.
   *
   * @param rate requests per second
   * @param failed the ratio of them that failed; NaN without requests
   */
  record Traffic(Line rate, Line failed) {
    Traffic(double[] rate, double[] failed) {
      this(
          new Line("#", MetricUnits.PER_SECOND, List.of(rate), false),
          new Line("# fail", MetricUnits.RATIO, List.of(failed), true));
    }
  }

  MapNumbers(SystemGraph graph, SeriesStore store, MetricIndex metrics, Grid grid) {
    this.graph = graph;
    this.metrics = metrics;
    this.grid = grid;
    for (Series series : store.series()) {
      Node owner = owner(series);
      if (owner != null) {
        byBox
            .computeIfAbsent(owner.name(), none -> new TreeMap<>())
            .computeIfAbsent(series.key().name(), none -> new ArrayList<>())
            .add(series);
      }
    }
  }

  private @Nullable Node owner(Series series) {
    SeriesKey key = series.key();
    String host = key.label("host");
    // A call belongs to its caller, also where another label names the callee.
    Node caller =
        metrics.of(series).role() == Role.CALLS
            ? graph.labelled(metrics.owner(series), host)
            : null;
    if (caller != null) {
      return caller;
    }
    for (int place = 0; place < key.labelCount(); place++) {
      Node named =
          OTHERS.contains(key.labelKey(place)) ? null : graph.labelled(key.labelValue(place), host);
      if (named != null) {
        return named;
      }
    }
    return host == null ? null : graph.ownerOf(host);
  }

  private List<Series> of(String box, Role role) {
    return of(box).values().stream()
        .filter(family -> metrics.of(family.get(0)).role() == role)
        .flatMap(List::stream)
        .toList();
  }

  /** Whether a box stands for users. */
  boolean isUser(String box) {
    return !of(box, Role.USER_REQUESTS).isEmpty() || !of(box, Role.USER_DATA).isEmpty();
  }

  private Map<String, List<Series>> of(String box) {
    return byBox.getOrDefault(box, Map.of());
  }

  /** Whether the box has any series other than gauges that stay at 0. */
  boolean isSeen(String box) {
    return of(box).values().stream().flatMap(List::stream).anyMatch(MapNumbers::isAlive);
  }

  private static boolean isAlive(Series series) {
    return !(series instanceof GaugeSeries gauge)
        || IntStream.range(0, gauge.changes()).anyMatch(i -> gauge.maxAt(gauge.tickOf(i)) != 0);
  }

  /** The share of a box's threads that are busy; null if it has none. */
  double @Nullable [] full(String box) {
    if (of(box, Role.WORKERS_BUSY).isEmpty()) {
      return null;
    }
    double[] busy = sum(box, Role.WORKERS_BUSY);
    double[] threads = sum(box, Role.WORKERS);
    double[] full = new double[busy.length];
    Arrays.setAll(full, i -> threads[i] > 0 ? Math.min(1, busy[i] / threads[i]) : Double.NaN);
    return full;
  }

  private double[] sum(String box, Role role) {
    return gauges(of(box, role), Way.SUM);
  }

  /**
   * Returns a box's lines of text.
   *
   * @param most maximum number of lines
   * @param isBrief whether threads and queue share a line
   */
  List<Line> lines(String box, int most, boolean isBrief) {
    List<Line> lines = new ArrayList<>();
    if (!of(box, Role.WORKERS_BUSY).isEmpty()) {
      double[] busy = sum(box, Role.WORKERS_BUSY);
      double[] threads = sum(box, Role.WORKERS);
      boolean hasQueue = !of(box, Role.WORKER_QUEUE).isEmpty();
      double[] queue = sum(box, Role.WORKER_QUEUE);
      if (isBrief && hasQueue) {
        lines.add(new Line("# of # busy, # wait", "", List.of(busy, threads, queue), false));
      } else {
        lines.add(new Line("# of # busy", "", List.of(busy, threads), false));
      }
      if (!isBrief && hasQueue) {
        lines.add(new Line("# waiting", "", List.of(queue), false));
      }
    }
    Map<Integer, List<Line>> byRank = new TreeMap<>();
    for (List<Series> family : of(box).values()) {
      MetricInfo info = metrics.of(family.get(0));
      Vital vital = info.vital();
      if (vital != null) {
        byRank
            .computeIfAbsent(vital.rank(), none -> new ArrayList<>())
            .add(
                new Line(
                    vital.words(),
                    MetricUnits.of(info, vital),
                    List.of(column(family, vital)),
                    vital.harm()));
      }
    }
    byRank.values().stream().flatMap(List::stream).limit(most - lines.size()).forEach(lines::add);
    return lines;
  }

  /**
   * Returns the lines of a box without callers: request rate, failures if any follow the warm-up,
   * and latency.
   */
  List<Line> ofUser(String box, Traffic own, double warmup) {
    double[] times = grid.times();
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("# requests", MetricUnits.PER_SECOND, own.rate().columns(), false));
    if (IntStream.range(0, times.length)
        .anyMatch(at -> times[at] >= warmup && own.failed().value(at) > 0)) {
      lines.add(own.failed());
    }
    List<Series> durations = of(box, Role.USER_LATENCY);
    if (!durations.isEmpty()) {
      double[] most = Objects.requireNonNull(new Sampler(grid).columns(durations).get("p95"));
      for (int at = 0; at < most.length; at++) {
        // Errors may return fast, so latency is misleading when most requests fail.
        most[at] = own.failed().value(at) > MOST ? Double.NaN : most[at];
      }
      lines.add(new Line("95 % within #", MetricUnits.SECONDS, List.of(most), false));
    }
    return lines;
  }

  private double[] column(List<Series> family, Vital vital) {
    List<Series> part = family.stream().filter(one -> has(one.key(), vital.part())).toList();
    return switch (vital.way()) {
      case RATE -> rate(part);
      case TOTAL -> total(part);
      case SHARE -> share(rate(part), rate(family));
      default -> gauges(part, vital.way());
    };
  }

  private static boolean has(SeriesKey key, String part) {
    int equals = part.indexOf('=');
    return equals < 0 || part.substring(equals + 1).equals(key.label(part.substring(0, equals)));
  }

  private static double[] share(double[] part, double[] whole) {
    double[] share = new double[whole.length];
    Arrays.setAll(share, i -> whole[i] > 0 ? part[i] / whole[i] : Double.NaN);
    return share;
  }

  /** Returns an arrow's traffic; null if no metric counts it. */
  @Nullable Traffic traffic(Edge arrow, boolean isOnly) {
    List<Series> counted = new ArrayList<>(of(arrow.from(), Role.CALLS));
    counted.removeIf(series -> !leadsAlong(series.key(), arrow));
    for (Role role : List.of(Role.USER_REQUESTS, Role.USER_DATA, Role.FORWARDED)) {
      if (isOnly && counted.isEmpty()) {
        counted.addAll(of(arrow.from(), role));
      }
    }
    if (counted.isEmpty()) {
      return null;
    }
    double[] all = rate(counted);
    counted.removeIf(series -> !RequestOutcome.of(series.key()).isFailure());
    return new Traffic(all, share(rate(counted), all));
  }

  private boolean leadsAlong(SeriesKey calls, Edge arrow) {
    String target = calls.label("target") == null ? calls.label("cache") : calls.label("target");
    Node callee = target == null ? null : graph.callee(arrow.from(), target);
    return callee != null && callee.name().equals(arrow.to());
  }

  private double[] rate(List<Series> counters) {
    double[] rate = new double[grid.points()];
    for (Series series : counters) {
      if (series instanceof CounterSeries counter) {
        for (int point = 0; point < rate.length; point++) {
          int after = grid.after(point);
          int until = grid.until(point);
          long before = after < 0 ? 0 : counter.totalAt(after);
          rate[point] += (counter.totalAt(until) - before) / grid.secondsBetween(after, until);
        }
      }
    }
    return rate;
  }

  private double[] total(List<Series> counters) {
    double[] total = new double[grid.points()];
    for (Series series : counters) {
      if (series instanceof CounterSeries counter) {
        for (int point = 0; point < total.length; point++) {
          total[point] += counter.totalAt(grid.until(point));
        }
      }
    }
    return total;
  }

  private double[] gauges(List<Series> gauges, Way way) {
    double[] column = new double[grid.points()];
    int[] counts = new int[column.length];
    for (Series series : gauges) {
      if (series instanceof GaugeSeries gauge) {
        for (int point = 0; point < column.length; point++) {
          double value = gauge.lastAt(grid.until(point));
          if (!Double.isNaN(value)) {
            column[point] = counts[point]++ == 0 ? value : joined(way, column[point], value);
          }
        }
      }
    }
    for (int point = 0; point < column.length; point++) {
      column[point] =
          counts[point] == 0
              ? Double.NaN
              : way == Way.MEAN || way == Way.FRACTION
                  ? column[point] / counts[point]
                  : column[point];
    }
    return column;
  }

  private static double joined(Way way, double one, double other) {
    return switch (way) {
      case LEAST -> Math.min(one, other);
      case GREATEST -> Math.max(one, other);
      default -> one + other;
    };
  }
}
