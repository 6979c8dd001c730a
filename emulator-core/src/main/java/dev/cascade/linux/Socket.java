package dev.cascade.linux;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import org.jspecify.annotations.Nullable;

/** A socket of any family. Its addresses are the bytes of a sockaddr. */
abstract class Socket extends Description {
  // Families and types of socket(2)
  static final int UNIX = 1;
  static final int INTERNET = 2;
  static final int STREAM = 1;
  static final int DATAGRAM = 2;

  final int family;
  final int type;

  /** Whether the last read has dropped the end of a datagram. */
  boolean wasCut;

  /** The option IP_RECVERR. */
  boolean queuesErrors;

  Socket(Machine machine, int family, int type) {
    super(machine, READ_WRITE);
    this.family = family;
    this.type = type;
  }

  abstract void bind(Task task, byte[] address);

  abstract void listen(int length);

  /** Returns null if no connection waits. */
  abstract @Nullable Socket accept();

  /** Returns what a handler does. */
  abstract long connect(Task task, byte[] address);

  abstract void shutdown(boolean input, boolean output);

  abstract byte[] localAddress();

  /** Fails without a connection. */
  abstract byte[] remoteAddress();

  /** The address that accept(2) reports, also if the connection has broken. */
  byte[] clientAddress() {
    return remoteAddress();
  }

  /** The sender of the bytes that were read last; empty for a stream. */
  byte[] lastSource() {
    return new byte[0];
  }

  /** Returns the pending error and clears it; null if there is none. */
  abstract @Nullable Errno takeError();

  @Override
  boolean isStream() {
    return type == STREAM;
  }

  @Override
  final byte[] status() {
    return Status.ofNameless(Inode.Kind.SOCKET.bits, number);
  }
}
