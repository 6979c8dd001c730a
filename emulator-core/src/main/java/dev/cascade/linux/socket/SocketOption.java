package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOPROTOOPT;
import static dev.cascade.os.Errno.EOPNOTSUPP;
import static dev.cascade.os.tcp.Socket.OPTION_BYTES_MAX;

import dev.cascade.linux.kernel.Clocks;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.net.Option;
import dev.cascade.os.net.TcpSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** One call of setsockopt(2) or getsockopt(2). */
public final class SocketOption {
  /** A level and a name. */
  record Key(int level, int name) {}

  private static final int IP = 0;
  private static final int SOCKET = 1;
  private static final int TCP = 6;
  private static final int UDP = 17;
  private static final int NETLINK = 270;

  private static final Key TYPE = new Key(SOCKET, 3);
  private static final Key ERROR = new Key(SOCKET, 4);
  private static final Key SEND_BUFFER = new Key(SOCKET, 7);
  private static final Key RECEIVE_BUFFER = new Key(SOCKET, 8);
  private static final Key SO_LINGER = new Key(SOCKET, 13);
  private static final Key PEER = new Key(SOCKET, 17);
  private static final Key READ_TIMEOUT = new Key(SOCKET, 20);
  private static final Key WRITE_TIMEOUT = new Key(SOCKET, 21);
  private static final Key LISTENS = new Key(SOCKET, 30);
  private static final Key PROTOCOL = new Key(SOCKET, 38);
  private static final Key DOMAIN = new Key(SOCKET, 39);
  static final Key SO_RCVLOWAT = new Key(SOCKET, 18);
  private static final Key TCP_INFO = new Key(TCP, 11);
  private static final Key SERVICE = new Key(IP, 1);
  static final Key PACKET_INFO = new Key(IP, 8);

  /** IP_RECVERR is harmless for a connected socket, which gets its errors anyway. */
  static final Key RECEIVE_ERRORS = new Key(IP, 11);

  /** SO_PRIORITY is harmless, as an interface has one queue. */
  private static final Key PRIORITY = new Key(SOCKET, 12);

  /** IP_TTL is harmless, as no router counts hops. The default is that of Linux. */
  private static final Key HOPS = new Key(IP, 2);

  private static final int DEFAULT_HOPS = 64;
  private static final int HOPS_MAX = 255;

  /** IP_RECVTTL and IP_RECVTOS, which can only be off. Erlang copies them at each accept. */
  private static final List<Key> REPORTS = List.of(new Key(IP, 12), new Key(IP, 13));

  /** It has no effect, as Linux's default of net.ipv4.tcp_fastopen turns it off for servers. */
  private static final Key TCP_FASTOPEN = new Key(TCP, 23);

  /** The highest one that needs no privilege, and the ones that IP_TOS sets (ip_tos2prio). */
  private static final int PRIORITY_MAX = 6;

  private static final List<Integer> PRIORITIES = List.of(0, 2, 6, 4);

  /** SO_OOBINLINE is harmless, as nobody sends urgent data. */
  private static final List<Key> OWN_SWITCHES =
      List.of(PACKET_INFO, RECEIVE_ERRORS, new Key(SOCKET, 10));

  /**
   * IP_MTU_DISCOVER is harmless in the modes that let large datagrams pass, as no link is smaller.
   */
  private static final Key DISCOVERY = new Key(IP, 10);

  /** IP_PMTUDISC_DONT, WANT (the default) and OMIT. */
  private static final List<Integer> FRAGMENTING_MODES = List.of(0, 1, 5);

  /** A lower value is harmless, as no program sees the segments. */
  private static final Key TCP_MAXSEG = new Key(TCP, 2);

  private static final int TCP_MIN_MSS = 88;
  private static final int TCP_MSS_DEFAULT = 536;

  /**
   * Those whose effect a program may count on, and which are not emulated. Any other unknown option
   * is answered as by a Linux that lacks it: they tune, report, or need privileges.
   */
  private static final Map<Key, String> REFUSED = new LinkedHashMap<>();

