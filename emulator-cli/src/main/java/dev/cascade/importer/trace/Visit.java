package dev.cascade.importer.trace;

import dev.cascade.importer.draft.Role;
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
   */
  public record Hop(
      long offsetMicros, long micros, boolean isAwaited, Visit callee, Attempt attempt) {

    public boolean isUnanswered() {
      return attempt.isUnanswered();
    }

    /** The same call at another time. */
    public Hop with(long newOffsetMicros, long newMicros, Visit newCallee) {
      return new Hop(newOffsetMicros, newMicros, isAwaited, newCallee, attempt);
    }
  }

  /**
   * The signs of time-outs and retries in a call's span.
   *
   * @param urlHash equal for requests of the same URL, and for those without one
   * @param isResent whether the span says that the request was sent before
   * @param isUnanswered whether it failed at the caller, without a status from the callee
   */
  public record Attempt(int urlHash, boolean isResent, boolean isUnanswered) {}
}
