package dev.cascade.cli.text;

import dev.cascade.run.result.Line;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A result that fits a budget of rows. Its items, whole sentences or rows of tables, are chosen by
 * priority and printed in the order in which they were added. It ends with a count of the omitted
 * items, and the verdict.
 */
public final class Digest {
  /** The order in which items get room. */
  public enum Priority {
    /** Shown even if the screen then scrolls: the harm, trigger and loop of the worst incident. */
    ALWAYS,
    /** Impact, cause and best remedy. */
    ANSWER,
    /** A reason not to trust the answer. */
    DOUBT,
    /** A check that did not end as expected. */
    DEVIATION,
    /** Further results, and the next command. */
    RESULT,
    /** The mechanism behind the answer. */
    EXPLANATION,
    /** Everything else. */
    DETAIL
  }

  private static final int LABEL_COLUMNS = 11;

  /** The room for a verdict, which may list any number of names. */
  private static final int VERDICT_ROWS = 6;

  private static final Pattern CONTROL_BUT_COLOUR =
      Pattern.compile("(?!" + Wrapping.COLOUR + ")\\p{C}");

  private final List<Section> sections = new ArrayList<>();
  private final List<String> neverShown = new ArrayList<>();
  private List<String> verdict = List.of();

  /**
   * Whether labelled lines need the room of the blank lines, and of a harmless count of omissions.
   */
  private boolean isTight;

  private static final class Item {
    final Section section;
    final Priority priority;
    final String noun;
    final String sentence;
    final List<String> lines;
    List<Line> labelled = List.of();

    /** Among the items of one priority, the least gets room first. */
    int turn = Integer.MAX_VALUE;

    boolean isShown;

    Item(Section section, Priority priority, String noun, String sentence, List<String> lines) {
      this.section = section;
      this.priority = priority;
      this.noun = noun;
      this.sentence = sentence;
      this.lines = lines;
      this.isShown = priority == Priority.ALWAYS;
    }

    /** The facts and the end get room before further victims and candidates. */
    boolean tellsCourse() {
      return labelled.stream()
          .anyMatch(
              line ->
                  line.rank() == Line.Rank.MAJOR
                      && (line.number() > 0
                          || line.label() == Line.Label.CHAIN
                          || line.label() == Line.Label.END));
    }

    /** Spare rows would go to the earliest of these, which tell least. */
    boolean isMinorFact() {
      return labelled.stream().anyMatch(Digest::isMinorFact);
    }
  }

  /**
   * Items that belong together. After one that has no room, only doubts and deviations follow;
   * those that take turns can be skipped.
   */
  public static final class Section {
    private final List<String> heading;
    private final int indent;
    private final List<Item> items = new ArrayList<>();
    private boolean isAttached;
    private boolean isCut;
    private Paint paint = new Paint(false);
    private UnaryOperator<List<Line>> joining = UnaryOperator.identity();

    private Section(int indent, List<String> heading) {
      this.indent = indent;
      this.heading = heading;
    }

    /** Omits the blank line before this section. */
    public void attach() {
      isAttached = true;
    }

    /**
     * Gives its labelled lines an order in which they get room, and joins those that have some.
     *
     * @param turn orders those of one priority
     * @param joining makes a whole of those that have room
     */
    void tell(ToIntFunction<Line> turn, UnaryOperator<List<Line>> joining) {
      items.forEach(item -> item.turn = turn.applyAsInt(item.labelled.getFirst()));
      this.joining = joining;
    }

    /** Adds a sentence, which forms a paragraph with its neighbours. */
    public void sentence(Priority priority, String text) {
      if (!text.isBlank()) {
        String noun = priority == Priority.DOUBT ? "caveat" : "sentence";
        items.add(new Item(this, priority, noun, text, List.of()));
      }
    }

    /**
     * Adds lines that are shown together or not at all.
     *
     * @param noun the singular by which omitted items are counted
     */
    public void lines(Priority priority, String noun, List<String> lines) {
      items.add(new Item(this, priority, noun, "", List.copyOf(lines)));
    }

