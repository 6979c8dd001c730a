package dev.cascade.os.net;

import dev.cascade.node.Caption;
import dev.cascade.os.Errno;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Label;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The addresses and options of a TCP or UDP socket. */
public abstract sealed class IpSocket permits TcpSocket, UdpSocket {
  // The events of poll(2), with Linux's numbers.
  public static final int IN = 1;
  public static final int OUT = 4;
  public static final int ERROR = 8;
  public static final int HANG_UP = 16;
  public static final int READ_HANG_UP = 0x2000;

  /** Stands for a change of state, which concerns everybody who waits. */
  public static final int ANY_EVENT = -1;

  /** The parts of a thread's name that differ between hosts, pools and connections. */
  private static final Pattern VARYING =
      Pattern.compile("(?<=\\w)[(\\[:/@].*|\\p{XDigit}{8}-[-\\p{XDigit}]{27}|[^A-Za-z]");

  final NetworkNamespace namespace;
  final HostNetwork network;
  final OpenSockets process;
  final Map<Option, Integer> options = new TreeMap<>();
  IpPort local = IpPort.UNBOUND;
  IpPort remote = IpPort.UNBOUND;

  /** The address and port that the program has chosen, to which a disconnect returns. */
  IpPort bound = IpPort.UNBOUND;

  /** Whether it holds its port. A TCP socket still shows one that it has given up. */
  boolean hasPort;

  private IntConsumer onChange = events -> {};
  private String lastThread = "";
  private String threadKind = "";

  IpSocket(NetworkNamespace namespace, OpenSockets process) {
    this.namespace = namespace;
    this.network = namespace.network;
    this.process = process;
  }

  /** Binds it; the port 0 stands for any free one. */
  public final void bind(IpPort wanted) {
    Errno.EADDRNOTAVAIL.failIf(!namespace.isOwn(wanted.ip()) && !Ipv4.isGroup(wanted.ip()));
    Errno.EINVAL.failIf(hasPort);
    if (wanted.port() == 0 && isOn(Option.IP_BIND_ADDRESS_NO_PORT)) {
      local = wanted;
    } else {
      takePort(wanted);
    }
    bound = wanted;
  }

  abstract void takePort(IpPort wanted);

  final void bindIfNecessary() {
    if (!hasPort) {
      takePort(new IpPort(local.ip(), 0));
    }
  }

  /** Returns false if the connection is under way (EINPROGRESS), which {@link #OUT} ends. */
  public abstract boolean connect(IpPort target);

  /** Ends its connection or its connect, and lets it connect anew (AF_UNSPEC). */
  public abstract void disconnect();

  /** Returns the pending events. */
  public abstract int events();

  /** Returns the pending error and clears it, as SO_ERROR does; null if there is none. */
  public abstract @Nullable Errno takeError();

  final void throwPendingError() {
    Errno error = takeError();
    if (error != null) {
      throw error.failure();
    }
  }

  /** The number of bytes that a read can return now, as FIONREAD reports it. */
  public abstract int available();

  /** Closes it without a wait. The kernel still delivers what was written. */
  public void close() {
    if (process.remove(this)) {
      release();
    }
  }

  abstract void release();

  /**
   * Sets the one listener that learns which events may have begun, or occur again. It also runs in
   * turns of the host's kernel, while the process may be paused, so it should only schedule a
   * wake-up.
   */
  public final void onChange(IntConsumer listener) {
    onChange = listener;
  }

  final void changed(int events) {
    onChange.accept(events);
  }

  public final IpPort local() {
    return local;
  }

  /** The target of its connect, or the client that it was accepted for; else unbound. */
  public final IpPort remote() {
    return remote;
  }

  public final int get(Option option) {
    return options.getOrDefault(option, option.initial);
  }

  public final void set(Option option, int value) {
    int before = events();
    options.put(option, option.admitted(value));
    apply(option);
    changed(events() & ~before);
  }

  final boolean isOn(Option option) {
    return get(option) != 0;
  }

  /** Follows each setting of an option. */
  void apply(Option option) {}

  boolean isListening() {
    return false;
  }

  final boolean sharesPortWith(IpSocket later) {
    return (isOn(Option.SO_REUSEPORT) && later.isOn(Option.SO_REUSEPORT))
        || (isOn(Option.SO_REUSEADDR) && later.isOn(Option.SO_REUSEADDR) && !isListening());
  }

  /** The number of its addresses that are no wildcards. */
  final int specificity() {
    return (local.ip() == IpPort.ANY ? 0 : 1) + (remote.ip() == IpPort.ANY ? 0 : 1);
  }

  /** Whether its packets to an address leave through the interface lo. */
  boolean usesLoopback(int target) {
    return Ipv4.isLoopback(target);
  }

  /** As a target, the wildcard address stands for loopback. */
  static IpPort resolved(IpPort target) {
    return target.ip() == IpPort.ANY ? new IpPort(Ipv4.LOOPBACK, target.port()) : target;
  }

  /** Returns the source of its packets to a target. It binds the socket if necessary. */
  final IpPort sourceFor(IpPort target) {
    bindIfNecessary();
    if (Ipv4.isLoopback(local.ip())
        && !namespace.isOwn(target.ip())
        && !usesLoopback(target.ip())) {
      throw Errno.EINVAL.failure();
    }
    return local.ip() != IpPort.ANY && namespace.isOwn(local.ip())
        ? local
        : new IpPort(usesLoopback(target.ip()) ? Ipv4.LOOPBACK : namespace.ip(), local.port());
  }

  /** Describes bytes of a thread by the server's port, which may be its own. */
  final Label label(int length, boolean isServer, int port, String thread) {
    if (!thread.equals(lastThread)) {
      lastThread = thread;
      threadKind = VARYING.matcher(thread).replaceAll(" ").trim().replaceAll(" +", "-");
    }
    return new Label(
        ":" + port + "/" + threadKind,
        length
            + (isServer ? " B from :" : " B to :")
            + port
            + (thread.isEmpty() ? "" : " by " + thread),
        Caption.Role.DRAWN);
  }
}
