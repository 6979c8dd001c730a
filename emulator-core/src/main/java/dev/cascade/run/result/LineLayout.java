package dev.cascade.run.result;

import dev.cascade.random.DurationText;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Lays out labelled lines in rows of 80 columns, with a bracket beside each loop. */
public enum LineLayout {
  UNICODE("┌>", "│ ", "└─", " ↺"),
  ASCII("+>", "| ", "+-", "<>");

  private static final int LABEL_COLUMNS = 9;

  /** The least space between a text and its figure. */
  private static final int GAP = 2;

  private final String top;
  private final String side;
  private final String bottom;
  private final String whole;

  LineLayout(String top, String side, String bottom, String whole) {
    this.top = top;
    this.side = side;
    this.bottom = bottom;
    this.whole = whole;
  }

  /**
   * Returns the rows. Neighbours with the same label show it once, except for notes and branches.
   */
  public List<String> rows(List<Line> lines, int indent) {
    return rows(lines, indent, label -> label);
  }

  /** Returns the rows, with a style for the labels that must take no columns. */
  public List<String> rows(List<Line> lines, int indent, UnaryOperator<String> style) {
    int columns = Wrapping.COLUMNS - indent - LABEL_COLUMNS;
    List<String> rows = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      if (line.number() > 0) {
        addFact(line, indent, rows);
        continue;
      }
      texts.addAll(wrapped(line, line.textWithCauses(), columns));
      if (i + 1 < lines.size()
          && line.label() != Line.Label.NOTE
          && lines.get(i + 1).continues(line)) {
        continue;
      }
      for (int row = 0; row < texts.size(); row++) {
        String label = row == 0 ? line.label().name() : "";
        String bracket = line.label() == Line.Label.LOOP ? bracket(row, texts.size()) + " " : "";
        rows.add(
            " ".repeat(indent)
                + (row == 0 ? style.apply(label) : "")
                + " ".repeat(LABEL_COLUMNS - label.length() - bracket.length())
                + bracket
                + texts.get(row));
      }
      texts.clear();
    }
    return rows;
  }

  /** A fact has its time in place of a label, and then its number. */
  private void addFact(Line line, int indent, List<String> rows) {

    String time = line.at() == null ? "" : DurationText.rounded(line.at());
    String start =
        String.format(
            Locale.ROOT, "%" + (indent + LABEL_COLUMNS - 2) + "s %2d ", time, line.number());
    for (String text : wrapped(line, line.textWithCauses(), Wrapping.COLUMNS - start.length())) {
      rows.add(start + text);
      start = " ".repeat(start.length());
    }
  }

  private String bracket(int row, int rows) {
    if (row == 0) {
      return rows == 1 ? whole : top;
    }
    return row == rows - 1 ? bottom : side;
  }

  /** A figure stands at the right margin; the evidence for a trigger or a fix follows its text. */
  private List<String> wrapped(Line line, String words, int columns) {
    Duration at = line.at();
    boolean isTrigger = line.label() == Line.Label.TRIGGER;
    String text =
        (isTrigger && at != null ? DurationText.rounded(at) + "  " : "") + printable(words);
    List<String> rows = new ArrayList<>(Wrapping.of(text, GAP, columns));
    String figure = printable(line.figure());
    if (figure.isEmpty()) {
      return rows;
    }
    boolean follows = isTrigger || line.label() == Line.Label.FIX;
    String end = follows ? " (" + figure + ")" : " ".repeat(GAP) + figure;
    int last = rows.size() - 1;
    String start = Wrapping.width(rows.get(last) + end) <= columns ? rows.remove(last) : " ";
    int padding = follows ? 0 : Math.max(0, columns - Wrapping.width(start + end));
    rows.addAll(Wrapping.of(start + " ".repeat(padding) + end, GAP, columns));
    return rows;
  }

  /** Names come from files that others wrote, so no control character passes. */
  private String printable(String words) {
    String safe = words.replaceAll("\\p{C}", "?");
    return this == ASCII
        ? safe.replace("→", "->")
            .replace("←", "<-")
            .replace("≤", "<=")
            .replace("…", "...")
            .replace('×', 'x')
            .replace('µ', 'u')
        : safe;
  }
}
