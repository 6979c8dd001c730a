package dev.cascade.analysis;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.run.result.Answer.Harm;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the impact on users from the loads' metrics. The measured part of the run is split
 * into 10 s windows; a window is bad if more requests fail than before the first fault, or they
 * take several times as long.
 */
final class UserHarm {
  private static final long WINDOW_NANOS = 10_000_000_000L;

  /** Maximum number of windows; a run of days uses longer windows. */
  private static final int WINDOWS_MAX = 2_000;

  /** Failure share above the baseline that counts as an outage: one percentage point. */
  private static final double SHARE_MIN = 0.01;

  /** How many times as long as usual requests must take for users to notice. */
  private static final double SLOWER_MIN = 3;

  /** Minimum absolute slowdown: users still perceive a tenth of a second as instant. */
  private static final double SLOWER_SECONDS_MIN = 0.1;

  private static final double MEDIAN = 0.5;
  private static final double QUANTILE = 0.95;

  /** Consecutive windows in which the 95th percentile must be slow. */
  private static final int WINDOWS_MIN = 3;

  private final SeriesStore store;
  private final MetricIndex metrics;
  private final Readings readings;
  private final int first;
  private final int quietUntil;
  private final int width;

  /** Whether a property measures user impact, which is already reported as harm. */
  boolean isMeasuredBy(String expression) {
    return expression.contains("http_client_request")
        || expression.contains("success(")
        || Stream.of(Role.USER_REQUESTS, Role.USER_DATA, Role.USER_LATENCY)
            .flatMap(role -> metrics.metrics(role).stream())
            .anyMatch(info -> expression.contains(info.name()));
  }

  /**
   * Creates the analysis of a run's series.
   *
   * @param warmupNanos length of the warm-up, which is ignored
   * @param disturbedNanos time of the first fault; the period before it is the baseline
   */
  UserHarm(SeriesStore store, MetricIndex metrics, long warmupNanos, long disturbedNanos) {
    this.store = store;
    this.metrics = metrics;
    this.readings = new Readings(store, warmupNanos);
    this.first = warmupNanos <= 0 ? -1 : store.tickAtOrBefore(warmupNanos - 1) + 1;
    this.quietUntil = Math.max(first, store.tickAtOrBefore(disturbedNanos));
    long tickNanos = store.ticks() == 0 ? WINDOW_NANOS : store.timeNanos(0);
    long most = ((long) store.ticks() - first) / WINDOWS_MAX + 1;
    this.width = (int) Math.max(most, Math.max(1, WINDOW_NANOS / Math.max(1, tickNanos)));
  }

  /** The names of all loads that have request counters. */
  Set<String> loads() {
    return new TreeSet<>(UserRequests.of(store, metrics, load -> true).loads());
  }

  private UserRequests counters(Set<String> loads) {
    return UserRequests.of(store, metrics, loads::contains);
  }

  /** The impact on users; null if there was none. */
  @Nullable Harm find() {
    Map<String, boolean[]> hurt = new TreeMap<>();
    for (String load : loads()) {
      boolean[] bad = badWindows(load);
      if (hasTrue(bad)) {
        hurt.put(load, bad);
      }
    }
    if (hurt.isEmpty()) {
      return strayFailures();
    }
    boolean[] bad = new boolean[windows()];
    hurt.values().forEach(one -> merge(bad, one));
    int from = 0;
    while (!bad[from]) {
      from++;
    }
    int to = bad.length - 1;
    while (!bad[to]) {
      to--;
    }
    return harm(counters(hurt.keySet()), from, to);
  }

  private static boolean hasTrue(boolean[] values) {
    for (boolean value : values) {
      if (value) {
        return true;
      }
    }
    return false;
  }

  private static void merge(boolean[] into, boolean[] other) {
    for (int i = 0; i < into.length; i++) {
      into[i] |= other[i];
    }
  }

  private int windows() {
    return Math.max(0, (store.ticks() - 1 - first + width - 1) / width);
  }

  private int startOf(int window) {
    return first + window * width;
  }

  private int endOf(int window) {
    return Math.min(store.ticks() - 1, first + (window + 1) * width);
  }

  private boolean[] badWindows(String load) {
    UserRequests counters = counters(Set.of(load));
    double usualShare = shareBefore(counters);
    boolean[] bad = slowWindows(load);
    for (int i = 0; i < bad.length; i++) {
      long ended = counters.ended(startOf(i), endOf(i));
      long failed = counters.failed(startOf(i), endOf(i));
      bad[i] |= ended > 0 && isWorse((double) failed / ended, usualShare);
    }
    return bad;
  }

  /**
   * Windows with a slow median, or with a sustained slow 95th percentile: with few requests, a
   * single window's tail can be slow by chance.
   */
  private boolean[] slowWindows(String load) {
    boolean[] most = slowWindows(load, MEDIAN);
    boolean[] some = slowWindows(load, QUANTILE);
    int before = 0;
    for (int i = 0; i < some.length; i++) {
      before = some[i] ? before + 1 : 0;
      for (int j = 0; before >= WINDOWS_MIN && j < before; j++) {
        most[i - j] = true;
      }
    }
    return most;
  }

  private boolean[] slowWindows(String load, double quantile) {
    double[] seconds = durations(load, quantile);
    Double usual = usualSeconds(seconds);
    double slowestBefore = Arrays.stream(seconds, 0, quietWindows()).max().orElse(0);
    boolean[] slow = new boolean[seconds.length];
    for (int i = 0; usual != null && i < slow.length; i++) {
      slow[i] = seconds[i] > slowestBefore && isSlower(seconds[i], usual);
    }
    return slow;
  }

