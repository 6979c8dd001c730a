package dev.cascade.port;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request of a real client, as its port saw it. A retry is an attempt of its own. At a TCP port
 * it is one connection, and counts as answered once the real server has accepted it.
 *
 * @param at emulated time of its arrival
 * @param uri its path and query
 * @param status 0 unless it was answered
 * @param took time until its end; zero while it is open
 */
public record Attempt(
    Duration at, String method, String uri, End end, int status, Duration took, Payload payload) {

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

  /**
   * The request's headers, whose names match in any case.
   *
   * @throws IllegalStateException after the port's first 64 MiB of headers and bodies
   */
  public Map<String, List<String>> headers() {
    return payload.headers();
  }

  /** The first value of one of the {@link #headers}; null if it is absent. */
  public @Nullable String header(String name) {
    List<String> values = headers().get(name);
    return values == null ? null : values.get(0);
  }

  /** The {@link #bodyBytes} as UTF-8. */
  public String body() {
    return new String(bodyBytes(), StandardCharsets.UTF_8);
  }

  /**
   * The request's body.
   *
   * @throws IllegalStateException if it has over 64 KiB, or the {@link #headers} were not kept
   */
  public byte[] bodyBytes() {
    return payload.body();
  }

  /** Whether it was answered with a status below 400. */
  public boolean succeeded() {
    return end == End.ANSWERED && status < 400;
  }

  @Override
  public String toString() {
    String how = status != 0 ? String.valueOf(status) : end.name().toLowerCase(Locale.ROOT);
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
