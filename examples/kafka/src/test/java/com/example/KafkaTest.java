package com.example;

import static dev.cascade.fault.FaultKind.dnsFailures;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.resets;
import static dev.cascade.fault.FaultKind.stalls;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.Writer.Audit;
import dev.cascade.fault.FaultKind;
import dev.cascade.models.jvm.JvmConfig.Classes;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.node.World;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import org.junit.jupiter.api.Test;

/** Three unchanged Kafka brokers with KRaft, and a producer. */
class KafkaTest {
  private static final int RUNS = Integer.getInteger("runs", 3);
  private static final String NO_LOSS = "nothing confirmed is lost";

  private static final JvmProgram BROKERS =
      JvmProgram.of("kafka", 3)
          .setUp("kafka.tools.StorageTool", "format", "-t", "example", "-c", "server.properties")
          .main("kafka.Kafka", "server.properties")
          .file(
              "server.properties",
              """
              process.roles=broker,controller
              node.id={number}
              controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
              listeners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093
              controller.listener.names=CONTROLLER
              log.dirs=/data
              default.replication.factor=3
              min.insync.replicas=2
              log.cleaner.dedupe.buffer.size=2097152
              """);

  private static FaultSearchAssert search(JvmProgram brokers, String acks, String bytes) {
    return search(brokers, acks, bytes, partitions("kafka"), kills("kafka"));
  }

  private static FaultSearchAssert search(
      JvmProgram brokers, String acks, String bytes, FaultKind... kinds) {
    return assertThat(
            Emulation.of(
                Scenario.named("kafka")
                    .warmup(ofSeconds(10))
                    .duration(ofSeconds(120))
                    .entry(brokers.entry())
                    .entry(JvmProgram.of("writer", 1).main(Writer.class, acks, bytes).entry())))
        .under(kinds)
        .perRun(6)
        .progressWithin(ofSeconds(48))
        .atEnd("the log can be read", world -> !world.current(Audit.class).isEmpty())
        .shrinkingIn(3);
  }

  private static boolean losesNothing(World world) {
    return world.current(Audit.class).stream().allMatch(audit -> audit.lost() == 0);
  }

  @Test
  void keepsConfirmedRecordsWithAcksAll() {
    search(BROKERS, "all", "10").always(NO_LOSS, KafkaTest::losesNothing).holdsIn(RUNS);
  }

  @Test
  void keepsThemUnderStallsResetsAndDnsFaults() {
    search(BROKERS, "all", "10", stalls("kafka"), resets(), dnsFailures())
        .perRun(24)
        .always(NO_LOSS, KafkaTest::losesNothing)
        .holdsIn(RUNS);
  }

  @Test
  void losesConfirmedRecordsWithAcksOne() {
    Counterexample found =
        search(BROKERS, "1", "10").always(NO_LOSS, KafkaTest::losesNothing).failsIn(50);

    System.out.println(found);
    assertEquals(NO_LOSS, found.violated());
  }

  /** Kafka does not sync its records, so a power cut of all brokers may lose confirmed ones. */
  @Test
  void recoversFromTornFiles() {
    StringBuffer log = new StringBuffer();
    JvmProgram watched = BROKERS.classes(Classes.SHARED).logging(log::append);

    search(watched, "all", "20000") // appends tear between blocks of 4 KiB
        .holdsWith(
            1,
            "{at: 20s, action: crash, target: kafka, duration: 3s}",
            "{at: 50s, action: crash, target: kafka, duration: 3s}");

    assertTrue(log.indexOf("Corruption found in segment") >= 0, "No broker met a torn record.");
  }
}