  private static boolean isWorse(double share, double usual) {
    return share > Math.max(2 * usual, usual + SHARE_MIN);
  }

  private static boolean isSlower(double seconds, double usual) {
    return seconds > Math.max(SLOWER_MIN * usual, usual + SLOWER_SECONDS_MIN);
  }

  /** The median of the windows before the first fault. */
  private double shareBefore(UserRequests counters) {
    double[] shares = new double[quietWindows()];
    for (int i = 0; i < shares.length; i++) {
      long ended = counters.ended(startOf(i), endOf(i));
      shares[i] = ended == 0 ? 0 : (double) counters.failed(startOf(i), endOf(i)) / ended;
    }
    Arrays.sort(shares);
    return shares.length == 0 ? 0 : shares[shares.length / 2];
  }

  /** A quantile in each window; 0 where nothing ended. */
  private double[] durations(String load, double asked) {
    Selector selector = UserRequests.durations(store, metrics, load);
    double[] seconds = new double[windows()];
    for (int i = 0; selector != null && i < seconds.length; i++) {
      long window = store.timeNanos(endOf(i)) - store.timeNanos(startOf(i));
      Double quantile = readings.quantileSeconds(asked, selector, endOf(i), window);
      seconds[i] = quantile == null ? 0 : quantile;
    }
    return seconds;
  }

  /** How many windows are over when the first fault comes. */
  private int quietWindows() {
    int count = 0;
    while (count < windows() && endOf(count) <= quietUntil) {
      count++;
    }
    return count;
  }

  /** The median of the windows before the first fault; null if there are none. */
  private @Nullable Double usualSeconds(double[] seconds) {
    double[] quiet =
        Arrays.stream(seconds, 0, quietWindows()).filter(one -> one > 0).sorted().toArray();
    return quiet.length == 0 ? null : (Double) quiet[quiet.length / 2];
  }

  private Harm harm(UserRequests counters, int firstWindow, int lastWindow) {
    // Refine the window boundaries to the ticks in which requests failed or were slow.
    List<TickCheck> checks = counters.loads().stream().map(TickCheck::new).toList();
    int after = startOf(firstWindow);
    while (after + 1 < endOf(firstWindow) && !isBad(checks, after + 1)) {
      after++;
    }
    while (after > first && isBad(checks, after)) {
      after--;
    }
    int last = endOf(lastWindow);
    while (last - 1 > Math.max(after, startOf(lastWindow)) && !isBad(checks, last)) {
      last--;
    }
    while (last + 1 < store.ticks() && isBad(checks, last + 1)) {
      last++;
    }
    Double usual = null;
    Double worst = null;
    for (String load : counters.loads()) {
      double[] seconds = durations(load, QUANTILE);
      double itsWorst = Arrays.stream(seconds, firstWindow, lastWindow + 1).max().orElse(0);
      if (worst == null || itsWorst > worst) {
        worst = itsWorst;
        usual = usualSeconds(seconds);
      }
    }
    return new Harm(
        counters.loads(),
        Duration.ofNanos(store.timeNanos(after)),
        Duration.ofNanos(store.timeNanos(last)),
        counters.ended(after, last),
        counters.failed(after, last),
        counters.unanswered(after, last),
        counters.ended(first, after) == 0
            ? null
            : (Double) ((double) counters.failed(first, after) / counters.ended(first, after)),
        usual,
        worst,
        last >= store.ticks() - 1 - width / 2);
  }

  private static boolean isBad(List<TickCheck> checks, int tick) {
    return checks.stream().anyMatch(check -> check.isBad(tick));
  }

  /** Checks whether requests of a load failed, or took too long, in a single tick. */
  private final class TickCheck {
    private final UserRequests counters;
    private final @Nullable Selector durations;
    private final @Nullable Double usualSeconds;
    private final double usualShare;

    TickCheck(String load) {
      this.counters = counters(Set.of(load));
      this.durations = UserRequests.durations(store, metrics, load);
      this.usualSeconds = usualSeconds(durations(load, QUANTILE));
      this.usualShare = shareBefore(counters);
    }

    boolean isBad(int tick) {
      long ended = counters.ended(tick - 1, tick);
      if (ended > 0 && isWorse((double) counters.failed(tick - 1, tick) / ended, usualShare)) {
        return true;
      }
      long length = store.timeNanos(tick) - store.timeNanos(tick - 1);
      Double seconds =
          usualSeconds == null || durations == null
              ? null
              : readings.quantileSeconds(QUANTILE, durations, tick, length);
      return seconds != null && usualSeconds != null && isSlower(seconds, usualSeconds);
    }
  }

  /** Reports failures that are too sparse to make any window bad. */
  private @Nullable Harm strayFailures() {
    int end = store.ticks() - 1;
    Set<String> hurt = loads();
    hurt.removeIf(load -> end < 0 || counters(Set.of(load)).failed(first, end) == 0);
    UserRequests counters = counters(hurt);
    if (end < 0 || counters.failed(first, end) == 0) {
      return null;
    }
    int from = first;
    while (counters.failed(first, from + 1) == 0) {
      from++;
    }
    int to = end;
    while (counters.failed(to - 1, end) == 0) {
      to--;
    }
    return new Harm(
        counters.loads(),
        Duration.ofNanos(store.timeNanos(from)),
        Duration.ofNanos(store.timeNanos(to)),
        counters.ended(from, to),
        counters.failed(from, to),
        counters.unanswered(from, to),
        null,
        null,
        null,
        to > end - width);
  }
}
