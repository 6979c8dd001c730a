package dev.cascade.models.jvm;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.history.Invocation;
import dev.cascade.history.Register;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real ensemble keeps what it has confirmed through a power cut, unless it skips its syncs. */
@OnLinux
class ZooKeeperScenarioTest {
  /** It comes before Linux writes anything back by age. */
  private static final String POWER_CUT = "{at: 30s, action: crash, target: zk, duration: 1s}";

  /** Counts up in the root node. Each request has a new session, which accepts an older server. */
  static final class Counter {
    public static void main(String[] arguments) throws Exception {
      Register<String> register = Register.startingAt("");
      for (int next = 0; ; next++) {
        Thread.sleep(2000);
        ZooKeeper session = new ZooKeeper("zk-1,zk-2,zk-3", 4000, event -> {});
        try {
          Driver.invoke(register.read()).ok(new String(session.getData("/", false, null), UTF_8));
          Invocation<Void> write = Driver.invoke(register.write("v" + next));
          session.setData("/", ("v" + next).getBytes(UTF_8), -1);
          write.ok();
        } catch (KeeperException.ConnectionLossException
            | KeeperException.SessionExpiredException down) {
          // The open operation counts as unknown.
        }
        session.close();
      }
    }
  }

  private static void survivesPowerCut(JvmProgram servers) {
    assertThat(
            Emulation.of(
                Scenario.named("ensemble")
                    .duration(Duration.ofSeconds(80))
                    .entry(servers.entry())
                    .entry(JvmProgram.of("client", 1).main(Counter.class).entry())))
        .under()
        .holdsWith(1, POWER_CUT);
  }

  @Test
  void keepsConfirmedWrites() {
    survivesPowerCut(ZooKeeperEnsemble.of(3).program());
  }

  @Test
  @Tag("incident")
  void losesThemWithoutSync() {
    assertThatThrownBy(
            () ->
                survivesPowerCut(
                    ZooKeeperEnsemble.of(3).program().property("zookeeper.forceSync", "no")))
        .hasMessageContaining("\"linearizable\" is violated");
  }
}
