package dev.cascade.run;

import java.util.regex.Pattern;

/** Quotes arguments for a shell. */
public final class Shell {
  /** Words that need no quotes; # starts a comment only at the beginning of a word. */
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+=:,./-][A-Za-z0-9_@%+=:,./#-]*");

  private Shell() {}

  /** The word, in quotes if it needs them. */
  public static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
