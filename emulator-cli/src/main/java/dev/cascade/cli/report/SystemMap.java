package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.report.MapNumbers.Line;
import dev.cascade.cli.report.MapNumbers.Traffic;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.Dependency;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.graph.SystemGraph.Edge;
import dev.cascade.scenario.graph.SystemGraph.Node;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The system map: calls, utilization and failures. The page's script plays the run back; initially,
 * and without the script, the map shows the worst moment.
 */
final class SystemMap {
  /** More boxes make the map unreadable. */
  private static final int BOXES_MAX = 24;

  /** Up to this many boxes, each value gets its own line. */
  private static final int ROOMY_MAX = 12;

  private static final int LINES_MAX = 3;
  private static final int MOMENTS_MAX = 240;
  private static final int MOMENTS_MIN = 60;

  /** Limit on values across all moments: about 60 kB. */
  private static final int NUMBERS_MAX = 18_000;

  /** Failure ratio from which an arrow is drawn as failing. */
  private static final double FAILING = 0.01;

  private final List<Node> boxes = new ArrayList<>();
  private final List<Edge> arrows = new ArrayList<>();
  private final List<List<Line>> lines = new ArrayList<>();
  private final List<double @Nullable []> full = new ArrayList<>();
  private final List<@Nullable Traffic> traffic = new ArrayList<>();
  private final List<List<MapMark>> marks = new ArrayList<>();
  private final double[] times;
  private final MapDamage damage;
  private final int left;

  SystemMap(SystemGraph graph, Map<String, List<MapMark>> done, FinishedRun run) {
    SeriesStore store = run.series().store();

    choose(graph, new MapNumbers(graph, store, run.metrics(), Grid.of(store, MOMENTS_MIN)), done);
    this.left = graph.nodes().size() - boxes.size();
    int columns = Math.max(1, 3 * boxes.size() + 2 * arrows.size());
    Grid grid = Grid.of(store, Math.max(MOMENTS_MIN, Math.min(MOMENTS_MAX, NUMBERS_MAX / columns)));
    this.times = grid.times();
    MapNumbers numbers = new MapNumbers(graph, store, run.metrics(), grid);
    for (Edge arrow : arrows) {
      traffic.add(numbers.traffic(arrow, callsOnly(arrow)));
    }

    for (Node box : boxes) {
      Traffic own = ofUser(box);
      marks.add(done.getOrDefault(box.name(), List.of()));
      full.add(own == null ? numbers.full(box.name()) : null);
      if (own == null) {
        lines.add(numbers.lines(box.name(), LINES_MAX, boxes.size() > ROOMY_MAX));
      } else {

        lines.add(numbers.ofUser(box.name(), own, run.warmup()));
      }
    }
    this.damage = MapDamage.of(run, grid, full);
  }

  private boolean callsOnly(Edge arrow) {
    return isCall(arrow)
        && arrows.stream().filter(one -> isCall(one) && one.from().equals(arrow.from())).count()
            == 1;
  }

  private static boolean isCall(Edge arrow) {
    return arrow.kind() == Dependency.Kind.CALLS;
  }

  /** Returns the traffic of a box with no callers and exactly one callee; null for other boxes. */
  private @Nullable Traffic ofUser(Node box) {
    for (int i = 0; i < arrows.size(); i++) {
      Edge arrow = arrows.get(i);
      if (arrow.from().equals(box.name()) && callsOnly(arrow) && isFirst(box)) {
        return traffic.get(i);
      }
    }
    return null;
  }

  private boolean isFirst(Node box) {
    return arrows.stream().noneMatch(arrow -> isCall(arrow) && arrow.to().equals(box.name()));
  }

