package dev.cascade.jvm.net;

import dev.cascade.engine.HostKernel;
import dev.cascade.jvm.os.Step;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.tcp.IpPort;
import dev.cascade.jvm.tcp.Kernel;
import dev.cascade.jvm.tcp.Packet;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Placement;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The network stack of a host. It answers for a paused program, and delivers what a dead one has
 * written.
 */
public final class HostNetwork extends HostKernel {
  final Kernel tcp;
  final Ports<TcpSocket> tcpPorts = new Ports<>();
  final Ports<UdpSocket> udpPorts = new Ports<>();
  final int ip;

  /** The hosts that it has had a route to. */
  private final Map<Integer, Address> neighbors = new TreeMap<>();

  private HostNetwork(Env<Object> env) {
    super(env);
    this.tcp = new Kernel(env, unconfirmed -> {});
    this.ip = Ipv4.ofHost(env.host().name());
  }

  /** Gives one to each host of an entry. Their programs must have the entry's name. */
  public static void place(Placement<?> placement) {
    place(placement, HostNetwork::new);
  }

  static HostNetwork current() {
    return (HostNetwork) of(GuestJvm.current().env());
  }

  @Override
  protected boolean takes(Object message) {
    return message instanceof Packet;
  }

  @Override
  protected void handle(Object message) {
    if (message instanceof Step step) {
      step.work().run();
    } else if (message instanceof Packet.Syn syn) {
      Ports.choose(tcpPorts.at(syn.to(), TcpSocket::isListening), syn.from())
          .ifPresentOrElse(listener -> listener.arrived(syn), () -> env().refuse(syn, "closed"));
    } else if (message instanceof Packet.Datagram datagram) {
      deliver(datagram);
    } else if (message instanceof Packet.Unreachable notice) {
      udpPorts
          .at(notice.to(), one -> one.remote.equals(notice.closed()))
          .forEach(UdpSocket::refused);
    } else {
      tcp.arrived((Packet) message);
    }
  }

  private void deliver(Packet.Datagram datagram) {
    List<UdpSocket> open = udpPorts.at(datagram.to(), one -> one.wants(datagram));
    boolean isForAll = Ipv4.isGroup(datagram.to().ip());
    boolean isTaken = false;
    for (UdpSocket socket :
        isForAll ? open : Ports.choose(open, datagram.from()).stream().toList()) {
      isTaken |= socket.offer(datagram);
    }
    if (!isTaken) {
      env().dropped(datagram, open.isEmpty() ? "closed" : "receive-buffer-full");
    }
    if (open.isEmpty() && !isForAll) {
      env().send(datagram.sender(), new Packet.Unreachable(datagram.to(), datagram.from()));
    }
  }

  boolean isOwn(int address) {
    return address == ip || address == IpPort.ANY || Ipv4.isLoopback(address);
  }

  /** Finds the host with an address, for the calling thread. */
  Optional<HostInfo> hostAt(int address) {
    List<HostInfo> found =
        GuestThread.current()
            .systemCall(
                () -> hosts().stream().filter(one -> Ipv4.ofHost(one.name()) == address).toList());
    if (found.size() > 1) {
      throw GuestJvm.current()
          .refuse(
              "The hosts (%s) and (%s) have the same IP address, which is derived from the name. Maybe rename one?"
                  .formatted(found.get(0).name(), found.get(1).name()));
    }
    return found.stream().findFirst();
  }

  /** Finds the kernel at an address, for the calling thread; null if no host has it. */
  @Nullable Address route(int address) throws SocketException {
    if (Ipv4.isLoopback(address)) {
      return env().self();
    } else if (!Ipv4.isOnLink(address)) {
      throw new SocketException("Network is unreachable");
    } else if (!neighbors.containsKey(address)) {
      hostAt(address).ifPresent(host -> neighbors.put(address, kernelOf(host)));
    }
    return neighbors.get(address);
  }

  /** The kernels of all hosts, its own too. */
  List<Address> everybody() {
    return hosts().stream().filter(this::runsOn).map(this::kernelOf).toList();
  }

  private Address kernelOf(HostInfo host) {
    if (!runsOn(host)) {
      throw GuestJvm.current()
          .refuse(
              "The program uses a socket to a host (%s) whose model speaks no bytes. Maybe run that server as a JVM program too?"
                  .formatted(host.name()));
    }
    return Address.of(host.name(), host.entry());
  }
}
