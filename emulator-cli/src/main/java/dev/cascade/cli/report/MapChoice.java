package dev.cascade.cli.report;

import dev.cascade.node.Dependency;
import dev.cascade.scenario.graph.SystemGraph.Edge;
import dev.cascade.scenario.graph.SystemGraph.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes and edges that the system map draws.
 *
 * @param nodes the loads first
 * @param leftOut how many nodes there was no room for
 */
record MapChoice(List<Node> nodes, List<Edge> edges, int leftOut) {

  /** More boxes make the map unreadable. */
  private static final int BOXES_MAX = 24;

  /**
   * Selects nodes with metrics or calls; if there are too many, prefers marked ones, loads and the
   * busiest.
   */
  static MapChoice of(MapSource source, MapNumbers numbers) {
    List<Edge> edges = edges(source, numbers);
    Map<String, Integer> calls = new TreeMap<>();
    for (Edge edge : edges) {
      calls.merge(edge.from(), 1, Integer::sum);
      calls.merge(edge.to(), 1, Integer::sum);
    }
    List<Node> seen =
        source.graph().nodes().stream()
            .filter(box -> numbers.isSeen(box.name()) || calls.containsKey(box.name()))
            .filter(box -> box.label().equals(box.name()) || numbers.isSeen(box.name()))
            .sorted(Comparator.comparing(box -> !numbers.isUser(box.name())))
            .toList();
    Map<String, Double> ranks = new TreeMap<>();
    for (Node box : seen.size() > BOXES_MAX ? seen : List.<Node>of()) {
      double[] full = numbers.full(box.name());
      ranks.put(
          box.name(),
          (source.marks().containsKey(box.name()) ? 4 : 0)
              + (numbers.isUser(box.name()) ? 2 : 0)
              + (full == null ? 0 : Arrays.stream(full).filter(Double::isFinite).max().orElse(0))
              + calls.getOrDefault(box.name(), 0) / 1e6);
    }
    List<String> kept =
        seen.stream()
            .map(Node::name)
            .sorted(Comparator.comparingDouble(name -> -ranks.getOrDefault(name, 0.0)))
            .limit(BOXES_MAX)
            .toList();
    return new MapChoice(
        seen.stream().filter(box -> kept.contains(box.name())).toList(),
        edges.stream().filter(one -> kept.contains(one.from()) && kept.contains(one.to())).toList(),
        seen.size() - kept.size());
  }

  /**
   * The edges between different nodes: those that models declare, and those that traffic took
   * besides. A controller of several nodes gets no arrows to those that others call: they would
   * cross the path of the requests.
   */
  private static List<Edge> edges(MapSource source, MapNumbers numbers) {
    List<Edge> edges = new ArrayList<>(source.graph().edges());
    for (Node node : source.graph().nodes()) {
      for (String callee : numbers.callees(node.name())) {
        if (edges.stream().noneMatch(e -> e.from().equals(node.name()) && e.to().equals(callee))) {
          edges.add(new Edge(node.name(), callee, Dependency.Kind.CALLS, List.of()));
        }
      }
    }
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

  static boolean isCall(Edge edge) {
    return edge.kind() == Dependency.Kind.CALLS;
  }

  /** The index of a node. */
  int place(String name) {
    return nodes.stream().map(Node::name).toList().indexOf(name);
  }

  /** The calls that a node makes. */
  List<Edge> callsOf(String name) {
    return edges.stream().filter(edge -> isCall(edge) && edge.from().equals(name)).toList();
  }

  /** Whether a node has no caller and exactly one callee, as a load has. */
  boolean isSource(String name) {
    return callsOf(name).size() == 1
        && edges.stream().noneMatch(edge -> isCall(edge) && edge.to().equals(name));
  }
}
