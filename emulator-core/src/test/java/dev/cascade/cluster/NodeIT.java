package dev.cascade.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A single node on loopback. */
class NodeIT implements Membership.Listener {
  private final List<String> losses = new CopyOnWriteArrayList<>();

  /** The cluster can remove a node while that assembles a mesh. */
  @Test
  void endedNodeReportsAWatchedJvmAsLost() throws InterruptedException {
    Node node = new Node(ClusterSettings.local(), 0, false, this);
    CountDownLatch ended = new CountDownLatch(1);
    node.onEnd(ended::countDown);
    node.end();
    ended.await();

    node.lifeline("127.0.0.1:0").run();

    assertThat(losses).contains("127.0.0.1:0 is cut off from " + node.address());
  }

  @Override
  public void lost(String address, String why) {
    losses.add(address + " " + why);
  }

  @Override
  public void arrived(Envelope envelope) {}

  @Override
  public void keysDiffer() {}

  @Override
  public void changed() {}
}
