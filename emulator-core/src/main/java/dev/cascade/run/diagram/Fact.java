package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Shown;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.text.ValueText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A possible row of a failure's text: a message to all its receivers, a timer, a state, an event,
 * or a turn's uses of its disk. Two facts with equal texts are still distinct.
 */
final class Fact {
  private static final Pattern AFTER_WORDS = Pattern.compile("[^\\p{L} ]");

  final long timeNanos;
  final Tape.Turn turn;
  final String process;
  final String type;
  final String text;

  /** The copies of a message; empty for a note. */
  final List<Taped> messages;

  /** One note, or several uses of a disk; empty for a message. */
  final List<Shown> notes;

  /** The message or timer that its turn handled. */
  private @Nullable Fact input;

  /** Its process's last fact of the same type, to the same receiver. */
  private @Nullable Fact previous;

  private Fact(List<Taped> messages, List<Shown> notes) {
    this.messages = messages;
    this.notes = notes;
    if (notes.isEmpty()) {
      Taped first = messages.get(0);
      timeNanos = first.sentNanos();
      turn = first.cause();
      process = Labels.process(first.from());
      text = first.content();
      type = first.type();
    } else {
      Shown first = notes.get(0);
      timeNanos = first.timeNanos();
      turn = first.turn();
      process = Labels.process(first.who());
      text = notes.stream().map(Shown::what).collect(Collectors.joining("; "));
      type = first.kind() + " " + (first.name().isEmpty() ? leadingWords(text) : first.name());
    }
  }

  /** Returns linked facts, in the order in which they happened. */
  static List<Fact> of(Tape tape, List<Taped> messages, List<Shown> notes) {
    List<Fact> all = new ArrayList<>();
    runsOf(notes, Fact::shareRow).forEach(group -> all.add(new Fact(List.of(), group)));
    runsOf(messages, Fact::areBroadcast).forEach(group -> all.add(new Fact(group, List.of())));
    all.sort(
        Comparator.comparingLong((Fact one) -> one.timeNanos)
            .thenComparingLong(one -> one.turn.number())
            .thenComparingLong(Fact::order));
    Map<Tape.Turn, Fact> inputs = new LinkedHashMap<>();
    Map<Taped, Fact> sent = new LinkedHashMap<>();
    Map<List<Object>, Fact> latest = new LinkedHashMap<>();
    boolean hasAllStates = tape.folded().isEmpty();
    for (Fact one : all) {
      if (one.is(Tape.Kind.TIMER) || one.is(Tape.Kind.LOCAL)) {
        inputs.put(one.turn, one);
      } else {
        one.input =
            inputs.containsKey(one.turn) ? inputs.get(one.turn) : sent.get(tape.behind(one.turn));
      }
      one.messages.forEach(message -> sent.put(message, one));
      // With folded messages, only some states are given.
      if (one.messages.isEmpty() && (hasAllStates || !one.is(Tape.Kind.STATE))) {
        one.previous = latest.put(List.of(one.notes.get(0).who(), one.type), one);
      }
      for (Taped message : one.messages) {
        Fact last = latest.put(List.of(message.from(), message.to(), one.type), one);
        one.previous = one.previous == null && !one.equals(last) ? last : one.previous;
      }
    }
    return all;
  }

  /** Uses of a disk share a row unless their turn did something else between them. */
  private static boolean shareRow(Shown one, Shown next) {
    return one.kind() == Tape.Kind.DISK
        && next.kind() == Tape.Kind.DISK
        && next.order() == one.order() + 1
        && next.timeNanos() == one.timeNanos()
        && next.turn().equals(one.turn())
        && next.who().equals(one.who());
  }

  private long order() {
    return notes.isEmpty() ? messages.get(0).order() : notes.get(0).order();
  }

  /** Whether a turn sent one message twice, and did nothing else in between. */
  private static boolean areBroadcast(Taped one, Taped next) {
    return next.order() == one.order() + 1
        && !isCut(one.content())
        && keyOf(one).equals(keyOf(next));
  }

  private static Object keyOf(Taped one) {
    return List.of(
        one.from(), one.sentNanos(), one.cause(), one.type(), one.content(), one.isDuplicate());
  }

  /** Splits a list between the neighbors that do not belong together. */
  private static <T> List<List<T>> runsOf(List<T> all, BiPredicate<T, T> areTogether) {
    List<List<T>> runs = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= all.size(); to++) {
      if (to == all.size() || !areTogether.test(all.get(to - 1), all.get(to))) {
        runs.add(all.subList(from, to));
        from = to;
      }
    }
    return runs;
  }

  static String leadingWords(String text) {
    return AFTER_WORDS.split(text, 2)[0];
  }

  /** Whether the tape may have left out a text's middle, so that its elements are not known. */
  static boolean isCut(String text) {
    return text.contains("…");
  }

  @Nullable Fact input() {
    return input;
  }

  @Nullable Fact previous() {
    return previous;
  }

  boolean is(Tape.Kind kind) {
    return !notes.isEmpty() && notes.get(0).kind() == kind;
  }

  /** Returns the processes that handled it. */
  List<String> receivers() {
    return messages.stream()
        .filter(one -> one.handled() != null)
        .map(one -> Labels.process(one.to()))
        .toList();
  }

  /** Whether it is a message that its receivers have just had, such as a heartbeat. */
  boolean isRepeat() {
    return notes.isEmpty()
        && previous != null
        && previous.text.equals(text)
        && previous.receivers().containsAll(receivers());
  }

  /** Returns its process, and those that it was sent to. */
  Stream<String> ends() {
    return Stream.concat(
        Stream.of(process), messages.stream().map(one -> Labels.process(one.to())));
  }

  /** Returns its text; for a state with collections, with their changes. */
  String change() {
    return is(Tape.Kind.STATE) && previous != null && !isCut(text) && !isCut(previous.text)
        ? ValueText.changed(previous.text, text)
        : text;
  }
}
