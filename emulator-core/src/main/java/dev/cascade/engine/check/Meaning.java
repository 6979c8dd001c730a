package dev.cascade.engine.check;

import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a decoder says of the bytes of one write. No packet carries it.
 *
 * @param effects those of the client's messages that the write completes, in order, without NONE
 * @param outcome REFUSED if the write has bytes of any reply that is an error
 * @param httpStatus of the final response to which the bytes belong, from the end of its head on;
 *     the highest of several, and 0 without one
 * @param gist what it asks for or answers, free of the handles that depend on a session's past;
 *     null if its bytes are that already
 */
public record Meaning(
    List<MessageEffect> effects,
    MessageOutcome outcome,
    Protocol protocol,
    int httpStatus,
    @Nullable String gist) {
  /** That of bytes which no decoder knows. */
  public static final Meaning UNKNOWN =
      new Meaning(List.of(MessageEffect.UNKNOWN), MessageOutcome.NONE, Protocol.OTHER, 0, null);

  public Meaning {
    effects = List.copyOf(effects);
  }

  public boolean isHttp() {
    return protocol == Protocol.HTTP;
  }
}
