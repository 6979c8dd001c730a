package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EAFNOSUPPORT;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOTCONN;
import static dev.cascade.os.Errno.EOPNOTSUPP;

import dev.cascade.linux.kernel.Epoll;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.net.TcpSocket;
import dev.cascade.os.net.UdpSocket;
import dev.cascade.os.tcp.IpPort;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A socket of TCP or UDP, on the network stack that JVM programs use too. */
public final class InternetSocket extends Socket {
  private static final int ADDRESS_BYTES = 16;

  final IpSocket socket;

  /** The destination address of the datagram that was read last. */
  IpPort lastTarget = IpPort.UNBOUND;

  /** The source that the present call has chosen for its datagram, if any. */
  public int outgoingIp = IpPort.ANY;

  /** Whether the present call has MSG_MORE. */
  public boolean hasMore;

  /** Whether no connect has yet reported the outcome of an earlier one. */
  private boolean isConnecting;

  public InternetSocket(Machine machine, int type) {
    super(machine, INTERNET, type);
    this.socket = machine.host.openSocket(type == STREAM);
    socket.onChange(this::changed);
  }

  private static IpPort parse(byte[] address) {
    EINVAL.failIf(address.length < ADDRESS_BYTES);
    EAFNOSUPPORT.failIf(address[0] != INTERNET);
    ByteBuffer fields = ByteBuffer.wrap(address);
    return new IpPort(fields.getInt(4), fields.getChar(2));
  }

  static byte[] bytesOf(IpPort address) {
    return ByteBuffer.allocate(ADDRESS_BYTES)
        .put(0, (byte) INTERNET)
        .putChar(2, (char) address.port())
        .putInt(4, address.ip())
        .array();
  }

  private TcpSocket tcp() {
    if (socket instanceof TcpSocket stream) {
      return stream;
    }
    throw EOPNOTSUPP.failure();
  }

  @Override
  public void bind(Task task, byte[] address) {
    socket.bind(parse(address));
  }

  @Override
  public void listen(Task task, int length) {
    tcp().listen(length);
  }

  @Override
  boolean isListening() {
    return socket instanceof TcpSocket stream && stream.isListening();
  }

  @Override
  public @Nullable Socket accept() {
    EINVAL.failIf(!tcp().isListening());
    if (!tcp().canAccept()) {
      return null;
    }
    InternetSocket accepted = new InternetSocket(machine, STREAM);
    tcp().accept(accepted.tcp());
    accepted.ownOptions.putAll(ownOptions);
    accepted.readTimeoutNanos = readTimeoutNanos;
    accepted.writeTimeoutNanos = writeTimeoutNanos;
    return accepted;
  }

  @Override
  public long connect(Task task, byte[] address) {
    if (address.length > 0 && address[0] == 0) {
      isConnecting = false;
      socket.disconnect();
      return 0;
    }
    Errno ifPending = isConnecting ? Errno.EALREADY : Errno.EINPROGRESS;
    if (!isConnecting && socket.connect(parse(address))) {
      return 0;
    }
    isConnecting = true;
    return machine.await(
        task,
        new Wait(
            this::finishConnect,
            machine.deadlineOf(this, 0, writeTimeoutNanos),
            () -> -ifPending.number,
            () -> machine.signals.interrupt(task)));
  }

  private long finishConnect() {
    if ((socket.events() & (IpSocket.OUT | Epoll.ALWAYS)) == 0) {
      return Wait.GOES_ON;
    }
    isConnecting = false;
    if (tcp().isConnected()) {
      return 0;
    }
    Errno error = Objects.requireNonNullElse(socket.takeError(), Errno.ECONNABORTED);
    socket.disconnect();
    return -error.number;
  }

  @Override
  public int events(Task task) {
    return socket.events() | shutEvents();
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    if (!(socket instanceof UdpSocket udp)) {
      byte[] bytes = peeks || length == 0 ? tcp().peek(length) : tcp().read(length);
      machine.receivedBytes += peeks || bytes == null ? 0 : bytes.length;
      return bytes;
    }
    UdpSocket.Received next = peeks ? udp.peek() : udp.read();
    if (next == null) {
      return null;
    }
    machine.receivedBytes += peeks ? 0 : next.bytes().length;
    lastSender = bytesOf(next.source());
    lastTarget = next.target();
    return cut(next.bytes(), length);
  }

  @Override
  public int write(Task task, byte[] bytes) {
    if (socket instanceof UdpSocket udp) {
      Errno.EDESTADDRREQ.failIf(udp.remote().equals(IpPort.UNBOUND));
      return sendDatagram(udp.remote(), bytes);
    }
    return sent(tcp().write(bytes, hasMore));
  }

  private int sent(int count) {
    machine.sentBytes += count;
    return count;
  }

  @Override
  public long sendTo(Task task, byte[] address, byte[] bytes) {
    UnsupportedCall.refuseIf(
        ownOptions.getOrDefault(SocketOption.RECEIVE_ERRORS, 0) != 0 && socket.remote().port() == 0,
        "IP_RECVERR without a connect");
    return sendDatagram(parse(address), bytes);
  }

  private int sendDatagram(IpPort target, byte[] bytes) {
    Errno.EPIPE.failIf(isOutputShut);
    ((UdpSocket) socket).send(outgoingIp, target, bytes);
    return sent(bytes.length);
  }

  @Override
  public void shutdown(boolean input, boolean output) {
    if (socket instanceof TcpSocket stream) {
      isConnecting &= !stream.isConnecting() && !stream.isConnected();
      ENOTCONN.failIf(!stream.shutdown(input, output));
    } else { // the shutdown has its effect in spite of the error
      super.shutdown(input, output);
      ENOTCONN.failIf(socket.remote().port() == 0);
    }
  }

  @Override
  public int lowWaterBytes() {
    return socket instanceof TcpSocket stream ? stream.lowWaterBytes() : 1;
  }

  @Override
  public int outputBytes() {
    EINVAL.failIf(isListening());
    return socket instanceof TcpSocket stream
        ? stream.findConnection().map(one -> (int) one.output.unconfirmedBytes()).orElse(0)
        : 0;
  }

  @Override
  public int available() {
    return socket.available();
  }

  @Override
  public byte[] localAddress() {
    return bytesOf(socket.local());
  }

  @Override
  public byte[] remoteAddress() {
    ENOTCONN.failIf(type == STREAM ? !tcp().isConnected() : socket.remote().port() == 0);
    return clientAddress();
  }

  @Override
  public byte[] clientAddress() {
    return bytesOf(socket.remote());
  }

  @Override
  @Nullable Errno takeError() {
    return socket.takeError();
  }

  @Override
  public void close() {
    if (!machine.isEnding) {
      socket.close();
    }
  }

  @Override
  public long lingerNanos() {
    return socket instanceof TcpSocket stream ? stream.lingerNanos() : 0;
  }

  @Override
  public boolean isLingering() {
    return socket instanceof TcpSocket stream && stream.isLingering();
  }
}
