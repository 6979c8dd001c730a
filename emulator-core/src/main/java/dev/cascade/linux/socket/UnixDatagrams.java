package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.ECONNREFUSED;
import static dev.cascade.os.Errno.EMSGSIZE;
import static dev.cascade.os.Errno.ENOTCONN;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.EPIPE;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.os.net.IpSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A Unix socket of the type SOCK_DGRAM, as for syslog and sd_notify. */
public final class UnixDatagrams extends UnixSocket {
  /** Linux's max_dgram_qlen, as systemd sets it. One more fits. */
  private static final int QUEUE_LENGTH = 512;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Datagram(UnixDatagrams sender, byte[] bytes, Rights rights) {}

  private final Deque<Datagram> unread = new ArrayDeque<>();
  private @Nullable UnixDatagrams peer;

  /** The sockets that have connected to it, and may wait for room in its queue. */
  private final Set<UnixDatagrams> clients = new LinkedHashSet<>();

  /** Its datagrams take its own buffer until they are read. */
  private int sentBytes;

  private boolean isClosed;

  public UnixDatagrams(Disk disk, Map<Object, UnixSocket> names) {
    super(disk, DATAGRAM, names);
  }

  @Override
  public UnixDatagrams pair() {
    UnixDatagrams other = new UnixDatagrams(disk, names);
    other.peer = this;
    peer = other;
    return other;
  }

  @Override
  public boolean holdsRights() {
    return unread.stream().anyMatch(one -> !one.rights.isEmpty());
  }

  private UnixDatagrams receiver(Object key) {
    UnixDatagrams found = (UnixDatagrams) named(key);
    requireAdmission(found);
    return found;
  }

  private void requireAdmission(UnixDatagrams receiver) {
    EPERM.failIf(receiver.peer != null && !equals(receiver.peer));
  }

  @Override
  public long connect(Task task, byte[] target) {
    UnsupportedCall.refuseIf(peer != null, "a second connect of a Unix socket for datagrams");
    peer = receiver(keyOf(task, target));
    peer.clients.add(this);
    return 0;
  }

  private boolean isFullFor(UnixDatagrams sender) {
    return unread.size() > QUEUE_LENGTH && !sender.equals(peer);
  }

  @Override
  public int events(Task task) {
    boolean isWritable =
        4 * sentBytes <= capacityBytes() && (peer == null || !peer.isFullFor(this));
    return shutEvents() | (unread.isEmpty() ? 0 : IpSocket.IN) | (isWritable ? IpSocket.OUT : 0);
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    Datagram next = unread.peek();
    if (next == null) {
      return null;
    } else if (!peeks) {
      arrived = takeFirst();
    }
    lastSender = next.sender.isBound() ? next.sender.address : new byte[0];
    return cut(next.bytes, length);
  }

  private Rights takeFirst() {
    Datagram first = unread.remove();
    if (unread.size() == QUEUE_LENGTH) {
      clients.forEach(client -> client.changed(IpSocket.OUT));
    }
    first.sender.sentBytes -= OVERHEAD_BYTES + first.bytes.length;
    first.sender.changed(IpSocket.OUT);
    return first.rights;
  }

  @Override
  public int write(Task task, byte[] bytes) {
    UnixDatagrams receiver = peer();
    EMSGSIZE.failIf(bytes.length > capacityBytes() - RESERVE_BYTES);
    if (receiver.isClosed) { // Linux ends the connection, and drops what has come over it
      peer = null;
      dropAll();
      throw ECONNREFUSED.failure();
    }
    requireAdmission(receiver);
    boolean isSent = offer(receiver, bytes);
    UnsupportedCall.refuseIf(!isSent && bytes.length == 0, "an empty datagram that must wait");
    return isSent ? bytes.length : 0;
  }

  @Override
  public long sendTo(Task task, byte[] target, byte[] bytes) {
    EMSGSIZE.failIf(bytes.length > capacityBytes() - RESERVE_BYTES);
    return offer(receiver(keyOf(task, target)), bytes) ? bytes.length : Wait.GOES_ON;
  }

  private boolean offer(UnixDatagrams receiver, byte[] bytes) {
    EPIPE.failIf(isOutputShut || receiver.isInputShut);
    if (sentBytes >= capacityBytes() || receiver.isFullFor(this)) {
      return false;
    }
    sentBytes += OVERHEAD_BYTES + bytes.length;
    receiver.unread.add(new Datagram(this, bytes, takeOutgoing(receiver)));
    receiver.changed(IpSocket.IN);
    return true;
  }

  private UnixDatagrams peer() {
    if (peer == null) {
      throw ENOTCONN.failure();
    }
    return peer;
  }

  @Override
  public int available() {
    return unread.isEmpty() ? 0 : unread.element().bytes.length;
  }

  @Override
  public int outputBytes() {
    return sentBytes;
  }

  @Override
  public byte[] remoteAddress() {
    return peer().address;
  }

  private void dropAll() {
    while (!unread.isEmpty()) {
      takeFirst().release();
    }
  }

  @Override
  public void close() {
    super.close();
    isClosed = true;
    if (peer != null) {
      peer.clients.remove(this);
    }
    dropAll();
  }
}
