package dev.cascade.linux.ptrace;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Structures of C, in the byte order of x86-64. */
public final class Struct {
  private Struct() {}

  public static ByteBuffer ofSize(int bytes) {
    return of(new byte[bytes]);
  }

  public static ByteBuffer of(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns the array of a structure from this class. */
  @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
  public static byte[] bytesOf(ByteBuffer struct) {
    return struct.array();
  }

  public static byte[] ofLongs(long... values) {
    ByteBuffer all = ofSize(Long.BYTES * values.length);
    all.asLongBuffer().put(values);
    return bytesOf(all);
  }

  /** Returns a text with its closing zero. */
  public static byte[] ofText(String text) {
    return (text + "\0").getBytes(StandardCharsets.UTF_8);
  }
}
