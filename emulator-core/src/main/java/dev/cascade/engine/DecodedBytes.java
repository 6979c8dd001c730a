package dev.cascade.engine;

import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.TurnEffect;
import org.jspecify.annotations.Nullable;

/** A message with a program's bytes, which a decoder may have named. No API. */
public interface DecodedBytes {
  /** Returns the name by which the fault search sorts it; null if no decoder knows the bytes. */
  @Nullable String cue();

  /**
   * Returns the method and path if an HTTP request begins here; empty for a client's other bytes,
   * and null for the rest.
   */
  @Nullable String route();

  /** Whether its connection carries TLS or HTTP/2, so that it may be a request for any path. */
  boolean hidesPaths();

  Slice slice();

  /** Returns its place in its connection, as the fault search sees that. */
  TurnEffect.Stream stream(Meaning meaning);

  /** Whether the end that has accepted its connection sends it. */
  boolean isFromServer();

  /**
   * Some bytes of a stream, one character for each.
   *
   * @param number rises within a stream, except in retransmissions
   * @param isUnfinished whether a later slice completes its message
   */
  record Slice(Object stream, long number, String bytes, boolean isUnfinished) {}

  /** Returns the cue of any message. */
  static @Nullable String cueOf(Object message) {
    return message instanceof DecodedBytes bytes ? bytes.cue() : null;
  }
}