  static {
    REFUSED.put(new Key(SOCKET, 5), "SO_DONTROUTE");
    REFUSED.put(new Key(SOCKET, 16), "SO_PASSCRED");
    REFUSED.put(new Key(SOCKET, 25), "SO_BINDTODEVICE");
    REFUSED.put(new Key(SOCKET, 26), "SO_ATTACH_FILTER");
    REFUSED.put(new Key(SOCKET, 42), "SO_PEEK_OFF");
    REFUSED.put(new Key(TCP, 8), "TCP_LINGER2");
    REFUSED.put(new Key(UDP, 1), "UDP_CORK");
    REFUSED.put(new Key(NETLINK, 1), "NETLINK_ADD_MEMBERSHIP");
    IntStream.rangeClosed(32, 49)
        .forEach(name -> REFUSED.put(new Key(IP, name), "an option for multicast"));
  }

  /** SO_REUSEADDR, SO_BROADCAST and SO_KEEPALIVE, which have no effect outside the network. */
  private static final List<Key> NETWORK_SWITCHES =
      List.of(new Key(SOCKET, 2), new Key(SOCKET, 6), new Key(SOCKET, 9));

  private static final List<Option> SWITCHES =
      List.of(
          Option.SO_REUSEADDR,
          Option.SO_BROADCAST,
          Option.SO_KEEPALIVE,
          Option.SO_REUSEPORT,
          Option.IP_BIND_ADDRESS_NO_PORT,
          Option.TCP_CORK,
          Option.TCP_NODELAY);

  private static final Map<Key, Option> NUMBERS = new LinkedHashMap<>();

  static {
    NUMBERS.put(SERVICE, Option.IP_TOS);
    NUMBERS.put(new Key(IP, 24), Option.IP_BIND_ADDRESS_NO_PORT);
    NUMBERS.put(new Key(SOCKET, 2), Option.SO_REUSEADDR);
    NUMBERS.put(new Key(SOCKET, 6), Option.SO_BROADCAST);
    NUMBERS.put(SEND_BUFFER, Option.SO_SNDBUF);
    NUMBERS.put(RECEIVE_BUFFER, Option.SO_RCVBUF);
    NUMBERS.put(new Key(SOCKET, 9), Option.SO_KEEPALIVE);
    NUMBERS.put(new Key(SOCKET, 15), Option.SO_REUSEPORT);
    NUMBERS.put(SO_RCVLOWAT, Option.SO_RCVLOWAT);
    NUMBERS.put(new Key(TCP, 1), Option.TCP_NODELAY);
    NUMBERS.put(new Key(TCP, 3), Option.TCP_CORK);
    NUMBERS.put(new Key(TCP, 4), Option.TCP_KEEPIDLE);
    NUMBERS.put(new Key(TCP, 5), Option.TCP_KEEPINTERVAL);
    NUMBERS.put(new Key(TCP, 6), Option.TCP_KEEPCOUNT);
    NUMBERS.put(new Key(TCP, 7), Option.TCP_SYNCNT);
    NUMBERS.put(new Key(TCP, 9), Option.TCP_DEFER_ACCEPT);
    NUMBERS.put(new Key(TCP, 12), Option.TCP_QUICKACK);
    NUMBERS.put(new Key(TCP, 18), Option.TCP_USER_TIMEOUT);
    NUMBERS.put(new Key(TCP, 25), Option.TCP_NOTSENT_LOWAT);
  }

  private final Task task;
  private final Socket socket;
  private final Key key;

  public SocketOption(Task task, Socket socket) {
    this.task = task;
    this.socket = socket;
    this.key = new Key(task.intArgument(1), task.intArgument(2));
    EOPNOTSUPP.failIf(socket.family == Socket.UNIX && key.level != SOCKET);
  }

  /** Whether the socket has a protocol of the option's level. */
  private boolean hasLevel() {
    return key.level == SOCKET
        || (socket.family == Socket.NETLINK
            ? key.level == NETLINK
            : key.level == IP || key.level == protocol());
  }

  private int protocol() {
    int ofInternet = socket.isStream() ? TCP : UDP;
    return socket.family == Socket.INTERNET ? ofInternet : 0;
  }