    /** Adds a row, wrapped if it is too wide. */
    public void row(Priority priority, String noun, String text) {
      lines(priority, noun, wrapped(text, indent + 4));
    }

    private List<String> shown() {
      List<Line> labelled =
          items.stream()
              .filter(item -> item.isShown)
              .flatMap(item -> item.labelled.stream())
              .toList();
      if (!labelled.isEmpty()) {
        return paint.rows(joining.apply(labelled), indent);
      }
      List<String> lines = new ArrayList<>();
      List<String> paragraph = new ArrayList<>();
      for (Item item : items) {
        if (item.isShown && item.lines.isEmpty()) {
          paragraph.add(item.sentence);
        } else if (item.isShown) {
          end(paragraph, lines);
          lines.addAll(item.lines);
        }
      }
      end(paragraph, lines);
      if (!lines.isEmpty()) {
        lines.addAll(0, heading);
      }
      return lines;
    }

    private void end(List<String> paragraph, List<String> lines) {
      if (!paragraph.isEmpty()) {
        lines.addAll(wrapped(" ".repeat(indent) + String.join(" ", paragraph), indent));
        paragraph.clear();
      }
    }
  }

  /** Begins a section, whose heading is shown if one of its items is. */
  public Section section(int indent, String... heading) {
    Section section =
        new Section(
            indent,
            Stream.of(heading)
                .map(
                    line ->
                        Wrapping.width(line) > Wrapping.COLUMNS
                            ? " ".repeat(indent + 4) + line.strip()
                            : line)
                .toList());
    sections.add(section);
    return section;
  }

  /** Adds a whole section of labelled lines. The lines of a loop are one item. */
  public Section section(
      int indent, List<Line> lines, Function<Line, Priority> priority, Paint paint) {
    Section section = section(indent);
    section.paint = paint;
    int start = 0;
    for (int end = 1; end <= lines.size(); end++) {
      Line line = lines.get(start);
      if (end < lines.size()
          && line.label() == Line.Label.LOOP
          && line.number() == 0
          && line.sharesLabelWith(lines.get(end))) {
        continue;
      }
      boolean beginsIncident =
          line.label().isHarm()
              && (start == 0 || !line.episodes().equals(lines.get(start - 1).episodes()));
      String noun =
          line.rank() == Line.Rank.CAVEAT
              ? "caveat"
              : line.label() == Line.Label.LOOP && line.number() == 0 ? "loop" : "line";
      Item item =
          new Item(
              section, priority.apply(line), beginsIncident ? "incident" : noun, "", List.of());
      item.labelled = lines.subList(start, end);
      section.items.add(item);
      start = end;
    }
    return section;
  }

  /** Whether only {@code -v} shows a line. */
  static boolean isMinorFact(Line line) {
    return line.number() > 0 && line.rank() == Line.Rank.MINOR;
  }

  /** The priority of a line of the worst incident or finding. */
  public static Priority priority(Line line) {
    return switch (line.rank()) {
      case ESSENTIAL -> Priority.ALWAYS;
      case CAVEAT -> Priority.DOUBT;
      case MAJOR -> Priority.RESULT;
      case MINOR -> Priority.DETAIL;
    };
  }

  /** Names a part that only the full output has. */
  public void omit(String part) {
    neverShown.add(part);
  }

  /** Sets the last line, which is always shown. */
  public void verdict(String text) {
    String words = text.replaceAll("\\s*\\R\\s*", "; ");
    words = words.substring(0, Math.min(words.length(), VERDICT_ROWS * Wrapping.COLUMNS));
    verdict = labelled("verdict", words);
    if (Wrapping.rows(verdict) > VERDICT_ROWS) {
      omit("the rest of the verdict");
    }
    while (Wrapping.rows(verdict) > VERDICT_ROWS) {
      int sentence = words.lastIndexOf(". ");
      words = words.substring(0, sentence > 0 ? sentence + 1 : Math.max(0, words.lastIndexOf(' ')));
      verdict = labelled("verdict", words + " …");
    }
  }

