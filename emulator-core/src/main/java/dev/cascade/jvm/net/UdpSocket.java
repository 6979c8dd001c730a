package dev.cascade.jvm.net;

import dev.cascade.jvm.process.GuestThread;
import dev.cascade.node.Address;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.io.IOException;
import java.net.BindException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A program's UDP socket, with the results and errors of Linux. */
final class UdpSocket extends IpSocket {
  /** The largest payload of UDP in IPv4. */
  private static final int PAYLOAD_BYTES_MAX = 65_507;

  /** The buffer that a datagram needs beside its payload; a guess at the size of an sk_buff. */
  private static final int OVERHEAD_BYTES = 768;

  /** A multicast group on one of the two interfaces. The JDK turns IP_MULTICAST_ALL off. */
  record Membership(int group, boolean isOnLoopback) {}

  final List<Membership> groups = new ArrayList<>();

  int multicastInterface = IpPort.ANY;

  /** The source of the datagram that was read last. */
  IpPort lastSource = IpPort.UNBOUND;

  private final Deque<Packet.Datagram> unread = new ArrayDeque<>();
  private IpPort bound = IpPort.UNBOUND;
  private int usedBytes;
  private boolean isRefused;

  UdpSocket(HostNetwork network, ProcessSockets process) {
    super(network, process);
    options.put(Option.SO_RCVBUF, Socket.OPTION_BYTES_MAX / 2);
    options.put(Option.SO_SNDBUF, Socket.OPTION_BYTES_MAX / 2);
  }

  @Override
  void bind(IpPort wanted) throws BindException {
    network.udpPorts.bind(this, wanted);
    bound = local;
  }

  @Override
  int connect(IpPort target) throws IOException {
    var unused = receiversAt(target.ip()); // fails without a route
    local = sourceFor(target);
    remote = target;
    return 1;
  }

  void disconnect() {
    local = bound;
    remote = IpPort.UNBOUND;
    isRefused = false;
  }

  boolean wants(Packet.Datagram datagram) {
    int target = datagram.to().ip();
    return (remote.port() == 0 || remote.equals(datagram.from()))
        && (!Ipv4.isMulticast(target)
            || groups.contains(new Membership(target, datagram.isLoopbackMulticast())));
  }

  /** Returns false if its buffer is full. */
  boolean offer(Packet.Datagram datagram) {
    if (usedBytes > 2 * get(Option.SO_RCVBUF)) {
      return false;
    }
    usedBytes += OVERHEAD_BYTES + datagram.bytes().length();
    unread.add(datagram);
    changed();
    return true;
  }

  /** The port that it is connected to is closed. */
  void refused() {
    isRefused = true;
    changed();
  }

  private void reportRefusal() throws PortUnreachableException {
    if (isRefused) {
      isRefused = false;
      throw new PortUnreachableException();
    }
  }

  @Override
  int events() {
    return OUT | (unread.isEmpty() ? 0 : IN) | (isRefused ? ERROR : 0);
  }

  @Override
  public int read(@Nullable Object base, long offset, int length) throws IOException {
    reportRefusal();
    Packet.Datagram next = unread.poll();
    if (next == null) {
      return idle(UNAVAILABLE);
    }
    String bytes = next.bytes();
    usedBytes -= OVERHEAD_BYTES + bytes.length();
    lastSource = next.from();
    return store(
        bytes.substring(0, Math.min(length, bytes.length())).getBytes(StandardCharsets.ISO_8859_1),
        base,
        offset);
  }

  @Override
  int writeSome(@Nullable Object base, long offset, int length) throws IOException {
    return send(remote, load(base, offset, length));
  }

  int send(IpPort target, String bytes) throws IOException {
    reportRefusal();
    if (bytes.length() > PAYLOAD_BYTES_MAX) {
      throw new SocketException("Message too long");
    }
    List<Address> receivers = receiversAt(target.ip());
    IpPort source = sourceFor(target);
    GuestThread.current()
        .systemRun(
            () -> {
              Packet.Datagram datagram =
                  new Packet.Datagram(
                      network.env().self(),
                      source,
                      target,
                      Ipv4.isMulticast(target.ip()) && usesLoopback(target.ip()),
                      bytes,
                      target.equals(NameServer.ADDRESS)
                          ? NameServer.QUERY
                          : label(
                              bytes.length(),
                              source.port() < target.port(),
                              Math.min(source.port(), target.port())));
              receivers.forEach(receiver -> process.env.send(receiver, datagram));
            });
    GuestThread.current().spin(); // no buffer ever stops a sender
    return bytes.length();
  }

  @Override
  boolean usesLoopback(int target) {
    if (Ipv4.isMulticast(target) && multicastInterface != IpPort.ANY) {
      return Ipv4.isLoopback(multicastInterface);
    }
    return Ipv4.isLoopback(Ipv4.isGroup(target) ? local.ip() : target);
  }

  private List<Address> receiversAt(int ip) throws SocketException {
    if (!Ipv4.isGroup(ip)) {
      return Stream.ofNullable(network.route(ip)).toList();
    } else if (Ipv4.isBroadcast(ip) && !isOn(Option.SO_BROADCAST)) {
      throw new BindException("Permission denied");
    }
    boolean isSent = Ipv4.isBroadcast(ip) || isOn(Option.IP_MULTICAST_TTL);
    boolean isLooped =
        Ipv4.isBroadcast(ip) || isOn(Option.IP_MULTICAST_LOOP) || (isSent && usesLoopback(ip));
    boolean leavesHost = isSent && !usesLoopback(ip);
    return GuestThread.current().systemCall(network::everybody).stream()
        .filter(one -> one.equals(network.env().self()) ? isLooped : leavesHost)
        .toList();
  }

  @Override
  void release() {
    network.udpPorts.remove(this);
  }
}
