package dev.cascade.study.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds property edges by bisection: tries a few levels across the range, then repeatedly the
 * midpoint between neighbours whose results differ. A pair of edges between two initial levels is
 * missed. All detected edges are refined, so a property that changes twice is reported with both.
 */
public final class EdgeSearch {
  /** Guards against a bisection that never ends. */
  private static final int ROUNDS_MAX = 60;

  private final Levels levels;
  private final String until;
  private final Set<String> properties;

  /**
   * A search.
   *
   * @param until the target precision, as parsed by {@link Levels#tolerance}
   * @param properties properties to find edges of
   */
  public EdgeSearch(Levels levels, String until, Set<String> properties) {
    this.levels = levels;
    this.until = until;
    this.properties = new LinkedHashSet<>(properties);
    levels.tolerance(until, levels.coarse().get(0)); // fails early on invalid input
  }

  /**
   * Runs it.
   *
   * @param run gives the points of some levels, fewer if it was stopped
   * @return all points, in the order of their levels
   */
  public List<Point> points(Function<List<SweptValue>, List<Point>> run) {
    List<Point> points = new ArrayList<>(run.apply(levels.coarse()));
    for (int round = 0; round < ROUNDS_MAX; round++) {
      points.sort(Comparator.comparingDouble(point -> point.level().value()));
      List<SweptValue> next = next(points);
      if (next.isEmpty()) {
        break;
      }
      List<Point> more = run.apply(next);
      points.addAll(more);
      if (more.size() < next.size()) {
        break;
      }
    }
    points.sort(Comparator.comparingDouble(point -> point.level().value()));
    return points;
  }

  /** Returns the midpoints of all edges wider than the tolerance. */
  private List<SweptValue> next(List<Point> points) {
    Set<SweptValue> next = new LinkedHashSet<>();
    for (String property : properties) {
      for (Edge edge : Edge.of(points, property)) {
        if (edge.width() > levels.tolerance(until, edge.above()) * (1 + 1e-9)) {
          levels
              .between(edge.below(), edge.above())
              .filter(level -> points.stream().noneMatch(p -> p.level().equals(level)))
              .ifPresent(next::add);
        }
      }
    }
    return List.copyOf(next);
  }
}
