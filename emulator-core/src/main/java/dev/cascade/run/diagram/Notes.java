package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Shown;
import dev.cascade.run.diagram.SpaceTime.Arrow;
import dev.cascade.run.diagram.SpaceTime.Band;
import dev.cascade.run.diagram.SpaceTime.Bar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the timers, states, events, disk uses and log lines that stand between a failure's
 * messages.
 */
final class Notes {
  /** Notes of each sort; a guess. */
  private static final int EACH_MAX = 3;

  /** A name that a process has more often than this is routine; a guess. */
  private static final int RARE_MAX = 4;

  /** Crashed processes whose disks are shown: the majority of three. */
  private static final int CRASHES_MAX = 2;

  private Notes() {}

  /**
   * Returns the inputs behind the evidence and the listed messages, and what was rare meanwhile.
   */
  static List<Shown> of(
      Tape tape, Causes causes, List<Arrow> listed, List<String> processes, List<Band> faults) {
    if (causes.followsOperations() || causes.overlap() != null) {
      return List.of();
    }
    List<Tape.Turn> turns =
        Stream.concat(
                causes.evidence().stream().map(Shown::turn),
                listed.stream().map(arrow -> arrow.first().cause()))
            .toList();
    long fromNanos = listed.stream().mapToLong(arrow -> arrow.first().sentNanos()).min().orElse(0);
    Predicate<Shown> fits =
        one ->
            one.kind() != Tape.Kind.GAUGE
                && (fromNanos <= one.timeNanos() || turns.contains(one.turn()))
                && one.timeNanos() <= causes.timeNanos()
                && processes.contains(Labels.process(one.who()))
                && !causes.evidence().contains(one);
    Stream<Shown> behind =
        Story.grouped(
                tape.inputs().stream()
                    .filter(one -> turns.contains(one.turn()))
                    .sorted(Comparator.comparingInt(one -> turns.indexOf(one.turn()))),
                Shown::name)
            .stream()
            .map(alike -> alike.get(0));
    SharedValues values = new SharedValues(causes.texts(), processes);
    List<String> blamed = causes.evidence().stream().map(Shown::name).toList();
    // Where gossip is folded, each node reports each change.
    List<Shown> reported = tape.folded().isEmpty() ? tape.shown() : List.of();
    Stream<Shown> states =
        Stream.concat(
                rare(reported).filter(one -> !blamed.contains(one.name())),
                latestFirst(
                    reported.stream()
                        .filter(
                            one ->
                                turns.contains(one.turn())
                                    && values.occurIn(one.what())
                                    && one.what().length() <= MessageLines.FIRST_ROW)))
            .distinct();
    List<String> involved =
        Stream.concat(
                causes.evidence().stream().map(one -> Labels.process(one.who())),
                causes.operations().stream().map(Bar::process))
            .toList();
    Stream<Shown> timers =
        rare(tape.inputs())
            .filter(one -> !values.isAboutOthers(one.what()))
            .filter(
                one -> involved.contains(Labels.process(one.who())) || values.occurIn(one.what()));
    List<Shown> notes = new ArrayList<>();
    Stream.of(behind, timers, states)
        .forEach(some -> some.filter(fits).limit(EACH_MAX).forEach(notes::add));
    faults.stream()
        .filter(Band::isCrash)
        .sorted(Comparator.comparingLong(Band::fromNanos).reversed())
        .flatMap(
            crash ->
                crash.processes().stream()
                    .map(process -> diskUses(tape, process, crash, causes.timeNanos())))
        .filter(uses -> !uses.isEmpty())
        .limit(CRASHES_MAX)
        .forEach(notes::addAll);
    return notes.stream()
        .distinct()
        .sorted(Comparator.comparing(one -> one.kind() == Tape.Kind.STATE))
        .toList();
  }

  /** The last uses of a disk before a crash, and its first uses afterwards, if there are any. */
  private static List<Shown> diskUses(Tape tape, String process, Band crash, long endNanos) {
    List<Shown> all =
        tape.diskUses().stream()
            .filter(one -> Labels.process(one.who()).equals(process) && one.timeNanos() <= endNanos)
            .toList();
    int before = (int) all.stream().filter(one -> one.timeNanos() <= crash.fromNanos()).count();
    return before == all.size()
        ? List.of()
        : all.subList(Math.max(0, before - EACH_MAX), Math.min(all.size(), before + EACH_MAX));
  }

  /** Returns the latest log lines from the turns of the evidence and of the listed messages. */
  static List<Shown> logged(Tape tape, Causes causes, List<Arrow> listed) {
    Set<Tape.Turn> turns = new LinkedHashSet<>();
    causes.evidence().forEach(one -> turns.add(one.turn()));
    listed.forEach(arrow -> turns.add(arrow.first().cause()));
    return latestFirst(tape.log().stream().filter(one -> turns.contains(one.turn())))
        .limit(EACH_MAX)
        .toList();
  }

  private static Stream<Shown> rare(List<Shown> all) {
    return latestFirst(
        Story.grouped(all.stream(), one -> List.of(Labels.process(one.who()), one.name())).stream()
            .filter(alike -> alike.size() <= RARE_MAX)
            .map(alike -> alike.get(alike.size() - 1)));
  }

  private static Stream<Shown> latestFirst(Stream<Shown> all) {
    return all.sorted(Comparator.comparingLong(Shown::timeNanos).reversed());
  }
}
