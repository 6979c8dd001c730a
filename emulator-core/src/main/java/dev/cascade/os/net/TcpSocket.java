package dev.cascade.os.net;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.LowLevel;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.ConnectionState.Phase;
import dev.cascade.engine.story.ReceivedCalls;
import dev.cascade.node.Caption;
import dev.cascade.os.Errno;
import dev.cascade.os.decode.Conversation;
import dev.cascade.os.decode.Passage;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Keepalive;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A program's TCP socket, with the results and errors of Linux. */
public final class TcpSocket extends IpSocket {
  private static final byte[] END = {};

  /** Linux's TCP_TIMEOUT_INIT. No user timeout ends a connect before that. */
  private static final long FIRST_SYN_NANOS = 1_000_000_000;

  /** The seconds after which Linux 6.12 gives up a connect, for a TCP_SYNCNT of 1 to 6. */
  private static final List<Integer> CONNECT_SECONDS = List.of(3, 7, 19, 35, 67, 131);

  /** As in Linux 7.3, a socket that has connected can never listen, and the other way round. */
  private enum Role {
    UNDECIDED,
    CONNECTS,
    LISTENS
  }

  private Role role = Role.UNDECIDED;
  private Conversation conversation;
  private @Nullable Socket connection;
  private @Nullable Backlog backlog;

  /** Cancels the timeout of a connect, and afterwards the keepalive probes. */
  private Runnable cancelTimer = () -> {};

  private Phase lastUse = Phase.UNUSED;
  private long lastUseNanos;
  private long lastUserId;
  private boolean isServer;
  private boolean isConnecting;
  private boolean isErrorReported;

  /** Whether both FINs have freed a port that the kernel chose, or left it to TIME_WAIT. */
  private boolean hasLeftPort;

  /** Whether a disconnect has ended a connection, and no call has reported that. */
  private boolean isAborted;

  /** Of a client's HTTP requests: those that it has not ended, plus those without a status. */
  private int httpDebts;

  /** Whether its last write has announced more (MSG_MORE). */
  private boolean expectsMore;

  /** Whether its last read has ended inside a message. */
  private boolean hasReadPart;

  TcpSocket(NetworkNamespace namespace, OpenSockets process) {
    super(namespace, process);
    this.conversation = new Conversation(process.decoders);
  }

  @Override
  void takePort(IpPort wanted) {
    namespace.tcpPorts.bind(this, wanted);
  }

  /** Opens its port for connections, or changes the backlog's length. It binds if necessary. */
  public void listen(int length) {
    Errno.EINVAL.failIf(role == Role.CONNECTS);
    if (backlog != null) {
      backlog.resize(length);
      return;
    }
    bindIfNecessary();
    namespace.tcpPorts.requireFree(this, local);
    role = Role.LISTENS;
    backlog = new Backlog(this);
    backlog.resize(length);
    process.listens(local.port());
  }

  @Override
  public boolean isListening() {
    return backlog != null;
  }

  Backlog backlog() {
    return Objects.requireNonNull(backlog);
  }

  /** The connections that wait in the backlog of a listener. */
  public int waitingConnections() {
    return backlog().size();
  }

  public int backlogLength() {
    return backlog().length();
  }

  /** Whether a connection waits in its backlog. */
  public boolean canAccept() {
    return backlog != null && !backlog.isEmpty();
  }

  /**
   * Hands the next connection to a newly opened socket. The caller finds a descriptor for that
   * first, since without one the connection stays in the backlog.
   */
  public void accept(TcpSocket accepted) {
    Errno.EINVAL.failIf(backlog == null);
    Errno.EAGAIN.failIf(!canAccept());
    Backlog.Connection next = backlog().take();
    accepted.options.putAll(options);
    accepted.isServer = true;
    accepted.remote = next.from();
    namespace.tcpPorts.add(accepted, next.to());
    accepted.attach(next.socket());
  }

