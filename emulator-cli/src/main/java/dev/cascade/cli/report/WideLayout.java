package dev.cascade.cli.report;

import dev.cascade.cli.report.MapPlaces.Point;
import dev.cascade.cli.report.MapPlaces.Route;
import dev.cascade.cli.report.MapPlaces.Spot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lays the system map out in columns from left to right. An arrow bends only between columns, and
 * has a lane of its own in each column that it passes, so it never runs behind a box.
 */
final class WideLayout {

  private static final int SWEEPS = 8;

  /** The page's width at default zoom; gaps grow to fill it. */
  private static final double PAGE = 1120;

  private static final double GAP_MIN = 26;
  private static final double GAP_PER_ARROW = 5;
  private static final double GAP_MAX = 110;
  private static final double BETWEEN_BOXES = 14;
  private static final double BESIDE_LANE = 8;
  private static final double BETWEEN_ENDS = 12;

  /** A box, or an arrow's lane, in a column. */
  private static final class Slot {
    private final int layer;
    private final @Nullable MapBox box;
    private final double above;
    private final double height;
    private final List<Slot> before = new ArrayList<>();
    private final List<Slot> after = new ArrayList<>();
    private double middle;

    private Slot(int layer, @Nullable MapBox box, int labels) {
      this.layer = layer;
      this.box = box;
      this.above = box == null ? 0 : box.above();
      this.height = box == null ? 0 : box.height(labels);
    }

    private double top() {
      return middle - height / 2;
    }
  }

  private final List<MapArrow> arrows;
  private final double widthMin;
  private final List<Slot> boxes = new ArrayList<>();
  private final List<List<Slot>> columns = new ArrayList<>();

  /** For each arrow, its slots from caller to callee. */
  private final List<List<Slot>> ways = new ArrayList<>();

  private WideLayout(List<MapBox> all, List<MapArrow> arrows, double widthMin) {
    this.arrows = arrows;
    this.widthMin = widthMin;
    int[] layers = new MapLayers(all.size(), arrows).layers();
    List<Integer> used = Arrays.stream(layers).distinct().sorted().boxed().toList();
    used.forEach(layer -> columns.add(new ArrayList<>()));
    for (int box = 0; box < all.size(); box++) {
      boxes.add(add(new Slot(used.indexOf(layers[box]), all.get(box), labelled(box).size())));
    }
    arrows.forEach(arrow -> ways.add(way(boxes.get(arrow.from()), boxes.get(arrow.to()))));
  }

  /** Lays out boxes, of which none is narrower than {@code widthMin}, and their arrows. */
  static MapPlaces of(List<MapBox> boxes, List<MapArrow> arrows, double widthMin) {
    return new WideLayout(boxes, arrows, widthMin).places();
  }

  private Slot add(Slot slot) {
    columns.get(slot.layer).add(slot);
    return slot;
  }

  private List<Integer> labelled(int box) {
    return IntStream.range(0, arrows.size())
        .filter(i -> arrows.get(i).from() == box && arrows.get(i).label() != null)
        .boxed()
        .toList();
  }

  private List<Slot> way(Slot from, Slot to) {
    int step = from.layer < to.layer ? 1 : -1;
    List<Slot> way = new ArrayList<>(List.of(from));
    for (int layer = from.layer + step; layer != to.layer; layer += step) {
      way.add(add(new Slot(layer, null, 0)));
    }
    way.add(to);
    for (int i = 1; i < way.size(); i++) {
      Slot left = way.get(step > 0 ? i - 1 : i);
      Slot right = way.get(step > 0 ? i : i - 1);
      left.after.add(right);
      right.before.add(left);
    }
    return way;
  }

  // ---- heights

  /** Moves each slot towards its neighbours, and returns the height of the whole. */
  private double arrange() {
    columns.forEach(column -> stack(column, new double[column.size()], 0));
    double height = columns.stream().mapToDouble(WideLayout::height).max().orElse(0);
    for (int sweep = 0; sweep < 2 * SWEEPS; sweep++) {
      boolean isRightwards = sweep % 2 == 0;
      boolean reorders = sweep < SWEEPS - 1;
      for (int i = 0; i < columns.size(); i++) {
        List<Slot> column = columns.get(isRightwards ? i : columns.size() - 1 - i);
        for (Slot slot : column) {
          List<Slot> guides = new ArrayList<>(isRightwards ? slot.before : slot.after);
          if (!reorders || guides.isEmpty()) {
            guides.addAll(isRightwards ? slot.after : slot.before);
          }
          slot.middle = guides.stream().mapToDouble(one -> one.middle).average().orElse(0);
        }
        if (reorders) {
          column.sort(Comparator.comparingDouble(slot -> slot.middle));
          height = Math.max(height, height(column));
        }
        stack(column, column.stream().mapToDouble(slot -> slot.middle).toArray(), height);
      }
    }
    return height;
  }

  /** Returns each slot's middle if the column is packed tightly from the top. */
  private static double[] packed(List<Slot> column) {
    double[] middles = new double[column.size()];
    double bottom = 0;
    for (int i = 0; i < middles.length; i++) {
      Slot slot = column.get(i);
      boolean isLane = slot.box == null || (i > 0 && column.get(i - 1).box == null);
      double gap = i == 0 ? (isLane ? BESIDE_LANE / 2 : 0) : isLane ? BESIDE_LANE : BETWEEN_BOXES;
      middles[i] = bottom + gap + slot.above + slot.height / 2;
      bottom = middles[i] + slot.height / 2;
    }
    return middles;
  }

