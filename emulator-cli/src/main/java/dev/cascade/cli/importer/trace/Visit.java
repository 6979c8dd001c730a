package dev.cascade.cli.importer.trace;

import dev.cascade.cli.importer.draft.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One request at one service, whatever spans it had there.
 *
 * @param instance the replica that served it, if the trace names one
 * @param operation a path that begins with a slash, without ids, queries or placeholders
 * @param startMicros since 1970, by the clock of its own host
 * @param isObserved whether the service reported it; if not, the times are those of its caller
 * @param hops its calls, by their start
 */
public record Visit(
    String service,
    @Nullable String instance,
    Role role,
    String operation,
    long startMicros,
    long micros,
    boolean isFailed,
    boolean isObserved,
    List<Hop> hops) {
  /**
   * A call, as its caller saw it.
   *
   * @param offsetMicros the time from the start of the caller's visit
   * @param micros until the caller had the answer; that of the callee if there is no client span
   * @param isAwaited false for messages, and for calls that outlast their caller beyond clock skew
   * @param isUnanswered whether it failed at the caller, without a status from the callee
   */
  public record Hop(
      long offsetMicros, long micros, boolean isAwaited, Visit callee, boolean isUnanswered) {
    public Hop(long offsetMicros, long micros, boolean isAwaited, Visit callee) {
      this(offsetMicros, micros, isAwaited, callee, false);
    }
  }
}
