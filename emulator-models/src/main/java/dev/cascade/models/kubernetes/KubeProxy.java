package dev.cascade.models.kubernetes;

import dev.cascade.models.discovery.Split;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a node's forwarding rules: a {@link NodePort} for each service port, and one for each
 * service that pods call by name. An idle proxy writes a change at once. Later changes wait until
 * the minimum interval after that write is over (pkg/proxy/runner/bounded_frequency_runner.go).
 */
final class KubeProxy extends AbstractBehavior<KubeProxy.Command> {
  static final String PROCESS = "kube-proxy";

  /** Messages to the proxy. */
  sealed interface Command {}

  /** Messages from the API server. */
  sealed interface Wire extends Command, WireMessage {}

  /**
   * The current state of all services, or of the changed ones.
   *
   * @param revision the cluster revision; older updates are ignored
   */
  record Services(long revision, List<Service> services) implements Wire {
    @Override
    public int sizeBytes() {
      return ApiServer.OBJECT_BYTES + services.stream().mapToInt(Service::sizeBytes).sum();
    }
  }

  /**
   * A service and its endpoints.
   *
   * @param ports the service's NodePorts, open on every node
   * @param isCalled whether pods call it by its name, for which every node then has rules
   * @param endpoints its ready pods
   * @param terminating its deleted pods that still serve, as far as a node would use them
   * @param split a mesh's division of the requests; null if each connection goes to any endpoint
   */
  record Service(
      String name,
      List<Integer> ports,
      boolean isCalled,
      TrafficPolicy policy,
      List<Address> endpoints,
      List<Address> terminating,
      @Nullable Split split) {
    Service {
      terminating =
          terminating.stream()
              .filter(
                  pod ->
                      (policy == TrafficPolicy.LOCAL ? on(pod.host(), endpoints) : endpoints)
                          .isEmpty())
              .toList();
    }

    /**
     * The pods that take connections from anywhere (CategorizeEndpoints, pkg/proxy/topology.go).
     */
    List<Address> usable() {
      return endpoints.isEmpty() ? terminating : endpoints;
    }

    /** The pods that take the connections to a node's ports. */
    List<Address> usableAt(String node) {
      if (policy == TrafficPolicy.CLUSTER) {
        return usable();
      }
      List<Address> ready = on(node, endpoints);
      return ready.isEmpty() ? on(node, terminating) : ready;
    }

    private static List<Address> on(String node, List<Address> pods) {
      return pods.stream().filter(pod -> pod.host().equals(node)).toList();
    }

    /** Like equals, but lists of different lengths are not walked: each node gets each change. */
    boolean isSameAs(@Nullable Service other) {
      return other != null && endpoints.size() == other.endpoints.size() && equals(other);
    }

    private int sizeBytes() {
      return ApiServer.OBJECT_BYTES
          + 200 * (endpoints.size() + terminating.size()); // a guess at an address in JSON
    }
  }

  private enum ListDue implements Command {
    INSTANCE
  }

  private enum SyncDone implements Command {
    INSTANCE
  }

  private enum SyncDue implements Command {
    INSTANCE
  }

  private final Env<Command> env;
  private final NodeConfig config;
  private final Address apiServer;
  private final TimerScheduler<Command> timers;

  private final Map<String, Service> latest = new TreeMap<>();
  private final Map<String, Service> pending = new TreeMap<>();
  private final Map<String, Cause> changedBy = new TreeMap<>();
  private final Map<String, Long> revisions = new TreeMap<>();
  private final Map<String, ActorRef<WireMessage>> ports = new TreeMap<>();

  /** The changes of the current sync; empty once the minimum interval after it is over. */
  private List<Service> syncing = List.of();

  private KubeProxy(
      Env<Command> env,
      NodeConfig config,
      Address apiServer,
      List<Service> known,
      TimerScheduler<Command> timers) {
    super(env.context());
    this.env = env;
    this.config = config;
    this.apiServer = apiServer;
    this.timers = timers;
    known.forEach(service -> latest.put(service.name(), service));
    known.forEach(this::write);
    getContext().getSelf().tell(ListDue.INSTANCE);
    timers.startTimerWithFixedDelay(ListDue.INSTANCE, config.proxyResync());
  }

  /** Returns a proxy whose rules for the known services are in force from its first instant. */
  static ProcessSpec<Command> spec(NodeConfig config, Address apiServer, List<Service> known) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(timers -> new KubeProxy(env, config, apiServer, known, timers)));
  }

  /** The address on a node that takes its pods' connections to a service of the cluster. */
  static Address service(String node, String name) {
    return Address.of(node, process(name));
  }

  /** The process at that address. */
  static String process(String service) {
    return PROCESS + "/" + service;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Services.class, this::onServices)
        .onMessage(ListDue.class, this::onListDue)
        .onMessageEquals(SyncDone.INSTANCE, this::onSyncDone)
        .onMessage(SyncDue.class, this::onSyncDue)
        .build();
  }

  private Behavior<Command> onServices(Services services) {
    for (Service service : services.services()) {
      if (services.revision() >= revisions.getOrDefault(service.name(), -1L)) {
        revisions.put(service.name(), services.revision());
        if (!service.isSameAs(latest.put(service.name(), service))) {
          pending.put(service.name(), service);
          changedBy.put(service.name(), env.cause());
        }
      }
    }
    return sync();
  }

  private Behavior<Command> onListDue(ListDue due) {
    env.send(apiServer, new ApiServer.WatchServices(env.self()));
    return this;
  }

  private Behavior<Command> onSyncDone() {
    syncing.forEach(this::write);
    timers.startSingleTimer(SyncDue.INSTANCE, config.proxySyncMin());
    return this;
  }

  private Behavior<Command> onSyncDue(SyncDue due) {
    syncing = List.of();
    return sync();
  }

  private Behavior<Command> sync() {
    if (syncing.isEmpty() && !pending.isEmpty()) {
      syncing = List.copyOf(pending.values());
      pending.clear();
      timers.startSingleTimer(SyncDone.INSTANCE, config.proxySyncTime());
    }
    return this;
  }

  private void write(Service service) {
    env.resume(changedBy.getOrDefault(service.name(), Cause.NONE));
    for (int port : service.ports()) {
      write(Integer.toString(port), NodePort.Rules.of(service, env.host().name()));
    }
    if (service.isCalled()) {
      write(service.name(), NodePort.Rules.toAll(service));
    }
  }

  private void write(String port, NodePort.Rules rules) {
    ports.computeIfAbsent(port, name -> env.spawn(name, NodePort.spec())).tell(rules);
  }
}
