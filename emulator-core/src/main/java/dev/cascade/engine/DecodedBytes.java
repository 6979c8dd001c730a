package dev.cascade.engine;

import org.jspecify.annotations.Nullable;

/** A message with a program's bytes, which a decoder may have named. No API. */
public interface DecodedBytes {
  /** Returns the name by which the fault search sorts it; null if no decoder knows the bytes. */
  @Nullable String cue();

  /** The same for any message. */
  static @Nullable String cueOf(Object message) {
    return message instanceof DecodedBytes bytes ? bytes.cue() : null;
  }
}