  /**
   * Selects boxes with metrics or calls; if there are too many, prefers marked ones, loads and the
   * busiest.
   */
  private void choose(SystemGraph graph, MapNumbers numbers, Map<String, List<MapMark>> done) {
    List<Edge> edges = drawn(graph);
    Map<String, Integer> calls = new LinkedHashMap<>();
    edges.forEach(
        arrow -> {
          calls.merge(arrow.from(), 1, Integer::sum);
          calls.merge(arrow.to(), 1, Integer::sum);
        });
    List<Node> seen =
        graph.nodes().stream()
            .filter(box -> numbers.isSeen(box.name()) || calls.containsKey(box.name()))
            .filter(box -> box.label().equals(box.name()) || numbers.isSeen(box.name()))
            .sorted(Comparator.comparing(box -> !numbers.isUser(box.name())))
            .toList();
    if (seen.size() <= BOXES_MAX) {
      boxes.addAll(seen);
    } else {
      Map<String, Double> rank = new LinkedHashMap<>();
      for (Node box : seen) {
        double busiest = greatest(numbers.full(box.name()));
        double rest = calls.getOrDefault(box.name(), 0) / 1e6;
        rank.put(
            box.name(),
            (done.containsKey(box.name()) ? 4 : 0)
                + (numbers.isUser(box.name()) ? 2 : 0)
                + busiest
                + rest);
      }
      List<String> first =
          seen.stream()
              .map(Node::name)
              .sorted(Comparator.comparingDouble(name -> -rank.getOrDefault(name, 0.0)))
              .limit(BOXES_MAX)
              .toList();
      seen.stream().filter(box -> first.contains(box.name())).forEach(boxes::add);
    }
    edges.stream()
        .filter(arrow -> place(arrow.from()) >= 0 && place(arrow.to()) >= 0)
        .forEach(arrows::add);
  }

  /**
   * The edges between different nodes. A controller of several nodes gets no arrows to those that
   * others call: they would cross the path of the requests.
   */
  private static List<Edge> drawn(SystemGraph graph) {
    List<Edge> edges = new ArrayList<>(graph.edges());
    edges.removeIf(edge -> edge.from().equals(edge.to()));
    Map<String, Integer> controlled = new TreeMap<>();
    Set<String> called = new TreeSet<>();
    for (Edge edge : edges) {
      if (isCall(edge)) {
        called.add(edge.to());
      } else {
        controlled.merge(edge.from(), 1, Integer::sum);
      }
    }
    edges.removeIf(
        edge ->
            !isCall(edge)
                && called.contains(edge.to())
                && controlled.getOrDefault(edge.from(), 0) > 1);
    return edges;
  }

  private int place(String box) {
    for (int i = 0; i < boxes.size(); i++) {
      if (boxes.get(i).name().equals(box)) {
        return i;
      }
    }
    return -1;
  }

  private static double greatest(double @Nullable [] column) {
    return column == null ? 0 : Arrays.stream(column).filter(Double::isFinite).max().orElse(0);
  }

  /** Whether there is nothing to draw. */
  boolean isEmpty() {
    return boxes.isEmpty() || times.length == 0;
  }

  /** Writes the picture, and the numbers that its script plays back. */
  void write(Html html) {
    double[] heights = new double[boxes.size()];
    Arrays.setAll(heights, i -> MapDrawing.height(lines.get(i).size(), full.get(i) != null));
    int[][] calls =
        arrows.stream()
            .map(arrow -> new int[] {place(arrow.from()), place(arrow.to())})
            .toArray(int[][]::new);
    MapLayout layout = new MapLayout(boxes.size(), calls);
    List<MapDrawing.Box> drawn = drawnBoxes();
    List<MapDrawing.Arrow> drawnArrows = drawnArrows();
    String when = Amounts.time(BigDecimal.valueOf(times[damage.worst()]));
    html.open("figure", "id", "system");
    String words = "Who calls whom, at " + when;
    new MapDrawing(html, layout.across(heights)).draw(words, drawn, drawnArrows);
    new MapDrawing(html, layout.down(heights)).draw(words, drawn, drawnArrows);
    strip(html);
    html.open("figcaption").open("button", "type", "button", "id", "play", "hidden", "");
    html.text("▶ play").close("button");
    html.element("output", when + damage.called(), "id", "moment");
    html.element("span", damage.line().words() + ", 0 to 100 %", "class", "quiet key-damage");
    if (marks.stream().anyMatch(its -> !its.isEmpty())) {
      html.element("span", "faults and operators", "class", "quiet key-fault");
    }
    html.element("span", more(), "class", "quiet");
    html.close("figcaption").close("figure");
    html.open("script", "type", "application/json", "id", "playback");
    html.trusted(SafeJson.text(json())).close("script");
  }

  private String more() {
    return left > 0 && boxes.size() == BOXES_MAX ? "%d others are left out".formatted(left) : "";
  }

  private List<MapDrawing.Box> drawnBoxes() {
    int at = damage.worst();
    List<MapDrawing.Box> drawn = new ArrayList<>();
    for (int i = 0; i < boxes.size(); i++) {
      Node box = boxes.get(i);
      double[] its = full.get(i);
      MapMark mark = MapMark.at(marks.get(i), times[at]);
      drawn.add(
          new MapDrawing.Box(
              box.label(),
              "%s (%s)".formatted(box.name(), box.model()),
              ofUser(box) == null ? "" : "user",
              lines.get(i).stream()
                  .map(line -> new MapDrawing.Text(line.at(at), line.harm() && line.value(at) > 0))
                  .toList(),
              its == null ? Double.NaN : Double.isNaN(its[at]) ? 0 : its[at],
              mark == null ? "" : mark.words(),
              mark == null ? "" : mark.style()));
    }
    return drawn;
  }

