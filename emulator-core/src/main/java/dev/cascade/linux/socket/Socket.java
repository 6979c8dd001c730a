package dev.cascade.linux.socket;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Status;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.net.IpSocket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A socket of any family. Its addresses are the bytes of a sockaddr. */
public abstract class Socket extends Description {
  /** Linux's somaxconn, and the size of a sockaddr_storage. */
  public static final int BACKLOG_MAX = 4096;

  // Families and types of socket(2)
  public static final int UNIX = 1;
  public static final int INTERNET = 2;
  public static final int NETLINK = 16;
  public static final int STREAM = 1;
  public static final int DATAGRAM = 2;
  public static final int RAW = 3;
  public static final int SEQUENCED = 5;

  public final int family;
  final int type;

  /** The whole length of the datagram that was read last. */
  public int lastLength;

  /** Its sender; empty if that has no name. */
  byte[] lastSender = {};

  /** The values of those options that the network stack knows nothing of. */
  final Map<SocketOption.Key, Integer> ownOptions = new LinkedHashMap<>();

  /** The directions that shutdown(2) has ended. A TCP socket leaves these to its connection. */
  boolean isInputShut;

  boolean isOutputShut;

  Socket(Machine machine, int family, int type) {
    super(machine, READ_WRITE);
    this.family = family;
    this.type = type;
  }

  public abstract void bind(Task task, byte[] address);

  public void listen(Task task, int length) {
    throw Errno.EOPNOTSUPP.failure();
  }

  boolean isListening() {
    return false;
  }

  /** Returns null if no connection waits. */
  public @Nullable Socket accept() {
    throw Errno.EOPNOTSUPP.failure();
  }

  /** Returns what a handler does. */
  public abstract long connect(Task task, byte[] address);

  /** Sends a datagram, and returns what an attempt of a wait does. */
  public long sendTo(Task task, byte[] address, byte[] bytes) {
    throw Errno.EOPNOTSUPP.failure();
  }

  /** Returns the part of a datagram that a reader has room for. */
  final byte[] cut(byte[] datagram, int length) {
    lastLength = datagram.length;
    return Arrays.copyOf(datagram, Math.min(length, datagram.length));
  }

  public void shutdown(boolean input, boolean output) {
    isInputShut |= input;
    isOutputShut |= output;
    changed();
  }

  /** The events that follow from a shutdown. */
  final int shutEvents() {
    return (isInputShut ? IpSocket.IN | IpSocket.READ_HANG_UP : 0)
        | (isInputShut && isOutputShut ? IpSocket.HANG_UP : 0);
  }

  /**
   * Whether a call that has found nothing to receive ends, in place of a wait. One that would not
   * wait still fails with EAGAIN.
   */
  public final boolean endsWait(long deadlineNanos) {
    return isInputShut && deadlineNanos != 0;
  }

  /** The bytes for which a read waits (SO_RCVLOWAT). */
  public int lowWaterBytes() {
    return isStream() ? ownOptions.getOrDefault(SocketOption.SO_RCVLOWAT, 1) : 1;
  }

  /** The answer to SIOCOUTQ. */
  public int outputBytes() {
    return 0;
  }

  public abstract byte[] localAddress();

  /** Fails without a connection. */
  public abstract byte[] remoteAddress();

  /** The address that accept(2) reports, also if the connection has broken. */
  public byte[] clientAddress() {
    return remoteAddress();
  }

  /** The sender of the bytes that were read last; empty if it has no name, and for TCP. */
  public byte[] lastSource() {
    return lastSender;
  }

  /** Returns the empty datagram without a sender that ends a wait after a shutdown. */
  public final byte[] readEnd() {
    lastSender = new byte[0];
    return cut(new byte[0], 0);
  }

  /** Returns the pending error and clears it; null if there is none. */
  @Nullable Errno takeError() {
    return null;
  }

  @Override
  public boolean isStream() {
    return type == STREAM;
  }

  @Override
  public String name() {
    return "socket:[" + number + "]";
  }

  @Override
  public final byte[] status() {
    return Status.ofNameless(Inode.Kind.SOCKET.bits, this);
  }

  @Override
  public final boolean isSocket() {
    return true;
  }
}
