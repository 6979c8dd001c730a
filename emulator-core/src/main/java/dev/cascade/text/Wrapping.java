package dev.cascade.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Wraps lines to the terminal's width. */
public final class Wrapping {
  /** The usual width of a terminal. */
  public static final int COLUMNS = 80;

  public static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

  /** East Asian scripts and emoji, which take two columns, begin about here (Unicode TR 11). */
  private static final int FIRST_WIDE = 0x2E80;

  private Wrapping() {}

  /** Columns that a text takes on a terminal: colours take none. */
  public static int width(String text) {
    return COLOUR
        .matcher(text)
        .replaceAll("")
        .codePoints()
        .map(one -> one < FIRST_WIDE ? 1 : 2)
        .sum();
  }

  /** Rows that lines take on a terminal of the usual width, which breaks the long ones. */
  public static int rows(List<String> lines) {
    return lines.stream().mapToInt(line -> rows(width(line))).sum();
  }

  public static int rows(int width) {
    return Math.max(1, (width + COLUMNS - 1) / COLUMNS);
  }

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
    String rest = Masking.masked(line); // a break would hide a secret from a later look
    int from = line.length() - line.stripLeading().length();
    from += line.startsWith("- ", from) ? 1 : 0; // keep a dash with its first word
    from += line.startsWith("at ", from) ? 2 : 0; // and a stack's frame in one piece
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

  /** Wraps each line of a text below its own indentation. */
  public static List<String> ofLines(String text) {
    return text.lines()
        .flatMap(
            line ->
                of(line, Math.min(COLUMNS / 2, line.length() - line.stripLeading().length() + 2))
                    .stream())
        .toList();
  }

  /** Wraps a message, but not its indented lines, which are commands to copy. */
  public static List<String> ofMessage(String message) {
    return message
        .lines()
        .flatMap(line -> (line.startsWith(" ") ? List.of(line) : of(line, 2)).stream())
        .toList();
  }
}
