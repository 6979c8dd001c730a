package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Shown;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.node.Caption;
import dev.cascade.run.diagram.SpaceTime.Arrow;
import dev.cascade.run.diagram.SpaceTime.Band;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the rows of a failure's text. It takes the fact with the most {@link Weights weight} for
 * its length, with the input of its turn, until a screen is full. Each choice devalues the facts
 * that are like it.
 */
final class Story {
  /** Rows for messages and notes: about one screen. */
  private static final int ROWS_MAX = 44;

  /** Facts that are too long for the remaining rows, before the choice ends. */
  private static final int MISFITS_MAX = 3;

  /** Causes that are listed for the two sides of a race; a guess. */
  private static final int RACE_MAX = 10;

  /** A fact that is worth less than this is left out even if there is room; a guess. */
  private static final double WORTH_MIN = 0.3;

  private final Causes causes;
  private final List<Band> faults;
  private final List<Taped> led;
  private final MessageLines lines;
  private final List<Fact> facts;
  private final List<List<Taped>> repeats;
  private final Set<Fact> chosen = new LinkedHashSet<>();

  /**
   * Takes the messages that can be drawn, in the order of their sending, and the causes in them.
   */
  Story(
      Tape tape,
      Causes causes,
      List<Band> faults,
      List<String> processes,
      List<Taped> drawable,
      List<Taped> led) {
    this.causes = causes;
    this.faults = faults;
    this.led = led;
    List<Taped> messages =
        drawable.stream()
            .filter(one -> one.role() == Caption.Role.DRAWN || led.contains(one))
            .toList();
    Clues own = new Clues(causes.texts(), processes);
    Clues clues =
        messages.stream().anyMatch(one -> !own.in(one.content()).isEmpty())
            ? own // else the ids are in the messages behind the evidence
            : new Clues(
                led.stream().limit(causes.isStandstill() ? 0 : 2).map(Taped::content).toList(),
                processes);
    this.lines = new MessageLines(processes, faults, causes.timeNanos(), clues);
    this.repeats = grouped(messages.stream().filter(one -> !led.contains(one)), this::repeatOf);
    boolean isChain = causes.followsOperations() || causes.overlap() != null;
    this.facts = Fact.of(tape, messages, isChain ? List.of() : notesOn(tape, processes));
    List<Taped> fixed =
        led.stream()
            .limit(
                causes.followsOperations()
                    ? led.size()
                    : isChain ? RACE_MAX : causes.unanswered().size())
            .toList();
    facts.stream().filter(one -> !Collections.disjoint(one.messages, fixed)).forEach(chosen::add);
    if (!causes.followsOperations()) {
      choose(new Weights(facts, causes, faults, clues));
    }
  }

  private List<Shown> notesOn(Tape tape, List<String> processes) {
    boolean areEventsApart = MessageLines.listsEvents(!tape.hasPrograms(), led, causes.evidence());
    // Where gossip is folded, each node reports each change.
    return Stream.of(
            tape.inputs(),
            tape.diskUses(),
            tape.folded().isEmpty() ? tape.shown() : causes.evidence())
        .flatMap(List::stream)
        .filter(
            one ->
                one.kind() != Tape.Kind.EVENT || !areEventsApart || causes.evidence().contains(one))
        .filter(
            one ->
                one.kind() != Tape.Kind.GAUGE
                    && one.timeNanos() <= causes.timeNanos()
                    && processes.contains(Labels.process(one.who())))
        .toList();
  }

  /** Lost messages repeat each other whatever their values, until the next fault. */
  private Object repeatOf(Taped one) {
    return one.loss() == null
        ? List.of(Route.of(one), one.content())
        : List.of(
            Route.of(one),
            faults.stream().filter(fault -> fault.fromNanos() <= one.sentNanos()).count());
  }

  private void choose(Weights weights) {
    List<Fact> open = new ArrayList<>(weights.heaviestFirst());
    int misfits = 0;
    while (!open.isEmpty() && misfits < MISFITS_MAX) {
      Fact best = Collections.max(open, Comparator.comparingDouble(one -> worth(one, weights)));
      if (worth(best, weights) < WORTH_MIN) {
        return;
      }
      List<Fact> added = withInput(best);
      chosen.addAll(added);
      if (rows().size() > ROWS_MAX) {
        added.forEach(chosen::remove);
        misfits++;
      } else {
        added.forEach(weights::devalue);
      }
      open.remove(best);
    }
  }

  /** A fact that was chosen as an input passes a part of its weight on to its own input. */
  private double worth(Fact fact, Weights weights) {
    double weight = chosen.contains(fact) ? weights.of(fact) : 0;
    int rows = 0;
    for (Fact one : withInput(fact)) {
      weight += weights.of(one);
      rows += MessageLines.estimatedRows(one.text);
    }
    return rows == 0 ? 0 : weight / Math.sqrt(rows);
  }

  private List<Fact> withInput(Fact fact) {
    return Stream.concat(
            Stream.of(fact),
            Stream.ofNullable(fact.input())
                .filter(input -> fact.messages.isEmpty() || !isRoutine(input)))
        .filter(one -> !chosen.contains(one))
        .toList();
  }

  /** A heartbeat, or a timer without values, adds nothing to the message that it causes. */
  private static boolean isRoutine(Fact input) {
    return input.isRepeat() || (input.is(Tape.Kind.TIMER) && input.text.matches("[\\p{L}_ ]*"));
  }

  /** Returns the chosen messages with their later repeats. Each cause is alone in its group. */
  List<List<Taped>> messages() {
    Map<Taped, List<Taped>> groups = new LinkedHashMap<>();
    inOrder()
        .flatMap(
            fact ->
                grouped(fact.messages.stream(), one -> List.of(Route.of(one), led.indexOf(one)))
                    .stream())
        .map(equal -> equal.get(0))
        .forEach(one -> groups.put(one, new ArrayList<>(List.of(one))));
    for (List<Taped> alike : repeats) {
      List<Taped> group = new ArrayList<>();
      for (Taped one : alike) {
        List<Taped> own = groups.get(one);
        if (own == null) {
          group.add(one);
        } else {
          group = own;
        }
      }
    }
    return List.copyOf(groups.values());
  }

  List<Shown> notes() {
    return inOrder()
        .flatMap(fact -> fact.notes.stream().limit(MessageLines.USES_MAX))
        .filter(one -> !causes.evidence().contains(one))
        .toList();
  }

  List<String> rows() {
    return lines.rows(
        inOrder().toList(),
        messages().stream()
            .map(group -> Arrow.of(group, led.contains(group.get(0)), false))
            .toList());
  }

  private Stream<Fact> inOrder() {
    return facts.stream().filter(chosen::contains);
  }

  /** Returns the items with equal keys, in the order of their first. */
  static <T> List<List<T>> grouped(Stream<T> items, Function<T, Object> key) {
    Map<Object, List<T>> groups = new LinkedHashMap<>();
    items.forEachOrdered(
        one -> groups.computeIfAbsent(key.apply(one), any -> new ArrayList<>()).add(one));
    return List.copyOf(groups.values());
  }
}
