import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.cascade.history.Invocation;
import dev.cascade.models.jvm.Driver;
import dev.cascade.models.jvm.WorkloadStates.Leadership;
import dev.cascade.models.jvm.WorkloadStates.Registration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.nodes.PersistentTtlNode;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;

/** Uses one of Curator's recipes, which its argument names. */
public class Recipe {
  public static void main(String[] arguments) throws Exception {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient("zk-1", 4000, 2000, new ExponentialBackoffRetry(200, 3));
    client.start();
    client.blockUntilConnected();
    switch (arguments[0]) {
      case "QUEUE" -> queue(client);
      case "LATCH" -> latch(client);
      case "REGISTRY" -> registry(client);
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  /** A queue without locks may lose an item, so any delivery counts as progress. */
  private static void queue(CuratorFramework client) throws Exception {
    Items items = new Items();
    var queue = QueueBuilder.builder(client, items, items, "/" + Driver.host()).buildQueue();
    queue.start();
    while (true) {
      Invocation<Object> delivery = Driver.invoke("deliver");
      items.delivered.drainPermits();
      queue.put("item");
      if (items.delivered.tryAcquire(1, SECONDS)) {
        delivery.ok();
      } else {
        delivery.unknown();
      }
      Thread.sleep(1000);
    }
  }

  private static void latch(CuratorFramework client) throws Exception {
    LeaderLatch latch = new LeaderLatch(client, "/latch", Driver.host());
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            show(new Leadership(true));
          }

          @Override
          public void notLeader() {
            show(new Leadership(false));
          }
        });
    show(new Leadership(false));
    latch.start();
    Thread.sleep(Long.MAX_VALUE);
  }

  private static void registry(CuratorFramework client) throws Exception {
    String name = Driver.host() + "-" + UUID.randomUUID().toString().substring(0, 8);
    new PersistentTtlNode(client, "/members/" + name, 4000, new byte[0]).start();
    while (true) {
      try {
        show(new Registration(name, client.getChildren().forPath("/members")));
      } catch (KeeperException failed) {
        System.out.println(failed);
      }
      Thread.sleep(1000);
    }
  }

  private static void show(Object state) {
    System.out.println(state);
    Driver.publish(state);
  }

  private static class Items implements QueueConsumer<String>, QueueSerializer<String> {
    final Semaphore delivered = new Semaphore(0);

    @Override
    public void consumeMessage(String item) {
      delivered.release();
    }

    @Override
    public void stateChanged(CuratorFramework client, ConnectionState state) {}

    @Override
    public byte[] serialize(String item) {
      return item.getBytes(UTF_8);
    }

    @Override
    public String deserialize(byte[] bytes) {
      return new String(bytes, UTF_8);
    }
  }
}
