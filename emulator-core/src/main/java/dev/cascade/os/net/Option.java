package dev.cascade.os.net;

import dev.cascade.os.Errno;
import dev.cascade.os.tcp.Keepalive;
import dev.cascade.os.tcp.Socket;

/**
 * Socket options by the JDK's names, with the defaults of Linux 6.12; 1 stands for true. SO_LINGER
 * is in seconds, and -1 if off. A buffer has the size that was set, half of what Linux reports.
 */
public enum Option {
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
  TCP_QUICKACK(1),

  // The JDK lacks the rest.
  IP_BIND_ADDRESS_NO_PORT(0),
  SO_RCVLOWAT(1),
  /** In seconds. */
  TCP_DEFER_ACCEPT(0),
  TCP_CORK(0),
  TCP_NOTSENT_LOWAT(0),
  TCP_SYNCNT(6),
  /** In milliseconds. */
  TCP_USER_TIMEOUT(0);

  /** Linux's TCP_RTO_MAX. */
  private static final int RTO_MAX_SECONDS = 120;

  /** Half of SOCK_MIN_RCVBUF; the least send buffer is twice as large. */
  private static final int BUFFER_BYTES_MIN = 1152;

  final int initial;

  Option(int initial) {
    this.initial = initial;
  }

  /** Returns the value that a program reads back. */
  public int admitted(int value) {
    return switch (this) {
      case SO_RCVBUF -> bufferSize(value, BUFFER_BYTES_MIN);
      case SO_SNDBUF -> bufferSize(value, 2 * BUFFER_BYTES_MIN);
      case SO_LINGER -> Math.max(-1, Math.min(value, 0xffff));
      case IP_TOS -> value & 0xff;
      case IP_MULTICAST_TTL -> value == -1 ? initial : within(value, 0, 0xff);
      case SO_RCVLOWAT -> value < 0 ? Integer.MAX_VALUE : Math.max(1, value);
      case TCP_DEFER_ACCEPT -> nextRetransmission(value);
      case TCP_KEEPCOUNT, TCP_SYNCNT -> within(value, 1, Byte.MAX_VALUE);
      case TCP_KEEPIDLE, TCP_KEEPINTERVAL -> within(value, 1, Short.MAX_VALUE);
      case TCP_USER_TIMEOUT -> within(value, 0, Integer.MAX_VALUE);
      default -> value;
    };
  }

  /** Rounds seconds up to a time at which a server repeats its SYN-ACK (secs_to_retrans). */
  private static int nextRetransmission(int seconds) {
    int sum = 0;
    for (int count = 0, wait = 1; sum < seconds && count < 0xff; count++) {
      sum += wait;
      wait = Math.min(2 * wait, RTO_MAX_SECONDS);
    }
    return sum;
  }

  /** Linux reads the size as unsigned. */
  private static int bufferSize(int value, int least) {
    return (int) Math.max(least, Math.min(Socket.OPTION_BYTES_MAX, Integer.toUnsignedLong(value)));
  }

  private static int within(int value, int least, int most) {
    Errno.EINVAL.failIf(value < least || value > most);
    return value;
  }
}
