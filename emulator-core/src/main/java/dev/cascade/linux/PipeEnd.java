package dev.cascade.linux;

import static dev.cascade.os.Errno.EPIPE;

import dev.cascade.os.net.IpSocket;
import dev.cascade.os.tcp.ByteQueue;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** One end of a pipe. */
final class PipeEnd extends Description {
  /** The capacity, and the size up to which a write is whole; see pipe(7). */
  private static final int CAPACITY_BYTES = 65_536;

  private static final int ATOMIC_BYTES = 4096;

  final PipeEnd other;
  private final ByteQueue unread;
  private boolean isClosed;

  /** Creates the end that reads, and with it the other. */
  PipeEnd(Machine machine) {
    super(machine, READ_ONLY);
    this.unread = new ByteQueue();
    this.other = new PipeEnd(this);
  }

  private PipeEnd(PipeEnd reader) {
    super(reader.machine, WRITE_ONLY);
    this.unread = reader.unread;
    this.other = reader;
    this.number = reader.number;
  }

  @Override
  int events(Task task) {
    if (mayRead()) {
      return (unread.size() > 0 ? IpSocket.IN : 0) | (other.isClosed ? IpSocket.HANG_UP : 0);
    }
    return (CAPACITY_BYTES - unread.size() >= ATOMIC_BYTES ? IpSocket.OUT : 0)
        | (other.isClosed ? IpSocket.ERROR : 0);
  }

  @Override
  byte @Nullable [] read(Task task, int length, boolean peeks) {
    if (unread.size() == 0 && !other.isClosed) {
      return null;
    }
    other.changed();
    return unread.take(length);
  }

  @Override
  int write(Task task, byte[] bytes) {
    EPIPE.failIf(other.isClosed);
    int count = Math.min(bytes.length, CAPACITY_BYTES - unread.size());
    if (count < Math.min(bytes.length, ATOMIC_BYTES)) {
      return 0;
    }
    unread.add(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
    other.changed();
    return count;
  }

  @Override
  int available() {
    return unread.size();
  }

  @Override
  byte[] status() {
    return Status.ofNameless(Status.PIPE, number);
  }

  @Override
  void close() {
    isClosed = true;
    other.changed();
  }
}
