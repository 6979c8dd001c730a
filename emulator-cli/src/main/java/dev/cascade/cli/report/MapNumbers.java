package dev.cascade.cli.report;

import dev.cascade.cli.report.CallGraph.Arrow;
import dev.cascade.cli.report.Vitals.Vital;
import dev.cascade.cli.report.Vitals.Way;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesKey;
import dev.cascade.metrics.SeriesStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The numbers that the boxes and arrows of the picture show, one for each of its moments. */
final class MapNumbers {
  private static final String BUSY = "_threads_busy";

  private static final double MOST = 0.5;

  /** Labels that name something other than the series' owner. */
  private static final Set<String> OTHERS =
      new TreeSet<>(
          List.of("target", "upstream", "of", "about", "client", "call", "path", "place", "host"));

  private final CallGraph wiring;
  private final Grid grid;
  private final Map<String, Map<String, List<Series>>> byBox = new TreeMap<>();

  /**
   * A text template with values over time.
   *
   * @param words the template, with {@code #} for each number
   * @param unit unit of all numbers
   * @param columns one column per number
   */
  record Line(String words, String unit, List<double[]> columns) {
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
          new Line("#", MetricUnits.PER_SECOND, List.of(rate)),
          new Line("# fail", MetricUnits.RATIO, List.of(failed)));
    }
  }

  MapNumbers(CallGraph wiring, SeriesStore store, Grid grid) {
    this.wiring = wiring;
    this.grid = grid;
    Set<String> names = new TreeSet<>();
    wiring.boxes().forEach(box -> names.add(box.name()));
    for (Series series : store.series()) {
      String owner = owner(series.key(), names);
      if (owner != null) {
        byBox
            .computeIfAbsent(owner, none -> new TreeMap<>())
            .computeIfAbsent(series.key().name(), none -> new ArrayList<>())
            .add(series);
      }
    }
  }

  private @Nullable String owner(SeriesKey key, Set<String> names) {
    for (int place = 0; place < key.labelCount(); place++) {
      if (names.contains(key.labelValue(place)) && !OTHERS.contains(key.labelKey(place))) {
        return key.labelValue(place);
      }
    }
    String host = key.label("host");
    return host == null ? null : wiring.ownerOf(host);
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
    String pool = pool(box);
    if (pool == null) {
      return null;
    }
    double[] busy = gauges(box, pool + BUSY, Way.SUM, "");
    double[] threads = gauges(box, pool + "_threads", Way.SUM, "");
    double[] full = new double[busy.length];
    Arrays.setAll(full, i -> threads[i] > 0 ? Math.min(1, busy[i] / threads[i]) : Double.NaN);
    return full;
  }

  private @Nullable String pool(String box) {
    return of(box).keySet().stream()
        .filter(metric -> metric.endsWith(BUSY))
        .map(metric -> metric.substring(0, metric.length() - BUSY.length()))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns a box's lines of text.
   *
   * @param most maximum number of lines
   * @param isBrief whether threads and queue share a line
   */
  List<Line> lines(String box, int most, boolean isBrief) {
    List<Line> lines = new ArrayList<>();
    String pool = pool(box);
    if (pool != null) {
      double[] busy = gauges(box, pool + BUSY, Way.SUM, "");
      double[] threads = gauges(box, pool + "_threads", Way.SUM, "");
      boolean hasQueue = of(box).containsKey(pool + "_queue_length");
      double[] queue = gauges(box, pool + "_queue_length", Way.SUM, "");
      if (isBrief && hasQueue) {
        lines.add(new Line("# of # busy, # wait", "", List.of(busy, threads, queue)));
      } else {
        lines.add(new Line("# of # busy", "", List.of(busy, threads)));
      }
      if (!isBrief && hasQueue) {
        lines.add(new Line("# waiting", "", List.of(queue)));
      }
    }
    for (Vital vital : Vitals.all()) {
      if (lines.size() < most && of(box).containsKey(vital.metric())) {
        lines.add(new Line(vital.words(), vital.unit(), List.of(column(box, vital))));
      }
    }
    return lines;
  }

  /**
   * Returns the lines of a box without callers: request rate, failures if any follow the warm-up,
   * and latency.
   */
  List<Line> ofUser(String box, Traffic own, double warmup) {
    double[] times = grid.times();
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("# requests", MetricUnits.PER_SECOND, own.rate().columns()));
    if (IntStream.range(0, times.length)
        .anyMatch(at -> times[at] >= warmup && own.failed().value(at) > 0)) {
      lines.add(own.failed());
    }
    List<Series> durations =
        of(box).getOrDefault("http_client_request_duration_seconds", List.of());
    if (!durations.isEmpty()) {
      double[] most = Objects.requireNonNull(new Sampler(grid).columns(durations).get("p95"));
      for (int at = 0; at < most.length; at++) {
        // Errors may return fast, so latency is misleading when most requests fail.
        most[at] = own.failed().value(at) > MOST ? Double.NaN : most[at];
      }
      lines.add(new Line("95 % within #", MetricUnits.SECONDS, List.of(most)));
    }
    return lines;
  }

  private double[] column(String box, Vital vital) {
    if (vital.way() == Way.RATE) {
      return rate(box, vital.metric(), key -> true);
    } else if (vital.way() == Way.TOTAL) {
      return total(box, vital.metric());
    } else if (vital.way() == Way.SHARE) {
      return share(
          rate(box, vital.metric(), key -> has(key, vital.part())),
          rate(box, vital.metric(), key -> true));
    }
    return gauges(box, vital.metric(), vital.way(), vital.part());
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
  @Nullable Traffic traffic(Arrow arrow, boolean isOnly) {
    String from = arrow.from();
    Predicate<SeriesKey> there =
        key -> {
          String target = key.label("target");
          return target != null && arrow.to().equals(wiring.called(from, target));
        };
    if (counts(from, "http_client_calls_total", there)) {
      return traffic(from, "http_client_calls_total", "outcome", there);
    }
    Predicate<SeriesKey> cached = key -> arrow.to().equals(key.label("cache"));
    if (counts(from, "cache_client_gets_total", cached)) {
      return traffic(from, "cache_client_gets_total", "outcome", cached);
    }
    for (String[] counted :
        new String[][] {
          {"http_client_requests_total", "outcome"},
          {"sender_points_total", "result"},
          {"balancer_requests_total", "status"},
          {"lb_requests_total", "status"}
        }) {
      if (isOnly && of(from).containsKey(counted[0])) {
        return traffic(from, counted[0], counted[1], key -> true);
      }
    }
    return null;
  }

  private boolean counts(String box, String metric, Predicate<SeriesKey> which) {
    return of(box).getOrDefault(metric, List.of()).stream().map(Series::key).anyMatch(which);
  }

  private Traffic traffic(String box, String metric, String label, Predicate<SeriesKey> which) {
    double[] all = rate(box, metric, which);
    double[] failed = rate(box, metric, key -> which.test(key) && isFailure(key.label(label)));
    return new Traffic(all, share(failed, all));
  }

  private static boolean isFailure(@Nullable String outcome) {
    return outcome != null && !outcome.matches("success|hit|miss|wait|ok|sent|[1-4]\\d\\d");
  }

  private double[] rate(String box, String metric, Predicate<SeriesKey> which) {
    double[] rate = new double[grid.points()];
    for (Series series : of(box).getOrDefault(metric, List.of())) {
      if (series instanceof CounterSeries counter && which.test(series.key())) {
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

  private double[] total(String box, String metric) {
    double[] total = new double[grid.points()];
    for (Series series : of(box).getOrDefault(metric, List.of())) {
      if (series instanceof CounterSeries counter) {
        for (int point = 0; point < total.length; point++) {
          total[point] += counter.totalAt(grid.until(point));
        }
      }
    }
    return total;
  }

  private double[] gauges(String box, String metric, Way way, String part) {
    double[] column = new double[grid.points()];
    int[] counts = new int[column.length];
    for (Series series : of(box).getOrDefault(metric, List.of())) {
      if (series instanceof GaugeSeries gauge && has(series.key(), part)) {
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
              : way == Way.MEAN ? column[point] / counts[point] : column[point];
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
