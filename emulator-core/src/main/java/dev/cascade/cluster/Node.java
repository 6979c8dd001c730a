package dev.cascade.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.cluster.Envelope.Census;
import dev.cascade.random.Hash64;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberDowned;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachableMember;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.io.TcpMessage;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of this JVM in the cluster: an ActorSystem. A cluster that has removed it never
 * takes it back; {@link Membership} then starts the next. Other JVMs are named by address, {@code
 * host:port}.
 */
final class Node {
  private static final String ACTOR = "cascade";
  private static final String WORKER = "worker";

  /**
   * JVMs that become unreachable this close together are lost in one partition. One that has seen
   * another go follows it by at least acceptable-heartbeat-pause, 5 s, less the spread of the
   * views.
   */
  private static final Duration ONE_FAILURE = Duration.ofSeconds(3);

  private final Membership.Listener listener;
  private final String systemName;
  private final ActorSystem system;
  private final Cluster cluster;
  private final String address;
  private final AtomicLong ids = new AtomicLong();

  private final Map<String, ActorRef> peers = new TreeMap<>();
  private final Map<String, Member> members = new TreeMap<>();

  /** Each with the System.nanoTime at which it became so. */
  private final Map<String, Long> unreachable = new TreeMap<>();

  private final LostJvms lost = new LostJvms();

