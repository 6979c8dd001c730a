package dev.cascade.run;

import java.io.File;
import java.util.regex.Pattern;

/** Quotes arguments for a shell. */
public final class Shell {
  /** Words that need no quotes; # starts a comment only at the beginning of a word. */
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+=:,./-][A-Za-z0-9_@%+=:,./#-]*");

  private Shell() {}

  /** The word, in quotes if it needs them: those of cmd on Windows, and else those of sh. */
  public static String quoted(String word) {
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    return File.separatorChar == '\\' ? forCmd(word) : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Doubles each quote, and the backslashes before a quote, as Microsoft's C runtime expects. */
  static String forCmd(String word) {
    return '"' + word.replaceAll("\\\\+(?=\"|\\z)", "$0$0").replace("\"", "\"\"") + '"';
  }
}
