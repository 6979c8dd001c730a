package dev.cascade.study.sweep;

import dev.cascade.property.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A sweep's parameters and results.
 *
 * @param asked the parameters
 * @param points every level that was tried, or every pair of levels, in order
 * @param down the same levels on the way down within the same runs; empty if that was not asked
 * @param runs how many runs that took
 * @param isComplete whether all planned runs finished
 * @param best the best setting; null if only the load or a fault is varied, or there are no users
 */
public record Sweep(
    Asked asked,
    List<Point> points,
    List<Point> down,
    int runs,
    boolean isComplete,
    @Nullable BestSetting best) {
  /**
   * The parameters of a sweep.
   *
   * @param scenario the scenario's name
   * @param title its title
   * @param command command that repeats the sweep
   * @param paths the varied settings: one, or two for a map
   * @param seeds the seeds run at each level
   * @param measures the measurements that were asked for
   * @param properties the properties to evaluate
   * @param until target precision of the edge search; empty without a search
   * @param gridRuns runs that an equally fine grid would need; 0 without a search
   */
  public record Asked(
      String scenario,
      String title,
      String command,
      List<String> paths,
      List<Long> seeds,
      List<String> measures,
      List<String> properties,
      String until,
      long gridRuns) {
    public Asked {
      paths = List.copyOf(paths);
      seeds = List.copyOf(seeds);
      measures = List.copyOf(measures);
      properties = List.copyOf(properties);
    }
  }

  public Sweep {
    points = List.copyOf(points);
    down = List.copyOf(down);
  }

  /** Whether two parameters were varied. */
  public boolean isMap() {
    return asked.paths().size() > 1;
  }

  /** Whether the load went up and down again within each run. */
  public boolean isHysteresis() {
    return !down.isEmpty();
  }

  /** Returns a label that names the varied settings. */
  public String axis() {
    return String.join(" and ", asked.paths());
  }

  /** The levels of a parameter that were tried, in order. */
  public List<SweptValue> levels(int parameter) {
    return points.stream().map(point -> point.at().get(parameter)).distinct().toList();
  }

  /** Returns the property edges; for a hysteresis sweep, those on the way up. */
  public List<Edge> edges() {
    return edges(points);
  }

  /** Returns the property edges on the way down. */
  public List<Edge> edgesDown() {
    return edges(down);
  }

  private List<Edge> edges(List<Point> along) {
    List<Edge> edges = new ArrayList<>();
    if (!isMap()) {
      asked.properties().forEach(property -> edges.addAll(Edge.of(along, property)));
    }
    return edges;
  }

  /** Returns the knees by measurement; empty for maps and hysteresis sweeps. */
  public Map<String, Knee> knees() {
    Map<String, Knee> knees = new LinkedHashMap<>();
    for (String measure : asked.measures()) {
      Optional<Knee> knee = isMap() || isHysteresis() ? Optional.empty() : Knee.of(points, measure);
      knee.ifPresent(found -> knees.put(measure, found));
    }
    return knees;
  }

  /** Whether users sent requests at any level. */
  public boolean hasRequests() {
    return points.stream().anyMatch(point -> point.failedShare() != null);
  }

  /** Whether a requested measurement or property has a result or, if none was, users' requests. */
  public boolean hasAnswer() {
    if (asked.measures().isEmpty() && asked.properties().isEmpty()) {
      return hasRequests();
    }
    return points.stream()
        .anyMatch(
            point ->
                asked.measures().stream().anyMatch(name -> point.band(name) != null)
                    || asked.properties().stream()
                        .anyMatch(name -> point.votes(name).majority() != Result.UNKNOWN));
  }

  /** The point at a pair of levels, if it was tried. */
  public Optional<Point> at(SweptValue first, SweptValue second) {
    return points.stream().filter(point -> point.at().equals(List.of(first, second))).findFirst();
  }
}
