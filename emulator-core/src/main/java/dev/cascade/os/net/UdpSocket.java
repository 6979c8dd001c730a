package dev.cascade.os.net;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.check.Meaning;
import dev.cascade.node.Address;
import dev.cascade.os.Errno;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A program's UDP socket, with the results and errors of Linux. */
public final class UdpSocket extends IpSocket {
  /** The largest payload of UDP in IPv4. */
  private static final int PAYLOAD_BYTES_MAX = 65_507;

  /** The buffer that a datagram needs beside its payload; a guess at the size of an sk_buff. */
  private static final int OVERHEAD_BYTES = 768;

  /** A multicast group on one of the two interfaces. The JDK turns IP_MULTICAST_ALL off. */
  private record Membership(int group, boolean isOnLoopback) {}

  /** A whole datagram. A reader with a smaller buffer drops the rest. */
  @SuppressWarnings("ArrayRecordComponent") // handed to one reader, and never compared
  public record Received(IpPort source, IpPort target, byte[] bytes) {}

  private final List<Membership> groups = new ArrayList<>();
  private final Deque<Packet.Datagram> unread = new ArrayDeque<>();
  private int multicastInterface = IpPort.ANY;
  private int usedBytes;
  private boolean isRefused;

  UdpSocket(NetworkNamespace namespace, OpenSockets process) {
    super(namespace, process);
    options.put(Option.SO_RCVBUF, Socket.OPTION_BYTES_MAX / 2);
    options.put(Option.SO_SNDBUF, Socket.OPTION_BYTES_MAX / 2);
  }

  @Override
  void takePort(IpPort wanted) {
    namespace.udpPorts.bind(this, wanted);
  }

  @Override
  public boolean connect(IpPort wanted) {
    IpPort target = resolved(wanted);
    var unused = receiversAt(target.ip()); // fails without a route
    local = sourceFor(target);
    remote = target;
    return true;
  }

  @Override
  public void disconnect() {
    namespace.udpPorts.removeUnlessChosen(this);
    local = bound;
    remote = IpPort.UNBOUND;
    isRefused = false;
  }

  /** Joins a multicast group on the interface with an address. */
  public void join(int group, int via) {
    groups.add(new Membership(group, Ipv4.isLoopback(via)));
  }

  public void leave(int group, int via) {
    groups.remove(new Membership(group, Ipv4.isLoopback(via)));
  }

  /** The address of the interface through which it sends to groups (IP_MULTICAST_IF). */
  public int multicastInterface() {
    return multicastInterface;
  }

  public void setMulticastInterface(int ip) {
    multicastInterface = ip;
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
    changed(IN);
    return true;
  }

  /** The port that it is connected to is closed. */
  void refused() {
    isRefused = true;
    changed(ERROR);
  }

  @Override
  public @Nullable Errno takeError() {
    Errno error = isRefused ? Errno.ECONNREFUSED : null;
    isRefused = false;
    return error;
  }

  @Override
  public int events() {
    return OUT | (unread.isEmpty() ? 0 : IN) | (isRefused ? ERROR : 0);
  }

  @Override
  public int available() {
    return unread.isEmpty() ? 0 : unread.element().bytes().length();
  }

  /** Takes the next datagram; null if there is none (EAGAIN). */
  public @Nullable Received read() {
    Received next = peek();
    if (next != null) {
      usedBytes -= OVERHEAD_BYTES + unread.remove().bytes().length();
    }
    return next;
  }

  /** Does the same as {@link #read}, but leaves the datagram unread. */
  public @Nullable Received peek() {
    throwPendingError();
    Packet.Datagram next = unread.peek();
    return next == null
        ? null
        : new Received(next.from(), next.to(), next.bytes().getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Sends a datagram to the target of its connect. */
  public void write(byte[] bytes) {
    Errno.EDESTADDRREQ.failIf(remote.equals(IpPort.UNBOUND));
    send(remote, bytes);
  }

  /** Sends a datagram. No buffer ever stops a sender. */
  public void send(IpPort wanted, byte[] bytes) {
    send(IpPort.ANY, wanted, bytes);
  }

  /** Does the same from one of its host's addresses, unless that is the wildcard (IP_PKTINFO). */
  public void send(int sourceIp, IpPort wanted, byte[] bytes) {
    throwPendingError();
    Errno.EMSGSIZE.failIf(bytes.length > PAYLOAD_BYTES_MAX);
    IpPort target = resolved(wanted);
    List<Address> receivers = receiversAt(target.ip());
    IpPort source = sourceFor(target);
    if (sourceIp != IpPort.ANY) {
      Errno.ENETUNREACH.failIf(!namespace.isOwn(sourceIp));
      Errno.EINVAL.failIf(Ipv4.isLoopback(sourceIp) && !namespace.isOwn(target.ip()));
      source = new IpPort(sourceIp, source.port());
    }
    Packet.Datagram datagram =
        new Packet.Datagram(
            network.env().self(),
            source,
            target,
            Ipv4.isMulticast(target.ip()) && usesLoopback(target.ip()),
            new String(bytes, StandardCharsets.ISO_8859_1),
            NameServer.ADDRESSES.contains(target)
                ? NameServer.QUERY
                : label(
                    bytes.length,
                    source.port() < target.port(),
                    Math.min(source.port(), target.port()),
                    process.caller.threadName()));
    for (Address receiver : receivers) {
      if (receiver.equals(network.env().self()) && !NameServer.ADDRESSES.contains(target)) {
        HostKernel.sendAsEffect(
            process.env,
            receiver,
            datagram,
            Meaning.UNKNOWN,
            () -> network.deliverAtOnce(datagram));
      } else {
        process.env.send(receiver, datagram);
      }
    }
  }

  @Override
  boolean usesLoopback(int target) {
    if (Ipv4.isMulticast(target) && multicastInterface != IpPort.ANY) {
      return Ipv4.isLoopback(multicastInterface);
    }
    return Ipv4.isLoopback(Ipv4.isGroup(target) ? local.ip() : target);
  }

  private List<Address> receiversAt(int ip) {
    if (!Ipv4.isGroup(ip)) {
      return Stream.ofNullable(network.route(ip)).toList();
    } else if (Ipv4.isBroadcast(ip) && !isOn(Option.SO_BROADCAST)) {
      throw Errno.EACCES.failure();
    }
    boolean isSent = Ipv4.isBroadcast(ip) || isOn(Option.IP_MULTICAST_TTL);
    boolean isLooped =
        Ipv4.isBroadcast(ip) || isOn(Option.IP_MULTICAST_LOOP) || (isSent && usesLoopback(ip));
    boolean leavesHost = isSent && !usesLoopback(ip);
    return network.everybody().stream()
        .filter(one -> one.equals(network.env().self()) ? isLooped : leavesHost)
        .toList();
  }

  @Override
  void release() {
    namespace.udpPorts.remove(this);
  }
}
