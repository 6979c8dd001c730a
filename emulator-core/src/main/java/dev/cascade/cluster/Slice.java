package dev.cascade.cluster;

import java.nio.ByteBuffer;
import java.util.List;

/** A read-only view of part of an array. */
final class Slice {
  private final byte[] array;
  private final int offset;
  private final int length;

  Slice(byte[] array, int offset, int length) {
    this.array = array;
    this.offset = offset;
    this.length = length;
  }

  int length() {
    return length;
  }

  void writeTo(ByteBuffer buffer) {
    buffer.put(array, offset, length);
  }

  void copyTo(byte[] target, int at) {
    System.arraycopy(array, offset, target, at, length);
  }

  static byte[] join(List<Slice> slices) {
    byte[] joined = new byte[Math.toIntExact(slices.stream().mapToLong(Slice::length).sum())];
    int at = 0;
    for (Slice slice : slices) {
      slice.copyTo(joined, at);
      at += slice.length;
    }
    return joined;
  }

  /** The bytes; without a copy if this is the whole array. */
  byte[] bytes() {
    if (offset == 0 && length == array.length) {
      return array;
    }
    byte[] copy = new byte[length];
    copyTo(copy, 0);
    return copy;
  }
}
