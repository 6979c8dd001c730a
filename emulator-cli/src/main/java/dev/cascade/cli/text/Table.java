package dev.cascade.cli.text;

import java.util.ArrayList;
import java.util.List;

/** Columns that line up. */
public final class Table {
  private final List<List<String>> rows = new ArrayList<>();

  public Table row(List<String> cells) {
    rows.add(List.copyOf(cells));
    return this;
  }

  public Table row(String... cells) {
    return row(List.of(cells));
  }

  /** Columns that a text takes on a terminal: colours take none. */
  private static int width(String text) {
    return text.replaceAll("\u001b\\[[0-9;]*m", "").length();
  }

  /** The rows as lines, each after an indent. */
  public String text(String indent) {
    List<Integer> widths = new ArrayList<>();
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        if (i == widths.size()) {
          widths.add(0);
        }
        widths.set(i, Math.max(widths.get(i), width(row.get(i))));
      }
    }
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder(indent);
      for (int i = 0; i < row.size(); i++) {
        line.append(row.get(i)).append(" ".repeat(widths.get(i) - width(row.get(i)) + 2));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
