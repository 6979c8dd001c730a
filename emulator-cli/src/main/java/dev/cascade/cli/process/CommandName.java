package dev.cascade.cli.process;

import java.io.PrintWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The word that starts Cascade in the user's shell. Messages and stored runs say {@code ./cascade},
 * which works only in Cascade's own folder, so it is replaced where a person reads it.
 */
public record CommandName(String word) {
  private static final String IN_OWN_FOLDER = "./cascade";
  private static final Pattern COMMAND = Pattern.compile("(?<![^\\s(`])\\./cascade(?= )");

  /** Returns the name that an installed launcher has passed, or else {@code ./cascade}. */
  public static CommandName ofProcess() {
    String batchFile = System.getProperty("cascade.batchFile"); // which cannot quote its own name
    if (batchFile != null) {
      return new CommandName(
          batchFile.matches("[\\w.:\\\\-]+") ? batchFile : '"' + batchFile + '"');
    }
    return new CommandName(System.getProperty("cascade.command", IN_OWN_FOLDER));
  }

  /** Returns the text with this name in its commands. */
  public String in(String text) {
    return COMMAND.matcher(text).replaceAll(Matcher.quoteReplacement(word));
  }

  /** Returns a writer that puts this name into the commands of each printed string. */
  public PrintWriter in(PrintWriter target) {
    if (word.equals(IN_OWN_FOLDER)) {
      return target;
    }
    return new PrintWriter(target, true) {
      @Override
      public void write(char[] text, int start, int length) {
        write(new String(text, start, length));
      }

      @Override
      public void write(String text, int start, int length) {
        target.write(in(text.substring(start, start + length)));
      }
    };
  }
}
