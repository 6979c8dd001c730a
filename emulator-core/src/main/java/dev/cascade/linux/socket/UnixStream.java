package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.ECONNREFUSED;
import static dev.cascade.os.Errno.ECONNRESET;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EISCONN;
import static dev.cascade.os.Errno.ENOTCONN;
import static dev.cascade.os.Errno.EPIPE;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.tcp.ByteQueue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A Unix socket of the type SOCK_STREAM or SOCK_SEQPACKET. */
public final class UnixStream extends UnixSocket {
  /** The most that one sk_buff takes, with pages of 4 KiB (unix_stream_sendmsg). */
  private static final int PART_BYTES_MAX = 36_544;

  /** A packet, or the part of a stream that has descriptors, by its places among all bytes. */
  private record Part(long start, long end, Rights rights) {}

  private final ByteQueue unread = new ByteQueue();
  private final Deque<Part> parts = new ArrayDeque<>();
  private long readBytes;
  private @Nullable Deque<UnixStream> backlog;
  private int backlogLength;
  private @Nullable UnixStream peer;
  private boolean isReset;

  public UnixStream(Disk disk, int type, Map<Object, UnixSocket> names) {
    super(disk, type, names);
  }

  @Override
  public UnixStream pair() {
    UnixStream other = new UnixStream(disk, type, names);
    other.peer = this;
    peer = other;
    return other;
  }

  @Override
  public void listen(Task task, int length) {
    EINVAL.failIf(peer != null || !isBound());
    backlog = backlog == null ? new ArrayDeque<>() : backlog;
    backlogLength = length;
    peerIdentity = Identity.of(task);
  }

  @Override
  boolean isListening() {
    return backlog != null;
  }

  @Override
  public boolean holdsRights() {
    return parts.stream().anyMatch(one -> !one.rights.isEmpty())
        || (backlog != null && backlog.stream().anyMatch(UnixStream::holdsRights));
  }

  @Override
  public @Nullable Socket accept() {
    if (backlog == null) {
      throw EINVAL.failure();
    } else if (!backlog.isEmpty()) {
      machine.changed(); // for a connect that waits
    }
    return backlog.poll();
  }

  @Override
  public long connect(Task task, byte[] target) {
    EISCONN.failIf(peer != null);
    Object key = keyOf(task, target);
    EINVAL.failIf(backlog != null);
    return machine.awaitDescriptor(
        task,
        () -> join(task, (UnixStream) named(key)),
        machine.deadlineOf(this, 0, writeTimeoutNanos),
        () -> 0);
  }

  private long join(Task task, UnixStream listener) {
    if (listener.backlog == null || listener.isInputShut) {
      throw ECONNREFUSED.failure();
    } else if (listener.backlog.size() > listener.backlogLength) {
      return Wait.GOES_ON;
    }
    UnixStream accepted = pair();
    accepted.address = listener.address;
    accepted.peerIdentity = Identity.of(task);
    peerIdentity = listener.peerIdentity;
    listener.backlog.add(accepted);
    listener.changed(IpSocket.IN);
    return 0;
  }

  private UnixStream peer() {
    if (peer == null) {
      throw ENOTCONN.failure();
    }
    return peer;
  }

  @Override
  public int events(Task task) {
    if (backlog != null) {
      return shutEvents() | (backlog.isEmpty() ? 0 : IpSocket.IN);
    } else if (peer == null) {
      return IpSocket.OUT | IpSocket.HANG_UP;
    }
    return (unread.size() > 0 ? IpSocket.IN : 0)
        | shutEvents()
        | (isOutputShut || isWritable() ? IpSocket.OUT : 0)
        | (isReset ? IpSocket.ERROR : 0);
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    (isStream() ? EINVAL : ENOTCONN).failIf(peer == null);
    if (unread.size() == 0 || !isStream()) {
      ECONNRESET.failIf(takeError() != null);
    }
    if (unread.size() == 0) {
      lastLength = 0;
      return isInputShut ? new byte[0] : null;
    }
    int writes = unread.additions();
    boolean wasWritable = peer().isWritable();
    Part next = parts.peek();
    long ahead = next == null ? length : next.end - readBytes;
    int count = (int) (isStream() ? Math.min(length, ahead) : ahead);
    byte[] bytes = peeks ? unread.peek(count) : unread.take(count);
    readBytes += peeks ? 0 : bytes.length;
    // A read of no bytes takes the descriptors of the next byte too.
    if (next != null && !peeks && readBytes + (length == 0 ? 1 : 0) > next.start) {
      arrived = parts.remove().rights;
    }
    if (peer().isWritable() && (!wasWritable || unread.additions() < writes)) {
      peer().changed(IpSocket.OUT);
    }
    return isStream() ? bytes : cut(bytes, length);
  }

  /** A writer is woken only when three quarters of its buffer are free (unix_writable). */
  private boolean isWritable() {
    return 4L * roomBytes(peer()) >= 3L * capacityBytes();
  }

  private int roomBytes(UnixStream receiver) {
    return capacityBytes() - receiver.unread.size() - receiver.parts.size() * OVERHEAD_BYTES;
  }

  @Override
  public int write(Task task, byte[] bytes) {
    UnixStream other = peer();
    UnsupportedCall.refuseIf(
        !isStream() && (bytes.length == 0 || isOutputShut),
        "an empty packet, or one after the end");
    EPIPE.failIf(isOutputShut);
    Errno.EMSGSIZE.failIf(!isStream() && bytes.length > capacityBytes() - RESERVE_BYTES);
    int room = roomBytes(other);
    if (room <= 0 || bytes.length == 0) {
      return 0;
    }
    int count = isStream() ? Math.min(bytes.length, room) : bytes.length;
    if (!isStream() || !outgoing.isEmpty()) {
      long start = other.readBytes + other.unread.size();
      int size = isStream() ? Math.min(count, PART_BYTES_MAX) : count;
      other.parts.add(new Part(start, start + size, takeOutgoing(other)));
    }
    other.unread.add(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
    other.changed(IpSocket.IN);
    return count;
  }

  /** Linux ignores the address of a packet. */
  @Override
  public long sendTo(Task task, byte[] target, byte[] bytes) {
    return write(task, bytes) == 0 ? Wait.GOES_ON : bytes.length;
  }

  @Override
  public byte[] lastSource() {
    return peer().isBound() ? peer().address : super.lastSource();
  }

  @Override
  public void shutdown(boolean input, boolean output) {
    super.shutdown(input, output);
    if (peer != null) {
      peer.isInputShut |= output;
      peer.isOutputShut |= input;
      peer.changed();
    }
  }

  @Override
  public int available() {
    return unread.size();
  }

  @Override
  public int outputBytes() {
    return peer == null ? 0 : peer.unread.size() + peer.unread.additions() * OVERHEAD_BYTES;
  }

  @Override
  public byte[] remoteAddress() {
    return peer().address;
  }

  @Override
  @Nullable Errno takeError() {
    Errno error = isReset ? Errno.ECONNRESET : null;
    isReset = false;
    return error;
  }

  @Override
  public void close() {
    super.close();
    if (peer != null) {
      peer.isReset |= unread.size() > 0;
    }
    if (backlog != null) {
      for (UnixStream waiting : backlog) {
        waiting.peer().isReset = true;
        waiting.close();
      }
    }
    var unused = unread.take(unread.size());
    while (!parts.isEmpty()) {
      parts.remove().rights.release();
    }
    shutdown(true, true);
  }

  @Override
  public boolean takesAsynchronous() {
    return true;
  }
}
