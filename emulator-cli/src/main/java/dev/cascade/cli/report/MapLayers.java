package dev.cascade.cli.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Orders the boxes of the system map so that callers come before those they call. */
final class MapLayers {

  /** Separate parts of a system stand side by side while they fit into this many layers. */
  private static final int SIDE_BY_SIDE_MAX = 6;

  private final int count;
  private final List<MapArrow> arrows;

  /** The arrows that close no cycle. */
  private final List<MapArrow> forward = new ArrayList<>();

  MapLayers(int count, List<MapArrow> arrows) {
    this.count = count;
    this.arrows = arrows;
    Visit[] visits = new Visit[count];
    Arrays.fill(visits, Visit.NEW);
    for (int box = 0; box < count; box++) {
      visit(box, visits);
    }
  }

  private enum Visit {
    NEW,
    OPEN,
    DONE
  }

  private void visit(int box, Visit[] visits) {
    if (visits[box] != Visit.NEW) {
      return;
    }
    visits[box] = Visit.OPEN;
    for (MapArrow arrow : arrows) {
      if (arrow.from() == box && visits[arrow.to()] != Visit.OPEN) {
        forward.add(arrow);
        visit(arrow.to(), visits);
      }
    }
    visits[box] = Visit.DONE;
  }

  /** Returns each box's layer: the length of the longest path to it. */
  int[] layers() {
    int[] layers = new int[count];
    for (int round = 0; round < count; round++) {
      forward.forEach(a -> layers[a.to()] = Math.max(layers[a.to()], layers[a.from()] + 1));
    }
    for (int box = 0; box < count; box++) {
      if (callers(box).isEmpty()) { // next to its callees, not in the first layer
        layers[box] = callees(box).stream().mapToInt(to -> layers[to] - 1).min().orElse(0);
      }
    }
    placeParts(layers);
    return layers;
  }

  /**
   * Moves the parts that no arrow joins with the first: those that are shallower than it go beside
   * it, and a lone box goes into the emptiest layer.
   */
  private void placeParts(int[] layers) {
    int[] parts = parts();
    int deepest = Arrays.stream(layers).max().orElse(0) + 1;
    List<Integer> lone = new ArrayList<>();
    for (int part : Arrays.stream(parts).distinct().toArray()) {
      int[] boxes = IntStream.range(0, count).filter(box -> parts[box] == part).toArray();
      int depth = Arrays.stream(boxes).map(box -> layers[box]).max().orElse(0) + 1;
      boolean isSingle = boxes.length == 1;
      if (isSingle) {
        lone.add(boxes[0]);
      } else if (part != 0 && !hasCalls(boxes) && deepest + depth <= SIDE_BY_SIDE_MAX) {
        Arrays.stream(boxes).forEach(box -> layers[box] += deepest);
      }
    }
    lone.forEach(box -> layers[box] = -1);
    int width = Math.max(Arrays.stream(layers).max().orElse(0) + 1, SIDE_BY_SIDE_MAX - 1);
    for (int box : lone) {
      layers[box] =
          IntStream.range(0, width)
              .boxed()
              .min(
                  Comparator.comparingLong(
                      one -> Arrays.stream(layers).filter(l -> l == one).count()))
              .orElse(0);
    }
  }

  private boolean hasCalls(int[] boxes) {
    return arrows.stream()
        .filter(arrow -> arrow.kind() == MapArrow.Kind.CALLS)
        .anyMatch(arrow -> Arrays.stream(boxes).anyMatch(box -> box == arrow.from()));
  }

  /** Returns for each box the least index among those that arrows join it with. */
  private int[] parts() {
    int[] parts = IntStream.range(0, count).toArray();
    for (int round = 0; round < count; round++) {
      for (MapArrow arrow : arrows) {
        int least = Math.min(parts[arrow.from()], parts[arrow.to()]);
        parts[arrow.from()] = least;
        parts[arrow.to()] = least;
      }
    }
    return parts;
  }

  /** Returns all boxes in a row: each as soon after its last caller as possible. */
  List<Integer> sequence() {
    List<Integer> sequence = new ArrayList<>();
    for (int box = 0; box < count; box++) {
      append(box, sequence);
    }
    return sequence;
  }

  private void append(int box, List<Integer> sequence) {
    if (!sequence.contains(box) && sequence.containsAll(callers(box))) {
      sequence.add(box);
      callees(box).forEach(callee -> append(callee, sequence));
    }
  }

  private List<Integer> callers(int box) {
    return forward.stream().filter(arrow -> arrow.to() == box).map(MapArrow::from).toList();
  }

  private List<Integer> callees(int box) {
    return forward.stream().filter(arrow -> arrow.from() == box).map(MapArrow::to).toList();
  }
}