  private List<MapDrawing.Arrow> drawnArrows() {
    int at = damage.worst();
    List<MapDrawing.Arrow> drawn = new ArrayList<>();
    for (int i = 0; i < arrows.size(); i++) {
      Edge arrow = arrows.get(i);
      Traffic its = traffic.get(i);
      boolean isSaid = ofUser(boxes.get(place(arrow.from()))) != null; // in the box
      boolean fails = its != null && its.failed().value(at) >= FAILING;
      String rate = its == null || isSaid ? "" : its.rate().at(at);
      String failed = fails && !isSaid ? its.failed().at(at) : "";
      String style = fails ? "failing" : its != null && its.rate().value(at) == 0 ? "idle" : "";
      drawn.add(
          new MapDrawing.Arrow(
              arrow.from() + (isCall(arrow) ? " → " : " controls ") + arrow.to(),
              place(arrow.from()),
              place(arrow.to()),
              rate,
              failed,
              isCall(arrow) ? style : "control"));
    }
    return drawn;
  }

  /** Draws an overview of the whole run above the playback slider. */
  private void strip(Html html) {
    int last = times.length - 1;
    double end = times[last];
    html.open("div", "class", "strip");
    html.open(
        "svg", "viewBox", "0 0 1000 40", "preserveAspectRatio", "none", "aria-hidden", "true");
    for (List<MapMark> its : marks) {
      for (MapMark mark : its) {
        html.open("g", "class", mark.style());
        html.open(
                "rect",
                "x",
                Long.toString(Math.round(1000 * mark.from() / end)),
                "width",
                Long.toString(Math.max(3, Math.round(1000 * (mark.to() - mark.from()) / end))),
                "y",
                "0",
                "height",
                "6")
            .close("rect")
            .close("g");
      }
    }
    StringBuilder area = new StringBuilder("M0 40");
    for (int at = 0; at <= last; at++) {
      area.append(
          "L%d %d"
              .formatted(
                  Math.round(1000 * times[at] / end),
                  Math.round(40 - 34 * damage.line().value(at))));
    }
    html.open("path", "class", "damage", "d", area.append("L1000 40Z").toString()).close("path");
    String now = Long.toString(Math.round(1000 * times[damage.worst()] / end));
    html.open("line", "class", "now", "x1", now, "x2", now, "y1", "0", "y2", "40").close("line");
    html.close("svg");
    html.open(
        "input",
        "type",
        "range",
        "id",
        "playhead",
        "min",
        "0",
        "max",
        Integer.toString(last),
        "value",
        Integer.toString(damage.worst()),
        "aria-label",
        "Moment of the run",
        "hidden",
        "");
    html.close("div");
  }

  private ObjectNode json() {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("times", Packed.exact(times))
        .put("worst", damage.worst())
        .put("called", damage.called());
    ArrayNode all = json.putArray("boxes");
    for (int i = 0; i < boxes.size(); i++) {
      ObjectNode box = all.addObject();
      ArrayNode its = box.putArray("lines");
      for (Line line : lines.get(i)) {
        ObjectNode one =
            its.addObject()
                .put("words", line.words())
                .put("unit", line.unit())
                .put("harm", line.harm());
        ArrayNode columns = one.putArray("columns");
        line.columns().forEach(column -> columns.add(Packed.of(column)));
      }
      ArrayNode done = box.putArray("marks");
      for (MapMark mark : marks.get(i)) {
        done.addObject()
            .put("words", mark.words())
            .put("style", mark.style())
            .put("from", mark.from())
            .put("to", mark.to())
            .put("trigger", mark.isTrigger());
      }
    }
    ArrayNode ways = json.putArray("arrows");
    for (int i = 0; i < arrows.size(); i++) {
      ObjectNode way =
          ways.addObject().put("said", ofUser(boxes.get(place(arrows.get(i).from()))) != null);
      Traffic its = traffic.get(i);
      if (its != null) {
        way.put("rate", Packed.of(its.rate().columns().get(0)));
        way.put("failed", Packed.of(its.failed().columns().get(0)));
      }
    }
    return json;
  }
}
