package dev.cascade.cli.report;

import dev.cascade.cli.report.MapPlaces.Point;
import dev.cascade.cli.report.MapPlaces.Route;
import dev.cascade.cli.report.MapPlaces.Spot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lays the system map out for a phone, one box below the other. Each box lists those that it calls,
 * and the arrows run from these lines through lanes on the right. Arrows to one box share a lane.
 */
final class NarrowLayout {

  private static final double WIDTH = 356;
  private static final double BETWEEN_BOXES = 9;
  private static final double FIRST_LANE = 18;
  private static final double LANE = 11;

  /** More lanes move closer together. */
  private static final double LANES_WIDTH_MAX = 88;

  /** The arrows of one kind to one box, and the heights that they cover. */
  private record Bundle(List<Integer> arrows, double end, double top, double bottom) {}

  private NarrowLayout() {}

  static MapPlaces of(List<MapBox> boxes, List<MapArrow> arrows) {
    List<Integer> sequence = new MapLayers(boxes.size(), arrows).sequence();
    double[] tops = new double[boxes.size()];
    double[] heights = new double[boxes.size()];
    double[] starts = new double[arrows.size()];
    double bottom = -BETWEEN_BOXES;
    for (int place : sequence) {
      MapBox box = boxes.get(place);
      // The farthest callee first: its lane is the outermost, so that the arrows don't cross.
      List<Integer> own =
          IntStream.range(0, arrows.size())
              .filter(i -> arrows.get(i).from() == place)
              .boxed()
              .sorted(Comparator.comparingInt(i -> -sequence.indexOf(arrows.get(i).to())))
              .toList();
      tops[place] = bottom + BETWEEN_BOXES + box.above();
      heights[place] = box.height(own.size());
      for (int row = 0; row < own.size(); row++) {
        starts[own.get(row)] = tops[place] + box.body() + (row + 0.75) * MapBox.LINE;
      }
      bottom = tops[place] + heights[place];
    }
    List<List<Bundle>> lanes = lanes(bundles(arrows, tops, starts));
    double step = Math.min(LANE, LANES_WIDTH_MAX / Math.max(1, lanes.size()));
    double width = WIDTH - (lanes.isEmpty() ? 0 : FIRST_LANE + (lanes.size() - 1) * step + 2);
    Route[] routes = new Route[arrows.size()];
    for (int lane = 0; lane < lanes.size(); lane++) {
      double x = width + FIRST_LANE + lane * step;
      for (Bundle bundle : lanes.get(lane)) {
        for (int i : bundle.arrows()) {
          List<Point> points =
              List.of(
                  new Point(width, starts[i]),
                  new Point(x, starts[i]),
                  new Point(x, bundle.end()),
                  new Point(width, bundle.end()));
          routes[i] = new Route(points, true);
        }
      }
    }
    List<Spot> spots =
        IntStream.range(0, tops.length)
            .mapToObj(i -> new Spot(0, tops[i], width, heights[i]))
            .toList();
    return new MapPlaces(WIDTH, bottom + 1, spots, List.of(routes), false);
  }

  private static List<Bundle> bundles(List<MapArrow> arrows, double[] tops, double[] starts) {
    List<Bundle> bundles = new ArrayList<>();
    for (int box = 0; box < tops.length; box++) {
      int callee = box;
      double end = tops[box] + MapBox.INSET;
      for (MapArrow.Kind kind : MapArrow.Kind.values()) {
        List<Integer> its =
            IntStream.range(0, arrows.size())
                .filter(i -> arrows.get(i).to() == callee && arrows.get(i).kind() == kind)
                .boxed()
                .toList();
        if (!its.isEmpty()) {
          double top = its.stream().mapToDouble(i -> starts[i]).reduce(end, Math::min);
          double bottom = its.stream().mapToDouble(i -> starts[i]).reduce(end, Math::max);
          bundles.add(new Bundle(its, end, top, bottom));
          end += MapBox.INSET;
        }
      }
    }
    return bundles;
  }

  /** Gives each bundle the innermost lane that is free at its heights, the shortest first. */
  private static List<List<Bundle>> lanes(List<Bundle> bundles) {
    List<List<Bundle>> lanes = new ArrayList<>();
    bundles.sort(Comparator.comparingDouble(bundle -> bundle.bottom() - bundle.top()));
    for (Bundle bundle : bundles) {
      int lane = 0;
      while (lane < lanes.size() && lanes.get(lane).stream().anyMatch(one -> meet(one, bundle))) {
        lane++;
      }
      if (lane == lanes.size()) {
        lanes.add(new ArrayList<>());
      }
      lanes.get(lane).add(bundle);
    }
    return lanes;
  }

  private static boolean meet(Bundle one, Bundle other) {
    return one.top() < other.bottom() + LANE / 2 && other.top() < one.bottom() + LANE / 2;
  }
}
