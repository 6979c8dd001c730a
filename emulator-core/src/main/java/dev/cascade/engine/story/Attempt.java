package dev.cascade.engine.story;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Work of a story that a fault may disturb, and how it has ended. */
public final class Attempt {
  private final Kind kind;
  private final boolean isOneOfTwo;
  private final long begunNanos;
  private int status;
  private int returnedStatus;
  private boolean awaitsResponse;
  private boolean mayHaveHttpError;
  private boolean hasFailedAssertion;
  private @Nullable String failure;
  private long endNanos = Long.MAX_VALUE;

  /** What a run without a fault demands of it. */
  public enum Kind {
    /** It must succeed. */
    PLAIN,
    /** It must fail. */
    REFUSED,
    /** The second of two at once, which must succeed in one of the two orders. */
    SECOND
  }

  Attempt(Kind kind, boolean isOneOfTwo, long begunNanos) {
    this.kind = kind;
    this.isOneOfTwo = isOneOfTwo;
    this.begunNanos = begunNanos;
  }

  public Kind kind() {
    return kind;
  }

  /** Whether it is one of two attempts at once. */
  public boolean isOneOfTwo() {
    return isOneOfTwo;
  }

  void requested() {
    awaitsResponse = true;
  }

  /** Takes whether the response is surely its own. */
  void answered(int httpStatus, boolean isOwn) {
    status = isOwn ? httpStatus : 0;
    mayHaveHttpError = !isOwn && (mayHaveHttpError || isError(httpStatus));
    awaitsResponse = false;
  }

  /** Whether its last response may be an error that another attempt may have got instead. */
  public boolean mayHaveHttpError() {
    return mayHaveHttpError;
  }

  boolean awaitsResponse() {
    return awaitsResponse;
  }

  /** The status of the last HTTP response that it has read; 0 if none could be read. */
  public int status() {
    return status;
  }

  public boolean hasHttpError() {
    return isError(status);
  }

  private static boolean isError(int status) {
    return status >= 400 && status < 600;
  }

  /** Whether the message of a failed assertion names its HTTP error. */
  boolean isStatusIn(String assertion) {
    return hasHttpError()
        && Pattern.compile("(?<!\\d)" + status + "(?!\\d)").matcher(assertion).find();
  }

  /** The bytes overrule a client that has not noticed an error. */
  void end(@Nullable String reported, long nowNanos) {
    failure =
        reported == null && hasHttpError()
            ? "Its response has the status %d.".formatted(status)
            : reported;
    endNanos = nowNanos;
  }

  /** Says why it is not confirmed; empty if it is. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  public boolean isConfirmed() {
    return hasEnded() && failure == null;
  }

  /** Notes that an assertion in it fails the story. */
  public void failsAssertion() {
    hasFailedAssertion = true;
  }

  public boolean hasFailedAssertion() {
    return hasFailedAssertion;
  }

  /** Takes the status that its client has returned, where the bytes cannot be read. */
  public void returned(int httpStatus) {
    returnedStatus = httpStatus;
  }

  /** Whether it has not ended, has given up on a response, or has got a status of 5xx. */
  public boolean isStuck() {
    return !hasEnded()
        || (failure != null && (awaitsResponse || Math.max(status, returnedStatus) >= 500));
  }

  public boolean hasEnded() {
    return endNanos != Long.MAX_VALUE;
  }

  public long begunNanos() {
    return begunNanos;
  }

  /** The largest long while it runs. */
  public long endNanos() {
    return endNanos;
  }
}
