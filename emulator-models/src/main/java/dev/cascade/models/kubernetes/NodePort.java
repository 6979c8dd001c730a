package dev.cascade.models.kubernetes;

import dev.cascade.models.discovery.Endpoints;
import dev.cascade.models.discovery.Split;
import dev.cascade.models.discovery.Watch;
import dev.cascade.models.discovery.Watchers;
import dev.cascade.models.http.ClientConnections;
import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.http.PortCheck;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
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
import org.jspecify.annotations.Nullable;

/**
 * The forwarding rules for a node port or a service's own address: each connection goes to a
 * uniformly random endpoint. The rules do not inspect requests, so health checks are forwarded like
 * any other connection, and all requests of a connection that stays open reach one pod.
 *
 * <p>For a service with weights or routes it stands for the mesh, which routes each request. It
 * also tells the callers on its node that balance for themselves which pods are ready.
 */
final class NodePort extends AbstractBehavior<WireMessage> {
  /**
   * The rules that kube-proxy installs.
   *
   * @param service the port's service
   * @param endpoints the endpoints usable from this node
   * @param areReady false if they are terminating, so that only these rules use them
   * @param isElsewhere whether all pods are on other nodes and the traffic policy excludes them
   * @param split a mesh's division of the requests; null without one
   */
  record Rules(
      String service,
      List<Address> endpoints,
      boolean areReady,
      boolean isElsewhere,
      @Nullable Split split)
      implements WireMessage {
    static Rules of(KubeProxy.Service service, String node) {
      return to(service, service.usableAt(node));
    }

    private static Rules to(KubeProxy.Service service, List<Address> usable) {
      return new Rules(
          service.name(),
          usable,
          usable.isEmpty() || !service.terminating().contains(usable.getFirst()),
          usable.isEmpty() && !service.usable().isEmpty(),
          service.split());
    }

    /** Returns the rules for a service's own address, which routes to all its pods. */
    static Rules toAll(KubeProxy.Service service) {
      return to(service, service.usable());
    }
  }

  private final Env<WireMessage> env;
  private final ClientConnections clients;
  private final long salt;

  private final Map<String, Metrics.Counter> connections = new TreeMap<>();
  private final Conntrack kept = new Conntrack();
  private final Watchers watchers = new Watchers();
  private Rules rules = new Rules("", List.of(), true, false, null);
  private long revision;
  private Cause changedBy = Cause.NONE;

  private NodePort(Env<WireMessage> env) {
    super(env.context());
    this.env = env;
    this.clients = new ClientConnections(env);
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
        .onMessage(PortCheck.class, check -> !rules.endpoints().isEmpty(), this::onPortCheck)
        .onMessage(Watch.class, this::onWatch)
        .onMessage(WireMessage.class, this::isForMesh, this::onRouted)
        .onMessage(Connect.class, connect -> onKept(connect, connect.replyTo()))
        .onMessage(KeptRequest.class, request -> onKept(request, request.connection()))
        .onMessage(Connect.Close.class, this::onClose)
        .onMessage(WireRequest.class, this::onConnection)
        .build();
  }

  private Behavior<WireMessage> onRules(Rules written) {
    if (!written.equals(rules)) {
      rules = written;
      changedBy = env.cause();
      revision = env.monotonicNanos(); // also grows across a restart of kube-proxy
      watchers.current(revision).forEach(this::tellEndpoints);
    }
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

  private Behavior<WireMessage> onPortCheck(PortCheck check) {
    env.reply(check.replyTo(), new dev.cascade.node.Handshake.Completed());
    return this;
  }

  private Behavior<WireMessage> onWatch(Watch watch) {
    watchers.heard(watch.watcher(), env.monotonicNanos());
    tellEndpoints(watch.watcher());
    return this;
  }

  /** A caller without a ready pod gets an address at which it is refused. */
  private void tellEndpoints(Address watcher) {
    Address closed = rules.areReady() ? env.self() : env.self().child("closed");
    env.send(
        watcher,
        rules.endpoints().isEmpty() || !rules.areReady()
            ? new Endpoints(revision, List.of(closed))
            : new Endpoints(revision, rules.endpoints(), rules.split()));
  }

  private boolean isForMesh(WireMessage message) {
    return rules.split() != null
        && (message instanceof HttpRequest || ClientConnections.isKept(message));
  }

  private Behavior<WireMessage> onRouted(WireMessage message) {
    if (message instanceof WireRequest opening && !(message instanceof KeptRequest)) {
      connections(opening.replyTo().client().host()).increment();
    }
    HttpRequest request = clients.accept(message);
    if (request != null && rules.split() != null) {
      ReplyTo id = request.replyTo();
      List<Address> pods = rules.split().choose(request.headers(), hash(~salt, id)).addresses();
      if (pods.isEmpty()) {
        env.reply(id, HttpResponse.SERVICE_UNAVAILABLE); // Envoy: no healthy upstream
      } else {
        env.forward(pods.get(pick(salt, id, pods.size())), request);
      }
    }
    return this;
  }

  private Behavior<WireMessage> onKept(WireRequest request, ReplyTo connection) {
    if (request instanceof Connect) {
      connections(connection.client().host()).increment();
    }
    Address pod = kept.pod(connection);
    if (pod != null) {
      env.forward(pod, request);
    } else {
      forward(
          request,
          connection,
          picked -> {
            kept.opened(connection, picked);
            return picked;
          });
    }
    return this;
  }

  private Behavior<WireMessage> onClose(Connect.Close close) {
    Address pod = kept.closed(close.connection());
    if (pod == null) {
      env.dropped(close, "connection-closed");
    } else {
      env.send(pod, close);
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
      env.resume(changedBy);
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
    return (int) Long.remainderUnsigned(hash(salt, connection), count);
  }

  private static long hash(long salt, ReplyTo connection) {
    return Hash64.combine(salt ^ connection.client().hostKey(), connection.connection());
  }
}