  private boolean isOwnSwitch() {
    return OWN_SWITCHES.contains(key)
        || (socket.family != Socket.INTERNET && NETWORK_SWITCHES.contains(key));
  }

  public void set() {
    ENOPROTOOPT.failIf(!hasLevel());
    long at = task.argument(3);
    EINVAL.failIf(task.intArgument(4) < Integer.BYTES);
    int value = task.memory.getInt(at);
    if (key.equals(READ_TIMEOUT)) {
      socket.readTimeoutNanos = Clocks.nanosAt(task, at, Clocks.MICROS);
    } else if (key.equals(WRITE_TIMEOUT)) {
      socket.writeTimeoutNanos = Clocks.nanosAt(task, at, Clocks.MICROS);
    } else if (key.equals(SO_LINGER)) {
      EINVAL.failIf(task.intArgument(4) < 2 * Integer.BYTES);
      setLinger(value != 0, task.memory.getInt(at + Integer.BYTES));
    } else if (isOwnSwitch()) {
      socket.ownOptions.put(key, value == 0 ? 0 : 1);
    } else if (key.equals(PRIORITY)) {
      Errno.EPERM.failIf(value < 0 || value > PRIORITY_MAX);
      socket.ownOptions.put(key, value);
    } else if (key.equals(HOPS)) {
      EINVAL.failIf(value != -1 && (value < 1 || value > HOPS_MAX));
      socket.ownOptions.put(key, value == -1 ? DEFAULT_HOPS : value);
    } else if (key.equals(DISCOVERY)) {
      UnsupportedCall.refuseIf(
          !FRAGMENTING_MODES.contains(value) && protocol() == UDP,
          "IP_MTU_DISCOVER that forbids fragments");
      socket.ownOptions.put(key, value);
    } else if (key.equals(TCP_MAXSEG)) {
      EINVAL.failIf(value != 0 && (value < TCP_MIN_MSS || value > Short.MAX_VALUE));
      socket.ownOptions.put(key, value);
    } else if (key.equals(TCP_FASTOPEN)) {
      EINVAL.failIf(value < 0 || tcp().isConnecting() || tcp().isConnected());
      socket.ownOptions.put(key, Math.min(value, Socket.BACKLOG_MAX));
    } else if (isOwnLowWater()) {
      socket.ownOptions.put(key, option().admitted(value));
    } else if (REPORTS.contains(key)) {
      UnsupportedCall.refuseIf(value != 0, "reports on the headers of packets");
    } else if (isOwnBuffer()) {
      socket.ownOptions.put(key, 2 * option().admitted(value));
      socket.changed(key.equals(SEND_BUFFER) ? IpSocket.OUT : 0);
    } else {
      UnsupportedCall.refuseIf(
          (option() == Option.TCP_USER_TIMEOUT || option() == Option.TCP_SYNCNT)
              && internet() instanceof TcpSocket tcp
              && tcp.isConnecting()
              && value != tcp.get(option()),
          "a new timeout during a connect");
      if (key.equals(SERVICE) && value != internet().get(Option.IP_TOS)) {
        socket.ownOptions.put(PRIORITY, PRIORITIES.get((value >> 3) & 3));
      }
      internet().set(option(), SWITCHES.contains(option()) && value != 0 ? 1 : value);
    }
  }

  private boolean isOwnLowWater() {
    return socket.family != Socket.INTERNET && key.equals(SO_RCVLOWAT);
  }

  private boolean isOwnBuffer() {
    return socket.family != Socket.INTERNET
        && (key.equals(SEND_BUFFER) || key.equals(RECEIVE_BUFFER));
  }

  /** Only the close of a TCP socket can linger. Linux reads the time as unsigned. */
  private void setLinger(boolean isOn, int given) {
    int seconds = isOn ? (given < 0 ? Integer.MAX_VALUE : given) : -1;
    socket.ownOptions.put(SO_LINGER, seconds);
    if (protocol() == TCP) {
      internet().set(Option.SO_LINGER, seconds);
    }
  }

  /** SO_SNDBUF of a Unix socket, which limits what it has sent and nobody has read. */
  static int sendBytesOf(Socket socket) {
    return socket.ownOptions.getOrDefault(SEND_BUFFER, OPTION_BYTES_MAX);
  }

