package dev.cascade.engine.dump;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a program between two of its turns. Times count from the start of the run.
 *
 * @param id unique in its JVM
 * @param sinceNanos when its present wait began
 * @param untilNanos when that times out; {@link Long#MAX_VALUE} if it never does
 * @param stack all frames, the innermost first
 * @param call null unless it is, or may be, inside an operation
 */
public record ThreadState(
    String host,
    long id,
    String name,
    Awaited awaited,
    long sinceNanos,
    long untilNanos,
    List<Frame> stack,
    @Nullable OpenCall call) {
  /** The source of a frame's class. */
  public enum Origin {
    JDK,
    LIBRARY,
    /** A folder of classes, or the jar of the main class. */
    OWN
  }

  /** A frame of a stack. */
  public record Frame(StackTraceElement place, Origin origin) {}

  /** Returns the connection at which it waits. */
  public Optional<ConnectionState> connection() {
    return awaited instanceof Awaited.Peer peer ? Optional.of(peer.connection()) : Optional.empty();
  }
}
