package dev.cascade.engine;

import dev.cascade.text.Masking;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reason a run was aborted: a defect in a model or in the engine.
 *
 * @param kind the category of the defect
 * @param timeNanos virtual time at which it was seen
 * @param actor the responsible actor
 * @param message a description, possibly with a likely cause
 * @param lastEvents the last messages that the actor handled, oldest first
 * @param cause the exception, if there was one
 */
public record RunFailure(
    Kind kind,
    long timeNanos,
    String actor,
    String message,
    List<String> lastEvents,
    @Nullable Throwable cause) {

  public RunFailure {
    message = Masking.shown(message);
    lastEvents = lastEvents.stream().map(Masking::shown).toList();
  }

  /** Sorts of defects. */
  public enum Kind {
    /** A model threw an exception that no supervisor handles. */
    MODEL,
    /** Two hosts communicated directly, bypassing the network. */
    CONTACT,
    /** Too many turns on one host that cause one another in one instant. */
    LIVELOCK,
    /** An outside thread accessed the emulation. */
    FOREIGN_THREAD,
    /** A turn does not end. */
    STUCK,
    /** The accounts do not balance. */
    CONSERVATION,
    /** The JVM's memory is full. */
    MEMORY,
    /** The engine itself is broken. */
    INTERNAL,
    /** The system under test broke an assertion, an invariant or another check in Java. */
    VIOLATION
  }

  /** Message for a JVM whose memory is full: its size, and how to get more. */
  public static String fullMemory(OutOfMemoryError error) {
    return "The JVM's memory (%d MB) is full (%s). Maybe allow more with -Xmx (./cascade takes CASCADE_JAVA_OPTS=-Xmx8g), or emulate fewer hosts and users."
        .formatted(Runtime.getRuntime().maxMemory() >> 20, error.getMessage());
  }
}
