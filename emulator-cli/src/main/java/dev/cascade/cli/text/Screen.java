package dev.cascade.cli.text;

import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.util.List;

/**
 * A command's output streams: one for results, one for progress and errors.
 *
 * @param out results
 * @param err progress and errors
 * @param outIsTerminal whether stdout is a terminal
 * @param errIsTerminal whether stderr is a terminal
 * @param errColumns width of the stderr terminal
 */
public record Screen(
    PrintWriter out,
    PrintWriter err,
    boolean outIsTerminal,
    boolean errIsTerminal,
    int errColumns) {
  /** Default terminal width. */
  private static final int USUAL_COLUMNS = 80;

  /** Rows for a result: 24, less the typed command and the next prompt. */
  private static final int ROWS = 22;

  /** Rows that a result keeps however many warnings came before it; those then scroll. */
  private static final int MIN_ROWS = 12;

  /**
   * Returns the process's screen. The launcher reports which streams are terminals, as Java cannot
   * detect that.
   */
  public static Screen ofProcess(PrintWriter out, PrintWriter err) {
    return new Screen(out, err, isTerminal("stdout"), isTerminal("stderr"), columns());
  }

  /** Replaces the progress on a terminal; any other text on the standard error erases it. */
  public void showProgress(List<String> lines) {
    if (errIsTerminal && err instanceof PrintableWriter printable) {
      printable.progress().show(lines.stream().limit(ROWS).map(this::inOneRow).toList());
    }
  }

  public void eraseProgress() {
    showProgress(List.of());
  }

  /** Truncates a line, as a wrapped one would break the count of rows to erase. */
  private String inOneRow(String line) {
    String row = line.substring(0, Math.min(line.length(), errColumns)).replaceAll("\\p{C}", "?");
    while (Wrapping.width(row) >= errColumns) {
      row = row.substring(0, row.offsetByCodePoints(row.length(), -2)) + "…";
    }
    return row;
  }

  /** Prints a digest in the rows between earlier warnings and the report's path, which follows. */
  public void print(Digest digest, String report) {
    print(digest, report, List.of());
  }

  /** The same, with room for rows that follow that path. */
  public void print(Digest digest, String report, List<String> last) {
    eraseProgress();
    int warnings =
        errIsTerminal && err instanceof PrintableWriter printable
            ? printable.progress().textRows()
            : 0;
    int rows =
        ROWS - warnings - Wrapping.rows(List.of("  report   " + report)) - Wrapping.rows(last);
    digest.fit(Math.max(MIN_ROWS, rows)).forEach(out::println);
    out.flush();
  }

  private static int columns() {
    return Math.max(20, Integer.getInteger("cascade.stderr.columns", USUAL_COLUMNS));
  }

  private static boolean isTerminal(String stream) {
    return Boolean.getBoolean("cascade." + stream + ".terminal");
  }
}
