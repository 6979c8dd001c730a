package dev.cascade.run.diagram;

import static dev.cascade.run.diagram.Labels.seconds;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.run.diagram.SpaceTime.Arrow;
import dev.cascade.run.diagram.SpaceTime.Band;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the decisive messages of a diagram as text. */
public final class MessageLines {
  /** Characters of a message's values; the page has more. */
  private static final int VALUES_MAX = 110;

  /** Characters that fit beside a usual time and two hosts. */
  private static final int FIRST_ROW = 46;

  private static final int HANG = 13;

  /** Events that are listed in place of messages. */
  private static final int EVENTS_MAX = 6;

  /** Uses of a disk that one row lists. */
  static final int USES_MAX = 4;

  private final List<String> processes;
  private final List<Band> faults;
  private final long endNanos;
  private final Clues clues;

  MessageLines(List<String> processes, List<Band> faults, long endNanos, Clues clues) {
    this.processes = processes;
    this.faults = faults;
    this.endNanos = endNanos;
    this.clues = clues;
  }

  private record Entry(String head, String text) {}

  /** Whether the last events stand first: if no message is a cause, or came just before. */
  static boolean listsEvents(boolean tracesCauses, List<Taped> led, List<Tape.Shown> evidence) {
    Tape.Shown last =
        evidence.stream().max(Comparator.comparingLong(Tape.Shown::timeNanos)).orElse(null);
    return last != null
        && led.stream()
            .noneMatch(
                one ->
                    tracesCauses || Predecessors.isSoonAfter(last.timeNanos(), one.handledNanos()));
  }

  /** Returns the waits of a standstill, and the messages. */
  public static List<String> of(SpaceTime seen) {
    return Stream.concat(WaitLines.of(seen).stream(), messages(seen).stream()).toList();
  }

  /** Returns a heading and the messages, after the last events if those are listed. */
  private static List<String> messages(SpaceTime seen) {
    List<Taped> led = seen.messages().stream().filter(Arrow::led).map(Arrow::first).toList();
    List<Tape.Shown> evidence =
        seen.shown().stream()
            .filter(SpaceTime.Mark::isEvidence)
            .map(SpaceTime.Mark::value)
            .toList();
    List<String> lines =
        new ArrayList<>(
            listsEvents(seen.tracesCauses(), led, evidence)
                ? lastEvents(seen, evidence)
                : List.of());
    if (seen.rows().isEmpty()) {
      return lines;
    }
    String heading = lines.isEmpty() ? "Messages:" : "Other messages:";
    lines.add(seen.tracesCauses() ? heading : "Messages (in order of time, not of cause):");
    lines.addAll(seen.rows());
    long others = seen.messageCount() - seen.decisive().stream().mapToInt(Arrow::count).sum();
    if (others > 0) {
      lines.add("  (messages not listed: " + others + ")");
    }
    return lines;
  }

  static int estimatedRows(String text) {
    int rest = Math.min(VALUES_MAX, text.length()) - FIRST_ROW;
    return 1 + (int) Math.ceil(rest / (double) (Wrapping.COLUMNS - HANG));
  }

  /** Returns the wrapped rows of facts, given an arrow for each of their messages. */
  List<String> rows(List<Fact> facts, List<Arrow> arrows) {
    List<Entry> entries =
        facts.stream()
            .map(one -> one.messages.isEmpty() ? note(one) : message(one, arrows))
            .toList();
    int width = entries.stream().mapToInt(one -> one.head().length()).max().orElse(0);
    return entries.stream()
        .map(
            one ->
                one.head()
                    + " ".repeat(width - one.head().length())
                    + Labels.withShortPaths(one.text(), Wrapping.COLUMNS / 2))
        .flatMap(line -> Wrapping.of(line, HANG).stream())
        .toList();
  }

