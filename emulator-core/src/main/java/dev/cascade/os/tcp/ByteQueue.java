package dev.cascade.os.tcp;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** Bytes in the order of their arrival. Its owner bounds it. */
public final class ByteQueue {
  private final Deque<ByteBuffer> parts = new ArrayDeque<>();
  private int size;

  /** Adds one byte for each character. */
  public void add(String bytes) {
    parts.add(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)));
    size += bytes.length();
  }

  /** Removes at most this many bytes. */
  public byte[] take(int length) {
    byte[] taken = new byte[Math.min(length, size)];
    int done = 0;
    while (done < taken.length) {
      ByteBuffer first = parts.element();
      int count = Math.min(first.remaining(), taken.length - done);
      first.get(taken, done, count);
      done += count;
      if (!first.hasRemaining()) {
        parts.remove();
      }
    }
    size -= done;
    return taken;
  }

  /** Copies at most this many bytes, and keeps them. */
  public byte[] peek(int length) {
    ByteBuffer copy = ByteBuffer.allocate(Math.min(length, size));
    for (ByteBuffer part : parts) {
      if (!copy.hasRemaining()) {
        break;
      }
      copy.put(part.slice(part.position(), Math.min(part.remaining(), copy.remaining())));
    }
    return copy.array();
  }

  /** The number of additions of which bytes are left. */
  public int additions() {
    return parts.size();
  }

  public int size() {
    return size;
  }
}
