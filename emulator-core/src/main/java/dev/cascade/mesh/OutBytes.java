package dev.cascade.mesh;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes numbers and strings compactly, to be read by {@link InBytes}. */
public final class OutBytes {
  private byte[] bytes = new byte[256];
  private int size;

  public int size() {
    return size;
  }

  /** Eight bytes: for hashes. */
  public void fixed(long value) {
    reserve(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
  }

  /** One byte for a small number, up to ten for a large or a negative one. */
  public void number(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  /** One byte for a small number of either sign. */
  public void signed(long value) {
    number((value << 1) ^ (value >> 63));
  }

  /** Overwrites a byte that was written before. */
  public void replace(int place, byte value) {
    bytes[place] = value;
  }

  public void text(String text) {
    bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** A block of bytes with its length. */
  public void bytes(byte[] block) {
    number(block.length);
    reserve(block.length);
    System.arraycopy(block, 0, bytes, size, block.length);
    size += block.length;
  }

  private void reserve(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }

  /** Returns all written bytes and resets the buffer. */
  public byte[] take() {
    byte[] taken = Arrays.copyOf(bytes, size);
    size = 0;
    return taken;
  }
}
