import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooKeeper;

/** Takes a server and a count, and writes 100 kB to the root node that often. */
public class Filler {
  public static void main(String[] arguments) throws Exception {
    try (ZooKeeper session = new ZooKeeper(arguments[0], 60_000, event -> {})) {
      for (int left = Integer.parseInt(arguments[1]); left > 0; ) {
        try {
          session.setData("/", new byte[100_000], -1);
          left--;
        } catch (ConnectionLossException electing) {
          Thread.sleep(100);
        }
      }
    }
  }
}
