package dev.cascade.engine.wire;

import java.io.IOException;

/** Writes and reads the values of one declared type on a lane. It never gets null. */
interface Codec {
  void write(Object value, ValueWriter to) throws IOException, ReflectiveOperationException;

  Object read(ValueReader from) throws IOException, ReflectiveOperationException;

  /** Whether a value may cost more to write again than to look up. */
  default boolean isWorthNumbering() {
    return true;
  }
}
