package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.run.diagram.SpaceTime.Arrow;
import dev.cascade.run.diagram.SpaceTime.Band;
import dev.cascade.text.Markup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All that a tape has before a violation, in parts that a reader unfolds. It needs no script. */
public final class Transcript {
  /** Rows of all parts together: about 400 kB of a page. */
  private static final int ROWS_MAX = 3000;

  /** A new part begins at a row of the failure's text, once the last has this many rows. */
  private static final int PART_ROWS_MIN = 40;

  /** A row; its style is a class of the page. */
  private record Row(
      long timeNanos, long order, String who, String text, String noun, String style) {}

  private record Part(String summary, List<Row> rows) {}

  private final List<Part> parts;
  private final boolean lacksStart;

  private Transcript(List<Part> parts, boolean lacksStart) {
    this.parts = parts;
    this.lacksStart = lacksStart;
  }

  static Transcript of(Tape tape, Causes causes, List<Arrow> decisive, List<Band> faults) {
    List<Taped> listed = decisive.stream().map(Arrow::first).toList();
    List<Row> rows = new ArrayList<>();
    faults.forEach(one -> rows.add(new Row(one.fromNanos(), -1, "", one.label(), "fault", "step")));
    Stream.of(tape.inputs(), tape.log(), tape.diskUses(), tape.shown())
        .flatMap(List::stream)
        .filter(one -> one.kind() != Tape.Kind.GAUGE)
        .forEach(
            one ->
                rows.add(
                    new Row(
                        one.timeNanos(),
                        one.order(),
                        one.who(),
                        one.what(),
                        noun(one.kind()),
                        causes.evidence().contains(one) ? "guilty" : "")));
    tape.messages().forEach(one -> rows.add(row(one, listed.contains(one))));
    rows.removeIf(row -> row.timeNanos() > causes.timeNanos());
    rows.sort(Comparator.comparingLong(Row::timeNanos).thenComparingLong(Row::order));
    List<List<Row>> spans = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= rows.size(); to++) {
      if (to == rows.size() || (to - from >= PART_ROWS_MIN && !rows.get(to).style().isEmpty())) {
        spans.add(rows.subList(from, to));
        from = to;
      }
    }
    int room = rows.size() <= ROWS_MAX ? ROWS_MAX : ROWS_MAX / spans.size();
    return new Transcript(spans.stream().map(span -> part(span, room)).toList(), tape.isFull());
  }

  private static String noun(Tape.Kind kind) {
    return switch (kind) {
      case LOG -> "log line";
      case DISK -> "disk use";
      case LOCAL -> "local message";
      default -> kind.name().toLowerCase(Locale.ROOT);
    };
  }

  private static Row row(Taped one, boolean isListed) {
    String fate =
        one.loss() != null
            ? "dropped (" + one.loss() + ")"
            : one.handled() == null
                ? "not handled"
                : "handled at " + Labels.seconds(one.handledNanos());
    return new Row(
        one.sentNanos(),
        one.order(),
        one.from() + " → " + one.to(),
        one.content() + (one.isDuplicate() ? ", a duplicate, " : ", ") + fate,
        "message",
        isListed ? "listed" : "");
  }

  /** A part that is too long keeps its start and its end, which are next to the listed rows. */
  private static Part part(List<Row> all, int room) {
    String summary =
        Story.grouped(all.stream(), Row::noun).stream()
            .sorted(Comparator.comparingInt(alike -> -alike.size()))
            .map(alike -> alike.size() + " " + alike.get(0).noun() + (alike.size() == 1 ? "" : "s"))
            .collect(Collectors.joining(", "));
    List<Row> kept = new ArrayList<>(all);
    if (all.size() > room) {
      List<Row> middle = kept.subList(room / 2, all.size() - room / 2);
      Row gap =
          new Row(
              middle.get(0).timeNanos(), 0, "", middle.size() + " rows are left out", "", "step");
      middle.clear();
      middle.add(gap);
      summary += "; " + gap.text();
    }
    return new Part(
        "%s to %s: %s"
            .formatted(
                Labels.seconds(all.get(0).timeNanos()),
                Labels.seconds(all.get(all.size() - 1).timeNanos()),
                summary),
        List.copyOf(kept));
  }

  /** Returns HTML for a page that has {@link MessagesSvg#STYLE}. */
  public String html() {
    Markup html = new Markup().open("div", "class", "transcript");
    html.element(
        "p",
        "Unfold the run up to the violation. Blue rows are the decisive messages. The heartbeats and gossip of libraries are only counted, in the diagram."
            + (lacksStart ? " The earliest part of the run was not kept." : ""));
    for (Part part : parts) {
      html.open("details").element("summary", part.summary()).open("ol");
      for (Row row : part.rows()) {
        html.open("li", "class", row.style())
            .element("span", Labels.seconds(row.timeNanos()) + " " + row.who())
            .element("span", row.text())
            .close("li");
      }
      html.close("ol").close("details");
    }
    return html.close("div").toString();
  }
}
