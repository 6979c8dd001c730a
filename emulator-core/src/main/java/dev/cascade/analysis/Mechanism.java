package dev.cascade.analysis;

import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Fact.Evidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Puts the graph behind a harm in order, from cause to effect, and finds its loop. */
final class Mechanism {
  /** Facts that a short account has room for. */
  private static final int TOLD = 11;

  /** Occurrences from which something can be part of a loop. */
  private static final int ROUNDS = 3;

  private final Vertex harm;
  private final List<String> loads;
  private final List<Vertex> order = new ArrayList<>();
  private final Set<Vertex> begun = new LinkedHashSet<>();
  private List<Vertex> loop = List.of();

  Mechanism(Vertex harm, List<String> loads) {
    this.harm = harm;
    this.loads = loads;
  }

  List<Fact> facts() {
    for (Vertex one : harm.ancestors()) {
      List<Vertex> cycle = shortestCycle(one);
      loop = shown(cycle).size() > Math.max(1, shown(loop).size()) ? cycle : loop;
    }
    if (!loop.isEmpty()) {
      Collections.rotate(
          loop,
          -loop.indexOf(Collections.min(shown(loop), Comparator.comparingLong(Vertex::onset))));
    }
    place(harm);
    List<Vertex> shown = shown(order);
    Set<Vertex> minor = minor(shown);
    Map<Vertex, Evidence> harming = shownCauses(harm);
    int loopStart = loop.isEmpty() ? shown.size() : shown.indexOf(loop.get(0));
    List<Fact> facts = new ArrayList<>();
    for (Vertex one : shown) {
      Fact.Part part =
          loop.contains(one)
              ? Fact.Part.LOOP
              : facts.size() > loopStart || one.sort == Vertex.Sort.BYSTANDER
                  ? Fact.Part.SPREAD
                  : Fact.Part.CHAIN;
      List<Fact.Cause> causes =
          shownCauses(one).entrySet().stream()
              .map(cause -> new Fact.Cause(shown.indexOf(cause.getKey()), cause.getValue()))
              .filter(cause -> cause.fact() < facts.size() || part == Fact.Part.LOOP)
              .toList();
      facts.add(
          new Fact(
              one.sort.kind,
              part,
              one.node,
              one.name,
              Duration.ofNanos(one.onset()),
              one.text,
              one.figure,
              causes,
              harming.containsKey(one),
              minor.contains(one)));
    }
    return facts;
  }

  private static List<Vertex> shown(List<Vertex> all) {
    return all.stream().filter(one -> !one.text.isEmpty()).toList();
  }

  /** The nearest causes that have words; a way through others is as weak as its weakest link. */
  private static Map<Vertex, Evidence> shownCauses(Vertex effect) {
    Map<Vertex, Evidence> found = new LinkedHashMap<>();
    collect(effect, Evidence.MESSAGE, found);
    found.keySet().removeIf(one -> one.text.isEmpty() || one.equals(effect));
    return found;
  }

  private static void collect(Vertex effect, Evidence soFar, Map<Vertex, Evidence> found) {
    effect.causes.forEach(
        (cause, evidence) -> {
          Evidence weakest = evidence.compareTo(soFar) > 0 ? evidence : soFar;
          if (found.putIfAbsent(cause, weakest) == null && cause.text.isEmpty()) {
            collect(cause, weakest, found);
          }
        });
  }

  /** The shortest cycle through a node, from cause to effect; empty if there is none. */
  private static List<Vertex> shortestCycle(Vertex start) {
    Map<Vertex, Vertex> effects = new LinkedHashMap<>();
    List<Vertex> open = new ArrayList<>(List.of(start));
    for (int i = 0; i < open.size() && !effects.containsKey(start); i++) {
      Vertex effect = open.get(i);
      effect.causes.forEach(
          (cause, evidence) -> {
            // An inferred link never leads back in time, so an observed one closes each loop.
            boolean recurs =
                (cause.rows.isEmpty() || cause.count >= ROUNDS)
                    && (evidence != Evidence.STATE || cause.onset() <= effect.onset());
            if (recurs && effects.putIfAbsent(cause, effect) == null) {
              open.add(cause);
            }
          });
    }
    List<Vertex> cycle = new ArrayList<>();
    for (Vertex at = effects.get(start); at != null && !cycle.contains(at); at = effects.get(at)) {
      cycle.add(at);
    }
    return cycle;
  }

  /** Appends a node after its causes, the earliest first; the loop counts as one node. */
  private void place(Vertex effect) {
    List<Vertex> group = loop.contains(effect) ? loop : List.of(effect);
    if (begun.addAll(group)) {
      group.stream()
          .flatMap(one -> one.causes.keySet().stream())
          .sorted(Comparator.comparingLong(Vertex::onset))
          .toList()
          .forEach(this::place);
      order.addAll(group);
    }
  }

  /** The users' own failures, those that are only passed on, and then calls while room lacks. */
  private Set<Vertex> minor(List<Vertex> shown) {
    List<Vertex> told = shown.stream().filter(one -> one.sort != Vertex.Sort.STEP).toList();
    List<Vertex> calls =
        told.stream()
            .filter(one -> one.sort.kind == Fact.Kind.CALL && !loop.contains(one))
            .toList();
    Set<Vertex> minor = new LinkedHashSet<>();
    for (Vertex call : calls) {
      if (told.size() > 1 && loads.contains(call.node)) {
        minor.add(call);
      }
    }
    for (Vertex call : calls) {
      if (told.size() - minor.size() > TOLD) {
        minor.add(call);
      }
    }
    return minor;
  }
}
