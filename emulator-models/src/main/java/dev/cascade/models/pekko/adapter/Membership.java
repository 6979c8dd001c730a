package dev.cascade.models.pekko.adapter;

import dev.cascade.models.pekko.link.NodeEvents;
import dev.cascade.models.pekko.link.ProgramLink;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.remote.artery.QuarantinedEvent;

/** The part of the adapter that needs remoting or a cluster. */
final class Membership {
  private Membership() {}

  static void watch(ExtendedActorSystem system, NodeEvents events) {
    Node.subscribe(
        system,
        QuarantinedEvent.class,
        event -> events.quarantined(event.uniqueAddress().address().host().get()));
    if (system.settings().HasCluster()) {
      Node.subscribe(
          system,
          ClusterEvent.MemberEvent.class,
          event -> events.changed(peerOf(event.member()), event.member().status().toString()));
      Node.subscribe(
          system,
          ClusterEvent.ReachabilityEvent.class,
          event ->
              events.reached(
                  peerOf(event.member()), event instanceof ClusterEvent.ReachableMember));
    }
  }

  private static NodeEvents.Peer peerOf(Member member) {
    return new NodeEvents.Peer(member.address().host().get(), member.uniqueAddress().longUid());
  }

  /** Lets the engine's side join this node. */
  static void offer(Node node, int seedNodes) {
    Cluster cluster = Cluster.get(node.system());
    Address self = cluster.selfAddress();
    node.link()
        .events()
        .hasCluster(
            cluster.selfDataCenter(),
            seedNodes,
            hosts -> {
              node.isJoining = true;
              cluster.joinSeedNodes(
                  hosts.stream()
                      .map(
                          host ->
                              new Address(
                                  self.protocol(), self.system(), host, ProgramLink.ARTERY_PORT))
                      .toList());
              node.isJoining = false;
            });
  }
}
