package dev.cascade.models.pekko;

import dev.cascade.engine.agent.Redirect;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.models.pekko.tcp.TcpManager;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.cluster.Cluster;
import org.slf4j.event.Level;

/**
 * Brings a node into its cluster. If the application lists n seed nodes, they are the first n
 * nodes. Otherwise it follows the rule of Cluster Bootstrap (Pekko Management 1.1,
 * LowestAddressJoinDecider): join whoever is a member, and let the first node form a cluster only
 * if all founders say that they are in none.
 */
final class Joining {
  /** The discovery of Cluster Bootstrap would need a real DNS or Kubernetes. */
  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.everywhere(
              "org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap",
              "start\\(\\)V",
              (call, all) -> null),
          Redirect.everywhere(
              "org.apache.pekko.cluster.Cluster",
              "join(SeedNodes)?\\(",
              (call, all) -> {
                Jvm jvm = Jvm.current();
                if (!jvm.part(PekkoConfig.class).ownJoining()
                    && !call.caller().startsWith(Cluster.class.getName() + ".")) {
                  jvm.observer()
                      .logged(
                          Level.ERROR,
                          Joining.class.getName(),
                          () ->
                              "Both the application and Cascade join this node, which can hide flaws. Maybe withOwnJoining(), or the key ownJoining?",
                          null);
                }
                return call.proceed(all);
              }));

  /** The default of pekko.management.cluster.bootstrap.contact-point.probe-interval. */
  private static final long PROBE_NANOS = 1_000_000_000;

  /** Time for further answers after the first; a guess. */
  private static final long GATHER_NANOS = 10_000_000;

  /** Cluster Bootstrap's httpMaxSeedNodesToExpose. */
  private static final int SEEDS_MAX = 5;

  private static final Caption CAPTION = Caption.folded("bootstrap probe");

  /** Asks a node whether it is a member. */
  record Probe(Address from, long round) implements WireMessage {
    @Override
    public Caption caption() {
      return CAPTION;
    }
  }

  /** Answers a {@link Probe}. */
  record Probed(String host, long round, boolean isMember) implements WireMessage {
    @Override
    public Caption caption() {
      return CAPTION;
    }
  }

  private final Jvm jvm;
  private final Cluster cluster;
  private final List<Address> founders;
  private final Set<String> outside = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();
  private long round;

  Joining(Jvm jvm, List<Address> founders, int seedNodes) {
    this.jvm = jvm;
    this.cluster = Cluster.get(jvm.system());
    this.founders = founders;
    if (seedNodes > 0) {
      cluster.joinSeedNodes(
          founders.stream().limit(seedNodes).map(seed -> addressOf(seed.host())).toList());
    } else {
      probe();
    }
  }

  private void probe() {
    if (cluster.state().members().nonEmpty()) {
      return;
    }
    round = jvm.env().monotonicNanos();
    outside.clear();

    founders.forEach(founder -> jvm.env().send(founder, new Probe(jvm.env().self(), round)));
    jvm.timers().after(PROBE_NANOS, this::probe);
  }

  void answer(Probe probe) {
    jvm.env()
        .send(
            probe.from(),
            new Probed(
                jvm.env().host().name(), probe.round(), cluster.state().members().nonEmpty()));
  }

  void learn(Probed answer) {
    if (cluster.state().members().nonEmpty()) {
      return;
    }
    if (answer.isMember()) {
      if (members.add(answer.host()) && members.size() == 1) {
        jvm.timers().after(GATHER_NANOS, this::joinMembers);
      }
    } else if (answer.round() == round
        && outside.add(answer.host())
        && outside.size() == founders.size()
        && founders.get(0).equals(jvm.env().self())) {
      cluster.join(cluster.selfAddress());
    }
  }

  private void joinMembers() {
    if (cluster.state().members().isEmpty()) {
      cluster.joinSeedNodes(members.stream().limit(SEEDS_MAX).map(this::addressOf).toList());
    }
    members.clear();
  }

  private org.apache.pekko.actor.Address addressOf(String host) {
    return new org.apache.pekko.actor.Address(
        cluster.selfAddress().protocol(), jvm.system().name(), host, TcpManager.ARTERY_PORT);
  }
}
