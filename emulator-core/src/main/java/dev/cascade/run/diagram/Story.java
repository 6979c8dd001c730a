package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.node.Caption;
import dev.cascade.run.diagram.SpaceTime.Band;
import dev.cascade.run.diagram.SpaceTime.Bar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the messages for a failure's text. Each rule ranks groups of repeats, and the rules take
 * turns until a screen is full, so that none displaces the others.
 */
final class Story {
  /** Rows for messages: with evidence, faults and notes, about one screen. */
  private static final int ROWS_MAX = 28;

  /** Groups that one rule may add; a guess, as are the next two. */
  private static final int GROUPS_MAX = 10;

  /** Messages before a piece of evidence: the answers of a quorum. */
  private static final int PRECEDING_MAX = 3;

  /** A type is rare if it has less than this share of the commonest one's messages. */
  private static final double RARE_RATIO = 0.15;

  private final Tape tape;
  private final Causes causes;
  private final List<Band> faults;
  private final List<Taped> messages;
  private final Map<String, Integer> typeCounts = new TreeMap<>();
  private final long firstFaultNanos;

  /** Takes the messages that can be drawn, in the order of their sending. */
  Story(Tape tape, Causes causes, List<Band> faults, List<Taped> drawable) {
    this.tape = tape;
    this.causes = causes;
    this.faults = faults;
    this.messages = drawable.stream().filter(one -> one.role() == Caption.Role.DRAWN).toList();
    messages.forEach(one -> typeCounts.merge(one.type(), 1, Integer::sum));
    this.firstFaultNanos = faults.isEmpty() ? Long.MAX_VALUE : faults.get(0).fromNanos();
  }

  /** Returns groups of repeats. No message is in two, and each cause is alone in its own. */
  List<List<Taped>> choose(List<Taped> led, List<String> processes) {
    List<List<Taped>> chain = led.stream().map(one -> List.of(one)).toList();
    if (causes.followsOperations()) {
      return chain;
    }
    if (causes.overlap() != null) {
      return inTurns(List.of(chain, varied(metByFaults())), led);
    }
    List<List<Taped>> met = varied(metByFaults());
    List<List<Taped>> loop = varied(loop());
    if (causes.isStandstill() && !causes.operations().isEmpty()) {
      // The loop says most about a lack of progress, so it has two turns.
      return inTurns(
          List.of(
              loop, loop, firstOfRoutes(led, 1), met, around(met), varied(rare()), beforeFaults()),
          led);
    }
    SharedValues values = new SharedValues(causes.texts(), processes);
    List<List<Taped>> sharing = values.carriers(messages);
    if (sharing.isEmpty()) { // then the ids are in the messages behind the evidence
      sharing =
          new SharedValues(led.stream().limit(2).map(Taped::content).toList(), processes)
              .carriers(messages);
    }
    Stream<List<List<Taped>>> context =
        Stream.of(around(met), beforeEvidence(), varied(rare()), beforeFaults(), loop)
            .map(
                rule ->
                    rule.stream()
                        .filter(group -> !values.isAboutOthers(group.get(0).content()))
                        .toList());
    List<List<Taped>> near = firstOfRoutes(led, PRECEDING_MAX);
    return inTurns(
        Stream.concat(Stream.of(near, near, met, varied(sharing), varied(ofCulprit())), context)
            .toList(),
        led);
  }

  /** A client's loop makes a chain of all its earlier requests. */
  private static List<List<Taped>> firstOfRoutes(List<Taped> led, int count) {
    Map<Route, Integer> seen = new LinkedHashMap<>();
    return led.stream()
        .filter(one -> seen.merge(Route.of(one), 1, Integer::sum) <= count)
        .limit(GROUPS_MAX)
        .map(one -> List.of(one))
        .toList();
  }

  /** The originals of duplicates, and the first reactions to them and to held messages. */
  private List<List<Taped>> around(List<List<Taped>> met) {
    return met.stream()
        .limit(PRECEDING_MAX)
        .map(group -> group.get(0))
        .flatMap(
            hit ->
                Stream.concat(
                    messages.stream()
                        .filter(
                            one ->
                                hit.isDuplicate()
                                    && !one.isDuplicate()
                                    && one.cause().equals(hit.cause())
                                    && one.to().equals(hit.to())
                                    && one.content().equals(hit.content())),
                    messages.stream().filter(one -> one.cause().equals(hit.handled())).limit(1)))
        .map(one -> List.of(one))
        .toList();
  }

  private static List<List<Taped>> inTurns(List<List<List<Taped>>> rules, List<Taped> led) {
    List<List<Taped>> chosen = new ArrayList<>();
    Set<Taped> used = new LinkedHashSet<>();
    int rows = 0;
    for (int rank = 0; rank < GROUPS_MAX; rank++) {
      for (List<List<Taped>> rule : rules) {
        Stream<Taped> fresh =
            rule.stream()
                .filter(group -> !used.containsAll(group))
                .limit(1)
                .flatMap(List::stream)
                .filter(one -> !used.contains(one));
        for (List<Taped> group : grouped(fresh, led::indexOf)) {
          if (rows < ROWS_MAX) {
            chosen.add(group);
            used.addAll(group);
            rows += MessageLines.rows(group);
          }
        }
      }
    }
    return chosen;
  }

