package dev.cascade.jvm.net;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.os.Errno;
import dev.cascade.os.net.OpenSockets;
import dev.cascade.os.net.TcpSocket;
import dev.cascade.os.tcp.Socket;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.net.ConnectException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A TCP socket with the JDK's results, exceptions and waits. */
final class TcpDescriptor extends SocketDescriptor<TcpSocket> {
  private static final MethodHandle RESET =
      Internals.method("sun/net/ConnectionResetException", "<init>", String.class);

  TcpDescriptor() {
    super(OpenSockets::openTcp);
  }

  /** The JDK treats an error as a hang-up, and both as ready for everything. */
  @Override
  int events() {
    int events = socket.events();
    return (events & HANG_UP) == 0 ? events & (IN | OUT) : IN | OUT | HANG_UP;
  }

  /** Whether its connect has succeeded; throws if it has failed. */
  boolean finishConnect() throws IOException {
    return NetCalls.call(
        socket::finishConnect,
        errno ->
            errno == Errno.ENOTCONN
                ? NetCalls.exceptionOf(errno)
                : new ConnectException(textOf(errno)));
  }

  @Override
  public int read(@Nullable Object base, long offset, int length) throws IOException {
    if (isClosing) {
      return idle(END);
    }
    boolean hasBytes = socket.available() > 0;
    byte[] bytes =
        NetCalls.<byte @Nullable []>call(() -> socket.read(length), TcpDescriptor::readException);
    if (bytes == null) {
      return idle(UNAVAILABLE);
    }
    return hasBytes ? store(bytes, base, offset) : idle(END);
  }

  @Override
  int writeSome(@Nullable Object base, long offset, int length) throws IOException {
    if (isClosing) {
      throw streamException(Objects.requireNonNullElse(socket.takeError(), Errno.EPIPE));
    }
    byte[] bytes = load(base, offset, Math.min(length, socket.roomBytes()));
    int count = NetCalls.call(() -> socket.write(bytes, false), TcpDescriptor::streamException);
    if (count == 0) {
      return idle(UNAVAILABLE);
    }
    // A thread that reads its own bytes would never wait.
    return socket.findConnection().filter(Socket::isDirect).isPresent() ? idle(count) : count;
  }

  private static IOException readException(Errno errno) {
    return errno == Errno.ECONNRESET
        ? (IOException) Internals.call(RESET, "Connection reset")
        : streamException(errno);
  }

  private static IOException streamException(Errno errno) {
    return errno == Errno.ENOTCONN ? NetCalls.exceptionOf(errno) : new IOException(textOf(errno));
  }

  private static String textOf(Errno errno) {
    return errno == Errno.ECONNABORTED ? "Socket closed" : errno.text;
  }

  @Override
  public void close() {
    super.close();
    if (socket.lingerNanos() > 0) {
      GuestThread thread = GuestThread.current();
      long end = thread.deadlineAfter(socket.lingerNanos());
      socket.onChange(_ -> thread.wake());
      boolean hasTime = true;
      while (hasTime && socket.isLingering()) {
        hasTime = thread.await(end, Thread.State.RUNNABLE);
      }
      socket.onChange(_ -> {});
    }
  }
}
