package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cascade.history.Invocation;
import dev.cascade.history.Register;
import dev.cascade.models.jvm.Driver;
import java.util.Random;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Uses the root node as a register, through the real client library, and records what it sees. */
final class RegisterClient {
  static final String PLAIN = "plain";
  static final String AFTER_WRITE = "after-write";

  private static final Register<String> REGISTER = Register.startingAt("");

  private Stat stat = new Stat();
  private ZooKeeper session;
  private String seen = "";

  /** Takes the way to read. */
  public static void main(String[] arguments) throws Exception {
    RegisterClient client = new RegisterClient();
    Random random = new Random();
    Thread.sleep(43_000); // most of the warm-up, in which no fault falls
    for (int round = 1; ; round++) {
      client.connect();
      if (random.nextInt(4) == 0) {
        client.compareAndSet(Driver.number() + "." + round);
      } else {
        client.read(arguments[0].equals(AFTER_WRITE));
      }
      Thread.sleep(random.nextInt(400));
    }
  }

  private void connect() throws Exception {
    if (session == null || !session.getState().isAlive()) {
      session = new ZooKeeper("zk-1,zk-2,zk-3", 6000, event -> {});
    }
  }

  private void read(boolean writesFirst) throws InterruptedException {
    Invocation<String> read = Driver.invoke(REGISTER.read());
    try {
      if (writesFirst) { // to another node; it needs a quorum, so this server is then up to date
        session.setData("/zookeeper", new byte[0], -1);
      }
      seen = new String(session.getData("/", false, stat), UTF_8);
      read.ok(seen);
    } catch (KeeperException lost) {
      read.unknown();
    }
  }

  /** No value is written twice, so a version stands for its value. */
  private void compareAndSet(String value) throws InterruptedException {
    Invocation<Boolean> swap = Driver.invoke(REGISTER.compareAndSet(seen, value));
    try {
      stat = session.setData("/", value.getBytes(UTF_8), stat.getVersion());
      seen = value;
      swap.ok(true);
    } catch (KeeperException.BadVersionException changed) {
      swap.ok(false);
    } catch (KeeperException lost) {
      swap.unknown();
    }
  }
}
