package dev.cascade.models.pekko.link;

import dev.cascade.node.Cost;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Learns what happens in a node. */
public interface NodeEvents {
  /** One life of a member of a cluster. */
  record Peer(String host, long uid) implements Comparable<Peer> {
    @Override
    public int compareTo(Peer other) {
      return host.equals(other.host) ? Long.compare(uid, other.uid) : host.compareTo(other.host);
    }
  }

  /** The cost of an actor's messages, and the number that may wait. */
  record Limits(Cost cost, int capacity) {
    public static final Limits NONE = new Limits(Cost.FREE, Integer.MAX_VALUE);
  }

  /** The ActorSystem has started; one of the next two follows. */
  void booted();

  void hasNoCluster();

  /**
   * The node can join.
   *
   * @param seedNodes the number that its configuration lists
   * @param join takes the hosts of seed nodes, and must run in the node
   */
  void hasCluster(String dataCenter, int seedNodes, Consumer<List<String>> join);

  void changed(Peer member, String status);

  void reached(Peer member, boolean isReachable);

  void quarantined(String host);

  void dropped();

  void deadLetter();

  /** A singleton, coordinator or entity starts or stops. */
  void instance(String name, boolean lives);

  /** Applies the rules to a new actor. */
  Limits limitsOf(String path);

  /** An actor has thrown an exception to its parent. */
  void failed(String path, String exception, Throwable cause, boolean isGuardian);

  /** That actor was one of Pekko's own. */
  void pekkoFailed(String actor, String exception);

  void unserializable(String text, Throwable cause);

  /** Takes a line, with the name of one of SLF4J's levels. */
  void logged(String severity, String logger, String text, @Nullable Throwable cause);

  /** The ActorSystem has ended. */
  void ended(String reason);
}