  Node(ClusterSettings settings, int port, boolean lends, Membership.Listener listener) {
    this.listener = listener;
    this.systemName = systemName(settings);
    ClusterKey key = settings.keys() == null ? null : ClusterKey.read(settings.keys());
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            BootstrapSetup.create(config(settings, port, lends, key))
                .withClassloader(Node.class.getClassLoader()),
            new PekkoLog.Notices(settings.notices(), listener::keysDiffer));
    if (key != null) {
      String fingerprint = key.fingerprint();
      setup =
          setup.withSetup(
              SSLEngineProviderSetup.create(
                  made -> new KeyAnnouncement(made, fingerprint, settings.notices())));
    }
    this.system = ActorSystem.create(systemName, setup);
    this.cluster = Cluster.get(system);
    this.address = hostPort(cluster.selfAddress());
    system.actorOf(
        Props.create(Postbox.class, () -> new Postbox()).withDispatcher("cascade-in-place"), ACTOR);
  }

  /** Artery talks only to systems that know its name: a secret in it keeps others out. */
  private static String systemName(ClusterSettings settings) {
    return "cascade" + (settings.secret().isEmpty() ? "" : "-" + settings.secret());
  }

  private static Config config(
      ClusterSettings settings, int port, boolean lends, @Nullable ClusterKey key) {
    List<String> roles = new ArrayList<>();
    if (lends) {
      roles.add(WORKER);
    }
    if (!settings.label().isEmpty()) {
      roles.add(settings.label());
    }
    Map<String, Object> more = new LinkedHashMap<>();
    more.put("pekko.remote.artery.canonical.hostname", settings.host());
    more.put("pekko.remote.artery.canonical.port", port);
    more.put("pekko.cluster.roles", roles);
    if (!settings.secret().isEmpty()) {
      more.put("pekko.remote.artery.advanced.tcp-magic", List.of(magic(settings.secret())));
    }
    if (key != null) {
      more.putAll(key.config());
    }
    // Without the jars of --models, whose extensions must not start in this real system.
    return ConfigFactory.parseMap(more)
        .withFallback(ConfigFactory.parseResources(Node.class, "/cascade-cluster.conf"))
        .withFallback(ConfigFactory.defaultReference(Node.class.getClassLoader()))
        .resolve();
  }

  /** Four characters with which connections begin; others are closed before anything is decoded. */
  private static String magic(String secret) {
    return Long.toString(Hash64.of("magic " + secret) >>> 1, 36).substring(0, 4);
  }

  private Address addressOf(String hostPort) {
    int colon = hostPort.lastIndexOf(':');
    return new Address(
        "pekko",
        systemName,
        hostPort.substring(0, colon),
        Integer.parseInt(hostPort.substring(colon + 1)));
  }

  private static String hostPort(Address address) {
    return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
  }

  String address() {
    return address;
  }

  /** Joins the cluster of the first address that answers; forms one if the first is its own. */
  void join(List<String> seeds) {
    cluster.joinSeedNodes(seeds.stream().map(this::addressOf).toList());
  }

  /** A number that no other call returns, in this JVM or another. */
  long newId() {
    return Hash64.combine(cluster.selfUniqueAddress().longUid(), ids.incrementAndGet());
  }

  synchronized boolean hasJoined() {
    return members.containsKey(address);
  }

  /** Reachable JVMs with a role, without this one. */
  synchronized List<String> withRole(String role) {
    List<String> found = new ArrayList<>();
    members.forEach(
        (name, member) -> {
          if (member.hasRole(role) && !unreachable.containsKey(name) && !name.equals(address)) {
            found.add(name);
          }
        });
    return found;
  }

  /** Reachable JVMs that lend themselves, without this one. */
  List<String> workers() {
    return withRole(WORKER);
  }

  LostJvms lost() {
    return lost;
  }

  /** Adds JVMs to look for, such as those that an earlier incarnation knew. */
  synchronized void remember(Collection<String> others) {
    others.stream()
        .filter(other -> !members.containsKey(other) && !other.equals(address))
        .forEach(lost::add);
  }

  /** Tells a lost JVM the members of this cluster. */
  void sendCensus(String to) {
    List<String> own;
    synchronized (this) {
      own = List.copyOf(members.keySet());
    }
    lost.sentTo(to);
    // Pekko quarantines a removed JVM, and lets only a selection reach its next incarnation.
    system
        .actorSelection(addressOf(to) + "/user/" + ACTOR)
        .tell(new Census(address, own), ActorRef.noSender());
  }

  private synchronized void received(Census census) {
    if (hasJoined()) {
      lost.received(census, members.keySet());
    }
  }

  /** Returns all other JVMs that this node has seen, except those that left. */
  synchronized SortedSet<String> known() {
    SortedSet<String> known = lost.all();
    known.addAll(members.keySet());
    known.remove(address);
    return known;
  }

  /** Sends without waiting; what cannot be delivered is lost. */
  void post(String to, Envelope envelope) {
    // The caller writes to the socket itself (InPlaceExecutor), and NIO closes the socket of an
    // interrupted thread.
    boolean interrupted = Thread.interrupted();
    try {
      peer(to).tell(envelope, ActorRef.noSender());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private synchronized ActorRef peer(String to) {
    return peers.computeIfAbsent(
        to,
        name ->
            ((ExtendedActorSystem) system)
                .provider()
                .resolveActorRef(addressOf(name) + "/user/" + ACTOR));
  }

  /** Watches another JVM by a connection to it; returns an action that ends the watch. */
  Runnable lifeline(String to) {
    try {
      ActorRef lifeline =
          system.actorOf(Props.create(Lifeline.class, () -> new Lifeline(to, () -> hasEnded(to))));
      return () -> system.stop(lifeline);
    } catch (IllegalStateException terminating) {
      listener.lost(to, "is cut off from " + address);
      return () -> {};
    }
  }

  private void hasEnded(String who) {
    synchronized (this) {
      unreachable.putIfAbsent(who, System.nanoTime());
    }
    listener.lost(who, "has ended"); // first, as the next step lets the cluster give another reason
    cluster.down(addressOf(who)); // faster than waiting for the failure detector
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized void changed(MemberEvent event) {
    String who = hostPort(event.member().address());
    if (event instanceof MemberRemoved removed) {
      members.remove(who);
      unreachable.remove(who);
      if (removed.previousStatus() == MemberStatus.down()) {
        lost.add(who);
      }
    } else {
      members.put(who, event.member());
      lost.remove(who);
    }
  }

  private synchronized void changed(ReachabilityEvent event) {
    String who = hostPort(event.member().address());
    if (event instanceof UnreachableMember) {
      downEarlierLosses();
      unreachable.putIfAbsent(who, System.nanoTime());
    } else if (event instanceof ReachableMember) {
      unreachable.remove(who);
    }
  }

  /**
   * Keeps two failures apart. If a JVM reports another as unreachable and then fails itself,
   * Pekko's resolver takes it for indirectly connected, and downs all members (DowningStrategy,
   * Pekko 1.7.0).
   */
  private void downEarlierLosses() {
    unreachable.forEach(
        (who, sinceNanos) -> {
          if (System.nanoTime() - sinceNanos > ONE_FAILURE.toNanos()) {
            cluster.down(addressOf(who));
          }
        });
  }

  /** Whether the cluster has removed this JVM; its ActorSystem then ends. */
  boolean wasRemoved() {
    return cluster.isTerminated();
  }

  /**
   * Closes all connections now. A terminating ActorSystem waits for each peer to close its side,
   * which across a partition takes until TCP retries: up to two minutes after the partition.
   */
  void abortConnections() {
    system
        .actorSelection("/system/IO-TCP/selectors/*/*")
        .tell(TcpMessage.abort(), ActorRef.noSender());
  }

  void onEnd(Runnable action) {
    system.registerOnTermination(action);
  }

  /** Terminates at once; the others notice the closed port. */
  void end() {
    system.terminate();
  }

  /** Tells the others, then ends. */
  void leave() {
    CoordinatedShutdown.get(system).run(CoordinatedShutdown.actorSystemTerminateReason());
  }

  /** Receives everything that comes for this JVM. */
  private final class Postbox extends AbstractActor {
    @Override
    public void preStart() {
      cluster.subscribe(
          getSelf(),
          ClusterEvent.initialStateAsEvents(),
          MemberEvent.class,
          ReachabilityEvent.class);
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(Census.class, Node.this::received)
          .match(Envelope.class, listener::arrived)
          .match(MemberEvent.class, this::onMember)
          .match(ReachabilityEvent.class, this::onReachability)
          .build();
    }

    private void onMember(MemberEvent event) {
      changed(event);
      if (event instanceof MemberRemoved || event instanceof MemberDowned) {
        listener.lost(hostPort(event.member().address()), "has left the cluster");
      }
      listener.changed();
    }

    private void onReachability(ReachabilityEvent event) {
      changed(event);
      if (event instanceof UnreachableMember) {
        listener.lost(hostPort(event.member().address()), "does not answer any more");
      }
      listener.changed();
    }
  }
}
