package dev.cascade.cli.report;

import dev.cascade.cli.report.MapCells.Cell;
import dev.cascade.cli.report.MapCells.Look;
import dev.cascade.cli.report.MapReplicas.Counts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The line of a box that shows its replicas by zone: {@code a ●○ b ●●}, or {@code a 7●2○}. */
final class ReplicaLine {

  /** More replicas are counted instead of drawn one by one. */
  private static final int DOTS_MAX = 9;

  private final SortedMap<String, Counts> zones;
  private final int moments;

  ReplicaLine(SortedMap<String, Counts> zones, int moments) {
    this.zones = zones;
    this.moments = moments;
  }

  /** How many replicas are down at a moment. */
  int down(int moment) {
    return sum(Counts::down, moment);
  }

  boolean areAllDown(int moment) {
    return down(moment) > 0 && sum(Counts::up, moment) + sum(Counts::unknown, moment) == 0;
  }

  private int sum(Function<Counts, int[]> state, int moment) {
    return zones.values().stream().mapToInt(counts -> state.apply(counts)[moment]).sum();
  }

  /**
   * Returns the line's pieces; none for a single replica that stays up.
   *
   * @param showsHealthy whether to show several replicas that all stay up
   */
  List<Cell> pieces(MapCells cells, boolean showsHealthy) {
    int most =
        IntStream.range(0, moments)
            .map(at -> sum(Counts::up, at) + down(at) + sum(Counts::unknown, at))
            .max()
            .orElse(0);
    List<Cell> pieces = new ArrayList<>();
    if ((most < 2 || !showsHealthy) && IntStream.range(0, moments).allMatch(at -> down(at) == 0)) {
      return pieces;
    }
    boolean isDots = most <= DOTS_MAX;
    List<String> names = new ArrayList<>(zones.keySet());
    if (names.remove(MapReplicas.NO_ZONE)) {
      names.add(MapReplicas.NO_ZONE); // last
    }
    for (String zone : names) {
      Counts counts = zones.get(zone);
      if (counts == null || isEmpty(counts)) {
        continue;
      }
      String gap = pieces.isEmpty() ? "" : "\u00A0\u00A0";
      String name = zone.isEmpty() ? (pieces.isEmpty() ? "" : "+") : zone + "\u00A0";
      pieces.add(cells.add(at -> new Look(gap + name + signs("●", counts.up()[at], isDots), "")));
      for (Map.Entry<String, int[]> other :
          List.of(Map.entry("○", counts.down()), Map.entry("?", counts.unknown()))) {
        String style = other.getKey().equals("○") ? "dead" : "";
        pieces.add(
            cells.add(at -> new Look(signs(other.getKey(), other.getValue()[at], isDots), style)));
      }
    }
    if (zones.size() == 1) {
      pieces.add(cells.add(at -> new Look(down(at) == 0 ? "" : "\u00A0down", "dead")));
    }
    return pieces;
  }

  private static boolean isEmpty(Counts counts) {
    return List.of(counts.up(), counts.down(), counts.unknown()).stream()
        .flatMapToInt(Arrays::stream)
        .allMatch(count -> count == 0);
  }

  private static String signs(String sign, int count, boolean isDots) {
    return isDots || count == 0 ? sign.repeat(count) : count + sign;
  }
}
