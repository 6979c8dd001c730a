package dev.cascade.mesh;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An exception that another JVM threw; it prints as it would have there. */
public final class RemoteException extends Exception {
  private static final long serialVersionUID = 1;

  /** Maximum number of exceptions kept from a cause chain. */
  private static final int CAUSES_MAX = 20;

  private final String text;

  /**
   * The printable form of an exception.
   *
   * @param text its class and message
   * @param frames its stack
   * @param cause the trace of its cause
   */
  public record Trace(String text, List<Frame> frames, @Nullable Trace cause) {
    /** Returns the trace of an exception, or null for null. */
    public static @Nullable Trace of(@Nullable Throwable thrown) {
      return of(thrown, CAUSES_MAX);
    }

    private static @Nullable Trace of(@Nullable Throwable thrown, int causesLeft) {
      if (thrown == null || causesLeft == 0) {
        return null;
      }
      return new Trace(
          thrown.toString(),
          Arrays.stream(thrown.getStackTrace()).map(Frame::of).toList(),
          of(thrown.getCause(), causesLeft - 1));
    }
  }

  /** One line of a stack trace; line numbers below 0 mean what they do in Java. */
  public record Frame(
      @Nullable String module, String type, String method, @Nullable String file, int line) {
    static Frame of(StackTraceElement element) {
      return new Frame(
          element.getModuleName(),
          element.getClassName(),
          element.getMethodName(),
          element.getFileName(),
          element.getLineNumber());
    }

    StackTraceElement element() {
      return new StackTraceElement(null, module, null, type, method, file, line);
    }
  }

  /** The exception that left this trace in the other JVM. */
  public RemoteException(Trace trace) {
    super(trace.text(), trace.cause() == null ? null : new RemoteException(trace.cause()));
    this.text = trace.text();
    setStackTrace(trace.frames().stream().map(Frame::element).toArray(StackTraceElement[]::new));
  }

  /** Whether the original had exactly this class, and a message. */
  public boolean isOf(Class<? extends Throwable> type) {
    return text.startsWith(type.getName() + ":");
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // the text begins with the original class
  public String toString() {
    return text;
  }
}