  @Override
  public boolean connect(IpPort wanted) {
    Errno.EISCONN.failIf(backlog != null || (connection != null && connection.isConnected()));
    Errno.EALREADY.failIf(connection != null);
    Errno.EINVAL.failIf(role == Role.LISTENS);
    long connectNanos = connectNanos();
    IpPort target = resolved(wanted);
    ModelBridge.Route route = network.routeTo(target);
    if (route == null) {
      noteMiss(target, "no host has this address");
      throw Errno.EHOSTUNREACH.failure();
    }
    remote = target;
    local = sourceFor(target);
    isConnecting = true;
    isAborted = false;
    noteMiss(target, "no answer");
    Socket socket = network.connect(process, route, local, remote);
    attach(socket);
    cancelTimer =
        network.tcp.afterJiffies(connectNanos, () -> socket.fail(Socket.Failure.TIMED_OUT))::cancel;
    return false;
  }

  @Override
  public void disconnect() {
    cancelTimer.run();
    if (backlog != null) {
      backlog.close();
    } else if (connection != null) {
      isAborted = !connection.isOver();
      if (isConnected()) {
        connection.abort();
      } else if (isAborted) {
        connection.close();
      }
      conversation = new Conversation(process.decoders);
    }
    backlog = null;
    connection = null;
    isServer = false;
    isConnecting = false;
    isErrorReported = false;
    httpDebts = 0;
    hasReadPart = false;
    expectsMore = false;
    namespace.tcpPorts.removeUnlessChosen(this);
    local = new IpPort(bound.ip(), local.port());
    remote = IpPort.UNBOUND;
    changed(ANY_EVENT);
  }

  private void noteConnect(@Nullable Errno error) {
    if (error == null) {
      process.problems().reached(remote);
    } else if (error == Errno.ECONNREFUSED) {
      noteMiss(
          remote,
          Ipv4.isLoopback(remote.ip())
              ? "refused. That is its own host; other programs have the names of their entries"
              : "refused");
    }
  }

  private void noteMiss(IpPort target, String reason) {
    HostNames names = network.names();
    process
        .problems()
        .missed(
            target,
            () ->
                "%s:%d: %s."
                    .formatted(
                        names.nameAt(target.ip()).orElse(Ipv4.text(target.ip())),
                        target.port(),
                        reason));
  }

  private long connectNanos() {
    int count = get(Option.TCP_SYNCNT);
    if (count > Option.TCP_SYNCNT.initial) {
      throw new NotEmulatedException(
          "The program connects with a TCP_SYNCNT above 6. Maybe use the default?");
    }
    long nanos = TimeUnit.SECONDS.toNanos(CONNECT_SECONDS.get(count - 1));
    return userTimeoutNanos() == 0
        ? nanos
        : Math.min(nanos, Math.max(FIRST_SYN_NANOS, userTimeoutNanos()));
  }

