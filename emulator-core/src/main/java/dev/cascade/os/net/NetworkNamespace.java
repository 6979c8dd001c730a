package dev.cascade.os.net;

import dev.cascade.os.tcp.IpPort;

/** An IP address and its port tables. All programs of a host share one. */
public final class NetworkNamespace {
  final HostNetwork network;
  final Ports<TcpSocket> tcpPorts = new Ports<>();
  final Ports<UdpSocket> udpPorts = new Ports<>();

  private final int ip;

  NetworkNamespace(HostNetwork network, int ip) {
    this.network = network;
    this.ip = ip;
  }

  /** The address of its interface eth0. */
  public int ip() {
    return ip;
  }

  boolean isOwn(int address) {
    return address == ip || address == IpPort.ANY || Ipv4.isLoopback(address);
  }
}
