package dev.cascade.cli.importer;

import dev.cascade.cli.importer.trace.Traces;
import dev.cascade.cli.importer.trace.Visit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The time that traced requests ask of a system; it sizes the guesses.
 *
 * @param busySeconds the mean time that one request from outside spends in each service
 * @param visits the mean number of requests that it causes
 * @param longestSeconds the duration of the longest request
 * @param failedShare the share of the requests that failed
 */
record Demand(
    Map<String, Double> busySeconds,
    double visits,
    double longestSeconds,
    double failedShare,
    int requests) {
  static final Demand NONE = new Demand(Map.of(), 1, 0, 0, 0);

  private static final double MICROS = 1e6;

  /** Adds up the requests; the names are those that the function gives for traced services. */
  static Demand of(List<Traces.Request> requests, UnaryOperator<String> names) {
    Map<String, Double> busy = new TreeMap<>();
    long visits = 0;
    long longest = 0;
    Deque<Visit> open = new ArrayDeque<>();
    for (Traces.Request request : requests) {
      longest = Math.max(longest, request.root().micros());
      for (open.push(request.root()); !open.isEmpty(); visits++) {
        Visit visit = open.pop();
        busy.merge(
            names.apply(visit.service()), visit.micros() / MICROS / requests.size(), Double::sum);
        visit.hops().forEach(hop -> open.push(hop.callee()));
      }
    }
    return requests.isEmpty()
        ? NONE
        : new Demand(
            busy,
            (double) visits / requests.size(),
            longest / MICROS,
            (double) requests.stream().filter(request -> request.root().isFailed()).count()
                / requests.size(),
            requests.size());
  }

  /** Whether the traces' own errors explain the failures of a run, within four deviations. */
  boolean explains(long failed, long emulated) {
    double variance =
        failedShare
            * (1 - failedShare)
            * (1.0 / Math.max(1, requests) + 1.0 / Math.max(1, emulated));
    return failed <= emulated * (failedShare + 4 * Math.sqrt(variance));
  }
}
