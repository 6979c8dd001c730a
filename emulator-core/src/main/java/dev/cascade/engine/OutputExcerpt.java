package dev.cascade.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * The first and the last lines of a program's output, for the message of a failure; no API. A
 * program that rejects its arguments often prints the cause first, and then a long usage text.
 */
public final class OutputExcerpt {
  /** Lines that are kept of each end; a guess. More make each message longer. */
  private static final int LINES = 8;

  private final List<String> first = new ArrayList<>();
  private final Deque<String> last = new ArrayDeque<>();
  private boolean keepsFirst = true;

  /** Takes the next line, and skips a blank one. */
  public void add(String line) {
    if (!line.isBlank()) {
      last.add(line);
    }
    if (last.size() > LINES) {
      String oldest = last.remove();
      if (keepsFirst && first.size() < LINES) {
        first.add(oldest);
      }
    }
  }

  /** Keeps only the last lines from now on, as the program has started well. */
  public void dropFirstLines() {
    keepsFirst = false;
    first.clear();
  }

  /** Returns some of the last lines, as one text. */
  public String lastWords(int lines) {
    return String.join("\n", last.stream().skip(Math.max(0, last.size() - lines)).toList());
  }

  /** Returns a text, followed by the lines. */
  public String after(String text) {
    return text + section("first", first) + section("last", last);
  }

  private static String section(String end, Collection<String> lines) {
    return lines.isEmpty() ? "" : "\nIts " + end + " lines:\n  " + String.join("\n  ", lines);
  }
}
