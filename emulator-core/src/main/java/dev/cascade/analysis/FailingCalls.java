package dev.cascade.analysis;

import dev.cascade.metrics.Series;
import dev.cascade.node.Dependency;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.run.result.FailingCall;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows the failures of users' requests down the calls, to the last one that failed. */
final class FailingCalls {
  /** A call explains users' failures only if it has at least this many for each of them. */
  private static final double EXPLAINED_MIN = 0.3;

  private FailingCalls() {}

  /** A call, and how many failures of users came in the same ticks as its own. */
  private record Found(FailingCall call, long explained) {}

  /** The failing call in a span; null if no request failed or the graph lacks its callee. */
  static @Nullable FailingCall find(RunSeries run, List<String> loads, Span span) {
    UserRequests users = run.requests(loads);
    long failed = users.failed(span.after(), span.last());
    Set<String> path = run.pathOf(loads);
    List<Found> found = new ArrayList<>();
    for (Role role : List.of(Role.USER_REQUESTS, Role.CALLS)) {
      run.byNode(role)
          .forEach(
              (caller, counters) -> {
                if (path.contains(caller)) {
                  byCall(run, caller, counters)
                      .forEach((call, its) -> add(found, caller, call, its, users, span));
                }
              });
    }
    found.removeIf(one -> one.explained() < EXPLAINED_MIN * failed);
    return found.stream()
        .min(
            Comparator.comparing((Found one) -> run.graph().calledBy(one.call().caller()).size())
                .thenComparing(one -> -one.explained()))
        .map(Found::call)
        .orElse(null);
  }

  /** Groups a caller's counters by callee and path, which a space separates. */
  private static Map<String, List<Series>> byCall(
      RunSeries run, String caller, List<Series> counters) {
    List<String> callees =
        run.graph().edges().stream()
            .filter(edge -> edge.from().equals(caller) && edge.kind() == Dependency.Kind.CALLS)
            .map(SystemGraph.Edge::to)
            .toList();
    Map<String, List<Series>> byCall = new TreeMap<>();
    for (Series series : counters) {
      String target = series.key().label("target");
      target = target != null ? target : series.key().label("cache");
      target = target != null || callees.size() != 1 ? target : callees.get(0);
      if (target != null) {
        String path = Objects.requireNonNullElse(series.key().label("path"), "");
        byCall.computeIfAbsent(target + " " + path, any -> new ArrayList<>()).add(series);
      }
    }
    return byCall;
  }

  private static void add(
      List<Found> found,
      String caller,
      String call,
      List<Series> counters,
      UserRequests users,
      Span span) {
    List<Series> failures =
        counters.stream().filter(one -> RequestOutcome.of(one.key()).isFailure()).toList();
    long failed = RunSeries.increase(failures, span);
    if (failed == 0) {
      return;
    }
    Series most =
        Collections.max(
            failures, Comparator.comparing(one -> RunSeries.increase(List.of(one), span)));
    long explained = 0;
    for (int tick = span.after() + 1; tick <= span.last(); tick++) {
      long its = RunSeries.increase(failures, new Span(tick - 1, tick));
      explained += Math.min(its, users.failed(tick - 1, tick));
    }
    int space = call.indexOf(' ');
    found.add(
        new Found(
            new FailingCall(
                caller,
                call.substring(0, space),
                space + 1 == call.length() ? null : call.substring(space + 1),
                RequestOutcome.word(most.key()),
                (double) failed / RunSeries.increase(counters, span)),
            explained));
  }
}