  private static double height(List<Slot> column) {
    int last = column.size() - 1;
    return packed(column)[last] + column.get(last).height / 2 + 2;
  }

  /**
   * Puts the slots as near to the wished middles as their order and the height allow: neighbours
   * that would overlap move as one block, by their mean wish.
   */
  private static void stack(List<Slot> column, double[] wishes, double height) {
    double[] packed = packed(column);
    double[] shifts = new double[packed.length];
    for (int i = 0; i < shifts.length; i++) {
      double sum = wishes[i] - packed[i];
      int first = i;
      while (first > 0 && shifts[first - 1] > sum / (i - first + 1)) {
        first--;
        sum += shifts[first];
      }
      Arrays.fill(shifts, first, i + 1, sum / (i - first + 1));
    }
    double room = Math.max(0, height - height(column));
    for (int i = 0; i < shifts.length; i++) {
      column.get(i).middle = packed[i] + Math.max(0, Math.min(room, shifts[i]));
    }
  }

  // ---- widths and routes

  private MapPlaces places() {
    double height = arrange();
    double[] widths = new double[columns.size()];
    Arrays.fill(widths, widthMin);
    for (Slot slot : boxes) {
      widths[slot.layer] = Math.max(widths[slot.layer], slot.box == null ? 0 : slot.box.width());
    }
    for (MapArrow arrow : arrows) {
      int layer = boxes.get(arrow.from()).layer;
      double label = arrow.label() == null ? 0 : TextWidth.widest(List.of(arrow.label()));
      widths[layer] = Math.max(widths[layer], label + 2 * MapBox.INSET);
    }
    double[] lefts = lefts(widths);
    List<Spot> spots =
        boxes.stream()
            .map(box -> new Spot(lefts[box.layer], box.top(), widths[box.layer], box.height))
            .toList();
    List<Route> routes =
        IntStream.range(0, ways.size()).mapToObj(i -> route(i, lefts, widths)).toList();
    int last = widths.length - 1;
    return new MapPlaces(lefts[last] + widths[last], height, spots, routes, true);
  }

  private double[] lefts(double[] widths) {
    double[] gaps = new double[widths.length - 1];
    Arrays.setAll(
        gaps,
        i -> {
          int crossing = columns.get(i).stream().mapToInt(slot -> slot.after.size()).sum();
          return Math.min(GAP_MAX, GAP_MIN + GAP_PER_ARROW * crossing);
        });
    double spare = PAGE - Arrays.stream(widths).sum() - Arrays.stream(gaps).sum();
    double[] lefts = new double[widths.length];
    for (int i = 0; i < gaps.length; i++) {
      double gap = Math.min(GAP_MAX, gaps[i] + Math.max(0, spare) / gaps.length);
      lefts[i + 1] = lefts[i] + widths[i] + gap;
    }
    return lefts;
  }

  private Route route(int arrow, double[] lefts, double[] widths) {
    List<Slot> way = ways.get(arrow);
    boolean isRightwards = isRightwards(arrow);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < way.size(); i++) {
      Slot slot = way.get(i);
      double y = slot.box == null ? slot.middle : end(arrow, slot, slot.box);
      List<Double> edges =
          new ArrayList<>(List.of(lefts[slot.layer], lefts[slot.layer] + widths[slot.layer]));
      if (!isRightwards) {
        Collections.reverse(edges);
      }
      edges
          .subList(i == 0 ? 1 : 0, i == way.size() - 1 ? 1 : 2)
          .forEach(x -> points.add(new Point(x, y)));
    }
    return new Route(points, arrows.get(arrow).label() != null);
  }

  private boolean isRightwards(int arrow) {
    return ways.get(arrow).get(0).layer < ways.get(arrow).get(1).layer;
  }

  /**
   * Returns the height at which an arrow meets a box: at its label, or else among the other arrows
   * of that side, in the order that keeps them from crossing.
   */
  private double end(int arrow, Slot slot, MapBox box) {
    List<Integer> labelled = labelled(boxes.indexOf(slot));
    Comparator<Integer> byNeighbour = Comparator.comparingDouble(one -> beside(one, slot).middle);
    if (labelled.contains(arrow)) {
      int row = labelled.stream().sorted(byNeighbour).toList().indexOf(arrow);
      return slot.top() + box.body() + (row + 0.75) * MapBox.LINE;
    }
    int side = beside(arrow, slot).layer;
    List<Integer> onSide =
        IntStream.range(0, ways.size())
            .filter(one -> ways.get(one).contains(slot) && beside(one, slot).layer == side)
            .boxed()
            .toList();
    List<Integer> plain =
        onSide.stream().filter(one -> !labelled.contains(one)).sorted(byNeighbour).toList();
    double room = plain.size() < onSide.size() ? box.body() : slot.height;
    double step = Math.min(BETWEEN_ENDS, (room - BESIDE_LANE) / plain.size());
    return slot.top() + room / 2 + (plain.indexOf(arrow) - (plain.size() - 1) / 2.0) * step;
  }

  /** The slot next to one of an arrow's two ends. */
  private Slot beside(int arrow, Slot end) {
    List<Slot> way = ways.get(arrow);
    return way.get(way.indexOf(end) == 0 ? 1 : way.size() - 2);
  }
}
