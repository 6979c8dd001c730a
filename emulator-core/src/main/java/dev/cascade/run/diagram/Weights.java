package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.run.diagram.SpaceTime.Band;
import dev.cascade.run.diagram.SpaceTime.Bar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Weighs the facts of a run. Reasons add up: a fact is new in the run, carries a value of the
 * evidence, led to it, or met a fault. The unit is the weight of a fact that is unique in its run.
 * All weights are guesses, made by reading the failures of small protocols.
 */
final class Weights {
  /** The message or timer that directly led to the evidence. */
  private static final double CAUSE = 4;

  /** The first fact of its gist with a rare value of the evidence. */
  private static final double CLUE = 2;

  /** The share that remains with each step back in a chain. */
  private static final double STEP = 0.7;

  /** The share for an indirect reason. */
  private static final double INDIRECT = 0.5;

  /** The share for a fact that probably belongs to other work. */
  private static final double ASIDE = 0.25;

  /** The share that a fact keeps for each chosen one that differs only in ids and numbers. */
  private static final double ALIKE = 0.8;

  /** The heaviest facts that compete for the rows; this bounds the work. */
  private static final int CANDIDATES_MAX = 1000;

  /** A value or a type is rare in up to this many texts: about those of one operation. */
  private static final double RARE_MAX = 8;

  /** Facts before a state or a crash: the answers of a quorum. */
  private static final int PRECEDING_MAX = 3;

  private final List<Fact> facts;
  private final Causes causes;
  private final List<Band> faults;
  private final Clues clues;
  private final Novelty novelty;
  private final List<String> suspects;
  private final Map<Fact, Double> weights = new LinkedHashMap<>();
  private final Map<Taped, Fact> sent = new LinkedHashMap<>();
  private final Set<Object> seen = new LinkedHashSet<>();

  Weights(List<Fact> facts, Causes causes, List<Band> faults, Clues clues) {
    this.facts = facts;
    this.causes = causes;
    this.faults = faults;
    this.clues = clues;
    this.suspects = causes.suspects();
    this.novelty = new Novelty(facts);
    facts.forEach(fact -> fact.messages.forEach(one -> sent.put(one, fact)));
    metFaults();
    if (causes.overlap() == null) {
      news();
      milestones();
      weights.replaceAll((fact, weight) -> weight * nearness(fact));
      carriers();
      aroundCrashes();
      beforeEvidence();
      ofCulprit();
      dropHeartbeats();
      loop();
      // Copies that differ for good did not come apart by their latest change.
      if (!causes.isStandstill() || !clues.areDifferences()) {
        causes.chains().forEach(this::chain);
      }
    }
    // The evidence stands above the list, so its row adds only a change.
    weights.keySet().removeIf(one -> isEvidence(one) && one.change().equals(one.text));
    heaviestFirst().stream().skip(CANDIDATES_MAX).forEach(weights::remove);
  }

  List<Fact> heaviestFirst() {
    return weights.keySet().stream()
        .sorted(Comparator.comparingDouble(this::of).reversed())
        .toList();
  }

  double of(Fact fact) {
    return weights.getOrDefault(fact, 0.0);
  }

  /** Lowers the weights of the facts that would repeat a chosen one, and its own. */
  void devalue(Fact chosen) {
    weights.replaceAll(
        (other, weight) -> {
          if (isLost(chosen) && !isLost(other)) {
            return weight;
          }
          if (other.text.equals(chosen.text)) {
            return weight * INDIRECT;
          }
          return other.type.equals(chosen.type) && novelty.haveSameWords(other, chosen)
              ? weight * ALIKE
              : weight;
        });
  }

  private boolean isEvidence(Fact fact) {
    return fact.notes.stream().anyMatch(causes.evidence()::contains);
  }

  private void add(@Nullable Fact fact, double weight) {
    if (fact != null && weight > 0) {
      weights.merge(fact, weight, Double::sum);
    }
  }

  private boolean isFirst(Object... key) {
    return seen.add(List.of(key));
  }

  private long firstFaultNanos() {
    return faults.isEmpty() ? 0 : faults.get(0).fromNanos();
  }

  /** Prefers late facts, and those of servers or of the blamed processes. */
  private double nearness(Fact fact) {
    double age =
        (causes.timeNanos() - fact.timeNanos) / (causes.timeNanos() - firstFaultNanos() + 1.0);
    return (causes.isStandstill() && causes.operations().isEmpty()
            ? 1
            : Math.pow(INDIRECT, Math.min(1, age)))
        * (clues.isAboutOthers(fact.text) ? ASIDE : 1)
        * (fact.ends().anyMatch(end -> causes.isClient(end) && !suspects.contains(end))
            ? INDIRECT
            : 1);
  }