  private Entry note(Fact fact) {
    String head = "  %s  %s  ".formatted(seconds(fact.timeNanos), nameOf(processes, fact.process));
    if (fact.is(Tape.Kind.STATE)) {
      String change = fact.change();
      return new Entry(
          head,
          "publishes "
              + clues.shortened(change.length() <= VALUES_MAX ? change : fact.text, VALUES_MAX)
              + lateInput(fact));
    }
    List<String> uses = new ArrayList<>();
    fact.notes.forEach(one -> uses.add(clues.shortened(one.what(), VALUES_MAX)));
    if (uses.size() > USES_MAX) {
      List<String> middle = uses.subList(1, uses.size() - 2);
      String count = "(" + middle.size() + " more)";
      middle.clear();
      middle.add(count);
    }
    return new Entry(head, String.join("; ", uses) + lateInput(fact));
  }

  /** A message that was held up stands far above its effect. */
  private String lateInput(Fact fact) {
    return Stream.ofNullable(fact.input())
        .flatMap(input -> input.messages.stream())
        .filter(one -> fact.turn.equals(one.handled()) && isHeld(one))
        .map(one -> " (on %s of %s)".formatted(one.type(), seconds(one.sentNanos())))
        .findFirst()
        .orElse("");
  }

  private boolean isHeld(Taped message) {
    return faults.stream().anyMatch(fault -> fault.held(message, endNanos));
  }

  /**
   * The row begins with a receiver that handled the message, and names the others by their fate.
   */
  private Entry message(Fact fact, List<Arrow> arrows) {
    List<Arrow> copies =
        arrows.stream()
            .filter(one -> fact.messages.contains(one.first()))
            .sorted(
                Comparator.comparing((Arrow one) -> !one.led())
                    .thenComparing(one -> one.first().handled() == null))
            .toList();
    Arrow main = copies.get(0);
    StringBuilder text =
        new StringBuilder(clues.shortened(Labels.values(main.first()), VALUES_MAX));
    text.append(main.fate());
    if (main.lastNanos() > fact.timeNanos) {
      text.append(", until ").append(seconds(main.lastNanos()));
    }
    text.append(delay(main));
    for (List<Arrow> alike :
        Story.grouped(copies.stream().skip(1), one -> one.fate() + delay(one))) {
      String names =
          alike.stream().map(one -> nameOf(processes, one.to())).collect(Collectors.joining(", "));
      text.append("; also to ")
          .append(alike.size() == 1 ? names : "{" + names + "}")
          .append(alike.get(0).fate())
          .append(delay(alike.get(0)));
    }
    return new Entry(
        "  %s  %s -> %s  "
            .formatted(
                seconds(fact.timeNanos),
                nameOf(processes, main.from()),
                nameOf(processes, main.to())),
        text.toString());
  }

  private String delay(Arrow arrow) {
    Taped first = arrow.first();
    if (!isHeld(first)) {
      return "";
    }
    return (arrow.count() > 1 ? ", the first " : ", ")
        + (first.handled() == null
            ? "not yet handled"
            : "handled at " + seconds(first.handledNanos()));
  }

  /** The events of the process with the latest evidence; they explain what a timeout has caused. */
  private static List<String> lastEvents(SpaceTime seen, List<Tape.Shown> evidence) {
    String process =
        evidence.stream()
            .max(Comparator.comparingLong(Tape.Shown::timeNanos))
            .map(Tape.Shown::who)
            .orElse("");
    List<Tape.Shown> events =
        seen.shown().stream()
            .filter(mark -> !mark.isEvidence())
            .map(SpaceTime.Mark::value)
            .filter(one -> one.kind() == Tape.Kind.EVENT && one.who().equals(process))
            .toList();
    if (events.isEmpty()) {
      return List.of();
    }
    List<String> lines =
        new ArrayList<>(
            Wrapping.ofLines(
                (seen.tracesCauses() ? "Messages: none is a direct cause. " : "")
                    + "Earlier events on %s:".formatted(nameOf(seen.processes(), process))));
    events.stream()
        .skip(Math.max(0, events.size() - EVENTS_MAX))
        .forEach(
            one ->
                lines.addAll(Wrapping.of("  " + seconds(one.timeNanos()) + "  " + one.what(), 4)));
    return lines;
  }

  /** Returns the host's name for its only process in the diagram, else the full name. */
  private static String nameOf(List<String> processes, String process) {
    String host = Labels.host(process);
    return processes.stream().filter(one -> Labels.host(one).equals(host)).count() == 1
        ? host
        : process;
  }
}
