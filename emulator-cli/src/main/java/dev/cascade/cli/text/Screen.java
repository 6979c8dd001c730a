package dev.cascade.cli.text;

import java.io.PrintWriter;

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

  /**
   * Returns the process's screen. The launcher reports which streams are terminals, as Java cannot
   * detect that.
   */
  public static Screen ofProcess(PrintWriter out, PrintWriter err) {
    return new Screen(out, err, isTerminal("stdout"), isTerminal("stderr"), columns());
  }

  private static int columns() {
    return Math.max(20, Integer.getInteger("cascade.stderr.columns", USUAL_COLUMNS));
  }

  private static boolean isTerminal(String stream) {
    return Boolean.getBoolean("cascade." + stream + ".terminal");
  }
}
