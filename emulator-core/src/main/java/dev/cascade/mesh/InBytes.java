package dev.cascade.mesh;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads what {@link OutBytes} wrote. */
public final class InBytes {
  private final byte[] bytes;
  private int place;

  public InBytes(byte[] bytes) {
    this.bytes = bytes;
  }

  public boolean hasMore() {
    return place < bytes.length;
  }

  public long fixed() {
    long value = 0;
    for (int i = 0; i < 8; i++) {
      value = value << 8 | (next() & 0xff);
    }
    return value;
  }

  public long number() {
    long value = 0;
    int shift = 0;
    byte next = next();
    while (next < 0) {
      value |= (next & 0x7fL) << shift;
      shift += 7;
      next = next();
    }
    return value | (long) next << shift;
  }

  public long signed() {
    long folded = number();
    return (folded >>> 1) ^ -(folded & 1);
  }

  public String text() {
    int length = length();
    String text = new String(bytes, place, length, StandardCharsets.UTF_8);
    place += length;
    return text;
  }

  public byte[] bytes() {
    int length = length();
    byte[] block = Arrays.copyOfRange(bytes, place, place + length);
    place += length;
    return block;
  }

  /** Reads the number of items that follow, each of which takes at least a byte. */
  public int length() {
    long length = number();
    if (length < 0 || length > bytes.length - place) {
      throw new IllegalArgumentException(
          "A block of %d bytes cannot begin at byte %d of %d."
              .formatted(length, place, bytes.length));
    }
    return (int) length;
  }

  private byte next() {
    if (place == bytes.length) {
      throw new IllegalArgumentException("The bytes end at %d, too early.".formatted(place));
    }
    return bytes[place++];
  }
}
