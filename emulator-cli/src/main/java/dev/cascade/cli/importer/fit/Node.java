package dev.cascade.cli.importer.fit;

import dev.cascade.cli.importer.fit.Names.Name;
import dev.cascade.cli.importer.trace.Visit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An operation of the scenario, with the visits that it stands for. */
final class Node {
  final Name name;

  /** Unique in its service, unlike the name. */
  final String path;

  final List<Visit> visits = new ArrayList<>();
  final Map<Step.Key, Step> steps = new LinkedHashMap<>();

  /** Whether its service reported any of the visits. */
  boolean hasObserved;

  /** The indexes of the visits that give shares and durations. */
  final BitSet typical = new BitSet();

  /** The calls as the scenario lists them. */
  List<Step> calls = List.of();

  /** Own time that belongs to no call, in microseconds, for each typical visit. */
  double[] own = {};

  /** Whether its own time is CPU time. */
  boolean isCpu;

  /** The longest single draw of its written durations and those of its callees. */
  double tailMicros;

  Node(Name name, String path) {
    this.name = name;
    this.path = path;
  }

  /** Whether a visit made calls that no trace shows, since its own span is missing. */
  boolean hidesCalls(Visit visit) {
    return hasObserved && !steps.isEmpty() && !visit.isObserved() && visit.hops().isEmpty();
  }

  /** Returns all operations that its calls lead to, callees first, and this one last. */
  Set<Node> reached() {
    Set<Node> found = new LinkedHashSet<>();
    reach(found);
    return found;
  }

  private void reach(Set<Node> found) {
    if (!found.contains(this)) {
      steps.values().forEach(step -> step.callee.reach(found));
      found.add(this);
    }
  }
}