  /** The lost, held and duplicated messages of each fault, the rarest types first. */
  private List<List<Taped>> metByFaults() {
    return sorted(
        grouped(
            messages.stream()
                .filter(
                    one ->
                        one.loss() != null
                            || one.isDuplicate()
                            || faults.stream()
                                .anyMatch(fault -> fault.held(one, causes.timeNanos()))),
            one ->
                List.of(
                    Route.of(one),
                    faults.stream().filter(fault -> fault.fromNanos() <= one.sentNanos()).count())),
        rarestAndLatest());
  }

  /** The messages of the failing operation's client, and their effects, until its end. */
  private List<List<Taped>> ofCulprit() {
    if (causes.operations().isEmpty()) {
      return List.of();
    }
    Bar culprit = causes.operations().get(0);
    Set<Taped> own = new LinkedHashSet<>();
    for (Taped one : tape.messages()) {
      if (culprit.fromNanos() <= one.sentNanos()
          && one.sentNanos() < culprit.untilNanos()
          && (Labels.process(one.from()).equals(culprit.process())
              || own.contains(tape.behind(one.cause())))) {
        own.add(one);
      }
    }
    return grouped(messages.stream().filter(own::contains), Route::of);
  }

  /** The messages that still go round in a standstill: the last of each route, with its repeats. */
  private List<List<Taped>> loop() {
    if (!causes.isStandstill()) {
      return List.of();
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
    return sorted(
        grouped(
                messages.stream()
                    .filter(one -> one.sentNanos() >= fromNanos && one.handled() != null),
                Route::of)
            .stream()
            .map(
                all ->
                    all.stream()
                        .filter(one -> one.content().equals(all.get(all.size() - 1).content()))
                        .toList())
            .toList(),
        rarestAndLatest());
  }

  /** The last message that a process handled before a fault hit it; the latest faults first. */
  private List<List<Taped>> beforeFaults() {
    return faults.stream()
        .filter(fault -> !fault.isOnLinks())
        .sorted(Comparator.comparingLong(Band::fromNanos).reversed())
        .flatMap(
            fault ->
                fault.processes().stream()
                    .map(process -> lastHandled(process, 0, fault.fromNanos(), 1)))
        .filter(group -> !group.isEmpty() && !isHeartbeat(group.get(0)))
        .limit(2)
        .toList();
  }

  private boolean isHeartbeat(Taped message) {
    return messages.stream()
            .filter(one -> one.to().equals(message.to()) && one.content().equals(message.content()))
            .count()
        > SharedValues.ALIKE_MAX;
  }

  /** The last messages that a process handled between the first fault and its evidence. */
  private List<List<Taped>> beforeEvidence() {
    List<List<Taped>> each =
        causes.evidence().stream()
            .map(
                one ->
                    lastHandled(
                        Labels.process(one.who()), firstFaultNanos, one.timeNanos(), PRECEDING_MAX))
            .toList();
    return IntStream.range(0, PRECEDING_MAX)
        .boxed()
        .flatMap(depth -> each.stream().flatMap(all -> all.stream().skip(depth).limit(1)))
        .map(one -> List.of(one))
        .toList();
  }

  private List<Taped> lastHandled(String process, long fromNanos, long untilNanos, int count) {
    return messages.stream()
        .filter(
            one ->
                fromNanos <= one.handledNanos()
                    && one.handledNanos() <= untilNanos
                    && Labels.process(one.to()).equals(process))
        .sorted(
            Comparator.comparingLong(Taped::handledNanos)
                .thenComparingLong(Causes::turnOf)
                .reversed())
        .limit(count)
        .toList();
  }

  /** The unusual messages that followed the faults, as those of a failover; the latest first. */
  private List<List<Taped>> rare() {
    int most = typeCounts.values().stream().mapToInt(count -> count).max().orElse(0);
    return sorted(
        grouped(
            messages.stream()
                .filter(
                    one ->
                        one.sentNanos() >= firstFaultNanos
                            && one.handled() != null
                            && typeCount(one) < RARE_RATIO * most),
            one -> List.of(Route.of(one), one.content())),
        rarestAndLatest());
  }

  private Comparator<Taped> rarestAndLatest() {
    return Comparator.comparing(this::typeCount).thenComparingLong(one -> -one.sentNanos());
  }

  private int typeCount(Taped one) {
    return typeCounts.getOrDefault(one.type(), 0);
  }

  /** Puts the first group of each type before the second of any. */
  private static List<List<Taped>> varied(List<List<Taped>> groups) {
    Map<String, Integer> seen = new TreeMap<>();
    return grouped(groups.stream(), group -> seen.merge(group.get(0).type(), 1, Integer::sum))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private static List<List<Taped>> sorted(List<List<Taped>> groups, Comparator<Taped> byFirst) {
    return groups.stream().sorted(Comparator.comparing(group -> group.get(0), byFirst)).toList();
  }

  /** Returns the items with equal keys, in the order of their first. */
  static <T> List<List<T>> grouped(Stream<T> items, Function<T, Object> key) {
    Map<Object, List<T>> groups = new LinkedHashMap<>();
    items.forEachOrdered(
        one -> groups.computeIfAbsent(key.apply(one), any -> new ArrayList<>()).add(one));
    return List.copyOf(groups.values());
  }
}
