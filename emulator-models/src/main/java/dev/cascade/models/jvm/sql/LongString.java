package dev.cascade.models.jvm.sql;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A string that H2 has found too long, read from its message.
 *
 * @param start all of it, or what the 80 characters of the message show
 * @param length its UTF-16 units
 */
record LongString(long limit, String start, long length) {
  private static final Pattern REPORT =
      Pattern.compile(
          "(?s)CHARACTER(?: VARYING)?\\((\\d+)\\)\": \"(?:CAST\\()?(U&)?'(.*?)(?:\\.\\.\\.)? \\((\\d+)\\)\"[^\"]*$");
  private static final Pattern CONTENT = Pattern.compile("(?:[^']|'')*+");

  /** The last form is an escape that the message has cut off. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:(\\\\)|(\\p{XDigit}{4}|\\+\\p{XDigit}{6})|.*)");

  static Optional<LongString> in(String message) {
    Matcher report = REPORT.matcher(message);
    if (!report.find()) {
      return Optional.empty();
    }
    // The message quotes the string as SQL, and that once more.
    String literal = report.group(3).replace("\"\"", "\"").replace("\\\\", "\\");
    String text =
        CONTENT.matcher(literal).results().findFirst().orElseThrow().group().replace("''", "'");
    return Optional.of(
        new LongString(
            Long.parseLong(report.group(1)),
            report.group(2) == null ? text : unescaped(text),
            Long.parseLong(report.group(4))));
  }

  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            escape ->
                Matcher.quoteReplacement(
                    escape.group(2) != null
                        ? Character.toString(Integer.parseInt(escape.group(2), 16))
                        : escape.group(1) != null ? "\\" : ""));
  }

  /** Whether there is a sign that PostgreSQL takes it, given the strings of its statement. */
  boolean mayFit(List<String> written) {
    if (start.length() == length) {
      return fits(start);
    }
    List<String> whole =
        written.stream().filter(text -> text.length() == length && text.startsWith(start)).toList();
    if (!whole.isEmpty()) {
      return whole.stream().anyMatch(this::fits);
    }
    long shown = start.codePoints().count();
    if (shown > limit) {
      return fits(start);
    }
    return shown < start.length() && shown + (length - start.length() + 1) / 2 <= limit;
  }

  /** PostgreSQL counts code points, and drops the spaces beyond the limit. */
  private boolean fits(String text) {
    return text.codePoints().skip(limit).allMatch(letter -> letter == ' ');
  }
}
