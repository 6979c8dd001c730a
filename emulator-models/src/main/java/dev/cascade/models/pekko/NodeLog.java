package dev.cascade.models.pekko;

import dev.cascade.node.Env;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Prints an entry's log lines with their node and emulated time. All its runs share it. */
final class NodeLog {
  /** Kinds of error that are printed unasked. */
  private static final int KINDS_MAX = 20;

  private final Set<String> kinds = new TreeSet<>();

  /** Whether to print an error that nobody has asked for. */
  synchronized boolean isFirst(String logger, @Nullable Throwable cause) {
    return kinds.size() < KINDS_MAX
        && kinds.add(logger + (cause == null ? "" : cause.toString().split(":", 2)[0]));
  }

  static String stamped(Env<?> env, String line) {
    return String.format(
        Locale.ROOT, "%8.3fs %s %s", env.monotonicNanos() / 1e9, env.host().name(), line);
  }

  static String line(Level level, String logger, String text, @Nullable Throwable cause) {
    StringBuilder line =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%-5s %s: %s",
                level,
                logger.substring(logger.lastIndexOf('.') + 1),
                text));
    Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
        .limit(4)
        .forEach(
            one -> {
              line.append("\n          ").append(one);
              Stream.of(one.getStackTrace())
                  .limit(3)
                  .forEach(frame -> line.append("\n            at ").append(frame));
            });
    return line.toString();
  }
}