  private long userTimeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(get(Option.TCP_USER_TIMEOUT));
  }

  /** Whether its connect is under way. */
  public boolean isConnecting() {
    return isConnecting;
  }

  private void attach(Socket socket) {
    role = Role.CONNECTS;
    connection = socket;
    hasLeftPort = false;
    noteUse(Phase.UNUSED);
    socket.labelFin(this::finLabel);
    if (!process.caller.readsPieces()) {
      socket.input.joinPieces();
    }
    configure();
    leavePortIfOver(socket); // a reset may have come before the accept
    changed(events());
    socket.watch(
        change -> {
          if (isConnecting) {
            isConnecting = false;
            noteConnect(errorOf(socket));
            configure();
          }
          leavePortIfOver(socket);
          changed(
              switch (change) {
                case DATA -> IN & events();
                case ROOM -> OUT;
                case STATE -> ANY_EVENT;
              });
        });
  }

  private void leavePortIfOver(Socket socket) {
    if (socket.error() != null) {
      namespace.tcpPorts.removeUnlessChosen(this);
    } else if (socket.isOver() && bound.port() == 0 && !hasLeftPort) {
      hasLeftPort = true;
      namespace.tcpPorts.remove(this);
      socket.onPortFree(namespace.tcpPorts.hold(this));
    }
  }

  private void noteUse(Phase use) {
    lastUse = use;
    lastUseNanos = process.env.monotonicNanos();
    lastUserId = process.caller.threadId();
  }

  /** Returns nothing for a listener, and for a connection that has broken. */
  public Optional<ConnectionState> state() {
    return Optional.ofNullable(connection)
        .filter(socket -> socket.error() == null)
        .map(
            socket ->
                new ConnectionState(
                    ((LowLevel) process.env).programHost().name(),
                    local.port(),
                    network.nameOf(socket.peer()),
                    remote.port(),
                    socket.peer(),
                    isServer,
                    phaseOf(socket),
                    lastUseNanos,
                    lastUserId,
                    socket.output.retransmission(),
                    socket.unreadBytes(),
                    conversation.openRequest().orElse("")));
  }

  /** Names the client's unanswered request, if a thread has been the last to use this socket. */
  Optional<String> requestOf(long threadId) {
    return isServer && lastUserId == threadId ? conversation.openRequest() : Optional.empty();
  }

  private Phase phaseOf(Socket socket) {
    if (isConnecting) {
      return Phase.CONNECTING;
    } else if (socket.isFull()) {
      return Phase.FULL;
    }
    return socket.unreadBytes() > 0 || socket.hasGotFin() ? Phase.RECEIVED : lastUse;
  }

  /** Whether its connect has succeeded; throws if it has failed, and leaves that error pending. */
  public boolean finishConnect() {
    Socket socket = connection();
    Errno error = errorOf(socket);
    if (error != null && !socket.isConnected()) {
      throw error.failure();
    }
    return socket.isConnected();
  }

  /** Whether it has a connection that has neither broken nor ended in both directions. */
  public boolean isConnected() {
    return connection != null && connection.isConnected() && !connection.isOver();
  }

  /** Returns its connection, also while that begins and after its end, to read figures from. */
  public Optional<Socket> findConnection() {
    return Optional.ofNullable(connection);
  }

  void probe() {
    if (isConnected()) {
      connection().probe();
    }
  }

  private Socket connection() {
    if (connection == null) {
      throw Errno.ENOTCONN.failure();
    }
    return connection;
  }

  @Override
  void apply(Option option) {
    if (connection != null && option == Option.TCP_QUICKACK) {
      connection.input.setQuickAck(isOn(option));
    } else if (connection != null && option == Option.TCP_NODELAY && isOn(option)) {
      connection.output.joinWrites(false, false); // it pushes corked bytes too
    }
    configure();
  }

  private void joinWrites() {
    connection().output.joinWrites(!isOn(Option.TCP_NODELAY), isOn(Option.TCP_CORK) || expectsMore);
  }

  private void configure() {
    Socket socket = connection;
    if (socket != null) {
      sizeBuffers(socket);
      joinWrites();
      socket.output.setUserTimeout(userTimeoutNanos());
      socket.output.limitUnsent(
          isOn(Option.TCP_NOTSENT_LOWAT)
              ? Integer.toUnsignedLong(get(Option.TCP_NOTSENT_LOWAT))
              : Long.MAX_VALUE);
      if (!isConnecting) {
        keepAlive(socket);
      }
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
  public int events() {
    if (backlog != null) {
      return backlog.isEmpty() ? 0 : IN;
    } else if (connection == null) {
      return OUT | HANG_UP | (isAborted ? ERROR : 0);
    } else if (connection.error() != null) {
      return IN | OUT | HANG_UP | READ_HANG_UP | (isErrorReported ? 0 : ERROR);
    }
    boolean isAtEnd = connection.isInputShut() || connection.hasGotFin();
    return (isAtEnd ? IN | READ_HANG_UP : 0)
        | (connection.unreadBytes() >= lowWaterBytes() ? IN : 0)
        | (connection.isConnected() && (connection.hasSentFin() || !connection.isFull()) ? OUT : 0)
        | (isAtEnd && connection.hasSentFin() ? HANG_UP : 0);
  }

  /** The bytes that make it readable: SO_RCVLOWAT, but at most half of its buffer. */
  public int lowWaterBytes() {
    return Math.min(get(Option.SO_RCVLOWAT), bufferBytes(Option.SO_RCVBUF) / 2);
  }

  @Override
  public int available() {
    return connection == null ? 0 : connection.unreadBytes();
  }

  @Override
  public @Nullable Errno takeError() {
    if (isAborted) {
      isAborted = false;
      return Errno.ECONNRESET;
    }
    Errno error = connection == null || isErrorReported ? null : errorOf(connection);
    isErrorReported |= error != null;
    return error;
  }

  /** Linux reports a reset by the state that it meets (tcp_reset). */
  private static @Nullable Errno errorOf(Socket socket) {
    Socket.Failure failure = socket.error();
    if (failure == null) {
      return null;
    }
    return switch (failure) {
      case REFUSED -> Errno.ECONNREFUSED;
      case TIMED_OUT -> Errno.ETIMEDOUT;
      case CLOSED -> Errno.ECONNABORTED;
      case RESET -> {
        if (!socket.isConnected()) {
          yield Errno.ECONNREFUSED;
        }
        yield socket.hasGotFin() && !socket.hasSentFin() ? Errno.EPIPE : Errno.ECONNRESET;
      }
    };
  }

  /** Takes at most this many bytes: none at the stream's end, and null if it must wait (EAGAIN). */
  public byte @Nullable [] read(int length) {
    if (available() == 0) {
      return readNothing();
    }
    byte[] bytes = connection().read(length);
    noteUse(Phase.RECEIVED);
    Passage passage = conversation.next(bytes, isServer);
    Label name = passage.name();
    hasReadPart = name == null || name.isUnfinished();
    for (int status : passage.httpStatuses()) {
      httpDebts--;
      ((LowLevel) process.env).httpCalls().answered(this, status);
    }
    if (servesProgram(passage)) {
      calls()
          .read(
              this,
              connection().peer().host(),
              process.env.host(),
              bytes,
              passage.httpRequestsBegun(),
              passage.httpRequestsEnded());
    }
    return bytes;
  }

  /** Whether a story compares the calls of this connection, which another host has opened. */
  private boolean servesProgram(Passage passage) {
    return isServer
        && passage.meaning().isHttp()
        && calls().counts(connection().peer().host(), process.env.host().name());
  }

  private ReceivedCalls calls() {
    return ((LowLevel) process.env).story().readings().calls;
  }

  /** Does the same as {@link #read}, but leaves the bytes unread. */
  public byte @Nullable [] peek(int length) {
    return available() == 0 ? readNothing() : connection().input.peek(length);
  }

  private byte @Nullable [] readNothing() {
    if (connection != null && connection.hasGotFin()) {
      return END;
    }
    throwPendingError();
    return connection().isOver() || connection().isInputShut() ? END : null;
  }

  /** The most that a write takes now, so that its caller need not copy more. */
  public int roomBytes() {
    return connection == null || !connection.isConnected() ? 0 : connection.output.roomBytes();
  }

  /**
   * Sends the bytes for which there is room, and returns their number; 0 if it must wait.
   *
   * @param hasMore whether they wait for the next write, as under TCP_CORK (MSG_MORE)
   */
  public int write(byte[] bytes, boolean hasMore) {
    findConnection().ifPresent(Socket::meetLocalReset);
    throwPendingError();
    Errno.EPIPE.failIf(connection == null || connection.error() != null || connection.hasSentFin());
    int count = 0;
    while (count < bytes.length && roomBytes() > 0) {
      int end = Math.min(bytes.length, count + roomBytes());
      send(
          connection(),
          end - count == bytes.length ? bytes : Arrays.copyOfRange(bytes, count, end),
          hasMore);
      count = end;
      if (!isOn(Option.TCP_NOTSENT_LOWAT)) { // only under that do bytes make room as they leave
        break;
      }
    }
    return count;
  }

  private void send(Socket socket, byte[] bytes, boolean hasMore) {
    boolean isAtRest = lastUse != Phase.SENT && httpDebts == 0 && !hasReadPart;
    noteUse(Phase.SENT);
    if (!isServer) {
      process.caller.writesTo(socket.peer().host(), remote.port());
    }
    int length = bytes.length;
    Passage passage = conversation.next(bytes, !isServer);
    for (int i = 0; i < passage.httpRequestsBegun(); i++) {
      ((LowLevel) process.env).httpCalls().requested(this);
    }
    if (servesProgram(passage)) {
      passage.httpStatuses().forEach(status -> calls().answered(this, status, socket.hasGotFin()));
    }
    httpDebts += 2 * passage.httpRequestsBegun() - passage.httpRequestsEnded();
    Label name = passage.name();
    String thread = process.caller.threadName();
    Label whole = label(name, length, true, thread);
    String payload = new String(bytes, StandardCharsets.ISO_8859_1);
    HostKernel.sendAsEffect(
        process.env,
        socket.peer(),
        socket.output.segment(Packet.Part.DATA, payload, whole),
        passage.meaning(),
        () -> {
          if (isAtRest && passage.beginsHttpRequest()) {
            passFaultsOfRequest(whole);
          }
          expectsMore |= hasMore;
          joinWrites();
          connection()
              .send(
                  payload,
                  process.random,
                  (count, isLast) -> count == length ? whole : label(name, count, isLast, thread));
          expectsMore = hasMore;
          joinWrites();
        });
  }

  private void passFaultsOfRequest(Label request) {
    Kernel.Pair pair = connection().divertRequest(request);
    if (pair != null) {
      FailingProxy.serve(network.tcp, pair.server());
      attach(pair.client());
      noteUse(Phase.SENT);
    }
  }

  private Label label(@Nullable Label name, int length, boolean endsWrite, String thread) {
    if (name == null) {
      return label(length, isServer, serverPort(), thread);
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

  /**
   * Ends one or both directions, or a connect. Returns false (ENOTCONN) without a connection, and
   * after its end. A listener whose input ends stops listening.
   */
  public boolean shutdown(boolean input, boolean output) {
    findConnection().ifPresent(Socket::meetLocalReset);
    if (isConnecting || (backlog != null && input)) {
      disconnect();
      return true;
    } else if (!isConnected()) {
      return backlog != null;
    }
    if (input) {
      connection().shutdownInput();
    }
    if (output) {
      connection().shutdownOutput();
    }
    changed(ANY_EVENT);
    return true;
  }

  @Override
  public void close() {
    super.close();
    if (lingerNanos() > 0) {
      connection().onChange(() -> changed(ANY_EVENT));
    }
  }

  /**
   * The longest time for which the caller of {@link #close} waits while it {@link #isLingering}.
   */
  public long lingerNanos() {
    return connection == null ? 0 : TimeUnit.SECONDS.toNanos(Math.max(0, get(Option.SO_LINGER)));
  }

  /** Whether the peer has yet to confirm something. The listener runs when that ends. */
  public boolean isLingering() {
    return connection != null && !connection.output.isFlushed() && connection.error() == null;
  }

  @Override
  void release() {
    namespace.tcpPorts.remove(this);
    cancelTimer.run();
    if (backlog != null) {
      backlog.close();
    } else if (connection != null
        && connection.release(get(Option.SO_LINGER) == 0)
        && !hasLeftPort) {
      connection.onPortFree(namespace.tcpPorts.hold(this));
    }
  }
}
