package dev.cascade.linux;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOPROTOOPT;
import static dev.cascade.os.Errno.EOPNOTSUPP;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.net.Option;
import dev.cascade.os.net.TcpSocket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One call of setsockopt(2) or getsockopt(2). */
final class SocketOption {
  /** A level and a name. */
  private record Key(int level, int name) {}

  private static final int IP = 0;
  private static final int SOCKET = 1;
  private static final int TCP = 6;

  private static final Key TYPE = new Key(SOCKET, 3);
  private static final Key ERROR = new Key(SOCKET, 4);
  private static final Key LINGER = new Key(SOCKET, 13);
  private static final Key READ_TIMEOUT = new Key(SOCKET, 20);
  private static final Key WRITE_TIMEOUT = new Key(SOCKET, 21);
  private static final Key DOMAIN = new Key(SOCKET, 39);

  /** IP_RECVERR is harmless for a connected socket, which gets its errors anyway. */
  private static final Key RECEIVE_ERRORS = new Key(IP, 11);

  private static final List<Option> SWITCHES =
      List.of(
          Option.SO_REUSEADDR,
          Option.SO_BROADCAST,
          Option.SO_KEEPALIVE,
          Option.SO_REUSEPORT,
          Option.TCP_NODELAY);

  private static final Map<Key, Option> NUMBERS = new LinkedHashMap<>();

  static {
    NUMBERS.put(new Key(IP, 1), Option.IP_TOS);
    NUMBERS.put(new Key(SOCKET, 2), Option.SO_REUSEADDR);
    NUMBERS.put(new Key(SOCKET, 6), Option.SO_BROADCAST);
    NUMBERS.put(new Key(SOCKET, 7), Option.SO_SNDBUF);
    NUMBERS.put(new Key(SOCKET, 8), Option.SO_RCVBUF);
    NUMBERS.put(new Key(SOCKET, 9), Option.SO_KEEPALIVE);
    NUMBERS.put(new Key(SOCKET, 15), Option.SO_REUSEPORT);
    NUMBERS.put(new Key(TCP, 1), Option.TCP_NODELAY);
    NUMBERS.put(new Key(TCP, 4), Option.TCP_KEEPIDLE);
    NUMBERS.put(new Key(TCP, 5), Option.TCP_KEEPINTERVAL);
    NUMBERS.put(new Key(TCP, 6), Option.TCP_KEEPCOUNT);
    NUMBERS.put(new Key(TCP, 12), Option.TCP_QUICKACK);
    NUMBERS.put(new Key(TCP, 18), Option.TCP_USER_TIMEOUT);
  }

  private final Task task;
  private final Socket socket;
  private final Key key;

  SocketOption(Task task, Socket socket) {
    this.task = task;
    this.socket = socket;
    this.key = new Key(task.intArgument(1), task.intArgument(2));
    EOPNOTSUPP.failIf(socket.family == Socket.UNIX && key.level != SOCKET);
    ENOPROTOOPT.failIf(socket.type == Socket.DATAGRAM && key.level == TCP);
  }

  void set() {
    long at = task.argument(3);
    EINVAL.failIf(task.intArgument(4) < Integer.BYTES);
    int value = task.memory.getInt(at);
    if (key.equals(READ_TIMEOUT)) {
      socket.readTimeoutNanos = Clocks.nanosAt(task, at, Clocks.MICROS);
    } else if (key.equals(WRITE_TIMEOUT)) {
      socket.writeTimeoutNanos = Clocks.nanosAt(task, at, Clocks.MICROS);
    } else if (key.equals(LINGER)) {
      UnsupportedCall.refuseIf(
          value != 0 && task.memory.getInt(at + Integer.BYTES) != 0, "a close that lingers");
      internet().set(Option.SO_LINGER, value == 0 ? -1 : 0);
    } else if (key.equals(RECEIVE_ERRORS)) {
      socket.queuesErrors = value != 0;
    } else {
      UnsupportedCall.refuseIf(
          option() == Option.TCP_USER_TIMEOUT
              && internet() instanceof TcpSocket tcp
              && tcp.isConnecting()
              && value != tcp.get(option()),
          "a new user timeout during a connect");
      internet().set(option(), SWITCHES.contains(option()) && value != 0 ? 1 : value);
    }
  }

  void get() {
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
    }
    return Struct.ofSize(Integer.BYTES).putInt(number()).array();
  }

  private int number() {
    if (key.equals(ERROR)) {
      Errno error = socket.takeError();
      return error == null ? 0 : error.number;
    } else if (key.equals(TYPE)) {
      return socket.type;
    } else if (key.equals(DOMAIN)) {
      return socket.family;
    }
    Option option = option();
    return internet().get(option)
        * (option == Option.SO_SNDBUF || option == Option.SO_RCVBUF ? 2 : 1);
  }

  private Option option() {
    return Optional.ofNullable(NUMBERS.get(key)).orElseThrow(this::unsupported);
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
