package com.example;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.dnsFailures;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.resets;
import static dev.cascade.fault.FaultKind.stalls;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Three unchanged ZooKeeper servers and three clients, under faults that the search draws. */
class ZooKeeperTest {
  private static final int RUNS = Integer.getInteger("runs", 10);

  private static final FaultKind[] FAULTS = {crashes("zk"), pauses("zk"), partitions("zk")};

  private static final JvmProgram SERVERS =
      JvmProgram.of("zk", 3)
          .main(QuorumPeerMain.class, "zoo.cfg")
          .file("/data/myid", "{number}")
          .file(
              "zoo.cfg",
              """
              tickTime=500
              initLimit=10
              syncLimit=5
              dataDir=/data
              clientPort=2181
              admin.enableServer=false
              server.1=zk-1:2888:3888
              server.2=zk-2:2888:3888
              server.3=zk-3:2888:3888
              """);

  /** ZooKeeper does not sync its first snapshot, so faults begin when Linux has written that. */
  private static FaultSearchAssert search(JvmProgram servers, String reads, FaultKind... kinds) {
    return assertThat(
            Emulation.of(
                Scenario.named("zookeeper")
                    .warmup(ofSeconds(45))
                    .duration(ofSeconds(115))
                    .entry(servers.entry())
                    .entry(JvmProgram.of("client", 3).main(RegisterClient.class, reads).entry())))
        .under(kinds)
        .progressWithin(ofSeconds(30))
        .shrinkingIn(10);
  }

  @Test
  void plainReadCanBeStale() {
    Counterexample found = search(SERVERS, RegisterClient.PLAIN, FAULTS).failsIn(300);

    System.out.println(found);
    assertEquals("linearizable", found.violated());
  }

  /** It demands no progress, because of {@link #crashCanKeepAFollowerFromStarting}. */
  @Test
  void compareAndSetAndReadAfterWriteAreLinearizable() {
    search(SERVERS, RegisterClient.AFTER_WRITE, FAULTS).withoutProgress().holdsIn(RUNS);
  }

  @Test
  void compareAndSetResumesAfterPausesAndPartitions() {
    search(SERVERS, RegisterClient.AFTER_WRITE, pauses("zk"), partitions("zk")).holdsIn(RUNS);
  }

  @Test
  void staysLinearizableUnderStallsResetsAndDnsFaults() {
    search(SERVERS, RegisterClient.AFTER_WRITE, stalls("zk"), resets(), dnsFailures()).holdsIn(RUNS);
  }

  /** The known bug ZOOKEEPER-2354. */
  @Test
  @EnabledIfSystemProperty(named = "runs", matches = "\\d{3,}")
  void crashCanKeepAFollowerFromStarting() {
    String failure = failureUnder(FAULTS);

    assertTrue(failure.contains("IOException: The current epoch"), failure);
  }

  private static String failureUnder(FaultKind... kinds) {
    FaultSearchAssert search = search(SERVERS, RegisterClient.AFTER_WRITE, kinds);
    return assertThrows(AssertionError.class, () -> search.holdsIn(1000)).getMessage();
  }

  /** The README tells what it finds in 3.9.3 and in 3.9.4. */
  @Test
  @EnabledIfSystemProperty(named = "runs", matches = "\\d{3,}")
  void killsExposeABug() {
    String failure = failureUnder(crashes("zk"), kills("zk"), pauses("zk"), partitions("zk"));

    System.out.println(failure);
    assertTrue(failure.contains("is violated"), failure);
  }

  @Test
  void failsWithoutSync() {
    JvmProgram careless = SERVERS.property("zookeeper.forceSync", "no");

    System.out.println(search(careless, RegisterClient.AFTER_WRITE, FAULTS).failsIn(300));
  }
}
