package dev.cascade.engine;

import java.math.BigDecimal;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * The lines that programs print. They travel between shards as events, but are no part of a
 * history.
 */
public final class PrintedLines {
  /** Precedes what Cascade itself says in a log. */
  public static final String MARK = "===";

  private static final String EVENT = "(printed)";

  private PrintedLines() {}

  static RecordedEvent event(long timeNanos, String host, String text) {
    return new RecordedEvent(timeNanos, host, host, EVENT, Collections.singletonMap(EVENT, text));
  }

  /** Returns null for any other event. */
  public static @Nullable String textOf(RecordedEvent event) {
    return event.name().equals(EVENT) ? event.fields().get(EVENT) : null;
  }

  /** Puts the time and the source before a line. */
  public static String stamped(long timeNanos, String source, String text) {
    String seconds = BigDecimal.valueOf(timeNanos / 1000, 6).toPlainString();
    return " ".repeat(Math.max(0, 10 - seconds.length())) + seconds + "s " + source + " " + text;
  }
}