  public void get() {
    (socket.family == Socket.INTERNET ? EOPNOTSUPP : ENOPROTOOPT).failIf(!hasLevel());

    byte[] value = value();
    int room = task.memory.getInt(task.argument(4));
    EINVAL.failIf(room < 0);
    int count = Math.min(room, value.length);
    task.memory.put(task.argument(3), Arrays.copyOf(value, count));
    task.memory.putInt(task.argument(4), count);
  }

  private byte[] value() {
    if (key.equals(READ_TIMEOUT) || key.equals(WRITE_TIMEOUT)) {
      return Clocks.bytesOf(
          key.equals(READ_TIMEOUT) ? socket.readTimeoutNanos : socket.writeTimeoutNanos,
          Clocks.MICROS);
    } else if (key.equals(SO_LINGER)) {
      int seconds = socket.ownOptions.getOrDefault(key, -1);
      return bytesOf(seconds < 0 ? 0 : 1, Math.max(0, seconds));
    } else if (key.equals(PEER)) {
      return socket instanceof UnixSocket unix
          ? bytesOf(
              unix.peerIdentity.process(), unix.peerIdentity.user(), unix.peerIdentity.group())
          : bytesOf(0, -1, -1);
    } else if (key.equals(TCP_INFO)) {
      return TcpInfoStruct.of(tcp(), segmentBytes());
    }
    return bytesOf(number());
  }

  private static byte[] bytesOf(int... numbers) {
    ByteBuffer all = Struct.ofSize(numbers.length * Integer.BYTES);
    all.asIntBuffer().put(numbers);
    return Struct.bytesOf(all);
  }

  private int number() {
    if (key.equals(ERROR)) {
      Errno error = socket.takeError();
      return error == null ? 0 : error.number;
    } else if (key.equals(TYPE)) {
      return socket.type;
    } else if (key.equals(DOMAIN)) {
      return socket.family;
    } else if (key.equals(PROTOCOL)) {
      return protocol();
    } else if (key.equals(LISTENS)) {
      return socket.isListening() ? 1 : 0;
    } else if (isOwnSwitch() || key.equals(PRIORITY) || key.equals(TCP_FASTOPEN)) {
      return socket.ownOptions.getOrDefault(key, 0);
    } else if (key.equals(TCP_MAXSEG)) {
      return segmentBytes();
    } else if (isOwnLowWater()) {
      return socket.ownOptions.getOrDefault(key, 1);
    } else if (key.equals(HOPS)) {
      return socket.ownOptions.getOrDefault(key, DEFAULT_HOPS);
    } else if (key.equals(DISCOVERY)) {
      return socket.ownOptions.getOrDefault(key, 1);
    } else if (REPORTS.contains(key)) {
      return 0;
    } else if (isOwnBuffer()) {
      return socket.ownOptions.getOrDefault(key, OPTION_BYTES_MAX);
    }
    Option option = option();
    return internet().get(option)
        * (option == Option.SO_SNDBUF || option == Option.SO_RCVBUF ? 2 : 1);
  }

  private int segmentBytes() {
    int wanted = socket.ownOptions.getOrDefault(TCP_MAXSEG, 0);
    return tcp()
        .findConnection()
        .map(one -> wanted == 0 ? one.mssBytes() : Math.min(wanted, one.mssBytes()))
        .orElse(wanted == 0 ? TCP_MSS_DEFAULT : wanted);
  }

  private TcpSocket tcp() {
    return (TcpSocket) internet();
  }

  private Option option() {
    if (REFUSED.containsKey(key)) {
      throw new UnsupportedCall(REFUSED.get(key));
    }
    return Optional.ofNullable(NUMBERS.get(key)).orElseThrow(ENOPROTOOPT::failure);
  }

  private IpSocket internet() {
    if (socket instanceof InternetSocket known) {
      return known.socket;
    }
    throw unsupported();
  }

  private UnsupportedCall unsupported() {
    return new UnsupportedCall("the socket option %d of level %d".formatted(key.name, key.level));
  }
}
