package dev.cascade.jvm.net;

import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.node.Caption;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Label;
import java.io.IOException;
import java.net.SocketException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The addresses and options of a TCP or UDP socket. */
abstract class IpSocket extends Pollable {
  /** The parts of a thread's name that differ between hosts, pools and connections. */
  private static final Pattern VARYING =
      Pattern.compile("(?<=\\w)[(\\[:/@].*|\\p{XDigit}{8}-[-\\p{XDigit}]{27}|[^A-Za-z]");

  final HostNetwork network;
  final ProcessSockets process;
  final Map<Option, Integer> options = new TreeMap<>();
  IpPort local = IpPort.UNBOUND;
  IpPort remote = IpPort.UNBOUND;

  private String lastThread = "";
  private String threadKind = "";

  IpSocket(HostNetwork network, ProcessSockets process) {
    this.network = network;
    this.process = process;
  }

  abstract void bind(IpPort wanted) throws IOException;

  /** Returns 1, or {@link #UNAVAILABLE} if the connection is under way. */
  abstract int connect(IpPort target) throws IOException;

  /** Closes it without a wait, outside the emulation. */
  abstract void release();

  /** Gives it a descriptor in the calling process. */
  final int register() throws IOException {
    int number = GuestJvm.current().descriptors().add(this);
    GuestThread.current().systemRun(() -> process.open.add(this));
    return number;
  }

  @Override
  public void close() {
    GuestThread.current()
        .systemRun(
            () -> {
              preClose();
              process.open.remove(this);
              release();
            });
  }

  final int get(Option option) {
    return options.getOrDefault(option, option.initial);
  }

  final boolean isOn(Option option) {
    return get(option) != 0;
  }

  /** Applies changed options, outside the emulation. */
  void configure() {}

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

  /** Returns the source of its packets to a target. It binds the socket if necessary. */
  final IpPort sourceFor(IpPort target) throws IOException {
    if (local.port() == 0) {
      bind(local);
    }
    if (Ipv4.isLoopback(local.ip()) && !network.isOwn(target.ip()) && !usesLoopback(target.ip())) {
      throw new SocketException("Invalid argument");
    }
    return local.ip() != IpPort.ANY && network.isOwn(local.ip())
        ? local
        : new IpPort(usesLoopback(target.ip()) ? Ipv4.LOOPBACK : network.ip, local.port());
  }

  /** Describes bytes of the calling thread by the server's port, which may be its own. */
  final Label label(int length, boolean isServer, int port) {
    String thread = GuestThread.current().thread().getName();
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
