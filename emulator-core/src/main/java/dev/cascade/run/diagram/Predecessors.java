package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.node.Caption;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages before an action. An actor has one, its cause. A program may pass data through
 * any queue, so there they are only the last ones that its host received.
 */
final class Predecessors {
  /** The time within which a process reacts to a message; a guess, above a sync or a linger. */
  private static final long REACTION_NANOS = 50_000_000;

  /** Messages before a program's action; a guess at a short queue, or a quorum's answers. */
  private static final int RECENT_MAX = 3;

  /** Selects messages that a host received; a null sender stands for all. */
  private record Inbox(long host, @Nullable String sender, boolean includesRoutine) {}

  private final Tape tape;
  private final Map<Inbox, NavigableMap<Long, Taped>> byTurn = new LinkedHashMap<>();

  Predecessors(Tape tape) {
    this.tape = tape;
    for (Taped one : tape.messages()) {
      Tape.Turn turn = one.handled();
      if (turn != null && tape.isInProgram(turn)) {
        inboxes(turn, one.from().host())
            .filter(inbox -> inbox.includesRoutine() || isOwn(one))
            .map(inbox -> byTurn.computeIfAbsent(inbox, any -> new TreeMap<>()))
            .forEach(received -> received.put(turn.number(), one));
      }
    }
  }

  /** Keeps routine and other senders from displacing the request before an answer. */
  private static Stream<Inbox> inboxes(Tape.Turn turn, String peer) {
    return Stream.of(
        new Inbox(turn.host(), peer, false),
        new Inbox(turn.host(), null, false),
        new Inbox(turn.host(), peer, true),
        new Inbox(turn.host(), null, true));
  }

  /** Returns the messages before a turn that published a state, or ended an operation. */
  List<Taped> of(Tape.Turn turn) {
    return tape.isInProgram(turn)
        ? Stream.of(false, true)
            .flatMap(any -> latestFirst(new Inbox(turn.host(), null, any), turn).limit(RECENT_MAX))
            .distinct()
            .toList()
        : Stream.ofNullable(tape.behind(turn)).toList();
  }

  /** Returns the messages before the sending of another: the last ones, and a few close ones. */
  List<Taped> of(Taped sent) {
    return Stream.concat(
            of(sent, 1).filter(one -> isOwn(one) || isClose(one, sent)),
            of(sent, RECENT_MAX).filter(one -> isOwn(one) && isClose(one, sent)))
        .distinct()
        .toList();
  }

  private Stream<Taped> of(Taped sent, int countPerInbox) {
    return tape.isInProgram(sent.cause())
        ? inboxes(sent.cause(), sent.to().host())
            .flatMap(inbox -> latestFirst(inbox, sent.cause()).limit(countPerInbox))
        : of(sent.cause()).stream();
  }

  /** Whether one of some messages caused another, or reached its program just before it. */
  boolean follows(Taped sent, Collection<Taped> some) {
    return of(sent, 1).anyMatch(one -> some.contains(one) && isClose(one, sent));
  }

  /** An actor's cause counts however old it is. */
  private boolean isClose(Taped received, Taped sent) {
    return !tape.isInProgram(sent.cause())
        || isSoonAfter(sent.sentNanos(), received.handledNanos());
  }

  /** Whether it is the application's, and no routine of a library. */
  static boolean isOwn(Taped message) {
    return message.role() == Caption.Role.DRAWN;
  }

  static boolean isSoonAfter(long nanos, long earlierNanos) {
    return earlierNanos <= nanos && nanos < earlierNanos + REACTION_NANOS;
  }

  private Stream<Taped> latestFirst(Inbox inbox, Tape.Turn until) {
    NavigableMap<Long, Taped> all = byTurn.getOrDefault(inbox, Collections.emptyNavigableMap());
    return Stream.iterate(
            all.floorEntry(until.number()), one -> one != null, one -> all.lowerEntry(one.getKey()))
        .map(Map.Entry::getValue);
  }
}
