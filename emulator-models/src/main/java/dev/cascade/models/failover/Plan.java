package dev.cascade.models.failover;

import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the address moves and their destinations. */
final class Plan {
  /**
   * The move of one address.
   *
   * @param vip the address
   * @param from the current node
   * @param to the destination node
   */
  record Move(String vip, String from, String to) {}

  private Plan() {}

  /**
   * Returns the moves in address order. Each address that is not on a good node moves to the good
   * node with the fewest addresses.
   *
   * @param routes the current target of each address
   * @param good nodes that are eligible and healthy
   */
  static List<Move> moves(SortedMap<String, Address> routes, Collection<String> good) {
    Map<String, Integer> load = new TreeMap<>();
    good.forEach(node -> load.put(node, 0));
    routes.values().forEach(to -> load.computeIfPresent(to.host(), (node, n) -> n + 1));
    List<Move> moves = new ArrayList<>();
    for (Map.Entry<String, Address> route : routes.entrySet()) {
      String from = route.getValue().host();
      if (!load.containsKey(from) && !load.isEmpty()) {
        String to = load.keySet().stream().min(Comparator.comparing(load::get)).orElseThrow();
        load.merge(to, 1, Integer::sum);
        moves.add(new Move(route.getKey(), from, to));
      }
    }
    return moves;
  }
}
