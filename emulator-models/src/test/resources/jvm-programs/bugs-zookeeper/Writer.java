import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cascade.history.Invocation;
import dev.cascade.models.jvm.Driver;
import dev.cascade.models.jvm.WorkloadStates.Version;
import java.util.Random;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Reads and writes the root node through its own server. A read may be old, but must be final. */
public class Writer {
  public static void main(String[] arguments) throws Exception {
    Random random = new Random();
    ZooKeeper session = null;
    for (int round = 1; ; round++) {
      if (session == null || !session.getState().isAlive()) {
        session = new ZooKeeper("zk-" + Driver.number(), 6000, event -> {});
      }
      Invocation<Object> access = Driver.invoke("access");
      try {
        Stat stat = new Stat();
        byte[] value = (Driver.number() + "." + round).getBytes(UTF_8);
        if (random.nextInt(3) == 0) {
          stat = session.setData("/", value, -1);
        } else {
          value = session.getData("/", false, stat);
        }
        Version seen = new Version(stat.getVersion(), new String(value, UTF_8));
        System.out.printf("%s at 0x%x%n", seen, stat.getMzxid());
        Driver.publish(seen);
        access.ok();
      } catch (KeeperException lost) {
        access.unknown();
      }
      Thread.sleep(random.nextInt(1000));
    }
  }
}
