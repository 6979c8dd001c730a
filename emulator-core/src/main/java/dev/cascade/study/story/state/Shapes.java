package dev.cascade.study.story.state;

import dev.cascade.engine.agent.Sentry;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Knows ids and times by their looks. */
final class Shapes {
  static final String ID = "<id>";
  static final String TIME = "<time>";

  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Those of ISO 8601 and of HTTP. */
  private static final Pattern INSTANT =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?(?:Z|[+-]\\d\\d(?::?\\d\\d)?)?"
              + "|\\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");

  private static final Pattern NUMBER =
      Pattern.compile("\\d{1,19}(?:\\.\\d{1,30})?(?:[eE]\\+?\\d\\d?)?");

  /** A number, or a long word with a digit or in mixed case, unlike {@code v2}. */
  private static final Pattern TOKEN =
      Pattern.compile("\\d+|(?=.*\\d).{6,}|(?=.*[a-z])(?=(?:.*[A-Z]){4}).{12,}");

  private static final Pattern HASH = Pattern.compile("(?=.*[a-f])\\p{XDigit}{16,}");

  /** Deadlines and ages lie within a year of a run; a guess. */
  private static final double YEAR_SECONDS = 366 * 86_400;

  private Shapes() {}

  /** Replaces the UUIDs and times in a text. */
  static String without(String text) {
    return isEpochTime(text)
        ? TIME
        : INSTANT.matcher(UUID.matcher(text).replaceAll(ID)).replaceAll(TIME);
  }

  /** Whether it is about the time of the run, in any unit from seconds to nanoseconds. */
  private static boolean isEpochTime(String text) {
    return NUMBER.matcher(text).matches()
        && DoubleStream.of(1, 1e3, 1e6, 1e9)
            .map(perSecond -> Double.parseDouble(text) / perSecond)
            .anyMatch(one -> Math.abs(one - Sentry.Emulator.START.getEpochSecond()) < YEAR_SECONDS);
  }

  /** Whether a part of a key or a path may be an id. */
  static boolean mayBeId(String segment) {
    return segment.length() < 256 && TOKEN.matcher(segment).matches();
  }

  static boolean isHash(String text) {
    return HASH.matcher(text).matches();
  }
}
