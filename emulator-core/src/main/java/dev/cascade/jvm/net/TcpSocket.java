package dev.cascade.jvm.net;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.ConnectionState.Phase;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Threads;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.os.decode.Conversation;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Keepalive;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.net.BindException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A program's TCP socket, with the results and errors of Linux. */
final class TcpSocket extends IpSocket {
  private static final MethodHandle RESET =
      Internals.method("sun/net/ConnectionResetException", "<init>", String.class);

  private final Conversation conversation;
  private @Nullable Socket connection;
  private @Nullable Backlog backlog;

  /** Cancels the timeout of a connect, and afterwards the keepalive probes. */
  private Runnable cancelTimer = () -> {};

  private Phase lastUse = Phase.UNUSED;
  private long lastUseNanos;
  private long lastUserId;
  private boolean isServer;
  private boolean isConnecting;
  private boolean isInputShut;
  private boolean isErrorReported;

  TcpSocket(HostNetwork network, ProcessSockets process) {
    super(network, process);
    this.conversation = new Conversation(process.decoders);
  }

  @Override
  void bind(IpPort wanted) throws BindException {
    network.tcpPorts.bind(this, wanted);
  }

  void listen(int length) throws BindException {
    network.tcpPorts.requireFree(this, local);
    backlog = new Backlog(this, length);
  }

  @Override
  boolean isListening() {
    return backlog != null;
  }

  Backlog backlog() {
    return Objects.requireNonNull(backlog);
  }

  /** Returns null if no connection waits. Without a free descriptor, that stays in the backlog. */
  @Nullable TcpSocket accept(FileDescriptor descriptor) throws IOException {
    if (backlog == null || isClosing || backlog.isEmpty()) {
      return null;
    }
    TcpSocket accepted = new TcpSocket(network, process);
    Descriptors.setNumber(descriptor, accepted.register());
    Backlog.Connection next = backlog.take();
    accepted.options.putAll(options);
    accepted.isServer = true;
    accepted.remote = next.from();
    network.tcpPorts.add(accepted, next.to());
    GuestThread.current().systemRun(() -> accepted.attach(next.socket()));
    return accepted;
  }

  @Override
  int connect(IpPort target) throws IOException {
    Address model = network.modelAt(target.ip());
    Address peer = model == null ? network.route(target.ip()) : model;
    if (peer == null) {
      throw new NoRouteToHostException("No route to host");
    }
    remote = target;
    local = sourceFor(target);
    isConnecting = true;
    GuestThread.current()
        .systemRun(
            () -> {
              Socket socket =
                  model == null
                      ? network.tcp.connect(peer, local, remote)
                      : network.connectToModel(model);
              attach(socket);
              cancelTimer =
                  network.tcp.afterJiffies(
                          Socket.CONNECT_NANOS, () -> socket.fail(Socket.Failure.TIMED_OUT))
                      ::cancel;
            });
    return UNAVAILABLE;
  }

  private void attach(Socket socket) {
    connection = socket;
    noteUse(Phase.UNUSED);
    socket.labelFin(this::finLabel);
    configure();
    socket.onChange(
        () -> {
          if (isConnecting) {
            isConnecting = false;
            configure();
          }
          changed();
        });
  }

  private void noteUse(Phase use) {
    lastUse = use;
    lastUseNanos = process.env.monotonicNanos();
    lastUserId = Threads.idOf(GuestThread.current().thread());
  }

  /** Returns nothing for a listener, and for a connection that has broken. */
  Optional<ConnectionState> state() {
    return Optional.ofNullable(connection)
        .filter(socket -> socket.error() == null)
        .map(
            socket ->
                new ConnectionState(
                    process.env.host().name(),
                    local.port(),
                    socket.peer().host(),
                    remote.port(),
                    isServer,
                    phaseOf(socket),
                    lastUseNanos,
                    lastUserId,
                    socket.retransmission()));
  }

  private Phase phaseOf(Socket socket) {
    if (isConnecting) {
      return Phase.CONNECTING;
    } else if (socket.isFull()) {
      return Phase.FULL;
    }
    return socket.unreadBytes() > 0 || socket.hasGotFin() ? Phase.RECEIVED : lastUse;
  }

  /** Whether its connect has succeeded; throws if it has failed. */
  boolean finishConnect() throws SocketException {
    return connection().finishConnect();
  }

  boolean hasTimedOut() throws SocketException {
    return connection().error() == Socket.Failure.TIMED_OUT;
  }

  private Socket connection() throws SocketException {
    if (connection == null) {
      throw new SocketException("Transport endpoint is not connected");
    }
    return connection;
  }

  @Override
  void configure() {
    Socket socket = connection;
    if (socket != null) {
      sizeBuffers(socket);
      if (!isConnecting) {
        keepAlive(socket);
      }
      changed();
    }
  }

  void sizeBuffers(Socket socket) {
    socket.setBuffers(bufferBytes(Option.SO_SNDBUF), bufferBytes(Option.SO_RCVBUF));
  }

  /** Linux doubles a size that is set, and otherwise lets the buffer grow. */
  private int bufferBytes(Option option) {
    return options.containsKey(option) ? 2 * get(option) : Socket.BUFFER_BYTES;
  }

