package dev.cascade.port;

import java.time.Duration;
import java.util.Locale;

/**
 * One request of a real client, as its port saw it. A retry is an attempt of its own.
 *
 * @param at emulated time of its arrival
 * @param uri its path and query
 * @param status 0 unless it was answered
 * @param took time until its end; zero while it is open
 */
public record Attempt(Duration at, String method, String uri, End end, int status, Duration took) {
  /** How an attempt ended. */
  public enum End {
    /** The client still waits. */
    OPEN,
    /** The client got an answer. */
    ANSWERED,
    /** The connection was reset. */
    RESET,
    /** The client closed the connection first, as after its time-out. */
    LEFT
  }

  /** Whether it was answered with a status below 400. */
  public boolean succeeded() {
    return end == End.ANSWERED && status < 400;
  }

  @Override
  public String toString() {
    String how = end == End.ANSWERED ? String.valueOf(status) : end.name().toLowerCase(Locale.ROOT);
    return String.format(
        Locale.ROOT,
        "%.3fs %s %s: %s after %d ms",
        at.toNanos() / 1e9,
        method,
        uri,
        how,
        took.toMillis());
  }

  /** Whether it has ended without success. */
  public boolean failed() {
    return end != End.OPEN && !succeeded();
  }
}
