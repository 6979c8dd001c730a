package dev.cascade.cli.report;

import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Fact.Cause;
import dev.cascade.run.result.Fact.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Leaves the minor facts out of a causal graph, and keeps the links that lead through them. */
final class ShortGraph {
  private final List<Fact> facts;
  private final List<Integer> kept;

  private ShortGraph(List<Fact> facts) {
    this.facts = facts;
    this.kept =
        IntStream.range(0, facts.size()).filter(i -> !facts.get(i).minor()).boxed().toList();
  }

  static List<Fact> of(List<Fact> facts) {
    ShortGraph graph = new ShortGraph(facts);
    List<Cause> ofHarm = new ArrayList<>();
    for (int i = 0; i < facts.size(); i++) {
      Evidence link = facts.get(i).harmLink();
      if (link != null) {
        ofHarm.add(new Cause(i, link));
      }
    }
    Map<Integer, Evidence> harming = graph.nearest(ofHarm);
    return graph.kept.stream().map(i -> graph.relinked(facts.get(i), harming.get(i))).toList();
  }

  private Fact relinked(Fact fact, @Nullable Evidence harmLink) {
    List<Cause> causes = new ArrayList<>();
    nearest(fact.causes())
        .forEach((index, evidence) -> causes.add(new Cause(kept.indexOf(index), evidence)));
    return new Fact(
        fact.kind(),
        fact.part(),
        fact.node(),
        fact.name(),
        fact.at(),
        fact.text(),
        fact.figure(),
        causes,
        harmLink,
        false,
        fact.place(),
        fact.reading());
  }

  private Map<Integer, Evidence> nearest(List<Cause> causes) {
    Map<Integer, Evidence> found = new TreeMap<>();
    Fact.nearestMain(causes, facts).forEach(cause -> found.put(cause.fact(), cause.evidence()));
    return found;
  }
}
