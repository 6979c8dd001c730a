package dev.cascade.cli.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Deterministic layered layout of a call graph: callers come before callees, from left to right, or
 * from top to bottom on a narrow screen.
 */
final class MapLayout {
  private static final int SWEEPS = 6;

  /** Page width in pixels at default zoom. */
  private static final double WIDE = 1120;

  private static final double NARROW = 356;
  private static final double BOX_SHARE = 1.55; // box plus following gap, in box widths
  private static final double BOX_MIN = 142;
  private static final double BOX_MAX = 176;
  private static final double ACROSS_GAP_MIN = 76;
  private static final double ACROSS_GAP_MAX = 190;
  private static final double ROW_GAP = 20; // a line of text stands above a box
  private static final double LABEL_GAP = 50;
  private static final int NARROW_COLUMNS = 2;

  private final int[][] calls;
  private final int[] layers;

  /**
   * A computed layout.
   *
   * @param width total width
   * @param height total height
   * @param boxWidth width of each box
   * @param spots positions of the boxes
   * @param isAcross whether callers are left of their callees rather than above
   */
  record Places(double width, double height, double boxWidth, List<Spot> spots, boolean isAcross) {}

  /**
   * A box's position.
   *
   * @param x left edge
   * @param y top edge
   * @param height the box's height
   */
  record Spot(double x, double y, double height) {}

  /**
   * Assigns boxes to layers.
   *
   * @param count number of boxes
   * @param calls index pairs of caller and callee
   */
  MapLayout(int count, int[][] calls) {
    this.calls = calls;
    this.layers = layers(count);
  }

  /** Assigns layers by the longest path to each box, ignoring calls that close a cycle. */
  private int[] layers(int count) {
    int[][] forward = withoutCircles(count);
    int[] layers = new int[count];
    for (int round = 0; round < count; round++) {
      for (int[] call : forward) {
        layers[call[1]] = Math.max(layers[call[1]], layers[call[0]] + 1);
      }
    }
    // A box without callers goes next to its callees rather than in the first layer.
    int last = Arrays.stream(layers).max().orElse(0);
    for (int box = 0; box < count; box++) {
      int self = box;
      if (Arrays.stream(calls).noneMatch(call -> call[1] == self)) {
        layers[box] =
            Arrays.stream(forward)
                .filter(call -> call[0] == self)
                .mapToInt(call -> layers[call[1]] - 1)
                .min()
                .orElse(last);
      }
    }
    return layers;
  }

  private int[][] withoutCircles(int count) {
    int[] state = new int[count]; // 0 new, 1 on the way, 2 done
    List<int[]> forward = new ArrayList<>();
    for (int box = 0; box < count; box++) {
      visit(box, state, forward);
    }
    return forward.toArray(new int[0][]);
  }

  private void visit(int box, int[] state, List<int[]> forward) {
    if (state[box] != 0) {
      return;
    }
    state[box] = 1;
    for (int[] call : calls) {
      if (call[0] == box && state[call[1]] != 1) {
        forward.add(call);
        visit(call[1], state, forward);
      }
    }
    state[box] = 2;
  }

  /** Orders each layer so that connected boxes are close together. */
  private List<List<Integer>> ordered() {
    int depth = Arrays.stream(layers).max().orElse(0) + 1;
    List<List<Integer>> rows = new ArrayList<>();
    for (int layer = 0; layer < depth; layer++) {
      List<Integer> row = new ArrayList<>();
      for (int box = 0; box < layers.length; box++) {
        if (layers[box] == layer) {
          row.add(box);
        }
      }
      rows.add(row);
    }
    double[] place = new double[layers.length];
    rows.forEach(row -> spread(row, place));
    for (int sweep = 0; sweep < SWEEPS; sweep++) {
      for (List<Integer> row : rows) {
        double[] wish = new double[layers.length];
        row.forEach(box -> wish[box] = neighbours(box, place));
        row.sort(Comparator.comparingDouble(box -> wish[box]));
        spread(row, place);
      }
    }
    return rows;
  }

  /** Spreads a layer's boxes evenly from 0 to 1. */
  private static void spread(List<Integer> row, double[] place) {
    for (int i = 0; i < row.size(); i++) {
      place[row.get(i)] = (i + 0.5) / row.size();
    }
  }

  private double neighbours(int box, double[] place) {
    return Arrays.stream(calls)
        .filter(call -> call[0] == box || call[1] == box)
        .mapToDouble(call -> place[call[0] == box ? call[1] : call[0]])
        .average()
        .orElse(place[box]);
  }

  /** Lays out the layers from left to right. */
  Places across(double[] heights) {
    List<List<Integer>> rows = ordered();
    int depth = rows.size();
    double box = Math.min(BOX_MAX, Math.max(BOX_MIN, WIDE / (depth * BOX_SHARE)));
    double wish = depth == 1 ? 0 : (WIDE - depth * box) / (depth - 1);
    double gap = Math.min(ACROSS_GAP_MAX, Math.max(ACROSS_GAP_MIN, wish));
    double height =
        rows.stream().mapToDouble(row -> sum(row, heights) + row.size() * ROW_GAP).max().orElse(0);
    Spot[] spots = new Spot[layers.length];
    for (int layer = 0; layer < depth; layer++) {
      List<Integer> row = rows.get(layer);
      double free = (height - sum(row, heights)) / row.size();
      double between = Math.min(free, 2 * ROW_GAP);
      double top = ROW_GAP + (free - between) * row.size() / 2;
      for (int place : row) {
        spots[place] = new Spot(layer * (box + gap), top, heights[place]);
        top += heights[place] + between;
      }
    }
    return new Places(depth * box + (depth - 1) * gap, height + 1, box, List.of(spots), true);
  }

  private static double sum(List<Integer> row, double[] heights) {
    return row.stream().mapToDouble(place -> heights[place]).sum();
  }

  /** Lays out the layers from top to bottom, a few boxes per row. */
  Places down(double[] heights) {
    double box = (NARROW - (NARROW_COLUMNS - 1) * ROW_GAP) / NARROW_COLUMNS;
    Spot[] spots = new Spot[layers.length];
    double top = ROW_GAP;
    for (List<Integer> row : ordered()) {
      for (int first = 0; first < row.size(); first += NARROW_COLUMNS) {
        List<Integer> line = row.subList(first, Math.min(row.size(), first + NARROW_COLUMNS));
        double left = (NARROW - line.size() * box - (line.size() - 1) * ROW_GAP) / 2;
        for (int i = 0; i < line.size(); i++) {
          int place = line.get(i);
          spots[place] = new Spot(left + i * (box + ROW_GAP), top, heights[place]);
        }
        top += line.stream().mapToDouble(place -> heights[place]).max().orElse(0) + ROW_GAP;
      }
      top += LABEL_GAP - ROW_GAP;
    }
    return new Places(NARROW, top - LABEL_GAP + 1, box, List.of(spots), false);
  }
}
