import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Creates ten nodes a second, and then looks for them on each server. */
public class Client {
  public static void main(String[] servers) throws Exception {
    long end = System.currentTimeMillis() + 100_000;
    Set<String> confirmed = new TreeSet<>();
    ZooKeeper session = null;
    for (int i = 0; System.currentTimeMillis() < end; i++) {
      if (session == null || !session.getState().isAlive()) {
        session = new ZooKeeper(String.join(",", servers), 10_000, event -> {});
      }
      try {
        session.create("/n" + i, new byte[50], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        confirmed.add("n" + i);
      } catch (KeeperException failed) {
        System.out.println(failed);
      }
      Thread.sleep(100);
    }
    for (String server : servers) {
      try (ZooKeeper one = new ZooKeeper(server, 10_000, event -> {})) {
        List<String> stored = one.getChildren("/", false);
        assert !confirmed.isEmpty() && stored.containsAll(confirmed) : server + " lacks nodes";
      }
    }
    System.out.println("served " + confirmed.size());
  }
}
