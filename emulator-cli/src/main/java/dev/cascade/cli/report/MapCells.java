package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The parts of the system map that change with time. All their texts are made here, in Java; the
 * page's script only swaps them.
 */
final class MapCells {

  private final int moments;
  private final List<Cell> cells = new ArrayList<>();

  /**
   * An element's appearance at one moment.
   *
   * @param style its CSS classes
   */
  record Look(String text, String style) {}

  /** An element's look at each moment. */
  record Cell(int id, List<Look> looks) {

    Look at(int moment) {
      return looks.get(moment);
    }

    /** Returns an element's attributes at a moment, followed by more keys and values. */
    String[] attributes(int moment, String... more) {
      List<String> all = new ArrayList<>(List.of(more));
      all.addAll(List.of("class", at(moment).style()));
      if (changes()) {
        all.addAll(List.of("data-cell", Integer.toString(id)));
      }
      return all.toArray(String[]::new);
    }

    private boolean changes() {
      return looks.stream().anyMatch(look -> !look.equals(looks.get(0)));
    }
  }

  MapCells(int moments) {
    this.moments = moments;
  }

  Cell add(IntFunction<Look> look) {
    Cell cell = new Cell(cells.size(), IntStream.range(0, moments).mapToObj(look).toList());
    cells.add(cell);
    return cell;
  }

  /** Adds each changing cell under its id: its distinct looks, and which one each moment has. */
  void addTo(ObjectNode json) {
    for (Cell cell : cells) {
      if (cell.changes()) {
        Map<Look, Integer> distinct = new LinkedHashMap<>();
        double[] order = new double[moments];
        for (int at = 0; at < moments; at++) {
          distinct.putIfAbsent(cell.at(at), distinct.size());
          order[at] = distinct.getOrDefault(cell.at(at), 0);
        }
        ObjectNode one = json.putObject(Integer.toString(cell.id())).put("order", Packed.of(order));
        ArrayNode looks = one.putArray("looks");
        distinct.keySet().forEach(look -> looks.addArray().add(look.text()).add(look.style()));
      }
    }
  }
}
