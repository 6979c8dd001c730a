package dev.cascade.models.kubernetes;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.random.Hash64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The forwarding rules for a node port or a service's own address: each connection goes to a
 * uniformly random endpoint. The rules do not inspect requests, so health checks are forwarded like
 * any other connection.
 */
final class NodePort extends AbstractBehavior<WireMessage> {
  /**
   * The rules that kube-proxy installs.
   *
   * @param service the port's service
   * @param endpoints the endpoints usable from this node
   * @param isElsewhere whether all pods are on other nodes and the traffic policy excludes them
   */
  record Rules(String service, List<Address> endpoints, boolean isElsewhere)
      implements WireMessage {
    static Rules of(KubeProxy.Service service, String node) {
      List<Address> usable =
          service.policy() == TrafficPolicy.CLUSTER
              ? service.endpoints()
              : service.endpoints().stream().filter(pod -> pod.host().equals(node)).toList();
      return new Rules(service.name(), usable, usable.isEmpty() && !service.endpoints().isEmpty());
    }

    /** Returns the rules for a service's own address, which routes to all its pods. */
    static Rules toAll(KubeProxy.Service service) {
      return new Rules(service.name(), service.endpoints(), false);
    }
  }

  private final Env<WireMessage> env;
  private final long salt;

  private final Map<String, Metrics.Counter> connections = new TreeMap<>();
  private Rules rules = new Rules("", List.of(), false);

  private NodePort(Env<WireMessage> env) {
    super(env.context());
    this.env = env;
    this.salt = env.random("endpoints").nextLong();
  }

  static ProcessSpec<WireMessage> spec() {
    return ProcessSpec.of(env -> new NodePort(env));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Rules.class, this::onRules)
        .onMessage(Handshake.class, this::onHandshake)
        .onMessage(WireRequest.class, this::onConnection)
        .build();
  }

  private Behavior<WireMessage> onRules(Rules written) {
    rules = written;
    return this;
  }

  private Behavior<WireMessage> onHandshake(Handshake handshake) {
    if (handshake.hasArrived()) {
      env.reply(handshake.replyTo(), new Handshake.Accepted());
    } else {
      Handshake atItsEnd = new Handshake(handshake.connection(), true, handshake.replyTo());
      forward(
          atItsEnd, handshake.connection(), pod -> Address.of(pod.host(), env.self().process()));
    }
    return this;
  }

  private Behavior<WireMessage> onConnection(WireRequest request) {
    connections(request.replyTo().client().host()).increment();
    forward(request, request.replyTo(), pod -> pod);
    return this;
  }

  private void forward(WireRequest request, ReplyTo connection, UnaryOperator<Address> receiver) {
    List<Address> endpoints = rules.endpoints();
    if (!endpoints.isEmpty()) {
      Address pod = endpoints.get(pick(salt, connection, endpoints.size()));
      env.forward(receiver.apply(pod), request);
    } else if (rules.isElsewhere()) {
      env.discard(request, "no-local-endpoint"); // iptables: DROP
    } else {
      env.refuse(request, "no-endpoint"); // iptables: REJECT
    }
  }

  private Metrics.Counter connections(String client) {
    return connections.computeIfAbsent(
        client,
        name ->
            env.metrics()
                .counter(
                    "kube_proxy_connections_total", "service", rules.service(), "client", name));
  }

  /**
   * Imitates conntrack with a hash: a retransmitted SYN reaches the same endpoint, and different
   * connections spread uniformly.
   */
  static int pick(long salt, ReplyTo connection, int count) {
    long hash = Hash64.combine(salt ^ connection.client().hostKey(), connection.connection());
    return (int) Long.remainderUnsigned(hash, count);
  }
}
