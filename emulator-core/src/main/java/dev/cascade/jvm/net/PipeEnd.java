package dev.cascade.jvm.net;

import dev.cascade.os.tcp.ByteQueue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** One end of a pipe. */
final class PipeEnd extends Pollable {
  /** The capacity of a pipe on Linux, see pipe(7). */
  static final int CAPACITY_BYTES = 65_536;

  final PipeEnd other;
  final ByteQueue unread = new ByteQueue();

  /** Creates both ends. */
  PipeEnd() {
    this.other = new PipeEnd(this);
  }

  private PipeEnd(PipeEnd other) {
    this.other = other;
  }

  @Override
  int events() {
    return (unread.size() > 0 ? IN : 0)
        | (other.unread.size() < CAPACITY_BYTES ? OUT : 0)
        | (other.isClosing ? HANG_UP : 0);
  }

  @Override
  public int read(@Nullable Object base, long offset, int length) {
    if (unread.size() == 0) {
      return idle(other.isClosing ? END : UNAVAILABLE);
    }
    int count = store(unread.take(length), base, offset);
    other.changed();
    return count;
  }

  @Override
  int writeSome(@Nullable Object base, long offset, int length) throws IOException {
    if (isClosing || other.isClosing) {
      throw new IOException("Broken pipe");
    }
    int count = Math.min(length, CAPACITY_BYTES - other.unread.size());
    if (count == 0) {
      return idle(UNAVAILABLE);
    }
    other.unread.add(new String(load(base, offset, count), StandardCharsets.ISO_8859_1));
    other.changed();
    return count;
  }

  @Override
  public void close() {
    preClose();
    other.changed();
  }
}
