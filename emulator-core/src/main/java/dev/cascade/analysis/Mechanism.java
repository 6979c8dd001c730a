package dev.cascade.analysis;

import dev.cascade.node.Purpose;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Fact.Evidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the graph behind a harm in order, from cause to effect, and finds its loop. */
final class Mechanism {
  /** Facts that a short account has room for. */
  private static final int TOLD = 12;

  /** Occurrences from which something can be part of a loop. */
  static final int ROUNDS = 3;

  private final Vertex harm;
  private final Vertex whole;
  private final Set<Vertex> behind; // the harm
  private final Set<Vertex> main;
  private final List<String> loads;
  private final Precedence precedence;
  private final List<Vertex> order = new ArrayList<>();
  private final Set<Vertex> begun = new LinkedHashSet<>();
  private List<Vertex> loop = List.of();

  /**
   * Takes a graph by its ends.
   *
   * @param whole follows from the harm and from all else that is told
   * @param main the causes of the harm to the main victim
   */
  Mechanism(
      Vertex harm, Vertex whole, Set<Vertex> main, List<String> loads, Precedence precedence) {
    this.precedence = precedence;
    this.main = main;
    this.whole = whole;
    this.behind = harm.ancestors();
    this.harm = harm;
    this.loads = loads;
  }

  /** The facts; without a cycle, a loop that is known otherwise follows the causes. */
  List<Fact> facts(@Nullable Vertex knownLoop) {
    for (Vertex one : main) {
      List<Vertex> cycle = shortestCycle(one);
      loop =
          shown(cycle).size() > 1 && inferredLinks(cycle) <= 1 && weight(cycle) > weight(loop)
              ? cycle
              : loop;
    }
    if (!loop.isEmpty()) {
      addDetours();
      Collections.rotate(loop, -loop.indexOf(loopStart()));
      place(loop.get(0));
    }
    place(whole);
    whole.ancestors().forEach(this::place);
    if (loop.isEmpty() && knownLoop != null) {
      loop = List.of(knownLoop);
      order.add(knownLoop);
    }
    List<Vertex> shown = shown(byTime());
    Set<Vertex> minor = minor(shown);
    Set<Vertex> dated = outOfOrder(shown, minor);
    Map<Vertex, Evidence> harming = shownCauses(harm);
    int loopStart = loop.isEmpty() ? shown.size() : shown.indexOf(loop.get(0));
    List<Fact> facts = new ArrayList<>();
    for (Vertex one : shown) {
      Fact.Part part = part(one, facts.size() > loopStart);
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
              dated.contains(one) ? withOnset(one) : one.figure,
              causes,
              harming.get(one),
              minor.contains(one)));
    }
    return facts;
  }

  /** The causes that began after their effects, and these; in a loop that is the rule. */
  private Set<Vertex> outOfOrder(List<Vertex> shown, Set<Vertex> minor) {
    Set<Vertex> found = new LinkedHashSet<>();
    for (Vertex effect : shown) {
      for (Vertex cause : shownCauses(effect).keySet()) {
        if (cause.sort != Vertex.Sort.STEP
            && cause.sort != Vertex.Sort.SURGE // its onset is an estimate
            && precedence.isLater(cause, effect)
            && shown.indexOf(cause) < shown.indexOf(effect)
            && !(loop.contains(cause) && loop.contains(effect))
            && !(minor.contains(cause) && !minor.contains(effect))) {
          found.addAll(List.of(cause, effect));
        }
      }
    }
    return found;
  }

  private static String withOnset(Vertex one) {
    return (one.figure.isEmpty() ? "" : one.figure + ", ")
        + "from "
        + Words.time(Duration.ofNanos(one.firstNanos));
  }

  private Fact.Part part(Vertex one, boolean isAfterLoop) {
    if (loop.contains(one)) {
      return Fact.Part.LOOP;
    }
    if (isFurther(one)) {
      return Fact.Part.ALSO;
    }
    boolean isBystander =
        one.sort == Vertex.Sort.BYSTANDER
            || (loads.contains(one.node)
                && one.causes.keySet().stream()
                    .anyMatch(cause -> cause.sort == Vertex.Sort.BYSTANDER));
    return isAfterLoop || isBystander || !main.contains(one) ? Fact.Part.SPREAD : Fact.Part.CHAIN;
  }

  /** Adds the events and limits through which one node of the loop also leads to the next. */
  private void addDetours() {
    for (int at = loop.size() - 1; at >= 0; at--) {
      Vertex from = loop.get(at);
      int next = at + 1;
      loop.get(next % loop.size()).causes.keySet().stream()
          .filter(one -> !loop.contains(one) && one.causes.containsKey(from))
          .filter(
              one ->
                  one.sort == Vertex.Sort.LIMIT
                      || (one.sort == Vertex.Sort.EVENT && one.bins.size() >= ROUNDS))
          .findFirst()
          .ifPresent(one -> loop.add(next, one));
    }
  }

  /** The loop begins where a change from outside enters it, or else with its earliest node. */
  private Vertex loopStart() {
    return Collections.min(
        shown(loop),
        Comparator.comparing(
                (Vertex one) ->
                    shownCauses(one).keySet().stream()
                        .allMatch(
                            cause ->
                                cause.sort == Vertex.Sort.STEP || cause.ancestors().contains(one)))
            .thenComparingLong(Vertex::onset));
  }

  /** Whether no link leads from it to the harm. */
  private boolean isFurther(Vertex one) {
    return !behind.contains(one) && !loop.contains(one);
  }

  /** It is no guess that an ended program refuses calls, or that two events alternate. */
  private static long inferredLinks(List<Vertex> cycle) {
    return IntStream.range(0, cycle.size())
        .filter(at -> cycle.get(at).sort != Vertex.Sort.EXIT)
        .filter(at -> !cycle.get((at + 1) % cycle.size()).alternatesWith(cycle.get(at)))
        .filter(
            at -> cycle.get((at + 1) % cycle.size()).causes.get(cycle.get(at)) == Evidence.STATE)
        .count();
  }

  /** The rank of a cycle: its number of rounds, with ties broken by its occurrences. */
  private static double weight(List<Vertex> cycle) {
    LongSummaryStatistics counts =
        cycle.stream().mapToLong(one -> one.count).filter(count -> count > 0).summaryStatistics();
    return counts.getCount() == 0
        ? Math.min(1, cycle.size())
        : counts.getMin() - 1.0 / counts.getSum();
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
            // An inferred cause must begin before most of its effect.
            boolean recurs =
                (cause.rows.isEmpty()
                        || Math.min(
                                cause.bins.size(), effect.followed.getOrDefault(cause, cause.count))
                            >= ROUNDS)
                    && (evidence != Evidence.STATE
                        || (cause.onset()
                                <= (cause.sort == Vertex.Sort.LIMIT
                                    ? effect.reached(StateCauses.EARLY)
                                    : effect.onset())
                            && !effect.rows.isEmpty()));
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
      // Only the node at which a cycle is entered may precede one of its causes.
      group.stream()
          .flatMap(one -> one.causes.keySet().stream())
          .filter(
              cause ->
                  (group.size() == 1
                          && !isInferredAndLater(cause, effect)
                          && (cause.rows.isEmpty()
                              || cause.onset() <= effect.onset()
                              || isSoleObservedCause(cause, effect)))
                      || !cause.ancestors().contains(effect))
          .sorted(Comparator.comparingLong(Vertex::onset))
          .toList()
          .forEach(this::place);
      order.addAll(group);
    }
  }

  /** Whether a link is inferred, and all that it would tell began after its effect. */
  private boolean isInferredAndLater(Vertex cause, Vertex effect) {
    Map<Vertex, Evidence> links = shownCauses(effect);
    List<Vertex> told =
        cause.text.isEmpty() ? List.copyOf(shownCauses(cause).keySet()) : List.of(cause);
    return !told.isEmpty()
        && told.stream()
            .allMatch(one -> links.get(one) == Evidence.STATE && precedence.isLater(one, effect));
  }

  private static boolean isSoleObservedCause(Vertex cause, Vertex effect) {
    return effect.causes.size() == 1 && effect.causes.get(cause) == Evidence.MESSAGE;
  }

  /**
   * The order of time, as far as causes stay before their effects. What a loop does not cause
   * precedes it.
   */
  private List<Vertex> byTime() {
    Map<Vertex, Long> times = new LinkedHashMap<>();
    Set<Vertex> late = new LinkedHashSet<>(loop);
    for (Vertex one : order) {
      long time = one.onset();
      for (Vertex cause : one.causes.keySet()) {
        time = Math.max(time, times.getOrDefault(cause, 0L));
        if (late.contains(cause) && times.containsKey(cause)) {
          late.add(one);
        }
      }
      times.put(one, loop.contains(one) ? 0 : time);
    }
    return order.stream()
        .sorted(
            Comparator.<Vertex, Boolean>comparing(this::isFurther)
                .thenComparing(one -> !main.contains(one) && !loop.contains(one))
                .thenComparing(late::contains)
                .thenComparing(one -> times.getOrDefault(one, 0L)))
        .toList();
  }

  /**
   * The users' own failures and those that are passed on; while room lacks, calls and then the
   * rarest side branches.
   */
  private Set<Vertex> minor(List<Vertex> shown) {
    List<Vertex> told = shown.stream().filter(one -> one.sort != Vertex.Sort.STEP).toList();
    List<Vertex> calls =
        told.stream()
            .filter(one -> one.sort.kind == Fact.Kind.CALL && !loop.contains(one))
            .toList();
    Set<Vertex> minor = new LinkedHashSet<>();
    for (Vertex call : calls) {
      Set<Vertex> causes = shownCauses(call).keySet();
      boolean isPassedOn =
          (call.rows.isEmpty() || call.sign().purpose() != Purpose.HEALTH_CHECK)
              && !causes.isEmpty()
              && causes.stream().allMatch(cause -> cause.sort == Vertex.Sort.FAILURE);
      if (isPassedOn || (told.size() > 1 && loads.contains(call.node))) {
        minor.add(call);
      }
    }
    Set<String> phrases = new TreeSet<>();
    Set<List<Object>> alike = new LinkedHashSet<>();
    for (Vertex one : told) {
      boolean isEcho =
          one.sort == Vertex.Sort.EVENT
              && (!phrases.add(one.sign().detail())
                  || (!alike.add(List.of(one.name, one.count)) && isFurther(one)));
      boolean isLate =
          one.sort == Vertex.Sort.LIMIT && one.causes.isEmpty() && one.onset() > harm.reached(0.5);
      if (((isEcho || isLate) && !loop.contains(one))
          || (isFurther(one) && !whole.causes.containsKey(one))) {
        minor.add(one);
      }
    }
    Map<Vertex, List<Vertex>> paths = new LinkedHashMap<>();
    List<Vertex> longest = List.of();
    for (Vertex one : shown) {
      List<Vertex> path =
          new ArrayList<>(
              shownCauses(one).keySet().stream()
                  .map(cause -> paths.getOrDefault(cause, List.of()))
                  .max(Comparator.comparing(List::size))
                  .orElse(List.of()));
      path.add(one);
      paths.put(one, path);
      longest = behind.contains(one) && path.size() > longest.size() ? path : longest;
    }
    List<Vertex> aside = new ArrayList<>(told);
    aside.removeAll(longest);
    aside.removeAll(loop);
    aside.sort(Comparator.comparingLong(one -> one.count));
    List<Vertex> further =
        told.stream()
            .filter(this::isFurther)
            .sorted(Comparator.comparingLong(one -> -one.onset()))
            .toList();
    for (Vertex one :
        Stream.of(calls, further, sequels(told), aside).flatMap(List::stream).toList()) {
      if (told.size() - minor.size() > TOLD) {
        minor.add(one);
      }
    }
    return minor;
  }

  /** The events that can be left out, as a neighbouring event of the same program is told. */
  private List<Vertex> sequels(List<Vertex> told) {
    Set<Vertex> harming = shownCauses(harm).keySet();
    List<Vertex> found = new ArrayList<>();
    for (Vertex one : told) {
      one.causes.forEach(
          (cause, evidence) -> {
            if (one.causes.size() == 1
                && evidence == Evidence.MESSAGE
                && one.sort == Vertex.Sort.EVENT
                && cause.sort == one.sort
                && cause.sign().at().equals(one.sign().at())) {
              found.add(harming.contains(one) ? cause : one);
            }
          });
    }
    found.removeAll(loop);
    return found;
  }
}