  private void keepAlive(Socket socket) {
    cancelTimer.run();
    if (isOn(Option.SO_KEEPALIVE)) {
      cancelTimer =
          Keepalive.start(
              network.tcp,
              socket,
              new Keepalive.Times(
                  get(Option.TCP_KEEPIDLE),
                  get(Option.TCP_KEEPINTERVAL),
                  get(Option.TCP_KEEPCOUNT)));
    }
  }

  @Override
  int events() {
    if (backlog != null) {
      return backlog.isEmpty() ? 0 : IN;
    } else if (connection == null || connection.error() != null) {
      return IN | OUT | HANG_UP;
    }
    boolean isAtEnd = isInputShut || connection.hasGotFin();
    return (isAtEnd || connection.unreadBytes() > 0 ? IN : 0)
        | (connection.isConnected() && (connection.hasSentFin() || !connection.isFull()) ? OUT : 0)
        | (isAtEnd && connection.hasSentFin() ? HANG_UP : 0);
  }

  int available() {
    return connection == null ? 0 : connection.unreadBytes();
  }

  /** Linux reports an error once, and a reset after a FIN only as a broken pipe. */
  private Socket.@Nullable Failure takeError(Socket socket) {
    Socket.Failure failure = isErrorReported ? null : socket.error();
    isErrorReported |= failure != null;
    return failure == Socket.Failure.RESET && socket.hasGotFin() ? null : failure;
  }

  @Override
  public int read(@Nullable Object base, long offset, int length) throws IOException {
    Socket socket = connection();
    if (socket.unreadBytes() > 0 && !isClosing) {
      return store(GuestThread.current().systemCall(() -> receive(socket, length)), base, offset);
    } else if (isClosing || isInputShut || socket.hasGotFin()) {
      return idle(END);
    }
    Socket.Failure failure = takeError(socket);
    if (failure == Socket.Failure.RESET) {
      throw (IOException) Internals.call(RESET, failure.message());
    } else if (failure != null) {
      throw new IOException(failure.message());
    }
    return idle(socket.error() == null ? UNAVAILABLE : END);
  }

  private byte[] receive(Socket socket, int length) {
    byte[] bytes = socket.read(length);
    noteUse(Phase.RECEIVED);
    var unused = conversation.next(bytes, isServer);
    return bytes;
  }

  @Override
  int writeSome(@Nullable Object base, long offset, int length) throws IOException {
    Socket socket = connection();
    Socket.Failure failure = takeError(socket);
    if (failure != null) {
      throw new IOException(
          failure == Socket.Failure.RESET ? "Connection reset by peer" : failure.message());
    } else if (isClosing || socket.error() != null || socket.hasSentFin()) {
      throw new IOException("Broken pipe");
    }
    int count = Math.min(length, socket.roomBytes());
    if (count == 0) {
      return idle(UNAVAILABLE);
    }
    GuestThread.current().systemRun(() -> send(socket, load(base, offset, count)));
    return count;
  }

  private void send(Socket socket, String bytes) {
    noteUse(Phase.SENT);
    if (!isServer) {
      process.noteRequest(socket.peer().host(), remote.port());
    }
    int length = bytes.length();
    Label name = conversation.next(bytes.getBytes(StandardCharsets.ISO_8859_1), !isServer);
    Label whole = label(name, length, true);
    if (HostKernel.handOver(
        process.env, socket.peer(), socket.segment(Packet.Part.DATA, bytes, whole))) {
      socket.send(
          bytes,
          process.random,
          (count, isLast) -> count == length ? whole : label(name, count, isLast));
    }
  }

  private Label label(@Nullable Label name, int length, boolean endsWrite) {
    if (name == null) {
      return label(length, isServer, serverPort());
    }
    return endsWrite ? name : name.part();
  }

  private Label finLabel() {
    String text = (isServer ? "close from :" : "close to :") + serverPort();
    return conversation.isDecoded()
        ? Label.decoded("close", text, Caption.Role.ROUTINE)
        : new Label(":" + serverPort() + "/close", text, Caption.Role.DRAWN);
  }

  private int serverPort() {
    return (isServer ? local : remote).port();
  }

  void shutdown(boolean input, boolean output) {
    if (connection != null && connection.isConnected()) {
      isInputShut |= input;
      if (output) {
        GuestThread.current().systemRun(connection::shutdownOutput);
      }
      changed();
    }
  }

  @Override
  public void close() {
    super.close();
    Socket socket = connection;
    if (socket != null && get(Option.SO_LINGER) > 0) {
      GuestThread thread = GuestThread.current();
      long end = thread.deadlineAfter(TimeUnit.SECONDS.toNanos(get(Option.SO_LINGER)));
      socket.onChange(thread::wake);
      boolean hasTime = true;
      while (hasTime && !socket.isFlushed() && socket.error() == null) {
        hasTime = thread.await(end, Thread.State.RUNNABLE);
      }
      socket.onChange(() -> {});
    }
  }

  @Override
  void release() {
    network.tcpPorts.remove(this);
    cancelTimer.run();
    if (backlog != null) {
      backlog.close();
    } else if (connection != null && connection.release(get(Option.SO_LINGER) == 0)) {
      connection.onPortFree(network.tcpPorts.hold(this));
    }
  }
}
