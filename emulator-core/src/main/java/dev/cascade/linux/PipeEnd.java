package dev.cascade.linux;

import static dev.cascade.os.Errno.EPIPE;

import dev.cascade.os.net.IpSocket;
import dev.cascade.os.tcp.ByteQueue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One end of a pipe. */
final class PipeEnd extends Description {
  /** The capacity; see pipe(7). As in Linux's fs/pipe.c, writes need not fill their pages. */
  private static final int PAGES_MAX = 16;

  private static final int PAGE_BYTES = 4096;

  private static final class Page {
    int writtenBytes;
    int readBytes;
  }

  final PipeEnd other;
  private final ByteQueue unread;
  private final Deque<Page> pages;
  private boolean isClosed;

  /** Creates the end that reads, and with it the other. */
  PipeEnd(Machine machine) {
    super(machine, READ_ONLY);
    this.unread = new ByteQueue();
    this.pages = new ArrayDeque<>();
    this.other = new PipeEnd(this);
  }

  private PipeEnd(PipeEnd reader) {
    super(reader.machine, WRITE_ONLY);
    this.unread = reader.unread;
    this.pages = reader.pages;
    this.other = reader;
    this.number = reader.number;
  }

  @Override
  int events(Task task) {
    if (mayRead()) {
      return (unread.size() > 0 ? IpSocket.IN : 0) | (other.isClosed ? IpSocket.HANG_UP : 0);
    }
    return (pages.size() < PAGES_MAX ? IpSocket.OUT : 0) | (other.isClosed ? IpSocket.ERROR : 0);
  }

  @Override
  byte @Nullable [] read(Task task, int length, boolean peeks) {
    if (unread.size() == 0 && !other.isClosed) {
      return null;
    } else if (peeks) {
      return unread.peek(length);
    }
    other.changed();
    for (int left = Math.min(length, unread.size()); left > 0; ) {
      Page first = pages.element();
      int count = Math.min(left, first.writtenBytes - first.readBytes);
      first.readBytes += count;
      left -= count;
      if (first.readBytes == first.writtenBytes) {
        pages.remove();
      }
    }
    return unread.take(length);
  }

  @Override
  int write(Task task, byte[] bytes) {
    EPIPE.failIf(other.isClosed);
    int count = 0;
    Page last = pages.peekLast();
    if (last != null && last.writtenBytes + bytes.length % PAGE_BYTES <= PAGE_BYTES) {
      count = bytes.length % PAGE_BYTES;
      last.writtenBytes += count;
    }
    while (count < bytes.length && pages.size() < PAGES_MAX) {
      Page next = new Page();
      next.writtenBytes = Math.min(PAGE_BYTES, bytes.length - count);
      count += next.writtenBytes;
      pages.add(next);
    }
    if (count == 0) {
      return 0;
    }
    unread.add(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
    other.changed();
    return count;
  }

  @Override
  boolean isStream() {
    return true;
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