  /** Wraps a text beside a label of at most eight letters. */
  public static List<String> labelled(String label, String text) {
    return wrapped("  %-8s %s".formatted(label, text), LABEL_COLUMNS);
  }

  /** Wraps a line; a row that is too wide first loses the padding of its columns. */
  public static List<String> wrapped(String line, int hang) {
    if (Wrapping.width(line) <= Wrapping.COLUMNS) {
      return List.of(line);
    }
    String narrow =
        line.substring(0, hang) + line.substring(hang).replaceAll("(?<=\\S) {3,}", "  ");
    return Wrapping.width(narrow) <= Wrapping.COLUMNS ? List.of(narrow) : Wrapping.of(narrow, hang);
  }

  /** Returns the lines that fit in so many rows of 80 columns. Call it once. */
  public List<String> fit(int rows) {
    List<Item> items =
        sections.stream()
            .flatMap(section -> section.items.stream())
            .sorted(
                Comparator.comparing((Item item) -> item.priority)
                    .thenComparingInt(item -> item.turn)
                    .thenComparing(item -> !item.tellsCourse()))
            .toList();
    showMost(items, rows);
    if (items.stream().anyMatch(item -> !item.isShown && item.turn < Integer.MAX_VALUE)) {
      isTight = true;
      showMost(items, rows);
    }
    return lines(items).stream()
        .map(line -> CONTROL_BUT_COLOUR.matcher(line).replaceAll("?"))
        .toList();
  }

  /** The count of omissions shrinks as items are shown, which may make room for more. */
  private void showMost(List<Item> items, int rows) {
    boolean hasGrown = true;
    while (hasGrown) {
      hasGrown = showMore(items, rows);
    }
  }

  private boolean showMore(List<Item> items, int rows) {
    sections.forEach(section -> section.isCut = false);
    boolean hasGrown = false;
    boolean hidesWarning = false;
    for (Item item : items) {
      boolean isWarning = item.priority == Priority.DOUBT || item.priority == Priority.DEVIATION;
      if (item.isShown
          || item.isMinorFact()
          || (!isWarning && (item.section.isCut || hidesWarning))) {
        continue;
      }
      item.isShown = true;
      if (Wrapping.rows(lines(items)) <= rows) {
        hasGrown = true;
      } else {
        item.isShown = false;
        item.section.isCut |= item.turn == 0 || item.turn == Integer.MAX_VALUE;
        hidesWarning |= isWarning;
      }
    }
    return hasGrown;
  }

  private List<String> lines(List<Item> items) {
    List<String> lines = new ArrayList<>();
    for (Section section : sections) {
      List<String> shown = section.shown();
      if (!shown.isEmpty() && !lines.isEmpty() && !section.isAttached && !isTight) {
        lines.add("");
      }
      lines.addAll(shown);
    }
    if (!lines.isEmpty() && !isTight) {
      lines.add("");
    }
    Map<String, Long> counts =
        items.stream()
            .filter(item -> !item.isShown)
            .collect(
                Collectors.groupingBy(
                    item -> item.noun, LinkedHashMap::new, Collectors.counting()));
    List<String> omitted = new ArrayList<>();
    counts.forEach((noun, count) -> omitted.add(Figures.count(count, noun)));
    omitted.addAll(neverShown);
    String joined = String.join("", verdict) + "; -v shows more";
    if (isTight
        && Wrapping.width(joined) <= Wrapping.COLUMNS
        && List.of("line", "loop", "hint").containsAll(counts.keySet())) {
      lines.add(joined);
      return lines;
    } else if (!omitted.isEmpty()) {
      lines.addAll(labelled("omitted", String.join(", ", omitted) + " (-v shows all)"));
    }
    lines.addAll(verdict);
    return lines;
  }
}
