package dev.cascade.run.diagram;

import static dev.cascade.run.diagram.Labels.seconds;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Shown;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.run.diagram.SpaceTime.Arrow;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists the decisive messages of a diagram as text. */
public final class MessageLines {
  /** Characters of a message's values; the page has more. */
  private static final int VALUES_MAX = 110;

  /** Characters that fit beside a usual time and two hosts. */
  static final int FIRST_ROW = 46;

  private static final int HANG = 13;

  /** Events that are listed in place of messages. */
  private static final int EVENTS_MAX = 6;

  private MessageLines() {}

  private record Entry(long timeNanos, Tape.Turn turn, String head, String text) {}

  /** Returns a heading and the messages; first the last events, if no message is a cause. */
  public static List<String> of(SpaceTime seen) {
    List<String> lines =
        new ArrayList<>(
            seen.decisive().stream().anyMatch(Arrow::led) ? List.of() : lastEvents(seen));
    List<Entry> entries =
        Stream.concat(
                seen.notes().stream()
                    .filter(one -> lines.isEmpty() || one.kind() != Tape.Kind.EVENT)
                    .map(one -> entry(seen, one)),
                seen.decisive().stream().map(one -> entry(seen, one)))
            .sorted(
                Comparator.comparingLong(Entry::timeNanos)
                    .thenComparingLong(one -> one.turn().number()))
            .toList();
    if (!entries.isEmpty()) {
      lines.add(lines.isEmpty() ? "Messages:" : "Other messages:");
    }
    int width = entries.stream().mapToInt(one -> one.head().length()).max().orElse(0);
    for (Entry one : entries) {
      lines.addAll(
          Wrapping.of(
              one.head()
                  + " ".repeat(width - one.head().length())
                  + Labels.withShortPaths(one.text(), Wrapping.COLUMNS / 2),
              HANG));
    }
    long others = seen.messageCount() - seen.decisive().stream().mapToInt(Arrow::count).sum();
    if (!entries.isEmpty() && others > 0) {
      lines.add("  (messages not listed: " + others + ")");
    }
    return lines;
  }

  /** Estimates the rows of a message and its repeats. */
  static int rows(List<Taped> group) {
    int length = new Arrow(group.get(0), group.size(), false, 0, false).label(VALUES_MAX).length();
    return 1 + (int) Math.ceil((length - FIRST_ROW) / (double) (Wrapping.COLUMNS - HANG));
  }

  private static Entry entry(SpaceTime seen, Shown note) {
    return new Entry(
        note.timeNanos(),
        note.turn(),
        "  %s  %s  ".formatted(seconds(note.timeNanos()), nameOf(seen, Labels.process(note.who()))),
        (note.kind() == Tape.Kind.STATE ? "publishes " : "")
            + Labels.shortened(note.what(), VALUES_MAX));
  }

  private static Entry entry(SpaceTime seen, Arrow arrow) {
    Taped first = arrow.first();
    String text = arrow.label(VALUES_MAX);
    if (arrow.lastNanos() > first.sentNanos()) {
      text += ", until " + seconds(arrow.lastNanos());
    }
    if (seen.faults().stream().anyMatch(fault -> fault.held(first, seen.violation()))) {
      text +=
          (arrow.count() > 1 ? ", the first " : ", ")
              + (first.handled() == null
                  ? "not yet handled"
                  : "handled at " + seconds(first.handledNanos()));
    }
    return new Entry(first.sentNanos(), first.cause(), head(seen, arrow), text);
  }

  /** The events of the process with the latest evidence; they explain what a timeout has caused. */
  private static List<String> lastEvents(SpaceTime seen) {
    String process =
        seen.shown().stream()
            .filter(SpaceTime.Mark::isEvidence)
            .map(SpaceTime.Mark::value)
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
                "Messages: none is a direct cause. Earlier events on %s:"
                    .formatted(nameOf(seen, process))));
    events.stream()
        .skip(Math.max(0, events.size() - EVENTS_MAX))
        .forEach(
            one ->
                lines.addAll(Wrapping.of("  " + seconds(one.timeNanos()) + "  " + one.what(), 4)));
    return lines;
  }

  private static String head(SpaceTime seen, Arrow arrow) {
    return "  %s  %s -> %s  "
        .formatted(
            seconds(arrow.first().sentNanos()),
            nameOf(seen, arrow.from()),
            nameOf(seen, arrow.to()));
  }

  /** Returns the host's name for its only process in the diagram, else the full name. */
  private static String nameOf(SpaceTime seen, String process) {
    String host = Labels.host(process);
    return seen.processes().stream().filter(one -> Labels.host(one).equals(host)).count() == 1
        ? host
        : process;
  }
}
