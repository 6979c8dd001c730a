package dev.cascade.run;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.Sign;
import dev.cascade.node.Dependency;
import dev.cascade.node.KeepaliveProbe;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.graph.SystemGraph.Edge;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Adds the calls of JVM programs to a system's graph, as no setting declares them. No API. */
public final class ObservedGraph {
  private ObservedGraph() {}

  /** Returns the scenario's graph, with an edge wherever a program tried to connect. */
  public static SystemGraph of(RunResult result) {
    SystemGraph declared = SystemGraph.of(result.scenario());
    List<String> programs =
        result.scenario().topology().stream()
            .filter(Design::runsProgram)
            .map(TopologyEntry::name)
            .toList();
    if (programs.isEmpty()) {
      return declared;
    }
    Set<Edge> edges = new TreeSet<>(Comparator.comparing(Edge::from).thenComparing(Edge::to));
    edges.addAll(declared.edges());
    for (Census.Row row : result.recording().census().rows()) {
      String from = row.sign().at().entry();
      String to = row.sign().other().entry();
      if (row.sign().what() == Sign.What.ASKED
          && programs.contains(from)
          && !row.sign().subject().equals(KeepaliveProbe.class.getSimpleName()) // servers probe too
          && declared.node(to) != null) {
        edges.add(new Edge(from, to, Dependency.Kind.CALLS, List.of()));
      }
    }
    return new SystemGraph(declared.nodes(), List.copyOf(edges));
  }
}