  /** Timers get their weight from their effects. */
  private void news() {
    for (Fact one : facts) {
      double weight =
          (!one.isRepeat() && isFirst("text", one.process, one.text, one.receivers())
                  ? novelty.rarity(one)
                  : 0)
              + (isFirst("gist", one.process, novelty.gist(one), isLost(one), crashesBefore(one))
                  ? INDIRECT
                  : 0);
      if (one.timeNanos >= firstFaultNanos() && !one.is(Tape.Kind.TIMER)) {
        add(one, weight * (isLost(one) ? INDIRECT : 1));
      }
    }
  }

  /** A type of state or event that is seldom reported, such as a new leader, outlines the run. */
  private void milestones() {
    Story.grouped(
            facts.stream().filter(one -> one.is(Tape.Kind.STATE) || one.is(Tape.Kind.EVENT)),
            one -> one.type)
        .stream()
        .filter(all -> all.size() <= RARE_MAX)
        .flatMap(List::stream)
        .filter(one -> !causes.isClient(one.process))
        .forEach(one -> add(one, 1));
  }

  private long crashesBefore(Fact fact) {
    return faults.stream()
        .filter(
            one ->
                one.isCrash()
                    && one.fromNanos() < fact.timeNanos
                    && one.processes().contains(fact.process))
        .count();
  }

  private static boolean isLost(Fact fact) {
    return fact.notes.isEmpty() && fact.receivers().isEmpty();
  }

  /** A value weighs most where a process first has it, and less in each new form. */
  private void carriers() {
    Map<String, List<Fact>> carriers = new LinkedHashMap<>();
    facts.forEach(
        one ->
            cluesOf(one)
                .forEach(
                    clue -> carriers.computeIfAbsent(clue, any -> new ArrayList<>()).add(one)));
    Map<Fact, Double> best = new LinkedHashMap<>();
    carriers.forEach(
        (clue, all) -> {
          long texts =
              all.stream()
                  .filter(one -> !isListed(clue, one.text))
                  .map(one -> one.text)
                  .distinct()
                  .count();
          double weight = CLUE * Math.min(1, RARE_MAX / Math.max(1, texts));
          for (Fact one : all) {
            // A sign or an absence says what happens to the value.
            List<Object> use =
                List.of(
                    clue,
                    one.type,
                    one.text.contains(clue),
                    one.text.contains("-" + clue),
                    isLost(one));
            boolean isNewForm =
                isFirst("form", use, one.process, novelty.gist(one), one.receivers());
            boolean isNewUse = isFirst("use", use, isSuspect(one));
            boolean isNewText = isFirst("carrier", clue, one.text);
            double share =
                isNewUse
                    ? 1
                    : isNewForm ? INDIRECT : isNewText ? INDIRECT * novelty.rarity(one) : 0;
            best.merge(
                one,
                weight * share * (isSuspect(one) ? 1 : INDIRECT) * (isLost(one) ? INDIRECT : 1),
                Math::max);
          }
        });
    best.forEach(this::add);
  }

  /** A log repeats its elements in many texts, which does not make them common. */
  private static boolean isListed(String clue, String text) {
    return text.contains("[") && !clue.contains("=") && !text.contains("=" + clue);
  }

  /** For an element of a state, only its coming and going count. */
  private List<String> cluesOf(Fact fact) {
    List<String> now = clues.in(fact.text);
    Fact previous = fact.previous();
    if (previous == null || !fact.is(Tape.Kind.STATE)) {
      return now;
    }
    List<String> before = clues.in(previous.text);
    return Stream.concat(
            now.stream().filter(clue -> !before.contains(clue) || !isListed(clue, fact.text)),
            before.stream()
                .filter(
                    clue ->
                        !now.contains(clue)
                            && isListed(clue, previous.text)
                            && !Fact.isCut(fact.text)))
        .toList();
  }

  private boolean isSuspect(Fact fact) {
    return fact.ends().anyMatch(suspects::contains);
  }

  /**
   * The first message of each gist that a fault met, the reactions to it, and the first to get
   * through again.
   */
  private void metFaults() {
    Set<Tape.@Nullable Turn> disturbed = new LinkedHashSet<>();
    List<Taped> led = causes.nearestFirst();
    for (Fact fact : facts) {
      double weight = disturbed.contains(fact.turn) ? INDIRECT * novelty.rarity(fact) : 0;
      for (Taped one : fact.messages) {
        boolean isMet =
            one.loss() != null
                || one.isDuplicate()
                || faults.stream().anyMatch(fault -> fault.held(one, causes.timeNanos()));
        if (isMet && isFirst("met", Route.of(one), novelty.gist(fact), led.contains(one))) {
          weight = (INDIRECT + novelty.rarity(fact)) * (one.handled() == null ? INDIRECT : 1);
          disturbed.add(one.handled());
        }
      }
      Fact previous = fact.previous();
      boolean getsThrough = previous != null && isLost(previous) && !isLost(fact);
      add(fact, getsThrough ? Math.max(weight, novelty.rarity(fact)) : weight);
    }
  }

