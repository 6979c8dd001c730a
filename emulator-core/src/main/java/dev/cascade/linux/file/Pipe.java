package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EBUSY;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.EPIPE;

import dev.cascade.os.net.IpSocket;
import dev.cascade.os.tcp.ByteQueue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The bytes in a pipe, and its open ends. One with a name can have any number of these. */
public final class Pipe {
  /** Linux's default of fs.pipe-max-size. */
  private static final int BYTES_MAX = 1 << 20;

  private static final int PAGE_BYTES = 4096;

  private static final class Page {
    int writtenBytes;
    int readBytes;
  }

  final ByteQueue unread = new ByteQueue();
  final List<PipeEnd> ends = new ArrayList<>();

  /** The ends that it has ever had. */
  long readers;

  long writers;

  private final Deque<Page> pages = new ArrayDeque<>();

  /** The capacity; see pipe(7). As in Linux's fs/pipe.c, writes need not fill their pages. */
  private int pagesMax = 16;

  boolean hasReader() {
    return ends.stream().anyMatch(PipeEnd::mayRead);
  }

  boolean hasWriter() {
    return ends.stream().anyMatch(PipeEnd::mayWrite);
  }

  boolean hasRoom() {
    return pages.size() < pagesMax;
  }

  public int capacityBytes() {
    return pagesMax * PAGE_BYTES;
  }

  /** Rounds up to a power of two. */
  public void resize(long bytes) {
    EINVAL.failIf(bytes > 1L << 31);
    EPERM.failIf(bytes > BYTES_MAX);
    int wanted = Integer.highestOneBit(2 * Math.max((int) bytes, PAGE_BYTES) - 1) / PAGE_BYTES;
    EBUSY.failIf(wanted < pages.size());
    pagesMax = wanted;
    ends.stream().filter(PipeEnd::mayWrite).forEach(PipeEnd::changed);
  }

  byte[] take(int length) {
    boolean wasFull = !hasRoom();
    for (int left = Math.min(length, unread.size()); left > 0; ) {
      Page first = pages.element();
      int count = Math.min(left, first.writtenBytes - first.readBytes);
      first.readBytes += count;
      left -= count;
      if (first.readBytes == first.writtenBytes) {
        pages.remove();
      }
    }
    if (wasFull && hasRoom()) {
      ends.stream().filter(PipeEnd::mayWrite).forEach(end -> end.changed(IpSocket.OUT));
    }
    return unread.take(length);
  }

  /** Returns the number of bytes that it has taken. */
  int add(byte[] bytes) {
    EPIPE.failIf(!hasReader());
    int count = 0;
    Page last = pages.peekLast();
    if (last != null && last.writtenBytes + bytes.length % PAGE_BYTES <= PAGE_BYTES) {
      count = bytes.length % PAGE_BYTES;
      last.writtenBytes += count;
    }
    while (count < bytes.length && hasRoom()) {
      Page next = new Page();
      next.writtenBytes = Math.min(PAGE_BYTES, bytes.length - count);
      count += next.writtenBytes;
      pages.add(next);
    }
    if (count > 0) {
      unread.add(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
      ends.stream().filter(PipeEnd::mayRead).forEach(end -> end.changed(IpSocket.IN));
    }
    return count;
  }
}
