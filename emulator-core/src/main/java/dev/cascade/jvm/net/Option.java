package dev.cascade.jvm.net;

import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.tcp.Keepalive;
import dev.cascade.os.tcp.Socket;
import java.net.SocketException;
import java.net.SocketOption;

/** The JDK's socket options by their names, with the defaults of Linux 6.12; 1 stands for true. */
enum Option {
  SO_BROADCAST(0),
  SO_KEEPALIVE(0),
  SO_LINGER(-1),
  SO_OOBINLINE(0),
  SO_RCVBUF(65_536),
  SO_SNDBUF(43_520),
  SO_REUSEADDR(0),
  SO_REUSEPORT(0),
  SO_INCOMING_NAPI_ID(0),
  IP_DONTFRAGMENT(0),
  IP_MULTICAST_LOOP(1),
  IP_MULTICAST_TTL(1),
  IP_TOS(0),
  TCP_KEEPCOUNT(Keepalive.DEFAULTS.probes()),
  TCP_KEEPIDLE(Keepalive.DEFAULTS.idleSeconds()),
  TCP_KEEPINTERVAL(Keepalive.DEFAULTS.intervalSeconds()),
  TCP_NODELAY(0),
  TCP_QUICKACK(1);

  /** Half of SOCK_MIN_RCVBUF; the least send buffer is twice as large. */
  private static final int BUFFER_BYTES_MIN = 1152;

  final int initial;

  Option(int initial) {
    this.initial = initial;
  }

  static Option of(SocketOption<?> option) {
    try {
      return valueOf(option.name());
    } catch (IllegalArgumentException unknown) {
      throw GuestJvm.current()
          .refuse(
              "The socket option (%s) is not emulated. Maybe a setting turns it off?"
                  .formatted(option));
    }
  }

  /** Returns the value that a program reads back. */
  int admitted(int value) throws SocketException {
    return switch (this) {
      case SO_RCVBUF -> bufferSize(value, BUFFER_BYTES_MIN);
      case SO_SNDBUF -> bufferSize(value, 2 * BUFFER_BYTES_MIN);
      case SO_LINGER -> Math.max(-1, Math.min(value, 0xffff));
      case IP_TOS -> within(value, 0xff, "Invalid IP_TOS value");
      case IP_MULTICAST_TTL -> within(value, 0xff, "Invalid TTL/hop value");
      case TCP_KEEPCOUNT, TCP_KEEPIDLE, TCP_KEEPINTERVAL -> {
        if (value < 1 || value > (this == TCP_KEEPCOUNT ? Byte.MAX_VALUE : Short.MAX_VALUE)) {
          throw new SocketException("Invalid argument");
        }
        yield value;
      }
      default -> value;
    };
  }

  private static int bufferSize(int value, int least) {
    return Math.max(
        least,
        Math.min(
            Socket.OPTION_BYTES_MAX,
            within(value, Integer.MAX_VALUE, "Invalid send/receive buffer size")));
  }

  private static int within(int value, int most, String message) {
    if (value < 0 || value > most) {
      throw new IllegalArgumentException(message);
    }
    return value;
  }
}