  /** The uses of a disk before and after each crash, the latest crash first. */
  private void aroundCrashes() {
    double weight = CLUE;
    for (int i = faults.size() - 1; i >= 0; i--) {
      Band fault = faults.get(i);
      for (String process : fault.isCrash() ? fault.processes() : List.<String>of()) {
        List<Fact> uses =
            facts.stream()
                .filter(one -> one.is(Tape.Kind.DISK) && one.process.equals(process))
                .toList();
        int before = (int) uses.stream().filter(one -> one.timeNanos <= fault.fromNanos()).count();
        if (before < uses.size()) {
          add(uses.get(before), weight);
          addLatest(uses.subList(0, before), weight, ASIDE);
          weight *= STEP;
        }
      }
    }
  }

  private void addLatest(List<Fact> some, double weight, double step) {
    for (int back = 0; back < Math.min(PRECEDING_MAX, some.size()); back++) {
      add(some.get(some.size() - 1 - back), weight * Math.pow(step, back));
    }
  }

  /** A state that is wrong by itself has a history; one that conflicts with others has a quorum. */
  private void beforeEvidence() {
    for (Fact state : facts) {
      if (!isEvidence(state)) {
        continue;
      }
      List<Fact> earlier = facts.subList(0, facts.indexOf(state) + 1);
      if (causes.evidence().size() == 1) {
        addLatest(
            earlier.stream()
                .filter(one -> one.type.equals(state.type) && one.process.equals(state.process))
                .toList(),
            CAUSE,
            STEP);
      }
      Fact input = state.input();
      if (input != null && !causes.isStandstill()) {
        add(input, CAUSE);
        earlier.stream()
            .filter(
                one -> one.is(Tape.Kind.DISK) && List.of(state.turn, input.turn).contains(one.turn))
            .forEach(one -> add(one, STEP));
        addLatest(
            earlier.stream()
                .filter(
                    one ->
                        one.receivers().contains(state.process) && !clues.isAboutOthers(one.text))
                .toList(),
            CLUE,
            INDIRECT);
      }
    }
  }

  /** The messages of the failing operation's client, and their effects, until its end. */
  private void ofCulprit() {
    if (causes.operations().isEmpty() || causes.isStandstill()) {
      return;
    }
    Bar culprit = causes.operations().get(0);
    Set<Fact> own = new LinkedHashSet<>();
    for (Fact one : facts) {
      if (culprit.fromNanos() <= one.timeNanos
          && one.timeNanos < culprit.untilNanos()
          && !one.is(Tape.Kind.TIMER)
          && (one.process.equals(culprit.process()) || own.contains(one.input()))) {
        own.add(one);
        add(one, isFirst("own", one.process, one.type) ? 1 : 0);
      }
    }
  }

  /** Messages that repeat steadily before the first fault explain nothing, whatever they carry. */
  private void dropHeartbeats() {
    Story.grouped(
            facts.stream().filter(one -> one.notes.isEmpty() && one.timeNanos < firstFaultNanos()),
            one -> List.of(one.process, one.text))
        .stream()
        .filter(equal -> equal.size() > RARE_MAX)
        .flatMap(List::stream)
        .forEach(weights::remove);
  }

  /** The messages that still go round in a standstill: the last text of each route. */
  private void loop() {
    if (!causes.isStandstill()) {
      return;
    }
    long fromNanos =
        faults.stream()
            .mapToLong(
                fault ->
                    fault.untilNanos() < causes.timeNanos()
                        ? fault.untilNanos()
                        : fault.fromNanos())
            .max()
            .orElse(0);
    for (List<Fact> route :
        Story.grouped(
            facts.stream().filter(one -> one.timeNanos >= fromNanos && !one.receivers().isEmpty()),
            one -> List.of(one.process, one.type, one.receivers()))) {
      String last = route.get(route.size() - 1).text;
      List<Fact> repeats = route.stream().filter(one -> one.text.equals(last)).toList();
      Fact first = repeats.get(0);
      double weight =
          !causes.operations().isEmpty() ? CLUE : repeats.size() > 1 && isSuspect(first) ? STEP : 0;
      if (isFirst("loop", first.process, last)) {
        add(first, weight * (first.ends().anyMatch(causes::isClient) ? INDIRECT : 1));
      }
    }
  }

  /** A chain ends at a timer: beyond it lies mostly a client's loop over its earlier requests. */
  private void chain(List<Taped> chain) {
    double weight = causes.isStandstill() ? INDIRECT : CAUSE;
    for (Taped one : chain) {
      Fact fact = sent.get(one);
      if (fact != null) {
        add(fact, isFirst("cause", fact) ? weight : 0);
        Fact input = fact.input();
        if (input != null && input.is(Tape.Kind.TIMER)) {
          return;
        }
        weight = Math.max(INDIRECT, weight * STEP);
      }
    }
  }
}
