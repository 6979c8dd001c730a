package dev.cascade.engine;

import dev.cascade.network.LinkEnd;
import dev.cascade.network.Network;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The outgoing queues of a host with a bandwidth limit. Messages wait for its interface and then
 * for their link, which has one queue per destination host.
 */
final class Port {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final HostRuntime host;
  private final Transport transport;
  private final Network network;
  private final ProcessPipes processInterfaces;
  private final ProcessPipes processLinks;
  private final Pipe nic;
  private final Map<String, Pipe> links = new LinkedHashMap<>(0); // only non-empty links
  private long backlogNanos; // not counted yet: less than a second
  private long backlogUntilNanos;

  Port(HostRuntime host, double bytesPerSecond) {
    this.host = host;
    this.transport = host.shard().transport();
    this.network = transport.network();
    this.nic = new Pipe(host, bytesPerSecond, this::enterLink);
    this.processLinks =
        new ProcessPipes(host, false, message -> transport.leaveProcess(host, message));
    this.processInterfaces = new ProcessPipes(host, true, processLinks::send);
  }

  /** Sends a message through the limits of its own process, which come before those of the host. */
  void sendFromProcess(Message message) {
    processInterfaces.send(message);
  }

  /** Sends a message: it crosses its link when all before it have left. */
  void send(Message message) {
    if (!nic.offer(message, network.spec().interfaceBufferBytes())) {
      transport.dropFull(host, message, "interface-full");
    }
  }

  private void enterLink(Message message) {
    String target = message.to().host();
    Pipe link = links.get(target);
    if (link == null) {
      double rate = rateTo(target);
      if (rate == Double.POSITIVE_INFINITY) {
        transport.cross(host, message);
        return;
      }
      link = new Pipe(host, rate, leaving -> leaveLink(target, leaving));
      links.put(target, link);
    }
    if (!link.offer(message, network.spec().interfaceBufferBytes())) {
      transport.dropFull(host, message, "link-full");
    }
  }

  private double rateTo(String target) {
    LinkEnd end = network.isUniform() ? null : host.shard().directory().end(target);
    return network.bytesPerSecond(host.linkEnd(), end == null ? LinkEnd.ANY : end);
  }

  private void leaveLink(String target, Message message) {
    Pipe link = links.get(target);
    if (link != null && link.isEmpty()) {
      links.remove(target);
    }
    transport.cross(host, message);
  }

  /** One of the queues has sent a message since that time, and has more that wait behind it. */
  void onBacklog(long sinceNanos) {
    backlogNanos += host.nowNanos() - Math.max(sinceNanos, backlogUntilNanos);
    backlogUntilNanos = host.nowNanos();
    if (backlogNanos >= SECOND_NANOS) {
      host.metrics()
          .counter("host_network_saturated_seconds_total", "entry", host.info().entry())
          .add(backlogNanos / SECOND_NANOS);
      backlogNanos %= SECOND_NANOS;
    }
  }

  /** Sets the interface's send rate. */
  void bandwidth(double bytesPerSecond) {
    nic.rate(bytesPerSecond);
  }

  /** Updates the link rates after a bandwidth change. */
  void linksChanged() {
    links.forEach((target, link) -> link.rate(rateTo(target)));
    processInterfaces.linksChanged();
    processLinks.linksChanged();
  }

  /** Messages that have not left yet. */
  int size() {
    int count = processInterfaces.size() + processLinks.size() + nic.size();
    for (Pipe link : links.values()) {
      count += link.size();
    }
    return count;
  }

  /**
   * Discards all unsent messages on power loss.
   *
   * @return how many messages had not left
   */
  int clear() {
    int lost = processInterfaces.clear() + processLinks.clear() + nic.clear();
    for (Pipe link : links.values()) {
      lost += link.clear();
    }
    links.clear();
    return lost;
  }
}
