package dev.cascade.cli.importer.fit;

import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.trace.Traces.Request;
import dev.cascade.cli.importer.trace.Visit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The visits of one server at one load. Times are microseconds. */
final class LoadSample {
  /**
   * A visit.
   *
   * @param gap its caller's span minus its own; NaN without both
   * @param own its time outside awaited calls; NaN if that may include waiting for a callee
   */
  record Stay(long start, long micros, double gap, double own) {}

  /**
   * The moments at which a replica had its most visits at once, and one of them ended.
   *
   * @param successors the visits that began at once after such an end
   */
  record Handovers(int ends, List<Stay> successors) {}

  /** "At once" is this share of the mean interval of arrivals, and so about the chance of one. */
  static final double HANDOVER_CHANCE = 0.1;

  /** Successive visits wait alike, so the error of a mean is taken from so many batches. */
  private static final int BATCHES = 16;

  final List<Stay> stays = new ArrayList<>();

  /** The rate of all requests from outside at this load. */
  final double systemPerSecond;

  private final int requests;
  private final Map<String, List<Stay>> byReplica = new TreeMap<>();
  private int roots;

  private LoadSample(double systemPerSecond, int requests) {
    this.systemPerSecond = systemPerSecond;
    this.requests = requests;
  }

  /** The samples of the servers that report their own spans, by name. */
  static Map<String, LoadSample> of(List<Request> level, double perSecond) {
    Map<String, LoadSample> samples = new LinkedHashMap<>();
    LoadSample empty = new LoadSample(perSecond, level.size());
    level.forEach(request -> empty.collect(request.root(), true, Double.NaN, samples));
    for (LoadSample sample : samples.values()) {
      sample.byReplica.values().forEach(s -> s.sort(Comparator.comparingLong(Stay::start)));
    }
    return samples;
  }

  private void collect(Visit visit, boolean isRoot, double gap, Map<String, LoadSample> samples) {
    double own = (double) visit.micros();
    long covered = 0;
    for (Visit.Hop hop : visit.hops()) {
      collect(hop.callee(), false, gap(hop), samples);
      if (hop.isAwaited()) {
        long end = Math.min(visit.micros(), hop.offsetMicros() + hop.micros());
        own -= (double) Math.max(0, end - Math.max(covered, hop.offsetMicros()));
        covered = Math.max(covered, end);
        if (hop.callee().isObserved() && hop.micros() == hop.callee().micros()) {
          own = Double.NaN;
        }
      }
    }
    if (visit.isObserved() && visit.role() == Role.SERVER) {
      LoadSample sample =
          samples.computeIfAbsent(
              visit.service(), unused -> new LoadSample(systemPerSecond, requests));
      Stay stay = new Stay(visit.startMicros(), visit.micros(), gap, own);
      sample.stays.add(stay);
      sample.roots += isRoot ? 1 : 0;
      sample
          .byReplica
          .computeIfAbsent(
              Objects.requireNonNullElse(visit.instance(), ""), unused -> new ArrayList<>())
          .add(stay);
    }
  }

  /** The time of a call outside its callee's span; NaN if the traces do not show it. */
  static double gap(Visit.Hop hop) {
    long gap = hop.micros() - hop.callee().micros();
    return hop.isAwaited() && hop.callee().isObserved() && gap > 0 ? (double) gap : Double.NaN;
  }

  boolean isEntry() {
    return 2 * roots > stays.size();
  }

  boolean namesReplicas() {
    return !byReplica.containsKey("");
  }

  /** Visits per microsecond at one replica, traced or not. */
  double rate() {
    return systemPerSecond / 1e6 * stays.size() / requests / byReplica.size();
  }

  /** The mean number of visits that one replica has at once, by Little's law. */
  double busy() {
    return rate() * mean(values(Stay::micros));
  }

  /** The known values, in the order of their requests. */
  double[] values(ToDoubleFunction<Stay> value) {
    return stays.stream().mapToDouble(value).filter(v -> !Double.isNaN(v)).toArray();
  }

  /** The most traced visits that a replica had at once. */
  int peak() {
    int peak = 0;
    for (List<Stay> replica : byReplica.values()) {
      PriorityQueue<Long> ends = new PriorityQueue<>();
      for (Stay stay : replica) {
        while (!ends.isEmpty() && ends.element() <= stay.start()) {
          ends.remove();
        }
        ends.add(stay.start() + stay.micros());
        peak = Math.max(peak, ends.size());
      }
    }
    return peak;
  }

  Handovers handovers(int ceiling) {
    double atOnce = HANDOVER_CHANCE / rate();
    int count = 0;
    List<Stay> successors = new ArrayList<>();
    for (List<Stay> replica : byReplica.values()) {
      PriorityQueue<Long> ends = new PriorityQueue<>();
      for (Stay stay : replica) {
        if (ends.size() == ceiling) {
          count++;
          if (stay.start() - ends.element() <= atOnce) {
            successors.add(stay);
          }
        }
        while (!ends.isEmpty() && ends.element() <= stay.start()) {
          ends.remove();
        }
        ends.add(stay.start() + stay.micros());
      }
    }
    return new Handovers(count, successors);
  }

  static double mean(double[] values) {
    return Arrays.stream(values).average().orElse(Double.NaN);
  }

  static double quantile(double[] values, double share) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted.length == 0
        ? Double.NaN
        : sorted[Math.min(sorted.length - 1, (int) (share * sorted.length))];
  }

  /** The square of the coefficient of variation. */
  static double variability(double[] values) {
    double mean = mean(values);
    return mean(Arrays.stream(values).map(v -> (v - mean) * (v - mean)).toArray()) / (mean * mean);
  }

  /** The standard error of the mean; NaN with too few values. */
  static double error(double[] values) {
    double[] means = new double[BATCHES];
    int size = values.length / BATCHES;
    Arrays.setAll(means, i -> mean(Arrays.copyOfRange(values, i * size, (i + 1) * size)));
    return mean(means) * Math.sqrt(variability(means) / (BATCHES - 1));
  }
}
