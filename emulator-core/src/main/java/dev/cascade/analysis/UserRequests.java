package dev.cascade.analysis;

import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The counters of users' requests: the one place that says who is a user and what is a failure.
 *
 * @param loads the names of the loads that are counted, in order
 * @param all the counters of requests whose outcome is known
 * @param failures the counters of failed requests
 * @param timeOuts the counters of timed-out requests
 */
public record UserRequests(
    List<String> loads,
    List<CounterSeries> all,
    List<CounterSeries> failures,
    List<CounterSeries> timeOuts) {

  /** A counter of users' requests, and its labels for the user and the outcome. */
  private record Counted(String metric, String user, String outcome, String success) {}

  private static final List<Counted> ENDED =
      List.of(
          new Counted("http_client_requests_total", "load", "outcome", "success"),
          new Counted("sender_points_total", "sender", "result", "ok"));

  /** The outcome of a datagram, whose delivery is never confirmed. */
  private static final String UNKNOWN = "sent";

  /** The requests of all loads. */
  public static UserRequests of(SeriesStore store, List<MetricInfo> metrics) {
    return of(store, ENDED, load -> true);
  }

  /** The requests of some loads. */
  public static UserRequests of(SeriesStore store, List<MetricInfo> metrics, Set<String> loads) {
    return of(store, ENDED, loads::contains);
  }

  /** What totals count: the HTTP loads or, if there are none, those that send data points. */
  public static UserRequests counted(SeriesStore store, List<MetricInfo> metrics) {
    UserRequests requests = of(store, ENDED.subList(0, 1), load -> true);
    return requests.loads.isEmpty() ? of(store, metrics) : requests;
  }

  private static UserRequests of(SeriesStore store, List<Counted> by, Predicate<String> wanted) {
    Set<String> loads = new TreeSet<>();
    List<CounterSeries> all = new ArrayList<>();
    List<CounterSeries> failures = new ArrayList<>();
    List<CounterSeries> timeOuts = new ArrayList<>();
    for (Counted counted : by) {
      for (Series series : store.family(counted.metric())) {
        String load = series.key().label(counted.user());
        String outcome = String.valueOf(series.key().label(counted.outcome()));
        if (series instanceof CounterSeries counter && load != null && wanted.test(load)) {
          loads.add(load);
          if (outcome.equals(UNKNOWN)) {
            continue;
          }
          all.add(counter);
          if (!counted.success().equals(outcome)) {
            failures.add(counter);
          }
          if (outcome.equals("timeout")) {
            timeOuts.add(counter);
          }
        }
      }
    }
    return new UserRequests(List.copyOf(loads), all, failures, timeOuts);
  }

  /** Requests that ended after one tick, up to and including another. */
  public long ended(int after, int tick) {
    return sum(all, after, tick);
  }

  /** Those of them that failed. */
  public long failed(int after, int tick) {
    return sum(failures, after, tick);
  }

  /** Those of them that timed out. */
  public long unanswered(int after, int tick) {
    return sum(timeOuts, after, tick);
  }

  private static long sum(List<CounterSeries> counters, int after, int tick) {
    return counters.stream().mapToLong(one -> one.totalAt(tick) - one.totalAt(after)).sum();
  }
}
