package dev.cascade.cli.text;

import java.util.ArrayList;
import java.util.List;

/** Wraps lines to the terminal's width. */
public final class Wrapping {
  /** The usual width of a terminal. */
  public static final int COLUMNS = 80;

  private Wrapping() {}

  /**
   * Breaks a line at spaces. A word longer than a line stays whole, so that it can be copied.
   *
   * @param hang columns by which the lines after the first are indented
   */
  public static List<String> of(String line, int hang) {
    return of(line, hang, COLUMNS);
  }

  /** The same for lines of another length. */
  public static List<String> of(String line, int hang, int columns) {
    List<String> lines = new ArrayList<>();
    String rest = line;
    int from = line.length() - line.stripLeading().length();
    while (rest.length() > columns) {
      int space = rest.lastIndexOf(' ', columns);
      while (space > from && rest.startsWith("%", space + 1)) {
        space = rest.lastIndexOf(' ', space - 1); // keep a number with its % sign
      }
      space = space > from ? space : rest.indexOf(' ', columns);
      if (space < 0) {
        break;
      }
      lines.add(rest.substring(0, space).stripTrailing());
      rest = " ".repeat(hang) + rest.substring(space).strip();
      from = hang;
    }
    lines.add(rest);
    return lines;
  }
}
